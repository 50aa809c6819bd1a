//! Recording up to an event, without a trace of what comes after.

use std::rc::Rc;

use super::knowledge::reset_to_in_flight;
use super::recording::Recording;

impl Recording {
    /// Recording up to this event, with the same numbers. It cannot be continued. A message is lost only once it would
    /// have arrived, because before that nobody can see the difference.
    pub fn past(&self, event: u32) -> Recording {
        let mut run = self.truncated_with(event, []);
        let now = run.row(run.last()).map(|row| row.at);
        let is_open = |serial: &u32| {
            let row = run.message(*serial).filter(|row| row.ended == row.sent);
            row.is_some_and(|row| now.is_some_and(|now| now < row.due))
        };
        let open: Vec<u32> = (run.messages.first_index() as u32..run.messages()).filter(is_open).collect();
        for serial in open {
            run.messages.get_mut(serial as usize).into_iter().for_each(reset_to_in_flight);
        }
        run.forced_events = Some(Rc::default());
        run
    }
}
