//! Deprecated names of `sim::recorded`.

use std::rc::Rc;

use crate::sim::{DynAlgorithm, Plan, recorded};

#[deprecated(note = "its name is `algorithm`")]
pub fn behaviour(plan: &Plan) -> Rc<dyn DynAlgorithm> {
    recorded::algorithm(plan)
}
