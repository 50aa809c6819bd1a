//! View data of a run in the calm view: its sentence, milestones and suggestions.

use crate::explore;
use crate::faults::Fault;
use crate::model::{ProcessId, RoleStyle};
use crate::question::QuestionRef;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::text::FontTable;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::simple;
use crate::scene::words::{short, telling};
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::watch::changed::OriginalRunView;
use crate::session::watch::summary::SummaryView;
use crate::session::watch::touch::MenuChoice;
use crate::session::{PlaybackMessage, QuestionMessage, RunMessage, SetupMessage, TooLateMessage};
use crate::sim::{Action, EventKind, EventRow, ProcessStatus, flags};

/// Most processes whose state a screen reader is given.
const MAX_SPOKEN_PROCESSES: usize = 12;

/// The run as it is watched at this moment.
#[derive(Clone, Debug, PartialEq)]
pub struct WatchView {
    /// Small line: what has been changed, or the title of the run.
    pub context_line: String,
    /// Rules that are left out, in the words of the algorithm's card.
    pub disabled_rules: Vec<&'static str>,
    /// What happened in this step, and why.
    pub sentence: String,
    /// At the start: what the algorithm is for, and what the run begins with.
    pub introduction: Vec<String>,
    pub milestones: Vec<MilestoneView>,
    /// What can be done next, the recommended one first.
    pub suggestions: Vec<SuggestionView>,
    /// Heading over what each process waits for or holds.
    pub now_panel_heading: &'static str,
    pub can_undo: bool,
    /// The run as it was, after a change.
    pub original: Option<OriginalRunView>,
    /// Summary of the algorithm, once the person has asked for it.
    pub summary: Option<SummaryView>,
}

/// Milestone of the story: an important event at which *Play* stops.
#[derive(Clone, Debug, PartialEq)]
pub struct MilestoneView {
    pub event: u32,
    /// A few words; none for what is still to come.
    pub label: String,
    pub glyph: GlyphKind,
    pub is_past: bool,
    pub is_current: bool,
}

/// Suggestion of what to do next.
#[derive(Clone, Debug, PartialEq)]
pub struct SuggestionView {
    pub choice: MenuChoice,
    /// What it does to the run: “change this run”.
    pub description: String,
    /// Process on whose lane it is drawn.
    pub process: Option<ProcessId>,
}

impl Shown {
    /// What the person has changed, or else the title of the run.
    fn context_line(&self) -> String {
        self.change_summary().unwrap_or_else(|| self.run.title.clone())
    }

    fn watched_sentence(&self, event: u32) -> String {
        match self.shown_story() {
            Some(story) if event == 0 => story.question.to_owned(),
            Some(story) if event == story.ends_at => story.ending.to_owned(),
            None if event > 0 && event == self.story_end() && !self.is_violated_at(event) => {
                self.outcome_of_change().unwrap_or_else(|| telling::narrate(self.recording(), event))
            }
            _ if event == 0 => self.run.title.clone(),
            _ => telling::narrate(self.recording(), event),
        }
    }

    /// What happened in the step that is shown, and why.
    pub fn step_sentence(&self) -> String {
        match self.playback.event {
            0 => "Nothing has happened yet.".to_owned(),
            event => telling::narrate(self.recording(), event),
        }
    }

    /// Role, values and next timer of each of the first processes, as a line for screen readers.
    pub fn process_descriptions(&self) -> Vec<String> {
        let world = self.world();
        let is_known = |process: &ProcessId| self.lens.process.is_none_or(|viewer| viewer == *process);
        let line = |process: ProcessId| {
            let Some(role) = world.role(process) else { return format!("{process} is down.") };
            let holdings = world.holdings_or_summary(process).unwrap_or_default();
            let parts =
                [process.to_string(), role.name.to_owned(), holdings.state_or_cells_text(), holdings.count_text()];
            let timers = world.host(process).into_iter().flat_map(|host| host.timers.iter());
            let due = timers.map(|timer| timer.due).min();
            let timer_text = due.map(|due| format!("next timer in {}", short::short_duration(due.since(world.now()))));
            parts.into_iter().chain(timer_text).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ") + "."
        };
        ProcessId::all(world.plan().processes).filter(is_known).take(MAX_SPOKEN_PROCESSES).map(line).collect()
    }

