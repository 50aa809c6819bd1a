//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for HybridClock {
    const TAKEAWAY: &'static str =
        "Timestamps can stay close to real time and still never put an effect before its cause.";
    const NEXT: &'static str = "spanner-commit-wait";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Hybrid);

    /// The role says whether l runs ahead of the physical clock.
    fn role(&self) -> Role {
        match self.pt {
            Some(pt) if pt < self.stamp.l => Role { name: "ahead of its clock", style: RoleStyle::Informed },
            Some(_) | None => Role { name: "on its clock", style: RoleStyle::Plain },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'c', number: self.stamp.c })
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::cells([HeldCell::new("time", self.stamp.l), HeldCell::new("count", self.stamp.c)]))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let notes = match self.pt {
            None => vec![("l", Value::Time(self.stamp.l))],
            Some(pt) => vec![("pt", Value::Time(pt)), ("l", Value::Time(self.stamp.l)), ("c", self.stamp.c.into())],
        };
        ProcessSummary { notes, ..ProcessSummary::default() }
    }

    fn timestamp(&self) -> Option<Timestamp> {
        Some(Timestamp::Hybrid(HybridTimestamp { latest: self.stamp.l.0, count: self.stamp.c }))
    }
}

impl Variables for HybridClock {
    fn variables(&self) -> Vec<Variable> {
        let Self { stamp: Stamp { l, c }, pt, sent, others: _ } = self;
        vec![
            Variable::volatile("pt", pt.map_or(Value::Nothing, Value::Time)),
            Variable::durable("l", Value::Time(*l)),
            Variable::durable("c", *c),
            Variable::durable("sent", *sent),
        ]
    }
}
