//! View of the page *Write*: highlighted lines with their values, mistakes, numbers at events.

use std::rc::Rc;

use crate::model::ProcessId;
use crate::program::{LineTrace, Program, SourceLocation};
use crate::scene::words::sentence;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::write::colours::ColouredWords;
use crate::session::write::difference::LineShift;
use crate::session::write::examples;
use crate::session::{PropertyReply, PropertyView, StatusTone, SuggestionView, TouchChoice};

/// Most processes that a sentence names.
const MAX_NAMED_PROCESSES: usize = 4;

/// Why a line is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineTone {
    /// Executed by the focused events, or selected.
    Highlighted,
    /// Part of a violated property.
    Violated,
    /// Never reached in a run that is over.
    Unused,
}

/// Marked line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineView {
    /// From 1.
    pub line: u16,
    pub tone: LineTone,
    /// What the line left: “clock = 1”, “true”, “to B, C”.
    pub value: String,
    /// Numbers of the events in the picture that went through it.
    pub numbers: Vec<u16>,
}

/// First mistake of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MistakeView {
    pub line: u16,
    pub sentence: String,
    /// What to write instead, where that is known.
    pub correction: Option<String>,
}

/// Search that was begun here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BugSearch {
    /// Nobody searches.
    Idle,
    /// Under way, with the number of states so far.
    Running(u64),
    /// Finished without a counterexample. `is_exhaustive`: everything was searched.
    NotFound { states: u64, is_exhaustive: bool },
    /// It could not go on.
    Failed,
}

/// The small line over the run and the sentence below it, where they are not those of every run that is watched.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteHeading {
    /// Whether the name of the algorithm stands before the line.
    pub shows_algorithm: bool,
    pub context_line: String,
    pub sentence: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct WriteView {
    /// The text as it was typed last.
    pub text: String,
    pub coloured_words: ColouredWords,
    /// Marked lines, ascending.
    pub lines: Vec<LineView>,
    /// Source locations of all mistakes.
    pub mistake_locations: Vec<SourceLocation>,
    pub mistake: Option<MistakeView>,
    pub heading: Option<WriteHeading>,
    /// What can be done now, or what is to be known.
    pub hint: String,
    pub search: BugSearch,
    /// Bounds of a search that found nothing, in words.
    pub search_bounds: String,
    pub is_choosing: bool,
    /// Whether the run is one that a search has found.
    pub is_bug: bool,
    pub can_undo: bool,
}

impl Shown {
    /// Events that have numbers in the picture, from 1 on: those of the line that is looked at, or those that explain a violation.
    pub fn numbered_events(&self) -> Rc<Vec<u32>> {
        let Some(line) = self.selection.line else { return self.explained_events() };
        let key = (self.run.branch, self.recording().len(), self.playback.event, line);
        self.caches
            .line_events
            .get_or_compute(key, || self.events_of_line(line).into_iter().map(|(event, _)| event).collect())
    }

    /// Lines that are marked, in the program that runs.
    fn marked_lines(&self, program: &Program, is_bug: bool) -> Vec<LineView> {
        if let Some(line) = self.selection.line {
            let value = match self.numbered_events().len() {
                0 => "not yet".to_owned(),
                1 => "once".to_owned(),
                times => format!("{times} times"),
            };
            return vec![LineView { line, tone: LineTone::Highlighted, value, numbers: Vec::new() }];
        }
        let evidence = self.explained_events();
        let mut lines: Vec<LineView> = match evidence.is_empty() {
            true => self.executed_lines(self.playback.event).into_iter().map(highlighted_line).collect(),
            false => self.explaining_lines(program, &evidence),
        };
        if is_bug {
            let unused = self.unused_lines(program).into_iter();
            lines.extend(unused.map(|line| LineView {
                line,
                tone: LineTone::Unused,
                value: String::new(),
                numbers: Vec::new(),
            }));
        }
        lines.sort_by_key(|view| (view.line, view.tone));
        lines.dedup_by_key(|view| view.line);
        lines
    }

