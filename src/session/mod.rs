//! Session: the state of the page as one value, and every message that changes it.
//!
//! [`Session::update`] is the only way in: a key, a click, a name in the search and a call of the page's
//! JavaScript interface all become one [`SessionMessage`]. Nothing here knows a browser.

mod analysis;
mod api;
mod cache;
mod challenge;
mod commands;
mod drawing;
mod explore;
mod field;
// Outside the browser, only tests send these messages.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod input;
mod interfere;
mod lab;
mod lecture;
mod lesson;
mod lookup;
mod message;
mod questions;
mod response;
mod run;
mod session;
mod shown;
mod tools;
mod view;
mod watch;
// Outside the browser, only tests save work.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod work;
mod write;

#[doc(hidden)]
pub use crate::former::session::*;

pub use crate::document::Density;
pub use analysis::causality::{
    CausalityMessage, CausalityState, CausalityView, CutView, PairView, StatesView, WhyView,
};
pub use analysis::check::{
    CheckJob, CheckMessage, CheckPanel, CheckProgress, CheckTask, CoverageReply, MAY_WAIT, PropertyReply, RunningCheck,
    budget_words, reasons_not_promised,
};
pub use analysis::compare::{
    CompareMessage, CompareView, ComparisonSetup, ComparisonState, DifferenceView, KnowledgeView,
};
pub use analysis::explanation::{ExplanationView, RuleView};
pub use analysis::history::{
    HistoryMessage, HistoryPanel, JudgedHistory, JudgementStatus, MAX_HISTORY_BYTES, OrderView, consistencies, models,
    too_long,
};
pub use analysis::sweep::{MOST_SEEDS, SweepJob, SweepMessage, SweepPanel, SweepSorting};
pub use challenge::opening::{ChallengeMessage, Challenges};
pub use challenge::view::{ChallengeRow, ChallengeView};
pub use commands::command::{Command, commands};
pub use commands::keymap::{Keymap, KeymapMessage, key_name, message_for_key};
pub use drawing::draw::{DrawMessage, DrawingPanel};
pub use drawing::export::DrawingForm;
pub use drawing::reading::{PASTED, ReadMessage, ReadingPanel};
pub use explore::cards::{CardView, ShelfView};
pub use explore::found::{FoundGroupView, FoundView};
pub use explore::page::{Explore, ExploreMessage, ExplorePage};
pub use field::{FieldControl, FieldId, FieldView, GroupView, LinkField};
#[cfg(target_arch = "wasm32")]
pub(crate) use input::Input;
pub use interfere::act::ActMessage;
pub use interfere::fault_form::{FORM_ACTIONS, FaultForm, FormAction};
pub use interfere::next_up::{NextUpKind, NextUpRow};
pub use interfere::quick_action::QuickAction;
pub use interfere::selection::{SelectionMessage, SelectionState};
pub use interfere::split::{Split, SplitMessage, SplitView};
pub use lab::{LabMessage, Labs, TooLateMessage, TooLateView};
pub use lecture::desk::{LectureId, LectureLibrary, LectureMessage};
pub use lecture::edit::LectureField;
pub use lecture::give::SlideView;
pub use lecture::view::{LectureRow, LectureView, SpeakerView};
pub use lecture::votes::VotesView;
#[cfg(target_arch = "wasm32")]
pub(crate) use lecture::{edit::MAX_FIELD_CHARS, notes::SpeakerNotes, place::Bookmark, place::SpeakerMessage};
pub use lesson::acts::ActGroup;
#[cfg(target_arch = "wasm32")]
pub(crate) use lesson::homework::homework_of;
pub use lesson::learning::{Learning, LessonMessage};
pub use lesson::submission::{ClassView, SubmissionView};
pub use lesson::view::{BeatView, BlankView, CutRow, ExerciseView, LessonEndView, LessonRow};
pub use message::SessionMessage;
pub use questions::asked::{Phase, QuestionMessage, QuestionState};
pub use questions::coming::LoadingView;
pub use questions::draft::{
    AnswerDraft, AnswerDraftView, Claim, ClaimView, DraftView, MAX_DRAFT_ANSWERS, QuestionDraft,
};
pub use questions::drawn_cut::DrawnCut;
#[cfg(target_arch = "wasm32")]
pub(crate) use questions::exercise::MAX_SENTENCE_CHARS;
pub use questions::exercise::{DraftField, ExerciseMessage};
pub use questions::view::{AnswerKind, AnswerView, QuestionView};
pub use run::branches::{BranchMessage, BranchTrackView, BranchView};
pub use run::opening::{OpenMessage, Opening};
pub use run::playback::{Playback, PlaybackMessage};
pub use run::run::{Run, RunMessage, SetupMessage};
pub use run::script::{FaultTrackView, NewEntryForm, ScriptEntryView, ScriptMessage};
pub use run::setup::LinkCellView;
pub use session::{Feedback, Notice, SPEEDS, Session, Workspace};
pub use shown::{Shown, View};
pub use tools::{has_algorithm, load_tools};
pub use view::arena::ArenaMessage;
pub use view::charts::ChartRow;
pub use view::code::{CodeLineView, SourceView};
pub use view::event_filter::{EventFilter, EventFilterMessage, EventListView, ShownEvents};
pub use view::export::{EXPORT_SIZE_RANGE, ExportColours, ExportField, ExportOptions, ExportViews};
pub use view::inspector::{InspectorView, LinkView, PropertyView, QuickActionView, StatusTone, VariableView};
pub use view::lanes::LaneMessage;
pub use view::lens::{Lens, LensMessage};
pub use view::options::{OptionGroupView, OptionView, ViewMessage, ViewOptions};
pub use view::panel::{Panel, PanelMessage};
pub use view::presentation::{PresentMessage, Presentation, PresentationCaption};
pub use view::term::TermView;
pub use view::zoom::{DiagramExtent, DiagramMessage, DiagramState, MAX_STEP_PX, Zoom};

pub use api::records as outside;
pub use watch::changed::OriginalRunView;
pub use watch::summary::{SummaryView, ViewingHistory};
pub use watch::touch::{MenuChoice, RequestValue, SelectionMenu};
pub use watch::view::{MilestoneView, SuggestionView, WatchView};
#[cfg(target_arch = "wasm32")]
pub(crate) use work::autosave::{connect_store, save_changes};
pub(crate) use work::message::WorkMessage;
#[cfg(target_arch = "wasm32")]
pub(crate) use work::message::{FileRequest, ItemKind};
#[cfg(target_arch = "wasm32")]
pub(crate) use work::view::{ItemList, ItemRow, StoreStatus};
pub use write::act::{WriteMessage, WritingPanel};
pub use write::change::{MissingSetting, with_equivalent_program};
pub use write::colours::{ColouredNames, HighlightKind};
pub use write::difference::LineMapping;
pub use write::examples::{EXAMPLE_PROGRAMS, EXTRA_EQUIVALENT_PROGRAMS, ExampleProgram, equivalent_program};
pub use write::kept::{SavedProgram, SavedPrograms};
pub use write::view::{BugSearch, LineTone, LineView, ProgramErrorView, WriteHeading, WriteView};
