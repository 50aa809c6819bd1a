//! Questions inside a live run: the run stops, a person predicts, and the run itself marks the answer.
//!
//! No right answer is written down anywhere. A question says how to find it in the run: whoever crashed a process before
//! answering is marked by the run as it is now.
//!
//! `docs/teaching-formats.md` describes the JSON of a [`Question`]. `shipped/<algorithm>.json` is a list of them; the published
//! page has these files as `questions/<algorithm>.json`, and fetches them after its first picture.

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