    /// Lines that led to a violation, with the numbers of their events, and those of the property.
    fn explaining_lines(&self, program: &Program, evidence: &[u32]) -> Vec<LineView> {
        let property = self.causality.explained.unwrap_or_default();
        // Property 0 is built in (no line fails) and has no lines in the program.
        let promise = usize::from(property).checked_sub(1);
        let read_variables: Vec<&str> =
            promise.map_or(Vec::new(), |promise| program.variables_of_property(promise).collect());
        let mut lines: Vec<LineView> = Vec::new();
        for (number, event) in (1..).zip(evidence) {
            for passage in relevant_lines(self.executed_lines(*event), &read_variables) {
                match lines.iter_mut().find(|view| view.line == passage.line) {
                    Some(known) => {
                        (known.value, known.numbers) =
                            (passage.value, known.numbers.iter().copied().chain([number]).collect())
                    }
                    None => lines.push(LineView { numbers: vec![number], ..highlighted_line(passage) }),
                }
            }
        }
        let property_lines = promise.and_then(|promise| program.lines_of_property(promise));
        for line in property_lines.into_iter().flatten() {
            lines.retain(|view| view.line != line);
            lines.push(LineView { line, tone: LineTone::Violated, value: String::new(), numbers: Vec::new() });
        }
        lines
    }

    /// The violation of this event, in a sentence: “Mutual exclusion is violated: A and B are both held.”
    fn violation_sentence(&self, program: &Program) -> Option<String> {
        let world = self.world();
        let broken = world.violations().iter().find(|broken| broken.event == self.playback.event)?;
        let name = world.algorithm().properties().get(usize::from(broken.property))?.name;
        let reason =
            self.shared_value_text(program, broken.property).unwrap_or_else(|| broken.violation.sentence.clone());
        Some(sentence::with_full_stop(match broken.property {
            0 => format!("A line cannot be carried out: {reason}"),
            _ => format!("“{}” is violated: {reason}", sentence::capital(name)),
        }))
    }

    /// Names the processes that share a value that they must not, if the property reads one variable whose values are
    /// words: “A and B are both held”.
    fn shared_value_text(&self, program: &Program, property: u8) -> Option<String> {
        let promise = usize::from(property).checked_sub(1)?;
        let mut read_variables = program.variables_of_property(promise);
        let name = read_variables.next().filter(|_| read_variables.next().is_none())?;
        let words = &program.variables.iter().find(|known| known.name.name == name)?.allowed_symbols;
        let first = program.symbol_names.get(usize::from(*words.first()?))?;
        let world = self.world();
        let value = |process: ProcessId| {
            let variable = world.variables(process).into_iter().find(|variable| variable.name == name)?;
            Some((process, variable.value.to_string()))
        };
        let others: Vec<(ProcessId, String)> = ProcessId::all(world.plan().processes).filter_map(value).collect();
        let others: Vec<&(ProcessId, String)> = others.iter().filter(|(_, value)| value != first).collect();
        let (_, value) = others.first()?;
        if others.len() < 2 || others.len() > MAX_NAMED_PROCESSES || others.iter().any(|(_, other)| other != value) {
            return None;
        }
        let mut names: Vec<String> = others.iter().map(|(process, _)| process.to_string()).collect();
        let (all, last) = (if names.len() == 2 { "both" } else { "all" }, names.pop()?);
        Some(format!("{} and {last} are {all} {value}", names.join(", ")))
    }

    /// What somebody can ask of a process now: “Let C enter”.
    pub(in crate::session) fn suggest_request(&self) -> Option<SuggestionView> {
        let plan = self.recording().plan();
        // Search from the last process, which is the least likely to have had a request.
        let possible = ProcessId::all(plan.processes).collect::<Vec<_>>().into_iter().rev().filter_map(|process| {
            let choice = self.request_choices(process).into_iter().find(|choice| choice.refusal.is_none())?;
            Some((process, choice))
        });
        let (process, choice) = possible.into_iter().next()?;
        let mut request_text = choice.name.clone();
        if let Some(letter) = request_text.get_mut(..1) {
            letter.make_ascii_lowercase();
        }
        let choice = TouchChoice { name: format!("Let {process} {request_text}"), ..choice };
        Some(SuggestionView { choice, description: String::new(), process: Some(process) })
    }

