//! What a what-if has changed by its ending, as one sentence and as a table with a column for each run.

use super::ending::{LastStep, PlayedRuns};
use super::outcomes::{Outcome, OutcomeKind, PlayedRun};
use crate::model::compact_sort::compact_sort;
use crate::model::{IndicationKind, ProcessId};
use crate::player::lookup::time_of;
use crate::player::run_page::footer::ending::leaders_in;
use crate::scene::input::incident::ClientCall;
use crate::scene::words::generic::group_name;
use crate::scene::words::narration::{narration, property_label, request_caption};
use crate::scene::words::sentence::capital;
use crate::sim::{LivenessProgress, PropertyKind, World};

const MAX_ROWS: usize = 6;
/// Only this many different results are compared.
const MAX_RESULTS: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    pub original: String,
    pub yours: String,
    pub differs: bool,
}

/// What a row is about, starting with what matters most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Violation,
    Client,
    /// What is decided, whichever process decides it.
    Decision,
    Leader,
    Result,
    Progress,
    LastStep,
    /// A result that only a crashed process misses.
    Absence,
}

struct Finding {
    subject: Subject,
    row: Row,
    /// The conclusion, if the outcome has changed.
    sentence: Option<String>,
    /// Whether the row is about a request that was pending at a move.
    was_pending: bool,
}

impl Finding {
    fn new(subject: Subject, name: String, [original, yours]: [String; 2], sentence: Option<String>) -> Finding {
        let row = Row { name, differs: original != yours, original, yours };
        Finding { subject, row, sentence, was_pending: false }
    }

    /// Says so in the cell of each run that only gets there after its ending, so the picture doesn't show it yet.
    fn with_delays(mut self, is_later: [bool; 2]) -> Finding {
        for (cell, is_later) in [&mut self.row.original, &mut self.row.yours].into_iter().zip(is_later) {
            cell.push_str(if is_later { " (eventually)" } else { "" });
        }
        self
    }
}

/// The sentence about the most important change, if there is one, and the rows.
pub(super) fn changes(runs: &PlayedRuns, moves: &[u32], ends_at: u32) -> (Option<String>, Vec<Row>) {
    let [original, changed] = runs.recordings();
    let original_end = original.last_event_before(time_of(changed, ends_at).after(1)).max(runs.story_end);
    let endings = Endings { runs, ends: [original_end, ends_at] };
    let mut findings = endings.properties();
    findings.extend(endings.clients(moves));
    findings.extend(endings.leader());
    findings.extend(endings.results());
    findings.extend(endings.last_step());

    let conclusions = findings.iter().filter_map(|finding| Some((finding.subject, finding.sentence.as_ref()?)));
    let conclusion = conclusions.min_by_key(|(subject, _)| *subject).map(|(_, sentence)| sentence.clone());

    // The row behind the conclusion and the pending requests get their places first.
    let is_conclusion = |finding: &Finding| conclusion.is_some() && finding.sentence == conclusion;
    compact_sort(&mut findings, |it| (!it.was_pending, !is_conclusion(it), !it.row.differs, it.subject));
    findings.truncate(MAX_ROWS);
    compact_sort(&mut findings, |it| (!is_conclusion(it), !it.row.differs, it.subject));
    let rows = findings.into_iter().map(|finding| finding.row).collect();
    (conclusion, rows)
}

/// The original run and the changed one, each with the event at which it's compared.
struct Endings<'a> {
    runs: &'a PlayedRuns,
    ends: [u32; 2],
}