    pub(super) fn is_violated_at(&self, event: u32) -> bool {
        self.recording().row(event).is_some_and(|row| row.has(flags::VIOLATION))
    }

    fn milestone_view(&self, milestone: u32, event: u32, last_passed: u32) -> MilestoneView {
        let is_past = milestone <= event;
        let label = match self.recording().row(milestone).filter(|_| is_past) {
            _ if milestone == 0 => "start".to_owned(),
            Some(row) => self.milestone_label(milestone, row),
            None => String::new(),
        };
        let glyph = self.recording().row(milestone).map_or(GlyphKind::Local, milestone_glyph);
        MilestoneView { event: milestone, label, glyph, is_past, is_current: milestone == last_passed }
    }

    fn milestone_label(&self, event: u32, row: &EventRow) -> String {
        let input = SceneInput::at(self.recording(), event, &FontTable);
        let label = simple::event_text(&input, event);
        match row.at_process() {
            Some(process) if row.kind != EventKind::Request && !label.is_empty() => format!("{process} {label}"),
            _ => label,
        }
    }

    /// What to do next: three suggestions at the end; before it, playing on and one act; none while the run plays.
    /// Called in every frame.
    pub fn suggestions(&self) -> Vec<SuggestionView> {
        let (event, end) = (self.playback.event, self.story_end());
        if event == 0 || self.playback.playing || self.lens.viewpoint().is_some() {
            return Vec::new();
        }
        if self.recording().plan().program.is_some() {
            return self.suggest_request().into_iter().collect();
        }
        if self.is_violated_at(event) {
            return self
                .suggest_restoring_rule()
                .into_iter()
                .chain([suggest_too_late()])
                .chain(self.suggest_next_run())
                .collect();
        }
        let world = self.world();
        let leader = ProcessId::all(world.plan().processes).find(|process| world.style(*process) == RoleStyle::Leader);
        let last_active = self.recording().row(event).and_then(EventRow::at_process);
        let is_up =
            |process: &ProcessId| world.host(*process).is_some_and(|host| host.status() != ProcessStatus::Crashed);
        let crashed = ProcessId::all(world.plan().processes).find(|process| !is_up(process));
        let target =
            leader.or(last_active).filter(is_up).or_else(|| ProcessId::all(world.plan().processes).find(is_up));
        let fault = |process: ProcessId, name: String, icon, fault| SuggestionView {
            choice: self.action_choice(name, icon, Action::Fault(fault)),
            description: "change this run".to_owned(),
            process: Some(process),
        };
        let change = match (crashed, target) {
            (Some(process), _) => {
                let recover = Fault::Recover { process };
                Some(fault(process, format!("What if {process} comes back?"), GlyphKind::Recover, recover))
            }
            (None, Some(process)) if world.cuts().next().is_some() => {
                Some(fault(process, "What if the network heals?".to_owned(), GlyphKind::IconRelease, Fault::HealAll))
            }
            (None, Some(process)) => {
                let crash = Fault::Crash { process };
                Some(fault(process, format!("What if {process} crashes?"), GlyphKind::Crash, crash))
            }
            _ => None,
        };
        if event < end {
            let play = MenuChoice::new("Go on".to_owned(), GlyphKind::IconPlay, PlaybackMessage::TogglePlay.into());
            let play = SuggestionView { choice: play, description: "to what matters next".to_owned(), process: None };
            return [play].into_iter().chain(change).filter(|suggestion| suggestion.choice.refusal.is_none()).collect();
        }
        let target_requests = target.map(|process| (process, self.request_choices(process)));
        let request = target_requests.and_then(|(process, choices)| {
            let choice = choices.into_iter().find(|choice| choice.refusal.is_none())?;
            Some(SuggestionView { choice, description: "go on with this run".to_owned(), process: Some(process) })
        });
        let next = if self.is_summary_due() { Some(self.suggest_summary()) } else { self.suggest_next_run() };
        change.into_iter().chain(request).filter(|suggestion| suggestion.choice.refusal.is_none()).chain(next).collect()
    }

    /// The same run with the rule that was left out.
    fn suggest_restoring_rule(&self) -> Option<SuggestionView> {
        let rule = self.run.entry.card.variants.iter().find(|variant| self.has_variant(variant.id))?;
        let message: SessionMessage = RunMessage::Configure(SetupMessage::Variant(rule.id.to_owned(), false)).into();
        let choice = MenuChoice::new("With the rule".to_owned(), GlyphKind::IconTurn, message).then_play();
        Some(SuggestionView { choice, description: "the same run again".to_owned(), process: None })
    }

