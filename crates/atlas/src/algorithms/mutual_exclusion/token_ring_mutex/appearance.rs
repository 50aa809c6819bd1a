//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for TokenRingMutex {
    const TAKEAWAY: &'static str = "Whoever has the only token may enter; but if the token is lost, nobody can.";
    const NEXT: &'static str = "suzuki-kasami";
    const IN_RING: bool = true;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];

    fn role(&self) -> Role {
        let style = match self.state {
            State::Released => RoleStyle::Plain,
            State::Wanted => RoleStyle::Candidate,
            State::Held => RoleStyle::Holder,
        };
        Role { name: self.state.label(), style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let has_token = |process| view.process(process).is_some_and(|state| state.token);
        let label = |process| if has_token(process) { "token".to_owned() } else { String::new() };
        Some(Shape::Ring(RingShape::one_way(view.count(), label)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let notes = if self.token { vec![("token", "here".into())] } else { Vec::new() };
        ProcessSummary { notes, ..ProcessSummary::default() }
    }
}
