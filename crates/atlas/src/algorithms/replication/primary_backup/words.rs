//! The narration of primary-backup replication’s steps.

use super::*;
use crate::algorithms::replication::client_view::reply_narration;
use crate::algorithms::replication::words::command_text;
use crate::algorithms::words::names;

pub const REQUESTING: &str = "Request";
pub const REPLICATING: &str = "Replicate";
pub const REPLYING: &str = "Reply";
pub const CHANGING_VIEW: &str = "View change";
pub const TRANSFERRING: &str = "State transfer";

type Step<'a> = StepView<'a, PrimaryBackup>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, from) = (step.me, step.sender().unwrap_or(step.me));
    let narration = match (step.before, step.after) {
        _ if step.ignore_reason().is_some() => ignored(step, from)?,
        _ if matches!(step.cause, StepCause::Start) => Narration::new(
            format!("{me} starts running."),
            "Each view names one primary and its backups. The view service monitors the servers and starts a new view when one of them fails or joins.",
        ),
        (None, PrimaryBackup::Server(_)) => Narration::new(
            format!("{me} recovers without its log and sends JOIN to the view service."),
            format!(
                "The log was only in memory, so {me} needs a state transfer before it can take over as the primary."
            ),
        ),
        (Some(PrimaryBackup::Server(before)), PrimaryBackup::Server(after)) => server(step, from, before, after)?,
        (Some(PrimaryBackup::ViewService(before)), PrimaryBackup::ViewService(after)) => {
            view_service(step, from, before, after)?
        }
        (Some(PrimaryBackup::Client { client: before, .. }), PrimaryBackup::Client { .. }) => {
            client(step, from, before)?
        }
        (_, PrimaryBackup::ViewService(_)) => Narration::new(
            format!("{me} recovers and reloads the current view from disk."),
            "It gives each server in the view a full timeout period to send a PING.",
        ),
        _ => Narration::new(
            format!("{me} recovers but no longer knows which server is the primary."),
            "Only its request number was on disk, so it will send its next request to every server.",
        ),
    };
    Some(match step.after.badge() {
        Some(view) => narration.scope(format!("View {}", view.number)),
        None => narration,
    })
}

fn receivers(step: &Step<'_>, is_kind: fn(&Message) -> bool) -> String {
    let receivers: Set<ProcessId> = step.sent().filter(|(_, message)| is_kind(message)).map(|(to, _)| to).collect();
    names(&receivers)
}

fn server(step: &Step<'_>, from: ProcessId, before: &Server, after: &Server) -> Option<Narration> {
    let me = step.me;
    let StepCause::Message { message, .. } = step.cause else {
        let name = if step.ran_line(label::JOIN) { "JOIN" } else { "PING" };
        return Some(Narration::routine(format!("{me} sends a {name} message to the view service.")));
    };
    let view = after.view.as_ref()?;
    let acks_only_a_prefix =
        step.sent().any(|(_, sent)| matches!(sent, Message::Ack { length, .. } if *length < after.log.len()));
    Some(match message {
        Message::Request(command) => request(step, command, before, after),
        Message::Ack { .. } => ack(step, from, before, after)?,
        Message::Update { .. } if acks_only_a_prefix => Narration::new(
            format!("{me} receives a late UPDATE from {from}, keeps its longer log, and replies with ACK."),
            format!("{me} already has later entries. It must not remove them, because {from}’s incremental updates might never include them again."),
        )
        .phase(REPLICATING),
        Message::Update { view, .. } if view.number < before.latest_view => Narration::new(
            format!("{me} accepts {from}’s UPDATE from an old view ({}) and overwrites its log.", view.number),
            "In this run, backups don’t check the view number. That allows a split brain, in which two primaries both complete requests.",
        )
        .phase(REPLICATING)
        .key("Split brain")
        .caption("overwritten"),
        Message::Update { view, .. } if before.synced_view < view.number => Narration::new(
            format!("{me} receives {from}’s UPDATE, copies the log, and replies with ACK."),
            format!("This is the state transfer for view {}. Each backup must have the primary’s full log before it can be promoted.", view.number),
        )
        .phase(TRANSFERRING),
        Message::Update { view: sent, .. } => Narration::new(
            format!("{me} receives {from}’s UPDATE, copies {}, and replies with ACK.", if sent.omits_backups() { "the new entries" } else { "the log" }),
            format!("{me} hasn’t seen any view after view {}, so it still accepts {from} as the primary.", view.number),
        )
        .phase(REPLICATING),
        Message::View(_) if after.is_primary => {
            let verb = if before.is_primary { "remains" } else { "becomes" };
            let reason = match view.backups.is_empty() {
                _ if before.synced_view == 0 && view.number > 1 => format!("In this run, a server can be promoted without a state transfer, so {me} takes over with an empty log."),
                true if step.ran_line(label::REPLY) => format!("This view has no backups, so {me} stops waiting for ACKs and replies to its clients."),
                true => format!("{me} announces the view to the clients. It has no backups, so it confirms the view right away."),
                false => format!("{me} announces the view to the clients and starts a state transfer by sending its log to \
                                  {} in an UPDATE message.", names(&view.backups)),
            };
            let narration = Narration::new(format!("{me} receives a VIEW message and {verb} the primary in view {}.", view.number), reason).phase(CHANGING_VIEW);
            if before.is_primary { narration.caption("still primary") } else { narration.key(format!("{me} is primary")).caption("primary") }
        }
        _ => Narration::new(
            format!("{me} receives a VIEW message and is now a backup for {} in view {}.", view.primary, view.number),
            format!("{me} records the view number on disk and waits for the primary to send its log."),
        ),
    })
}