    fn suggest_summary(&self) -> SuggestionView {
        let message = QuestionMessage::ShowSummary.into();
        let choice = MenuChoice::new("What was learnt".to_owned(), GlyphKind::IconTick, message);
        SuggestionView {
            choice,
            description: format!("after these runs of {}", self.run.entry.card.name),
            process: None,
        }
    }

    /// The run that follows in the list of this algorithm.
    pub fn suggest_next_run(&self) -> Option<SuggestionView> {
        let (entry, shipped) = (self.run.entry, self.run.shipped.as_ref()?);
        let scenarios = (entry.scenarios)();
        let index = scenarios.iter().position(|other| other.id == shipped.id)?;
        let next = scenarios.get(index + 1)?;
        let (algorithm, scenario) = (Some(entry.card.id.to_owned()), next.id.to_owned());
        let message: SessionMessage = QuestionMessage::Open(QuestionRef { algorithm, scenario, index: 0 }).into();
        let choice = MenuChoice::new(next.title.to_owned(), GlyphKind::IconPlay, message);
        Some(SuggestionView { choice, description: format!("next run of {}", entry.card.name), process: None })
    }
}

/// Suggestion to find the moment from which on a violation was likely.
fn suggest_too_late() -> SuggestionView {
    let message = TooLateMessage::Ask.into();
    let choice = MenuChoice::new("When was it too late?".to_owned(), GlyphKind::IconSearch, message);
    SuggestionView { choice, description: "many runs from each moment".to_owned(), process: None }
}

impl Session {
    /// The run for somebody who watches it; none while a question or a lesson is open.
    pub fn watch_view(&self) -> Option<WatchView> {
        let mut view = self.is_watched().then(|| self.visible().build_watch_view(self.undo_stack.can_undo()))?;
        if let Some(question) = self.lecture_question() {
            view.sentence = question;
        }
        Some(view)
    }
}

impl Shown {
    fn build_watch_view(&self, can_undo: bool) -> WatchView {
        let milestones = self.story_milestones();
        let event = self.playback.event;
        let last_passed = milestones.iter().rfind(|milestone| **milestone <= event).copied().unwrap_or(0);
        // During playback the sentence stays that of the last milestone, so that it can be read.
        let described_event = if self.playback.playing { last_passed } else { event };
        let story = self.shown_story();
        let idea = explore::idea(self.run.entry.card.id);
        let introduction = match (event, idea) {
            (0, Some(idea)) => {
                vec![idea.purpose.to_owned(), story.map_or(idea.rule, |story| story.situation).to_owned()]
            }
            (0, None) => vec![self.card().purpose.to_owned()],
            _ => Vec::new(),
        };
        let disabled_rules = self.run.entry.card.variants.iter().filter(|variant| self.has_variant(variant.id));
        WatchView {
            context_line: self.context_line(),
            disabled_rules: disabled_rules.map(|variant| variant.rule).collect(),
            sentence: self.watched_sentence(described_event),
            introduction,
            milestones: milestones
                .iter()
                .map(|milestone| self.milestone_view(*milestone, event, last_passed))
                .collect(),
            suggestions: self.suggestions(),
            now_panel_heading: idea.map_or("", |idea| idea.heading),
            can_undo,
            original: self.original_view(&milestones),
            summary: self.summary_view(),
        }
    }
}

/// Glyph of a milestone.
fn milestone_glyph(row: &EventRow) -> GlyphKind {
    match row.kind {
        _ if row.has(flags::VIOLATION) => GlyphKind::Violation,
        _ if row.has(flags::CRASHED) => GlyphKind::Crash,
        EventKind::Crash => GlyphKind::Crash,
        EventKind::Recover => GlyphKind::Recover,
        EventKind::Pause => GlyphKind::Pause,
        EventKind::Resume => GlyphKind::Resume,
        EventKind::Request => GlyphKind::Invoke,
        _ if row.role == RoleStyle::Leader && row.has(flags::ROLE) => GlyphKind::Crown,
        EventKind::Fire => GlyphKind::TimerFires,
        _ => GlyphKind::Local,
    }
}
