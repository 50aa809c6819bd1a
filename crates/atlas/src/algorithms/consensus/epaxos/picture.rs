//! The dependency graph of the replica that acted last.

use super::EPaxos;
use super::state::{Record, Status};
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

/// With more instances than this, the oldest are left out.
const MAX_INSTANCES: usize = 6;

pub fn draw(view: &GlobalState<'_, EPaxos>) -> StatePicture {
    let Some((id, replica)) = view.touched().or_else(|| view.live().next()) else {
        return StatePicture::new(PictureKind::Graph, "Every replica is down.");
    };
    let caption = format!("The latest commands that {id} knows. Each points to its dependencies.");
    let mut picture = StatePicture::new(PictureKind::Graph, &caption);
    let mut latest: Vec<_> = replica.records.iter().collect();
    let age = |record: &Record| (!record.executed, record.vote.as_ref().map(|vote| vote.proposal.seq));
    latest.sort_by_key(|(_, record)| age(record));
    latest.drain(..latest.len().saturating_sub(MAX_INSTANCES));
    latest.sort_by_key(|(instance, _)| **instance);
    for (instance, record) in &latest {
        let Some(vote) = &record.vote else {
            picture.node(&instance.to_string(), "unknown").style(PartStyle::Faint, "");
            continue;
        };
        let node =
            picture.node(&instance.to_string(), &format!("{}, seq {}", vote.proposal.command, vote.proposal.seq));
        match vote.status {
            _ if record.executed => node.style(PartStyle::Good, "executed"),
            Status::Committed => node.style(PartStyle::Active, "committed"),
            _ => node.style(PartStyle::Waiting, "not committed yet"),
        }
    }
    for (instance, record) in &latest {
        let dependencies = record.vote.iter().flat_map(|vote| vote.proposal.deps.iter());
        for dependency in dependencies.filter(|dependency| latest.iter().any(|(shown, _)| shown == dependency)) {
            picture.edge(&instance.to_string(), &dependency.to_string(), "");
        }

        // An unlisted instance only gets an arrow while it holds up a committed command.
        if record.executed {
            continue;
        }
        let Some(proposal) = replica.committed_proposal(**instance) else { continue };
        for (other, _) in &latest {
            if other.number < proposal.implied_up_to(other.leader) && replica.committed_proposal(**other).is_none() {
                picture.edge(&instance.to_string(), &other.to_string(), "waits for");
            }
        }
    }
    picture
}
