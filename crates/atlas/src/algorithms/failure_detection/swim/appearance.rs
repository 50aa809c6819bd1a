//! How the pictures and the inspector show a member.

use super::*;

impl Appearance for Swim {
    const TAKEAWAY: &'static str = "Before a member is removed, others try to reach it too, and it may still object.";
    const NEXT: &'static str = "rumor-mongering";
    const CHARTED: &'static [&'static str] = &["suspected"];

    fn role(&self) -> Role {
        match self.probe {
            _ if self.is_removed => Role { name: "removed", style: RoleStyle::Retired },
            Some(Probe { has_asked_helpers: true, answered: false, .. }) => {
                Role { name: "asks helpers", style: RoleStyle::Candidate }
            }
            _ => Role { name: "member", style: RoleStyle::Plain },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// Shows only members that are suspected, have failed, or have refuted a suspicion.
    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::from_summary(&self.summary(env.process_count)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        for (member, Belief { status, incarnation }) in &self.members {
            let (text, settled) = match status {
                Status::Alive if *incarnation == 0 => continue,
                Status::Alive => (format!("{member} {incarnation}"), true),
                Status::Suspect => (format!("{member}?"), false),
                Status::Failed => (format!("{member} ✗"), true),
            };
            summary.cells.push(LogCell { text, tint: 0, settled });
        }
        if self.incarnation > 0 {
            summary.notes.push(("incarnation", self.incarnation.into()));
        }
        if let Some(Probe { target, answered: false, .. }) = self.probe {
            summary.notes.push(("waits for", Value::Process(target)));
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.members.values().filter(|belief| belief.status == Status::Suspect).count() as u32]
    }
}

impl Variables for Swim {
    fn variables(&self) -> Vec<Variable> {
        let with_status = |status| {
            let members = self.members.iter().filter(move |(_, belief)| belief.status == status);
            Value::processes(members.map(|(member, _)| member))
        };
        let target = self.probe.map(|probe| probe.target);
        let answered = self.probe.is_some_and(|probe| probe.answered);
        let incarnations = self.members.values().map(|belief| belief.incarnation.into()).collect();
        vec![
            Variable::durable("inc", self.incarnation),
            Variable::volatile("target", target),
            Variable::volatile("answered", answered),
            Variable::volatile("suspected", with_status(Status::Suspect)),
            Variable::volatile("failed", with_status(Status::Failed)),
            Variable::volatile("inc of others", Value::List(incarnations)),
            Variable::volatile("seq", self.seq),
            Variable::volatile("to ping", Value::processes(&self.to_ping)),
        ]
    }
}
