//! Acts by which the person changes the run.

use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::session::interfere::fault_form::FormAction;
use crate::session::interfere::quick_action::QuickAction;
use crate::session::interfere::split::SplitMessage;
use crate::session::run::branches::{TOO_MANY_FORKS, clean_fork_name};
use crate::session::run::document::fork_length;
use crate::session::session::Session;
use crate::sim::Action;

/// Act in the run. It happens at the playhead, and the run forks if something else happened there.
#[derive(Clone, Debug, PartialEq)]
pub enum ActMessage {
    /// Applies a quick action to the selected message, process or link.
    Quick(QuickAction),
    /// Applies an action of the fault form to the selection.
    Form(FormAction),
    Action(Action),
    /// The n-th possible row of the next-up list, from 1.
    Choose(u8),
    /// Performs the selected action, or else the first one of the next-up list.
    Primary,
}

/// Refusal of an act. The notice of the session has the reason.
pub(in crate::session) struct Refused;

impl Session {
    pub(in crate::session) fn update_act(&mut self, message: ActMessage) {
        match message {
            // No process is chosen yet, so show the controls for choosing the sides.
            ActMessage::Quick(QuickAction::Isolate) if self.action_for(QuickAction::Isolate).is_err() => {
                self.update_split(SplitMessage::Toggle)
            }
            ActMessage::Quick(quick) => match self.action_for(quick) {
                Ok(action) => {
                    if self.act(&action).is_ok() && quick == QuickAction::Isolate {
                        self.end_split();
                    }
                }
                Err(why) => self.refuse(why),
            },
            ActMessage::Form(act) => self.apply_form_action(act),
            ActMessage::Action(action) => _ = self.act(&action),
            ActMessage::Choose(number) => {
                let rows = self.choices();
                match rows.get(usize::from(number).saturating_sub(1)).filter(|row| row.possible) {
                    Some(row) => _ = self.act(&row.action),
                    None => self.refuse(format!("There is no row {number} that can happen.")),
                }
            }
            ActMessage::Primary => self.apply_primary_action(),
        }
    }

    /// Applies an action at the playhead. If it happens next anyway, the playhead just steps; else the run forks.
    pub(in crate::session) fn act(&mut self, action: &Action) -> Result<(), Refused> {
        self.playback.playing = false;
        let undo_point = (self.run.branch, self.playback.event);
        // In a challenge, making a delivery or a timer early counts as an act, even if it would be the next event
        // anyway.
        let is_early = self.is_in_challenge() && matches!(action, Action::Deliver { .. } | Action::Fire { .. });
        if !is_early && self.recording().happens_next(self.playback.event, action) {
            self.step(1);
            self.push_act_undo(undo_point);
            return Ok(());
        }
        let in_the_past = self.playback.event < self.recording().last();
        if in_the_past && self.run.branches.is_full() {
            self.refuse(TOO_MANY_FORKS.into());
            return Err(Refused);
        }
        let name = format!(
            "{} at {}",
            sentence::action_in_plan(self.recording().algorithm().as_ref(), self.recording().plan(), action),
            self.playback.event
        );
        let (length, old_recording) = (self.recording().len(), (!in_the_past).then(|| self.recording().clone()));
        let (old_branch, event) = (self.run.branch, self.playback.event);
        match self.run.branches.act(old_branch, event, action, clean_fork_name(&name)) {
            Ok(branch) => {
                if branch != self.run.branch {
                    self.show_abandoned_future(self.run.branch);
                }
                self.run.branch = branch;
                self.playback.event += 1;
                match old_recording {
                    None => self.push_act_undo(undo_point),
                    Some(old_recording) => self.push_future_undo(undo_point, undo_point.1, old_recording),
                }
                self.record_to(fork_length(self.playback.event, length));
                Ok(())
            }
            Err(refusal) => {
                self.refuse(format!("Not now: {refusal}."));
                Err(Refused)
            }
        }
    }

    fn apply_primary_action(&mut self) {
        match self.selection.selection {
            Selection::Message(_) | Selection::Process(_) => match self.action_for(crate::session::QuickAction::Now) {
                Ok(action) => _ = self.act(&action),
                Err(why) => self.refuse(why),
            },
            Selection::Event(event) => self.seek(event),
            Selection::Nothing | Selection::Link(..) => {
                let first = self.choices().into_iter().find(|row| row.possible);
                match first {
                    Some(row) => _ = self.act(&row.action),
                    None => self.notify_end(),
                }
            }
        }
    }
}
