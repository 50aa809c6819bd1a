//! How the pictures and the inspector show a process.

use super::*;

impl<P: Payload> Appearance for Reliable<P> {
    const TAKEAWAY: &'static str =
        "If everybody passes a message on, all get it, even when its sender crashes in between.";
    const NEXT: &'static str = "uniform-reliable-broadcast";

    fn role(&self) -> Role {
        Role { name: "peer", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |key: BroadcastId| LogCell { text: broadcast_name(key), tint: u32::from(key.0.0) + 1, settled: true };
        let mut summary =
            ProcessSummary { cells: self.delivered.iter().map(cell).collect(), ..ProcessSummary::default() };
        if !self.crashed.is_empty() {
            summary.notes.push(("crashed", Value::processes(&self.crashed)));
        }
        summary
    }
}

impl<P: Payload> Variables for Reliable<P> {
    fn variables(&self) -> Vec<Variable> {
        let Self { n, delivered, from, crashed, detector, recovered: _ } = self;
        let list = |keys: &mut dyn Iterator<Item = BroadcastId>| {
            Value::List(keys.map(|key| Value::text(broadcast_name(key))).collect())
        };
        let mut variables =
            vec![Variable::volatile("n", *n), Variable::volatile("delivered", list(&mut delivered.iter()))];
        if let Some(detector) = detector {
            variables.push(Variable::volatile("from", list(&mut from.keys().copied())));
            variables.push(Variable::volatile("crashed", Value::processes(crashed)));
            variables.extend(detector.variables().into_iter().map(|variable| variable.deeper(1)));
        }
        variables
    }
}