fn request(step: &Step<'_>, command: &Command, before: &Server, after: &Server) -> Narration {
    let (me, text, client) = (step.me, command_text(command), command.client);
    let backups = receivers(step, |message| matches!(message, Message::Update { .. }));
    if !step.ran_line(label::REQUEST) {
        Narration::new(
            format!("{me} answers {client}’s read from its own log and sends a REPLY."),
            format!("In this run, reads skip the backups, so {me} has no way to check that it is still the primary."),
        )
        .phase(REPLYING)
    } else if after.log.len() == before.log.len() {
        let next = if step.ran_line(label::REPLY) {
            "just sends a REPLY"
        } else {
            "will reply once the backups have acknowledged the command"
        };
        Narration::new(
            format!("{me} finds that {client}’s REQUEST is already in its log."),
            format!(
                "The client’s name and request number identify the duplicate, so {me} doesn’t execute the command \
                 again. It {next}."
            ),
        )
        .key("Duplicate found")
        .caption("duplicate")
    } else if backups.is_empty() {
        Narration::new(
            format!("{me} appends {text} to its log and sends a REPLY."),
            format!(
                "This view has no backups, so {me} replies right away even though no other server has the \
                command."
            ),
        )
        .phase(REPLYING)
    } else if step.ran_line(label::REPLY) {
        Narration::new(
            format!("{me} replies to {client} first and only then sends UPDATE to {backups}."),
            "With asynchronous replication, the client doesn’t wait for the backups, but a failover can lose an acknowledged write.",
        )
        .phase(REPLYING)
    } else {
        let reason = match command.what {
            Request::Read => {
                "Reads go through the backups too because their ACKs prove that this server is still the primary."
            }
            Request::Write(_) => {
                "With synchronous replication, the primary replies only after every backup has acknowledged the command."
            }
        };
        Narration::new(format!("{me} appends {text} to its log and sends UPDATE to {backups}."), reason)
            .phase(REPLICATING)
    }
}

fn ack(step: &Step<'_>, from: ProcessId, before: &Server, after: &Server) -> Option<Narration> {
    let (me, view) = (step.me, after.view.as_ref()?);
    let clients = receivers(step, |message| matches!(message, Message::Reply(_)));
    let is_behind = |backup: &&ProcessId| after.acked.get(*backup).is_none_or(|length| *length < after.log.len());
    let behind = names(view.backups.iter().filter(is_behind));
    Some(if !clients.is_empty() {
        Narration::new(
            format!("{me} receives {from}’s ACK, the last one it needs, and sends a REPLY to {clients}."),
            format!("Every backup in view {} has acknowledged the command, so any of them could take over without losing it.", view.number),
        )
        .phase(REPLYING)
    } else if step.ran_line(label::ACKNOWLEDGE_VIEW) {
        Narration::new(
            format!("{me} receives {from}’s ACK and confirms view {} with a PING.", view.number),
            "The state transfer is complete. Once the view service learns that the backups are up to date, it can \
             promote any one of them.",
        )
        .phase(TRANSFERRING)
    } else if behind.is_empty() {
        Narration::routine(format!("{me} receives {from}’s ACK, so all of its backups are now up to date."))
    } else {
        Narration::new(
            format!("{me} receives {from}’s ACK and keeps waiting for {behind}."),
            "The primary needs an ACK from every backup in the view, not just from a majority.",
        )
        .phase(if before.synced_view < view.number { TRANSFERRING } else { REPLICATING })
    })
}

