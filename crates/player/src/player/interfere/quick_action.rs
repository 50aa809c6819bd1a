//! Quick actions, and what each means for the selection.

use crate::sim::play::LoadName;

use crate::faults::Fault;
use crate::model::{MILLISECOND, MessageId, ProcessId, RoleStyle};
use crate::player::message::QuickAction;
use crate::player::shown::Shown;
use crate::scene::input::scene_input::Selection;
use crate::sim::{Action, ProcessStatus};

/// Delay that one press adds to a message, µs.
pub(crate) const DELAY_STEP_US: u64 = 20 * MILLISECOND;

/// The action that crashes this process. A playground prefers the crash that its algorithm models itself.
pub(crate) fn crash_action(shown: &Shown, process: ProcessId) -> Action {
    let world = shown.world();
    let declared = LoadName::Crash.of(&**world.algorithm()).filter(|_| shown.is_live());
    let offer = world.offers_at(process).find(|(_, kind)| Some(kind.name) == declared).map(|(offer, _)| offer);
    let request = offer.map(|offer| Action::Request { process, offer, argument: world.fresh_argument(offer) });
    // A process that refuses the request gets an ordinary crash, unless it's down already.
    let applies = |request: &Action| world.refusal(request).is_none() || world.style(process) == RoleStyle::Retired;
    request.filter(applies).unwrap_or(Action::Fault(Fault::Crash { process }))
}

impl Shown {
    /// The action that a quick action means for the selection, or why it means none.
    pub fn action_for(&self, quick_action: QuickAction) -> Result<Action, String> {
        let fault = |fault| Ok(Action::Fault(fault));
        match (quick_action, self.action_target()) {
            (QuickAction::HealAll, _) => fault(Fault::HealAll),
            (QuickAction::Isolate, Target::Process(process)) => fault(Fault::Isolate { group: vec![process] }),
            (QuickAction::Isolate, _) => Err("First, select the process to isolate.".to_owned()),
            (QuickAction::Kill, Target::Message(message)) => fault(Fault::Drop { message }),
            (QuickAction::Kill, Target::Process(process)) => Ok(crash_action(self, process)),
            (QuickAction::Kill, Target::Link(from, to)) => fault(Fault::Cut { from, to, both: true }),
            (QuickAction::Revive, Target::Message(message)) => fault(Fault::Release { message }),
            (QuickAction::Revive, Target::Process(process)) => match self.process_status(process) {
                Some(ProcessStatus::Paused) => fault(Fault::Resume { process }),
                _ => fault(Fault::Recover { process }),
            },
            (QuickAction::Revive, Target::Link(from, to)) => fault(Fault::Heal { from, to, both: true }),
            (QuickAction::NewDisk, Target::Process(process)) => fault(Fault::NewDisk { process }),
            (QuickAction::NewDisk, _) => Err("Select a crashed process first.".to_owned()),
            (QuickAction::Hold, Target::Message(message)) => {
                let held = self.world().message(message).is_some_and(|message| message.held);
                fault(if held { Fault::Release { message } } else { Fault::Hold { message } })
            }
            (QuickAction::Hold, Target::Process(process)) => match self.process_status(process) {
                Some(ProcessStatus::Paused) => fault(Fault::Resume { process }),
                _ => fault(Fault::Pause { process }),
            },
            (QuickAction::Slow, Target::Message(message)) => fault(Fault::Delay { message, micros: DELAY_STEP_US }),
            (QuickAction::Slow, Target::Process(process)) => {
                let is_slowed = self.world().host(process).is_some_and(|host| host.percent != 100);
                fault(Fault::Slow { process, percent: if is_slowed { 100 } else { 200 } })
            }
            (QuickAction::Double, Target::Message(message)) => fault(Fault::Duplicate { message }),
            (QuickAction::Now, Target::Message(message)) => Ok(Action::Deliver { message }),
            (QuickAction::Now, Target::Process(process)) => {
                let world = self.world();
                let timers = world.host(process).map(|host| host.timers.clone()).unwrap_or_default();
                let earliest = timers.iter().min_by_key(|armed| armed.due);
                earliest
                    .map(|armed| Action::Fire { process, timer: armed.timer })
                    .ok_or_else(|| format!("{} has no timer set.", self.names().of(process)))
            }
            (QuickAction::Request, target) => {
                let requests = self.world().requests();
                let is_at_target = |action: &Action| match (action, &target) {
                    (Action::Request { process, .. }, Target::Process(chosen)) => process == chosen,
                    _ => true,
                };
                let mut candidates = requests.into_iter().filter(|choice| is_at_target(&choice.action)).peekable();
                let refused = candidates.peek().and_then(|choice| choice.refused.clone());
                candidates
                    .find(|choice| choice.refused.is_none())
                    .map(|choice| self.with_fresh_argument(choice.action))
                    .ok_or_else(|| {
                        refused.map_or("This algorithm doesn't accept client requests.".to_owned(), |why| {
                            format!("You can't do that now: {}.", why.to_text(self.names()))
                        })
                    })
            }
            (QuickAction::Hold, Target::Link(..)) => {
                Err("You can't hold back a link. Cut it, or hold back its messages instead.".to_owned())
            }
            (QuickAction::Slow | QuickAction::Double | QuickAction::Now, Target::Link(..)) => {
                Err("That action works on a message or a process, but not on a link.".to_owned())
            }
            (QuickAction::Double, Target::Process(_)) => Err("Only a message can be duplicated.".to_owned()),
            (_, Target::Nothing) => Err("Select a message, a process, or a link first.".to_owned()),
        }
    }

    /// Gives the last number of a request a new value, so that two writes differ. Other actions are unchanged.
    pub fn with_fresh_argument(&self, action: Action) -> Action {
        let Action::Request { process, offer, argument } = action else { return action };
        let world = self.world();
        let argument =
            if self.is_live() { world.fresh_argument(offer) } else { world.counted_argument(offer, argument) };
        Action::Request { process, offer, argument }
    }

    fn process_status(&self, process: ProcessId) -> Option<ProcessStatus> {
        self.world().host(process).map(|host| host.status())
    }

    /// Target of a quick action, derived from the selection.
    fn action_target(&self) -> Target {
        match self.selection.selection {
            Selection::Nothing => Target::Nothing,
            Selection::Process(process) => Target::Process(process),
            Selection::Link(from, to) => Target::Link(from, to),
            Selection::Message(serial) => {
                self.recording().message(serial).map_or(Target::Nothing, |row| Target::Message(row.id))
            }
            Selection::Event(event) => {
                let process = self.recording().row(event).and_then(|row| row.at_process());
                process.map_or(Target::Nothing, Target::Process)
            }
        }
    }
}

pub(crate) enum Target {
    Nothing,
    Message(MessageId),
    Process(ProcessId),
    Link(ProcessId, ProcessId),
}
