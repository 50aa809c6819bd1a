//! What Network draws for a server: whether it is clean or dirty, and its versions.

use super::*;
use crate::algorithms::replication::parts::{client_fill, newest};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &Craq, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    let server = match process {
        Craq::Server(server) => server,
        Craq::Client(client) => return client_fill(parts, client),
    };
    let role = match env.me {
        HEAD => "head",
        me if me == options.tail() => "tail",
        _ => "middle",
    };
    parts.fill(if server.newest() == server.clean {
        PartItem::new(format!("clean {role}")).style(PartStyle::Good)
    } else {
        PartItem::new(format!("dirty {role}")).style(PartStyle::Waiting).symbol(PartSymbol::Question)
    });

    let version = |index: usize| {
        let version = server.versions.get(index)?;
        let item = PartItem::new(format!("x={}", version.value));
        Some(if version.number > server.clean {
            item.under("dirty").style(PartStyle::Waiting).symbol(PartSymbol::Question).pending(true)
        } else {
            item.under("clean").style(PartStyle::Good)
        })
    };
    parts.cells("", newest(server.versions.len(), version));
}