    /// How often the line that is looked at has run, and where.
    fn line_sentence(&self, line: u16) -> String {
        let events = self.events_of_line(line);
        let mut processes: Vec<(ProcessId, usize)> = Vec::new();
        for (_, process) in &events {
            match processes.iter_mut().find(|(known, _)| known == process) {
                Some((_, times)) => *times += 1,
                None => processes.push((*process, 1)),
            }
        }
        let at = |(process, times): &(ProcessId, usize)| match times {
            1 => format!("at {process}"),
            2 => format!("twice at {process}"),
            times => format!("{times} times at {process}"),
        };
        let mut phrases: Vec<String> = processes.iter().map(at).collect();
        match (events.len(), phrases.pop()) {
            (0, _) | (_, None) => "This line has not run yet.".to_owned(),
            (1, Some(phrase)) => format!("This line has run once, {phrase}."),
            (all, Some(_)) if processes.len() == 1 => {
                format!("This line has run {all} times, all at {}.", processes[0].0)
            }
            (all, Some(last)) => format!("This line has run {all} times: {}, and {last}.", phrases.join(", ")),
        }
    }
}

fn highlighted_line(LineTrace { line, value, run_count: times }: LineTrace) -> LineView {
    let value = if times > 1 { format!("{value} × {times}").trim_start().to_owned() } else { value };
    LineView { line, tone: LineTone::Highlighted, value, numbers: Vec::new() }
}

/// Passages that tell something of variables that a property reads: where one was set, or something was sent, and the condition
/// that let it happen.
fn relevant_lines(passages: Vec<LineTrace>, read_variables: &[&str]) -> Vec<LineTrace> {
    let sets = |passage: &LineTrace| {
        let name = passage.value.split(" = ").next().unwrap_or_default();
        read_variables.contains(&name) && passage.value.contains(" = ")
    };
    let is_condition = |passage: &LineTrace| passage.value.starts_with("true") || passage.value.starts_with("false");
    let sets_any = passages.iter().any(sets);
    let is_relevant = |passage: &LineTrace| if sets_any { sets(passage) } else { passage.value.starts_with("to ") };
    let mut relevant: Vec<LineTrace> = Vec::new();
    let mut condition = None;
    for passage in &passages {
        if is_condition(passage) {
            condition = Some(passage);
        } else if is_relevant(passage) {
            relevant.extend(condition.take().cloned());
            relevant.push(passage.clone());
        }
    }
    if relevant.is_empty() { passages.into_iter().take(1).collect() } else { relevant }
}

impl Session {
    /// The page *Write*, while it is shown.
    pub fn write_view(&self) -> Option<WriteView> {
        let program = self.program().filter(|_| self.is_writing())?;
        let (writing, draft) = (&self.workspace.writing, self.invalid_draft());
        let text = draft.map_or(program.text.as_str(), |draft| draft.text.as_str());
        let shift = LineShift::between(&program.text, text);
        let is_bug = writing.bug.is_some();
        let mut lines = self.marked_lines(&program, is_bug);
        lines.retain_mut(|view| shift.to_new(view.line).map(|line| view.line = line).is_some());
        let mistakes = draft.map_or(&[][..], |draft| &draft.mistakes);
        let mistake = mistakes.first().map(|mistake| MistakeView {
            line: mistake.location.line,
            sentence: sentence::with_full_stop(sentence::capital(&mistake.problem.to_string())),
            correction: mistake.correction().map(str::to_owned),
        });
        Some(WriteView {
            coloured_words: ColouredWords::of(&program),
            heading: self.editor_heading(&program, &shift, mistake.as_ref()),
            hint: self.editor_hint(&program, mistake.as_ref(), &lines),
            mistake_locations: mistakes.iter().map(|mistake| mistake.location).collect(),
            text: text.to_owned(),
            search: self.bug_search(),
            search_bounds: self.search_bounds_text(),
            is_choosing: writing.is_choosing,
            can_undo: draft.is_some()
                || writing.deleted.is_some()
                || writing.abandoned_draft.is_some()
                || self.undo.can_undo(),
            is_bug,
            lines,
            mistake,
        })
    }

    /// Properties of the program, each with its index. The built-in one (no line fails) is listed only once violated;
    /// from then on nothing is known to hold.
    pub fn program_properties(&self) -> Vec<(u8, PropertyView)> {
        let mut all = self.property_views();
        if all.first().is_some_and(|first| first.state == StatusTone::Broken) {
            all.iter_mut()
                .filter(|view| view.state == StatusTone::Holds)
                .for_each(|view| view.state = StatusTone::Open);
        }
        let all = (0..).zip(all);
        all.filter(|(index, view)| *index > 0 || view.state == StatusTone::Broken).collect()
    }