impl Endings<'_> {
    fn worlds(&self) -> [std::rc::Rc<World>; 2] {
        [0, 1].map(|side| self.runs.recordings()[side].world_at(self.ends[side]))
    }

    fn group(&self, processes: &[ProcessId]) -> String {
        if processes.is_empty() {
            "none".to_owned()
        } else {
            group_name(processes, self.runs.changed.recording.names())
        }
    }

    /// The safety properties that either run violates, and the liveness properties that only one run reaches.
    fn properties(&self) -> Vec<Finding> {
        let worlds = self.worlds();
        let heads = self.runs.recordings().map(|recording| recording.head());
        let mut findings = Vec::new();
        for (index, property) in (0..=u8::MAX).zip(worlds[1].algorithm().properties()) {
            let name = capital(property_label(&worlds[1], index, None));
            if property.kind == PropertyKind::Always {
                let violated = heads.map(|head| head.has_violated(index));
                let is_later = [0, 1].map(|side| violated[side] && !worlds[side].has_violated(index));
                let sentence = match violated {
                    [false, true] if !is_later[1] => Some(format!("This time, “{name}” is violated.")),
                    [false, _] => continue,
                    [true, true] => None,
                    [true, false] => Some(format!("This time, “{name}” isn’t violated.")),
                };
                let cells = violated.map(|is_violated| if is_violated { "violated" } else { "holds" }.to_owned());
                findings.push(Finding::new(Subject::Violation, name, cells, sentence).with_delays(is_later));
                continue;
            }

            // Such a property may be false for a moment, and one that the run doesn't promise isn't judged.
            let progress = |side: usize| [&worlds[side], heads[side]].map(|world| world.progress(index));
            let is_reached = [0, 1].map(|side| progress(side).contains(&Some(LivenessProgress::Reached)));
            let is_open = |side: usize| matches!(progress(side)[1], Some(LivenessProgress::NotYet(_)));
            let sentence = match is_reached {
                [true, false] if is_open(1) => format!("This time, “{name}” doesn’t become true."),
                [false, true] if is_open(0) => format!("This time, “{name}” becomes true."),
                _ => continue,
            };
            let cells = is_reached.map(|is_reached| is_reached.to_string());
            findings.push(Finding::new(Subject::Progress, name, cells, Some(sentence)));
        }
        findings
    }

    /// The requests of clients that aren't over by the first move.
    fn clients(&self, moves: &[u32]) -> Vec<Finding> {
        let PlayedRuns { original, changed, shared, story_end, .. } = self.runs;
        let is_open = |call: &&ClientCall| call.end.is_none_or(|end| end > *shared);
        let made = changed.calls.iter().filter(is_open).filter(|call| call.start <= self.ends[1]);
        let made = made.map(|call| [original.same_call(changed, call), Some(call)]);
        let planned = original.calls.iter().filter(is_open).filter(|call| call.start <= *story_end);
        let unmade = planned.filter(|call| changed.same_call(original, call).is_none()).map(|call| [Some(call), None]);
        made.chain(unmade).filter_map(|calls| self.client(calls, moves)).collect()
    }

    fn client(&self, calls: [Option<&ClientCall>; 2], moves: &[u32]) -> Option<Finding> {
        let recordings = self.runs.recordings();
        let names = recordings[1].names();
        let (side, call) = (0..2).find_map(|side| Some((side, calls[side]?)))?;
        let request = request_caption(recordings[side], call.start);
        let answers = calls.map(|call| call.map(|call| (!call.outcome.is_empty()).then_some(call.result)));

        // A request that is made at another process or time says so.
        let start = |side: usize| calls[side].map(|call| (call.process, time_of(recordings[side], call.start)));
        let is_moved = start(0).zip(start(1)).is_some_and(|(one, other)| one != other);
        let cells = [0, 1].map(|side| {
            let answer = match answers[side] {
                None => "not sent".to_owned(),
                Some(None) => "not completed".to_owned(),
                Some(Some(None)) => "completed".to_owned(),
                Some(Some(Some(value))) => format!("returns {value}"),
            };
            match start(side).filter(|_| is_moved) {
                Some((process, at)) => format!("sent to {} at {at}, {answer}", names.of(process)),
                None => answer,
            }
        });

        let is_own = calls[1].is_some_and(|call| moves.contains(&call.start));
        let subject = match is_own {
            true => format!("Your request “{request}”"),
            false => format!("This time, the request “{request}” at {}", names.of(call.process)),
        };
        let predicate = match answers {
            [before, now] if before == now => None,
            // Automatic requests are made wherever they're accepted, so they differ by chance.
            [None, _] if !is_own => return None,
            [_, None] => Some("is never accepted".to_owned()),
            [_, Some(None)] => Some("doesn’t complete".to_owned()),
            [Some(Some(Some(before))), Some(Some(Some(now)))] => Some(format!("returns {now} instead of {before}")),
            [_, Some(Some(Some(now)))] => Some(format!("returns {now}")),
            [_, Some(Some(None))] => Some("completes".to_owned()),
        };
        let sentence = predicate.map(|predicate| format!("{subject} {predicate}."));
        let was_pending = calls[1].is_some_and(|call| {
            moves.iter().any(|moved| call.start <= *moved && call.end.is_none_or(|end| end >= *moved))
        });
        let name =
            if is_moved { capital(&request) } else { format!("{} at {}", capital(&request), names.of(call.process)) };
        let is_later = [0, 1].map(|side| {
            answers[side].flatten().is_some() && calls[side].is_some_and(|call| call.end > Some(self.ends[side]))
        });
        Some(Finding { was_pending, ..Finding::new(Subject::Client, name, cells, sentence).with_delays(is_later) })
    }

    fn leader(&self) -> Option<Finding> {
        let leaders = self.worlds().map(|world| leaders_in(&world));
        let [before, now] = [self.group(&leaders[0]), self.group(&leaders[1])];
        let sentence = match (leaders[0].len(), leaders[1].len()) {
            (0, 0) => return None,
            _ if leaders[0] == leaders[1] => None,
            (_, 0) => Some("This time, the run ends without a leader.".to_owned()),
            (0, 1) => Some(format!("This time, {now} ends up as the leader.")),
            (1, 1) => Some(format!("This time, {now} ends up as the leader instead of {before}.")),
            (_, 1) => Some(format!("This time, {now} ends up as the only leader.")),
            _ => Some(format!("This time, {now} end up as leaders.")),
        };
        Some(Finding::new(Subject::Leader, "Leader".to_owned(), [before, now], sentence))
    }

    /// For each result of either run, the processes that have it.
    fn results(&self) -> Vec<Finding> {
        let PlayedRuns { original, changed, story_end, .. } = self.runs;
        let shown = [changed.outcomes_up_to(self.ends[1]), original.outcomes_up_to(*story_end)];
        let mut results: Vec<&Outcome> = Vec::new();
        for outcome in shown.into_iter().flatten().filter(|it| it.is_result() && !it.is_election()) {
            if results.len() < MAX_RESULTS && !results.iter().any(|known| known.text == outcome.text) {
                results.push(outcome);
            }
        }

        // An answer to a client has a row already.
        let is_answer = |result: &Outcome| changed.calls.iter().any(|call| call.end == Some(result.event));
        let findings = results.into_iter().map(|result| (result, self.result(result)));
        findings.filter(|(result, it)| it.row.differs || !is_answer(result)).map(|(_, finding)| finding).collect()
    }

    fn result(&self, result: &Outcome) -> Finding {
        let PlayedRuns { original, changed, .. } = self.runs;
        let owners = |run: &PlayedRun, end: u32| -> Vec<ProcessId> {
            let own: Vec<&Outcome> =
                run.outcomes_up_to(end).iter().filter(|it| it.is_result() && it.text == result.text).collect();
            let processes = ProcessId::all(run.recording.plan().processes);
            processes.filter(|process| own.iter().any(|outcome| outcome.process == *process)).collect()
        };
        let [before, now] = [owners(original, u32::MAX), owners(changed, u32::MAX)];
        let is_later = [owners(original, self.ends[0]) != before, owners(changed, self.ends[1]) != now];
        let world = changed.recording.world_at(self.ends[1]);
        let is_up = |process: &&ProcessId| world.role(**process).is_some();
        let gained = now.iter().find(|process| !before.contains(process));
        let missing = || before.iter().filter(|process| !now.contains(process));

        let is_decision =
            matches!(result.kind, OutcomeKind::Indication(IndicationKind::Decide | IndicationKind::Abort));
        let is_all_new = before.is_empty() || now.is_empty();
        let mut subject = if is_decision && is_all_new { Subject::Decision } else { Subject::Result };
        let names = world.names();
        let text = &result.text;
        let others_have_results =
            changed.outcomes.iter().any(|outcome| outcome.is_result() && is_up(&&outcome.process));
        let instead = changed.in_place_of(original, result).filter(|it| it.text != *text && it.event <= self.ends[1]);
        let sentence = match (gained, missing().find(is_up), missing().next()) {
            (Some(process), ..) => Some(format!("This time, {} {text}.", names.of(process))),
            _ if subject == Subject::Decision
                && let Some(instead) = instead =>
            {
                Some(format!("This time, {} {}.", names.of(instead.process), instead.text))
            }
            (_, None, Some(process)) if others_have_results && subject != Subject::Decision => {
                subject = Subject::Absence;
                Some(format!("{} is down, but the outcome is the same for the others.", names.of(process)))
            }
            (_, Some(process), _) | (_, _, Some(process)) => {
                let denial = if now.is_empty() && before.len() > 1 { "no process does" } else { "it doesn’t" };
                Some(format!("In the story, {} {text}, but this time {denial}.", names.of(process)))
            }
            _ => None,
        };
        let mut finding = Finding::new(subject, capital(text), [self.group(&before), self.group(&now)], sentence);

        // Large groups are only counted, so two different ones can read the same.
        finding.row.differs = before != now;
        finding.with_delays(is_later)
    }

    fn last_step(&self) -> Option<Finding> {
        let [original, changed] = self.runs.recordings();
        let (yours, sentence) = match self.runs.last_step {
            LastStep::Irrelevant => return None,
            LastStep::Repeated(event) => (narration(changed, event).headline, None),
            LastStep::Altered(event) => {
                let headline = narration(changed, event).headline;
                let sentence = format!("This time, {}", as_clause(&headline, changed.head()));
                (headline, Some(sentence))
            }
            LastStep::Missing => {
                let row = original.row(self.runs.story_end).filter(|row| !row.kind.is_fault());
                let down = row.and_then(|row| row.at_process()).filter(|it| changed.head().role(*it).is_none());
                let opening =
                    down.map_or("This time,".to_owned(), |it| format!("{} is down, so", changed.names().of(it)));
                (
                    "It doesn’t happen.".to_owned(),
                    Some(format!("{opening} the run never gets to the story’s last step.")),
                )
            }
        };
        let cells = [narration(original, self.runs.story_end).headline, yours];
        Some(Finding::new(Subject::LastStep, "Last step".to_owned(), cells, sentence))
    }
}

/// A sentence without its capital letter, unless it starts with the name of a process or a message.
fn as_clause(sentence: &str, world: &World) -> String {
    let word = sentence.split([' ', '’', '\'']).next().unwrap_or_default();
    let is_name = world.names().0.iter().any(|name| name.split(' ').next() == Some(word));
    let is_ordinary = word.len() > 1 && word.bytes().skip(1).all(|letter| letter.is_ascii_lowercase());
    if is_ordinary && !is_name { sentence.replacen(word, &word.to_lowercase(), 1) } else { sentence.to_owned() }
}
