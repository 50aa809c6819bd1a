//! What the replicas of HotStuff say, are asked, wait for and indicate, and how they can lie.

use super::appearance::{block_name_value, sent_block_value};
use super::{Block, Certificate, Command};
use crate::sim::prelude::*;

/// Message between replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// Command of a client, passed on to all.
    #[message("REQUEST", "REQ", Ask)]
    Request { x: Command },
    /// Leader's block for its view.
    #[message("PROPOSE", "PROP", Payload)]
    Propose {
        #[field(with = sent_block_value)]
        block: Block,
    },
    /// Signature on a block, for the leader of the view after it.
    #[message("VOTE", "VOTE", Answer)]
    Vote {
        #[field(with = sent_block_value)]
        block: Block,
    },
    /// Call for the next leader, with the view of the sender's last committed block and its oldest pending command.
    #[message("NEW-VIEW", "NEWV", Special)]
    NewView {
        view: u32,
        #[field(with = block_name_value)]
        highest: Certificate,
        committed: u32,
        pending: Option<Command>,
    },
    /// Certificate that completes a three-chain, for a replica that has missed it.
    #[message("CATCH-UP", "CTCH", Control)]
    CatchUp {
        #[field(with = sent_block_value)]
        proof: Certificate,
    },
}

pub(super) const FORGERIES: &[&str] = &["an empty block", "an older certificate", "the genesis certificate"];
pub(super) const EMPTY_BLOCK: u8 = 0;
const OLDER_CERTIFICATE: u8 = 1;
pub(super) const GENESIS_CERTIFICATE: u8 = 2;

impl Message {
    /// This message as a liar sends it. Nobody can sign for others, so it invents neither commands nor certificates.
    pub(super) fn forged(&self, forgery: u8) -> Option<Message> {
        let forge_certificate = |certificate: &Certificate| match forgery {
            OLDER_CERTIFICATE => certificate.parent(),
            GENESIS_CERTIFICATE => Certificate::default(),
            _ => certificate.clone(),
        };
        let mut message = self.clone();
        match &mut message {
            Message::Propose { block } | Message::Vote { block } => {
                let command = block.command().filter(|_| forgery != EMPTY_BLOCK);
                *block = forge_certificate(&block.parent()).child(block.view(), command, block.parent_hash().is_some());
            }
            Message::NewView { highest: certificate, .. } | Message::CatchUp { proof: certificate } => {
                *certificate = forge_certificate(certificate);
            }
            Message::Request { .. } => {}
        }
        (message != *self).then_some(message)
    }
}

/// What a client asks of a replica.
#[derive(Clone, Copy, Debug, Request)]
pub enum Request {
    /// Submits the command to write this value.
    #[request("write")]
    Write(#[argument("x", 0..=999)] u32),
}

/// Timer of the pacemaker. It runs while a command is pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    /// The view has brought no block to vote for.
    #[timer("view")]
    ViewOver,
}

/// What a replica reports.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    /// The block is final, and its command is executed.
    #[indication("commit", Decide, "commits {_0.description()}", fields = (view = _0.view(), x = _0.command()))]
    Commits(Block),
}
