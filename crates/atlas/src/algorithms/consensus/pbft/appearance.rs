//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::ProcessParts;

impl Appearance for Pbft {
    const TAKEAWAY: &'static str = "With 3f + 1 replicas, the correct ones agree on one order even if f are Byzantine.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "hotstuff";
    const CHARTED: &'static [&'static str] = &["executed"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Replica(replica) if replica.is_changing_view => ("changing view", RoleStyle::Candidate),
            Self::Replica(replica) if replica.is_primary.0 => ("primary", RoleStyle::Coordinator),
            Self::Replica(_) => ("backup", RoleStyle::Plain),
            Self::Client(client) if client.is_busy() => ("asking", RoleStyle::Candidate),
            Self::Client(_) => ("client", RoleStyle::Plain),
            Self::Gone => ("gone", RoleStyle::Retired),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts::declare(self, parts, env, options);
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        view::settings_note(settings)
    }

    fn badge(&self) -> Option<Badge> {
        match self {
            Self::Replica(replica) => Some(Badge { letter: 'V', number: replica.view }),
            Self::Client(_) | Self::Gone => None,
        }
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Replica(replica) => {
                let last_executed = replica.last_executed();
                let cell = |request: &SlotRequest, settled| LogCell {
                    text: messages::request_text(request),
                    tint: 0,
                    settled,
                };
                summary.cells.extend(replica.executed.iter().map(|request| cell(request, true)));
                let unexecuted = replica.slots.iter().filter(|(number, _)| **number > last_executed);
                summary.cells.extend(unexecuted.map(|(_, slot)| cell(&slot.request, false)));
                summary.first = 1;
                if let Some((number, slot)) = replica.slots.iter().find(|(number, _)| **number > last_executed) {
                    let (label, votes) =
                        if slot.is_prepared { ("commits", &replica.commits) } else { ("prepares", &replica.prepares) };
                    let slot_votes = votes.get(&(replica.view, *number)).into_iter().flat_map(Map::iter);
                    summary.quorum =
                        slot_votes.filter(|(_, request)| **request == slot.request).map(|(who, _)| *who).collect();
                    summary.notes.push((label, Value::processes(&summary.quorum)));
                }
            }
            Self::Client(client) => {
                summary.notes.extend(client.client.open.map(|request| ("wants to", Value::text(request.text()))));
                if client.is_busy() && !client.replies.is_empty() {
                    summary.notes.push(("answers from", Value::processes(client.replies.keys())));
                }
            }
            Self::Gone => {}
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        match self {
            Self::Replica(replica) => vec![replica.last_executed()],
            Self::Client(_) | Self::Gone => vec![0],
        }
    }
}

impl Variables for Pbft {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Replica(replica) => {
                let slots_value = |keep: fn(&Slot) -> bool| {
                    let slots = replica.slots.iter().filter(|(_, slot)| keep(slot));
                    messages::requests_value(&slots.map(|(number, slot)| (*number, slot.request)).collect())
                };
                let executed =
                    replica.executed.iter().map(|request| Value::text(messages::request_text(request))).collect();
                vec![
                    Variable::volatile("view", replica.view),
                    Variable::volatile("numbers", slots_value(|_| true)),
                    Variable::volatile("prepared", slots_value(|slot| slot.is_prepared)),
                    Variable::volatile("executed", Value::List(executed)),
                    Variable::volatile("stable checkpoint", replica.stable_checkpoint),
                ]
            }
            Self::Client(client) => {
                vec![Variable::volatile("operation", client.client.open.map(|request| request.text()).to_value())]
            }
            Self::Gone => vec![Variable::volatile("operation", Value::Nothing)],
        }
    }
}