    fn editor_heading(
        &self,
        program: &Program,
        shift: &LineShift,
        mistake: Option<&MistakeView>,
    ) -> Option<WriteHeading> {
        let writing = &self.workspace.writing;
        if writing.is_choosing {
            return Some(WriteHeading {
                shows_algorithm: false,
                context_line: "Write an algorithm of your own.".to_owned(),
                sentence: Some("Begin with one that runs.".to_owned()),
            });
        }
        if let Some(line) = self.selection.line {
            let text = self.program_text().lines().nth(usize::from(line).saturating_sub(1)).unwrap_or_default();
            let sentence = Some(self.line_sentence(line));
            return Some(WriteHeading {
                shows_algorithm: false,
                context_line: format!("Line {line}: {}", text.trim()),
                sentence,
            });
        }
        let violated = self.violation_sentence(program);
        if mistake.is_some() {
            let line = shift.first_changed().unwrap_or(1);
            let line = format!(" as it was before line {line} changed");
            return Some(WriteHeading { shows_algorithm: true, context_line: line, sentence: violated });
        }
        let is_right = self.recording().head().violations().is_empty();
        match &writing.bug {
            Some(bug) => Some(WriteHeading {
                shows_algorithm: true,
                context_line: if is_right {
                    ": the steps that led to the bug".to_owned()
                } else {
                    format!(": a bug, found in {} states", bug.states)
                },
                sentence: if is_right { Some("These steps are all right now.".to_owned()) } else { violated },
            }),
            None => violated.map(|sentence| WriteHeading {
                shows_algorithm: true,
                context_line: format!(": {}", self.run.title),
                sentence: Some(sentence),
            }),
        }
    }

    fn editor_hint(&self, program: &Program, mistake: Option<&MistakeView>, lines: &[LineView]) -> String {
        let writing = &self.workspace.writing;
        let unused: Vec<u16> =
            lines.iter().filter(|view| view.tone == LineTone::Unused).map(|view| view.line).collect();
        let does_nothing = program.lines_of_handlers().is_empty();
        let is_known = writing.saved.open_name.is_some() || examples::all().any(|known| known.text == program.text);
        match (mistake, unused.len()) {
            (Some(mistake), _) => format!("The run follows when line {} can be read.", mistake.line),
            _ if writing.is_choosing => {
                "“on NAME” says what a process does when that message arrives. The rest is close to Python.".to_owned()
            }
            _ if self.selection.line.is_some() => "A press on this line, or Escape, ends this.".to_owned(),
            (_, 1) => format!("One line never ran: {}.", unused[0]),
            (_, 2..) => format!("{} lines never ran: {}.", unused.len(), format_ranges(&unused)),
            _ if does_nothing => "No process does anything yet. Write “on start:” or “on request …:”.".to_owned(),
            _ if !is_known => "This program came with the link.".to_owned(),
            _ => "Change a line, and the run follows.".to_owned(),
        }
    }

    fn bug_search(&self) -> BugSearch {
        let Some(check) = self.bug_search_job() else { return BugSearch::Idle };
        let is_whole = |reply: &PropertyReply| matches!(reply, PropertyReply::Nothing(extent) if extent.whole);
        match check.running {
            true => BugSearch::Running(check.news.states),
            false if check.failed => BugSearch::Failed,
            false => BugSearch::NotFound {
                states: check.news.states,
                is_exhaustive: check.news.answers.iter().all(is_whole),
            },
        }
    }
}

/// Numbers with their neighbours together: “20, 32 to 36”.
fn format_ranges(numbers: &[u16]) -> String {
    let mut parts: Vec<(u16, u16)> = Vec::new();
    for number in numbers {
        match parts.last_mut() {
            Some((_, last)) if *last + 1 == *number => *last = *number,
            _ => parts.push((*number, *number)),
        }
    }
    let part = |(first, last): &(u16, u16)| match last - first {
        0 => first.to_string(),
        1 => format!("{first}, {last}"),
        _ => format!("{first} to {last}"),
    };
    parts.iter().map(part).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_are_told_together() {
        assert_eq!(format_ranges(&[20, 32, 33, 34, 36, 37]), "20, 32 to 34, 36, 37");
    }
}
