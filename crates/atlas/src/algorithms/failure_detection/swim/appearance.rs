//! How the pictures and the inspector show a member.

use super::*;
use crate::sim;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for Swim {
    const TAKEAWAY: &'static str =
        "Indirect probes and a suspicion period keep SWIM from removing members that are just slow.";
    const NEXT: &'static str = "rumor-mongering";
    const CHARTED: &'static [&'static str] = &["suspected"];

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .plain_role("member")
        .columns(&[
            StateColumn::new("target").shown_as("ping").note("this period"),
            StateColumn::new("suspected"),
            StateColumn::new("failed").note("removed"),
            StateColumn::new("inc").shown_as("incarnation").short("inc"),
            StateColumn::new("Removal").shown_as("removal").note("of a suspect").timer(&["suspicion"]),
        ])
        .messages(&[
            MessageLabel::new("PING", "{news} · asked by {asker}").phase(words::DIRECT),
            MessageLabel::new("ACK", "{news} · for {asker}").phase(words::DIRECT).reply(),
            MessageLabel::new("PING-REQ", "target {target}").phase(words::INDIRECT),
        ])
        .phases(&[&[words::DIRECT, words::INDIRECT, words::SUSPECT, words::RESOLVE]])
        .meanings(&[
            ("seq", "the prober’s protocol period"),
            ("asker", "the member that requested this indirect probe"),
            ("news", "a summary of the updates"),
            ("updates", "piggybacked statuses and incarnation numbers"),
            ("target", "the member that is being probed"),
            ("answered", "whether the target has acknowledged"),
            ("inc", "its own incarnation number"),
            ("inc of others", "the latest incarnation of each other member"),
            ("to ping", "the members left to probe in this pass"),
        ]);

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let note = match self.probe {
            Some(Probe { answered: false, has_asked_helpers: true, .. }) => "indirect probe",
            _ => "",
        };
        let target = self.probe.map(|probe| match probe {
            Probe { target, answered: true, .. } => StateCell::noted("acked", format!("by {target}")),
            Probe { target, has_asked_helpers: true, .. } => StateCell::noted("no ACK", format!("from {target}")),
            Probe { target, .. } => StateCell::noted("waiting", format!("for {target}")),
        });
        StateRow::new(if self.is_removed { "former member" } else { "member" }).note(note).cell("target", target)
    }

    /// Leaves out the fields that a plain ping doesn't use.
    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let shown = |(name, value)| match value {
            Value::Nothing => None,
            Value::List(updates) => {
                let texts: Vec<String> = updates.iter().map(Value::to_string).collect();
                (!texts.is_empty()).then(|| (name, Value::text(texts.join(", "))))
            }
            value => Some((name, value)),
        };
        let (Message::Ping { updates, .. } | Message::Ack { updates, .. } | Message::PingRequest { updates, .. }) =
            message;
        let summary = |update: &Update| match update.status {
            Status::Alive => format!("{} alive, inc {}", update.member, update.incarnation),
            Status::Suspect => format!("{} suspected, inc {}", update.member, update.incarnation),
            Status::Failed => format!("{} has failed", update.member),
        };
        let is_relayed = matches!(message, Message::Ping { asker: Some(_), .. } | Message::Ack { asker: Some(_), .. });
        let news = match updates.is_empty() {
            true if is_relayed => Value::Nothing,
            true => Value::text("no updates"),
            false => Value::List(updates.iter().map(summary).map(Value::text).collect()),
        };
        sim::Message::fields(message).into_iter().chain([("news", news)]).filter_map(shown).collect()
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        let detour = self.probe.filter(|probe| probe.has_asked_helpers);
        match detour {
            _ if self.is_removed => parts.fill(PartItem::new("removed").style(PartStyle::Bad)),
            Some(Probe { target, answered: false, .. }) => {
                parts.fill(PartItem::new("asking helpers").style(PartStyle::Active).symbol(PartSymbol::Question));
                parts.belief(target, PartItem::new("no ACK").style(PartStyle::Waiting), Claim::Unjudged);
            }
            Some(Probe { target, .. }) => parts.fill(PartItem::new(format!("reached {target}")).style(PartStyle::Good)),
            None if self.incarnation > 0 => {
                let refuted = PartItem::new(format!("incarnation {}", self.incarnation));
                parts.fill(refuted.style(PartStyle::Good).symbol(PartSymbol::Up));
            }
            None => {}
        }

        let member = |(id, belief): (&ProcessId, &Belief)| match belief.status {
            Status::Alive if belief.incarnation > 0 => PartItem::new(id).style(PartStyle::Good).symbol(PartSymbol::Up),
            Status::Alive => PartItem::new(id),
            Status::Suspect => PartItem::new(id).style(PartStyle::Waiting).symbol(PartSymbol::Question),
            Status::Failed => PartItem::new(id).style(PartStyle::Bad).symbol(PartSymbol::Cross),
        };

        // The list appears once it says more than that all members are alive.
        if self.members.values().any(|belief| belief.status != Status::Alive || belief.incarnation > 0) {
            parts.cells("members", self.members.iter().map(member));
        } else {
            parts.keep_room();
        }
    }

    fn role(&self) -> Role {
        match self.probe {
            _ if self.is_removed => Role { name: "removed", style: RoleStyle::Retired },
            Some(Probe { has_asked_helpers: true, answered: false, .. }) => {
                Role { name: "asks helpers", style: RoleStyle::Candidate }
            }
            _ => Role { name: "member", style: RoleStyle::Plain },
        }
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
