//! Marking an answer: the run goes on until it shows what is right.

use super::event::{Event, Pattern, said};
use super::form::{Note, Question};
use super::given::{Given, Judged, Offered};
use super::judge::{Judge, Shown};
use super::measure::Right;
use crate::trace::Recording;

/// Judgement of a run, before anybody has answered.
struct Verdict {
    right: Vec<u16>,
    values: Vec<Given>,
    shown: Shown,
}

impl Judge {
    fn verdict(&mut self, question: &Question) -> Verdict {
        let Some(right) = &question.right else { return self.choose(question) };
        let (values, shown) = self.right(right);
        let mut places = Vec::new();
        for (place, answer) in question.answers.iter().enumerate() {
            // An answer that stands for nothing says that there is none.
            if answer.is.as_ref().map_or(values.is_empty(), |is| self.stands_for(right, is, &values)) {
                places.push(place as u16);
            }
        }
        Verdict { right: places, values, shown }
    }

    /// Of the answers whose condition is true, that which the run shows first.
    fn choose(&mut self, question: &Question) -> Verdict {
        let mut first: Option<(u32, Verdict)> = None;
        for (place, answer) in question.answers.iter().enumerate() {
            let Some(shown) = answer.condition.as_ref().and_then(|condition| self.holds(condition)) else { continue };
            let when = shown.event.unwrap_or(u32::MAX);
            match &mut first {
                Some((earliest, verdict)) if *earliest == when => verdict.right.push(place as u16),
                Some((earliest, _)) if *earliest < when => {}
                _ => first = Some((when, Verdict { right: vec![place as u16], values: Vec::new(), shown })),
            }
        }
        first.map_or(Verdict { right: Vec::new(), values: Vec::new(), shown: Shown::default() }, |(_, verdict)| verdict)
    }

    /// Whether everything that the answer stands for is right.
    fn stands_for(&mut self, right: &Right, is: &Offered, values: &[Given]) -> bool {
        match is {
            Offered::Number(number) => values.contains(&Given::Number(*number)),
            Offered::Processes(who) => {
                !who.is_empty() && who.iter().all(|process| values.contains(&Given::Process(*process)))
            }
            Offered::Order(order) => values.contains(&Given::Order(order.clone())),
            Offered::Event(event) => self.find(event).is_some_and(|event| values.contains(&Given::Event(event))),
            Offered::Cut(events) => match (right, self.cut_of(events)) {
                (Right::Cut(cut), Some(lanes)) => self.is_cut(cut, &lanes),
                _ => false,
            },
            Offered::Message(event) => self.arriving(event).is_some_and(|message| values.contains(&message)),
        }
    }

    fn arriving(&mut self, event: &Event) -> Option<Given> {
        let event = self.find(event)?;
        let message = self.run.message(self.run.row(event)?.message)?;
        Some(Given::Message(message.id))
    }

    /// The place of the answer on offer that says what a person gave.
    fn place_of(&mut self, question: &Question, given: &Given) -> Option<usize> {
        if let Given::Choice(place) = given {
            return Some(usize::from(*place)).filter(|place| *place < question.answers.len());
        }
        let right = question.right.as_ref()?;
        question.answers.iter().position(|answer| match (&answer.is, given) {
            (Some(Offered::Processes(who)), Given::Process(process)) => who.contains(process),
            // There are many wrong cuts, and one reason against them.
            (Some(_), Given::Cut(_)) => answer.why.is_some(),
            (Some(is), given) => self.stands_for(right, is, std::slice::from_ref(given)),
            (None, _) => false,
        })
    }
}

/// A person's own notes that stand beside events of this run, up to its newest, with the events.
pub fn notes_in(notes: &[Note], run: &Recording) -> Vec<(u32, String)> {
    let mut judge = Judge::new(run, 0);
    let placed = judge.placed(notes).into_iter();
    placed.map(|(event, note)| (event, judge.filled(&note.text, event).unwrap_or_else(|| note.text.clone()))).collect()
}

impl Question {
    /// The event after which the run stops for this question, if the recording has got there.
    pub fn stop_in(&self, run: &Recording) -> Option<u32> {
        let last = run.last();
        let mut judge = Judge::new(run, 0);
        judge.find(&self.stop).filter(|stop| *stop <= last)
    }

    /// The same, and records as far as it takes: at most 2,000 events. `None`: the run never gets there, so the question
    /// is not asked.
    pub fn reach(&self, run: &mut Recording) -> Option<u32> {
        let stop = Judge::new(run, 0).find(&self.stop)?;
        run.record_to(stop + 1);
        Some(stop)
    }

