//! What replicas and clients of the register say to one another, and to the layer above.

use super::TaggedValue;
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("READ", "READ", Ask)]
    Read { rid: u32 },
    #[message("VALUE", "VAL", Answer)]
    Value {
        rid: u32,
        #[field(each = TaggedValue::fields)]
        pair: TaggedValue,
    },
    #[message("WRITE", "WR", Payload)]
    Write {
        rid: u32,
        #[field(each = TaggedValue::fields)]
        pair: TaggedValue,
    },
    #[message("ACK", "ACK", Control)]
    Ack { rid: u32 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("resend")]
    ResendDue,
}

/// Request of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Request)]
pub enum Request {
    #[request("read", call = Read)]
    Read,
    #[request("write", call = Write)]
    Write(#[argument("value", 1..=99, default = 7)] u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("begin", Note, "begins to {request_text(_0)}")]
    #[indication(fields = (write = if let Request::Write(value) = _0 { Some(value) } else { None }))]
    Begins(Request),
    /// A read returns this value, which carries this tag.
    #[indication("return", Deliver, "has read {_0.value}", ends = _0.value, fields = (value = _0.value))]
    Returns(TaggedValue),
    /// A write is done.
    #[indication("written", Deliver, "has written {_0.value} with tag {_0.tag}", ends, fields = (value = _0.value))]
    Written(TaggedValue),
}

fn request_text(request: &Request) -> String {
    match request {
        Request::Read => "read".to_owned(),
        Request::Write(value) => format!("write {value}"),
    }
}
