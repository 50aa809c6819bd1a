//! Questions inside a live run: the run stops, a person predicts, and the run itself marks the answer.
//!
//! No right answer is written down anywhere. A question says how to find it in the run: whoever crashed a process before
//! answering is marked by the run as it is now.
//!
//! # The files
//!
//! `shipped/<algorithm>.json` is a list of [`Question`]s; a person's own scene carries the same form. Processes are counted
//! from 0, as in every file of Orrery: A is 0, B is 1. What is not named may be anything. The published page has the files as
//! `questions/<algorithm>.json`, and fetches them after its first picture.
//!
//! ```json
//! [{
//!   "scenario": "both-voted-yes",
//!   "situation": "A asked B and C to commit a transaction. Both voted yes. Then A crashed.",
//!   "ask": "What can B do now?",
//!   "about": 1,
//!   "stop": {"kind": "crash", "process": 0},
//!   "answers": [
//!     {"text": "Commit", "if": {"happens": {"process": 1, "says": "commit"}}, "why": "A may have decided to abort."},
//!     {"text": "Abort", "if": {"happens": {"process": 1, "says": "abort"}}, "why": "A may have written “commit”."},
//!     {"text": "Only wait", "if": {"state": {"property": "everyone decides", "is": "waits"}}}
//!   ],
//!   "decides": {"kind": "timer", "process": 1},
//!   "consequence": "B must wait: it voted yes and cannot know the decision.",
//!   "turn": {
//!     "label": "Recover A",
//!     "change": {"acts": [{"after": {"kind": "timer", "process": 1}, "action": {"fault": {"recover": {"process": 0}}}}]},
//!     "then": "A finds no decision in its log, and aborts."
//!   },
//!   "next": {"scenario": "both-voted-yes", "index": 1}
//! }]
//! ```
//!
//! * **Events** ([`Event`]) are named by what happens there ([`Pattern`]), so that a question finds its place in a changed run
//!   too; a bare number is allowed. `stop`, `notes` and `after` of an act count from the start of the run. All other events
//!   count from the stop, unless they say `"past": true`. The words for `kind` are those of `orrery run --json`
//!   ([`EventKind::word`](crate::sim::EventKind::word)); `says` is the name of an indication, `text` words of its sentence,
//!   `rule` a label of the pseudocode, `ignored` or `held`; `message` is the kind of message that arrives, `sends` one that is
//!   sent.
//! * **A choice**: every answer has a condition, `if` ([`Condition`]). That which is true is right; if several are, that which
//!   the run shows first. If none is, nothing is marked.
//! * **All other answers** have a `right` instead ([`Right`]), which finds the number, the processes, the message, the event,
//!   the order or the cut; what each answer stands for is its `is` ([`Offered`]).
//!   An answer without `is` says that there is none.
//! * **`why`** says why an answer is wrong, and is true of the run that ships. Only the right answer of that run has none; the
//!   `consequence` belongs to it. In a run that was changed so that another answer is right, the run tells what happened.
//! * **`notes`** stand beside events. `{L}` in a note is the value of the variable `L` after the event, so that it is true of a
//!   changed run too.
//! * **`decides`** is the event up to which the run plays on, and that is lit, where that which the condition finds is not the
//!   one to look at, or where it finds none (“waits”, “never”).
//! * **`turn`** is the act that turns the outcome: actions at events, rules to restore, settings, or another scenario.
//!
//! | predicate | written as |
//! |---|---|
//! | somebody says something | `happens`, `never` with `says` |
//! | the rule by which an event was handled | `happens` with `rule` |
//! | what a property says | `state` |
//! | what happens in another run | `elsewhere` |
//! | a variable, an error of a clock, a count, a sum | [`Measure`], compared by `equal`, `less`, `greater`; or `shows` |
//! | who does something, in order | `who`, or `right` as `processes` or `order` |
//! | happened before | `before`, `concurrent` |
//! | the first event after which something is so | `right` as `since` |
//! | so many have a role at the same time | `at-once`: `{"role": "leader", "processes": 2}` |
//! | what a process has seen is the same in another run | `alike` |
//! | a cut that is drawn | `right` as `cut` |
//! | a state that was recorded | `was`, or the numbers in what is said: `sum` of `said` |

mod marking;
mod condition;
mod cut;
mod error;
mod event;
mod form;
mod given;
mod judge;
mod measure;
mod naming;
mod outside;
mod questions;
mod things;
mod turn;

pub use condition::{Condition, Is, State};
pub use cut::Cut;
pub use error::{QuestionError, QuestionFault};
pub use event::{Event, Pattern};
pub use form::{Answer, MOST_ANSWERS, Next, Note, Question};
pub(crate) use form::{at_most, text};
pub use given::{Given, Judged, Offered};
pub use judge::Shown;
pub use marking::notes_in;
pub use measure::{Holding, Measure, Right, Variable};
pub use naming::{sayings, sayings_in};
pub use questions::Questions;
pub use things::Thing;
pub use turn::{Act, Change, Turn};