    /// The notes that stand beside events of this run, up to its newest, with the events.
    pub fn notes_in(&self, run: &Recording) -> Vec<(u32, String)> {
        let mut judge = Judge::new(run, 0);
        let placed = judge.placed(&self.notes).into_iter();
        placed.filter_map(|(event, note)| Some((event, judge.filled(&note.text, event)?))).collect()
    }

    /// Marks an answer. `stop`: the event after which the question stands. The run goes on in a copy, as far as it must
    /// to decide, so the recording need not have a future.
    pub fn judge(&self, run: &Recording, stop: u32, given: &Given) -> Judged {
        let mut judge = Judge::new(run, stop);
        let Verdict { right, values, shown } = judge.verdict(self);
        let place = judge.place_of(self, given);
        let is_marked = !right.is_empty() || !values.is_empty();
        let is_right = match (given, &self.right) {
            (Given::Choice(place), _) => right.contains(place),
            (Given::Cut(lanes), Some(Right::Cut(cut))) => judge.is_cut(cut, lanes),
            (given, _) => values.contains(given),
        };
        // The answers without a reason against them are right in the run for which the sentences were written.
        let meant = (0..).zip(&self.answers).filter(|(_, answer)| answer.why.is_none()).map(|(place, _)| place);
        let is_as_written = is_marked && right == meant.collect::<Vec<u16>>();
        let shown_at = shown.event;
        let named = self.decides.as_ref().and_then(|event| judge.find(event));
        let decides = if is_as_written { named.or(shown.event) } else { shown.event.or(named) };
        let decides = decides.unwrap_or_else(|| judge.next_of(self));
        let mut lit = shown.lit;
        lit.push(decides);
        lit.sort_unstable();
        lit.dedup();
        let sentence = if is_as_written {
            self.consequence.clone()
        } else {
            judge.consequence_in_run(self, shown_at, &right, &values)
        };
        let why_not = place.and_then(|place| self.answers.get(place)?.why.clone());
        Judged {
            is_right: is_marked.then_some(is_right),
            right,
            values,
            decides,
            lit,
            sentence,
            why_not: why_not.filter(|_| is_as_written && !is_right),
        }
    }
}

impl Judge {
    /// The notes whose events have happened in the recording.
    fn placed<'a>(&mut self, notes: &'a [Note]) -> Vec<(u32, &'a Note)> {
        let last = self.run.last();
        let mut found = Vec::new();
        for note in notes {
            found.extend(self.find(&note.at).filter(|event| *event <= last).map(|event| (event, note)));
        }
        found
    }

    /// The note with the values that it names in braces, as they are in the event's process after the event. `None` if
    /// there is no such variable.
    fn filled(&self, note: &str, event: u32) -> Option<String> {
        let process = self.run.row(event).and_then(|row| row.at_process());
        let mut pieces = note.split('{');
        let mut text = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let (name, rest) = piece.split_once('}')?;
            text.push_str(&self.variable(event, process?, name)?.to_string());
            text.push_str(rest);
        }
        Some(text)
    }

    /// The next event of the process that the question is about, else the next event.
    fn next_of(&mut self, question: &Question) -> u32 {
        let pattern = Pattern { process: question.about, ..Default::default() };
        let next = self.seek(&pattern).unwrap_or(self.stop + 1);
        if self.reaches(next) { next } else { self.stop }
    }

    /// Consequence in the words of the run, where the question's own no longer fits.
    fn consequence_in_run(
        &mut self,
        question: &Question,
        event: Option<u32>,
        right: &[u16],
        values: &[Given],
    ) -> String {
        let event = match values {
            [] => event,
            [Given::Event(event)] => Some(*event),
            [Given::Number(number)] => return format!("In this run the answer is {number}."),
            values => {
                let named = |given: &Given| match given {
                    Given::Process(process) => vec![process.to_string()],
                    Given::Order(order) => order.iter().map(ToString::to_string).collect(),
                    Given::Message(message) => vec![format!("the message from {} to {}", message.from, message.to)],
                    _ => Vec::new(),
                };
                return format!(
                    "In this run the answer is {}.",
                    values.iter().flat_map(named).collect::<Vec<_>>().join(", ")
                );
            }
        };
        let process = event.and_then(|event| self.run.row(event)).and_then(|row| row.at_process());
        if let (Some(process), Some((_, sentence))) = (process, event.and_then(|event| said(&self.run, event).pop())) {
            return format!("In this run {process} {sentence}.");
        }
        match right.first().and_then(|place| question.answers.get(usize::from(*place))) {
            Some(answer) => format!("In this run the answer is “{}”.", answer.text),
            None => "This run took another course.".to_owned(),
        }
    }
}
