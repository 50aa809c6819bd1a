//! What primary-backup replication promises.

use super::{Indication, PrimaryBackup, Server};
use crate::algorithms::replication::client::AtomicityMonitor;
use crate::sim::prelude::*;

/// What the observer remembers of the clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost(AtomicityMonitor);

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Begins(_) => self.0.begin(process),
            Indication::Returns(answer) => self.0.end(process, answer, false),
            Indication::Written(answer) => self.0.end(process, answer, true),
            Indication::View(_) | Indication::Primary(_) => {}
        }
    }
}

pub fn all() -> &'static [Property<PrimaryBackup>] {
    const {
        &[
            Property::<PrimaryBackup>::always(
                "atomicity",
                "The replicas behave like a single copy. The operations appear to run one at a time, in an order \
                 that is consistent with real time.",
                |view| view.ghost().0.violation(),
            )
            .with_label("operations are linearizable"),
            Property::always(
                "backups follow",
                "Within a view, each backup's log is a prefix of the primary's log.",
                backups_follow,
            )
            .with_label("backups follow their primary"),
            Property::eventually(
                "every operation ends",
                "Each client gets a reply, as long as the view service knows of a live server with the full state.",
                every_operation_ends,
            )
            .with_label("every operation finishes")
            .under(Synchrony::PartiallySynchronous, FailureModel::CrashRecovery)
            .within(operation_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, PrimaryBackup>;

/// Time that no run reaches, in microseconds.
const NEVER: u64 = 1 << 50;

/// Time for the view service to notice a crash and make a view, and for the client to ask its primary, in microseconds.
/// With a timeout that correct servers miss, views may change for ever.
fn operation_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    if options.timeout <= options.period + delay {
        return NEVER;
    }
    options.timeout + options.period + 16 * delay
}

fn servers<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, &'a Server)> + 'a {
    view.live().filter_map(|(id, process)| match process {
        PrimaryBackup::Server(server) => Some((id, server)),
        PrimaryBackup::ViewService(_) | PrimaryBackup::Client { .. } => None,
    })
}

fn backups_follow(view: &Global<'_>) -> Option<Violation> {
    let (_, PrimaryBackup::Server(touched_server)) = view.touched()? else { return None };
    let view_number = touched_server.view_number();
    let (_, primary) = servers(view).find(|(_, server)| server.view_number() == view_number && server.is_primary)?;
    let has_diverged = |(_, server): &(ProcessId, &Server)| {
        server.view_number() == view_number
            && server.synced_view == view_number
            && !server.is_primary
            && !server.log.is_prefix_of(&primary.log)
    };
    let (id, _) = servers(view).find(has_diverged)?;
    let sentence = format!("{id}’s log in view {view_number} isn’t a prefix of its primary’s log");
    Some(Violation { process: Some(id), variable: "log", sentence })
}

fn every_operation_ends(view: &Global<'_>) -> LivenessProgress {
    let is_waiting =
        |process: &PrimaryBackup| matches!(process, PrimaryBackup::Client { client, .. } if client.open.is_some());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    let watcher = view.options().parts.watcher();
    let Some(PrimaryBackup::ViewService(service)) = view.process(watcher) else {
        return LivenessProgress::Blocked(format!("{watcher}, the view service, is down"));
    };
    if let Some(current) = &service.view {
        let has_state = |server: &Server| server.synced_view > 0 || current.number == 1;
        let can_lead = |(id, server): (ProcessId, &Server)| service.complete.contains(&id) && has_state(server);
        if !servers(view).any(can_lead) {
            let sentence = "no live server is known to have the full state".to_owned();
            return LivenessProgress::Blocked(sentence);
        }
    }
    LivenessProgress::NotYet(format!("{id} is still waiting for a reply"))
}
