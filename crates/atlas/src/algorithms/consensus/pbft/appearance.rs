//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Pbft {
    const TAKEAWAY: &'static str =
        "Of four replicas one may lie, and the others still carry out the same requests in order.";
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

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        match self {
            Self::Replica(replica) => Some(Badge { letter: 'V', number: replica.view }),
            Self::Client(_) | Self::Gone => None,
        }
    }

    fn holdings(&self, _: &LocalEnv, options: &Self::Options) -> Option<Holdings> {
        Some(match self {
            Self::Replica(replica) => replica.holdings(options),
            Self::Client(client) if client.is_busy() => {
                let quorum_and_total = (options.max_faulty() as u16 + 1, options.replicas);
                let request_text = client.client.open.map_or(String::new(), |request| request.text());
                Holdings::state(request_text).with_count(HeldCount::new(
                    "answers",
                    client.replies.keys(),
                    quorum_and_total,
                ))
            }
            Self::Client(_) => Holdings::default(),
            Self::Gone => Holdings::state("has forgotten everything"),
        })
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

impl Replica {
    /// Phase of the first unexecuted request, with the replicas whose votes match it; else the last executed request.
    fn holdings(&self, options: &Options) -> Holdings {
        let last_executed = self.last_executed();
        if self.is_changing_view {
            let senders = self.view_changes.get(&self.view).into_iter().flat_map(Map::keys);
            let quorum_and_total = (options.quorum() as u16, options.replicas);
            return Holdings::state(format!("wants view {}", self.view)).with_count(HeldCount::new(
                "",
                senders,
                quorum_and_total,
            ));
        }
        let Some((number, slot)) = self.slots.iter().find(|(number, _)| **number > last_executed) else {
            let last =
                self.executed.last().map(|request| Holdings::result("committed", messages::request_text(request)));
            return last.map_or(Holdings::default(), |last| Holdings { settled: true, ..last });
        };
        let (quorum, replica_count) = (options.quorum() as u16, options.replicas);
        // The primary sends no PREPARE: its PRE-PREPARE counts as one.
        let (phase, votes, quorum_and_total) = match slot.is_prepared {
            false => ("pre-prepared", &self.prepares, (quorum - 1, replica_count - 1)),
            true => ("prepared", &self.commits, (quorum, replica_count)),
        };
        let votes = votes.get(&(self.view, *number)).into_iter().flat_map(Map::iter);
        let matching_voters = votes.filter(|(_, request)| **request == slot.request).map(|(who, _)| who);
        Holdings::state(phase).with_count(HeldCount::new("", matching_voters, quorum_and_total))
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