fn view_service(step: &Step<'_>, from: ProcessId, before: &ViewService, after: &ViewService) -> Option<Narration> {
    let (me, view) = (step.me, after.view.as_ref()?);
    let silent = match step.cause {
        StepCause::Timer { timer: Timer::Silent(silent), .. } => Some(silent),
        _ => None,
    };
    let name = if step.ran_line(label::JOINED) { "JOIN" } else { "PING" };
    let cause =
        silent.map_or(format!("receives {from}’s {name}"), |silent| format!("times out waiting for {silent}"));
    let View { number, primary, .. } = *view;
    if step.ran_line(label::CHANGE_VIEW) {
        let reason = match before.view.as_ref().map(|old| old.primary) {
            None => "The first server to join becomes the primary, because there is no state to lose yet.".to_owned(),
            Some(old) if old != primary && !after.complete.contains(&primary) => {
                format!(
                    "In this run, the view service promotes {primary} without knowing whether {primary} has {old}’s \
                     state."
                )
            }
            Some(old) if old != primary => format!(
                "This is a failover. The view service promotes {primary} because {primary} is up and was a member of \
                 the last confirmed view."
            ),
            Some(_) => match silent {
                Some(silent) => {
                    format!("{primary} is still the primary, and it can stop waiting for {silent}’s ACKs.")
                }
                None => format!(
                    "{primary} is still the primary. The new view isn’t confirmed until {primary} has copied its log \
                     to the backups in a state transfer."
                ),
            },
        };
        let keeps_primary = before.view.as_ref().is_some_and(|old| old.primary == primary);
        let change = match silent {
            Some(silent) if keeps_primary => format!("which drops {silent} as a backup"),
            None if keeps_primary && view.backups.contains(&from) => format!("which adds {from} as a backup"),
            _ => format!("with {primary} as the primary"),
        };
        let headline = format!("{me} {cause} and announces view {number}, {change}.");
        let caption = silent.map_or(format!("view {number}"), |silent| format!("no PING from {silent}: view {number}"));
        return Some(Narration::new(headline, reason).key(format!("View {number}")).caption(caption));
    }
    let can_lead = |server| after.up.contains(&server) && after.complete.contains(&server);
    Some(match silent {
        Some(_) if !view.servers().any(can_lead) => Narration::new(
            format!("{me} {cause}, but it can’t safely promote any server."),
            "No live server is known to have the full state. Promoting a stale server could lose acknowledged writes, so the service stays unavailable.",
        )
        .phase(CHANGING_VIEW)
        .key("No failover").caption("can’t fail over"),
        Some(silent) if view.backups.contains(&silent) => Narration::new(
            format!("{me} {cause}, but it doesn’t change the view."),
            format!("In this run, only the primary’s failure causes a view change, so {primary} still needs ACKs from {silent}."),
        )
        .key("No view change")
        .caption("no new view"),
        None if step.ran_line(label::ACKNOWLEDGED) => Narration::new(
            format!("{me} {cause}, which confirms view {number}."),
            "The view service now knows that every server in this view has the primary’s log.",
        )
        .phase(TRANSFERRING),
        _ => Narration::routine(format!("{me} {cause} and leaves the view unchanged.")),
    })
}

fn client(step: &Step<'_>, from: ProcessId, before: &Client) -> Option<Narration> {
    let (me, to) = (step.me, receivers(step, |_| true));
    Some(match step.cause {
        StepCause::Request(request) => Narration::new(
            format!("{me} sends {to} a REQUEST to {}.", request.text()),
            match step.after.badge() {
                Some(_) => format!("Clients send every operation to the primary, which is {to} as far as {me} knows."),
                None => format!("{me} doesn’t know the current view, so it tries every server. Only the primary will respond."),
            },
        ),
        StepCause::Message { message: Message::Reply(answer), .. } => reply_narration((me, from), before.open?, answer, [
            "From now on, the client expects every read to return this value or a later one.",
            "The server returned the most recently written value in its log.",
        ]),
        _ if before.open.is_some() => Narration::new(
            format!("{me} receives {from}’s VIEW message and resends its REQUEST to {from}."),
            "The client can’t tell whether its command survived the view change. It retries with the same request number, so a duplicate can be detected.",
        )
        .phase(REQUESTING),
        _ => Narration::routine(format!("{me} learns from a VIEW message that {from} is the primary.")),
    })
}

fn ignored(step: &Step<'_>, from: ProcessId) -> Option<Narration> {
    let me = step.me;
    Some(match step.ignore_reason()? {
        reason::FROM_OLD_VIEW => Narration::new(
            format!("{me} rejects {from}’s UPDATE because it comes from an old view."),
            format!("Without an ACK from this backup, {from} can’t reply to its client. The view number fences off a deposed primary and prevents a split brain."),
        )
        .key("Old view rejected")
        .caption("rejected"),
        reason::MISSING_ENTRIES => Narration::new(
            format!("{me} ignores {from}’s UPDATE because it is missing the earlier entries of the log."),
            format!(
                "An incremental UPDATE leaves out entries that {me} has already acknowledged, but {me} no longer has \
                 them. It needs a state transfer before it can send another ACK."
            ),
        ),
        reason::NOT_PRIMARY => Narration::routine(format!("{me} isn’t the primary, so it ignores {from}’s REQUEST.")),
        reason::STATE_LOST => Narration::new(
            format!("{me} ignores the VIEW that would make it the primary."),
            format!("{me} lost its log in a crash, so it can’t serve clients."),
        ),
        reason::OLD_VIEW => Narration::routine(format!("{me} ignores {from}’s ACK because the view has changed.")),
        reason::VIEW_ALREADY_KNOWN | reason::KNOWS_LATER_VIEW => Narration::routine(format!("{me} ignores {from}’s \
            VIEW message because that view isn’t new.")),
        reason::DUPLICATE_ANSWER => Narration::routine(format!("{me} ignores a duplicate REPLY from {from}.")),
        _ => return None,
    })
}
