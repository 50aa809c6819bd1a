//! Deprecated names of `conformance`.

pub use crate::conformance::{
    ModelListing as Offer, ModelReport as Report, ModelRequestError as Refusal, ModelSystem as Specified,
    ModelVerdict as Verdict, ModelVisitor as Visitor,
};
