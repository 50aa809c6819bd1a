//! A server's part: it passes updates on, and answers whoever reads here.

use super::{Answer, Command, Craq, Message, Options, Request, label, reason};
use crate::sim::prelude::*;

/// A server's variables.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// Versions that it keeps, the oldest first; never empty.
    pub(super) versions: Vec<Version>,
    /// Number of the newest version that is clean, as far as is known here. Newer ones are dirty.
    pub(super) clean: u32,
}

/// A version of the object: the number of the update that made it, and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    pub number: u32,
    pub value: u32,
}

impl Default for Server {
    fn default() -> Server {
        Server { versions: vec![Version { number: 0, value: 0 }], clean: 0 }
    }
}

type Ctx<'a> = Context<'a, Craq>;

impl Server {
    /// Number of the newest version, clean or dirty.
    pub(super) fn newest(&self) -> u32 {
        self.versions.last().map_or(0, |version| version.number)
    }

    pub(super) fn upon_request(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        match command.what {
            Request::Write(_) => {
                ctx.step(label::HEAD);
                self.process(self.newest() + 1, command, ctx);
            }
            Request::Read => self.serve_read(command, ctx),
        }
    }

    pub(super) fn upon_update(&mut self, version: u32, command: Command, ctx: &mut Ctx<'_>) {
        ctx.step(label::UPDATE);
        self.process(version, command, ctx);
    }

    fn process(&mut self, number: u32, command: Command, ctx: &mut Ctx<'_>) {
        let Request::Write(value) = command.what else { return ctx.ignore(reason::NO_WRITES) };
        if ctx.options().keep_newest_only {
            self.versions.clear();
        }
        self.versions.push(Version { number, value });
        if ctx.me() != ctx.options().tail() {
            return ctx.send(ProcessId(ctx.me().0 + 1), Message::Update { version: number, command });
        }
        ctx.step(label::COMMIT);
        self.make_clean(number, ctx);
        ctx.send(command.client, Message::Reply(Answer { number: command.number, value, place: number }));
    }

    pub(super) fn upon_ack(&mut self, version: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::CLEAN);
        self.make_clean(version, ctx);
    }

    /// Makes a version clean, drops the older ones, and tells the predecessor.
    fn make_clean(&mut self, version: u32, ctx: &mut Ctx<'_>) {
        self.clean = version;
        self.versions.retain(|known| known.number >= version);
        if let Some(predecessor) = ctx.me().0.checked_sub(1) {
            ctx.send(ProcessId(predecessor), Message::Ack { version });
        }
    }

    fn serve_read(&self, command: Command, ctx: &mut Ctx<'_>) {
        let Options { answer_dirty, answer_last_clean, .. } = *ctx.options();
        if self.newest() == self.clean || answer_dirty || answer_last_clean {
            ctx.step(label::ANSWER);
            return self.reply_with_version(if answer_dirty { self.newest() } else { self.clean }, command, ctx);
        }
        ctx.step(label::ASK_TAIL);
        ctx.send(ctx.options().tail(), Message::Which(command));
    }

    pub(super) fn upon_which(&self, from: ProcessId, command: Command, ctx: &mut Ctx<'_>) {
        ctx.step(label::WHICH);
        ctx.send(from, Message::Version { version: self.clean, command });
    }

    /// Answers with the version that the tail names, or with a newer clean one whose ACK has come first.
    pub(super) fn upon_version(&self, version: u32, command: Command, ctx: &mut Ctx<'_>) {
        ctx.step(label::ANSWER);
        self.reply_with_version(version.max(self.clean), command, ctx);
    }

    fn reply_with_version(
        &self,
        number: u32,
        Command { client, number: command_number, .. }: Command,
        ctx: &mut Ctx<'_>,
    ) {
        match self.versions.iter().find(|version| version.number == number) {
            Some(version) => {
                ctx.send(
                    client,
                    Message::Reply(Answer { number: command_number, value: version.value, place: number }),
                );
            }
            None => ctx.ignore(reason::VERSION_GONE),
        }
    }
}
