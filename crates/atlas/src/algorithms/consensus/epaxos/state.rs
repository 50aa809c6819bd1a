//! What a replica keeps about an instance, and about the ballots that it leads.

use super::*;

/// Slot for one command, owned by its command leader: B.2 is B's second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Instance {
    pub(super) number: u32,
    pub(super) leader: ProcessId,
}

/// Ballot of one instance. Round 0 belongs to the command leader, all others to recovery.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Ballot {
    pub(super) round: u32,
    pub(super) leader: ProcessId,
}

/// Command of the replicated state machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Command {
    /// Filler for an instance whose command recovery did not find.
    #[default]
    NoOp,
    /// Write of a value to a key.
    Write { key: char, value: u32 },
}

impl Command {
    pub(super) fn key(self) -> Option<char> {
        if let Command::Write { key, .. } = self { Some(key) } else { None }
    }

    /// Whether the order of the two matters; the paper says that they interfere.
    pub(super) fn conflicts_with(self, other: Command) -> bool {
        matches!((self, other), (Command::Write { key, .. }, Command::Write { key: other, .. }) if key == other)
    }
}

/// Command with its attributes: what replicas agree on in an instance.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Proposal {
    pub(super) command: Command,
    /// Sequence number, which orders the commands of a cycle.
    pub(super) seq: u32,
    /// Dependencies: instances with conflicting commands. They are shared, because each vote stores a copy of all records.
    pub(super) deps: Rc<Set<Instance>>,
    /// Whether `deps` has at most one instance of each leader, which also stands for that leader's earlier conflicts.
    pub(super) is_latest_only: bool,
}

impl Proposal {
    /// The number up to which this leader's conflicting instances are dependencies even if they aren't listed.
    pub(super) fn implied_up_to(&self, leader: ProcessId) -> u32 {
        if !self.is_latest_only {
            return 0;
        }
        self.deps.iter().find(|listed| listed.leader == leader).map_or(0, |listed| listed.number)
    }

    /// Whether a conflicting instance is a dependency, either listed or implied.
    pub(super) fn depends_on(&self, conflict: Instance) -> bool {
        conflict.number <= self.implied_up_to(conflict.leader) || self.deps.contains(&conflict)
    }

    pub(super) fn add_dependency(&mut self, conflict: Instance) {
        if !self.depends_on(conflict) {
            let deps = Rc::make_mut(&mut self.deps);
            if self.is_latest_only {
                deps.retain(|listed| listed.leader != conflict.leader);
            }
            deps.insert(conflict);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Status {
    PreAcceptedUnchanged,
    /// The replica has added a dependency or raised the sequence number.
    PreAcceptedChanged,
    Accepted,
    Committed,
}

/// Proposal that a replica has recorded, with its status and the ballot in which it did so.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    pub(super) ballot: Ballot,
    pub(super) status: Status,
    pub(super) proposal: Proposal,
}

impl Vote {
    /// Whether `command` has to depend on this vote's instance. A no-op may yet give way to the write that it has
    /// overwritten.
    pub(super) fn may_conflict_with(&self, command: Command) -> bool {
        match self.proposal.command {
            Command::NoOp => self.status != Status::Committed && command != Command::NoOp,
            write => write.conflicts_with(command),
        }
    }
}

/// What a replica knows of one instance.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Record {
    /// Highest ballot that it has joined. Keeping this apart from the ballot of the vote is Sutra's correction.
    pub promised: Ballot,
    pub vote: Option<Vote>,
    pub executed: bool,
}

/// Stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Stable {
    #[variable(name = "cmds", with = appearance::records_value)]
    pub(super) records: SharedMap<Instance, Record>,
    #[variable(with = appearance::executed_value)]
    pub(super) executed: SharedList<Instance>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Prepare,
    PreAccept,
    Accept,
}

/// Phase of a ballot, at the replica that leads it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Attempt {
    pub instance: Instance,
    pub ballot: Ballot,
    pub phase: Phase,
    /// Replies so far, its own included, with the vote that each carried.
    pub replies: Map<ProcessId, Option<Vote>>,
}

impl Attempt {
    pub fn votes(&self) -> impl Iterator<Item = &Vote> {
        self.replies.values().flatten()
    }

    /// The command with the dependencies of all votes and their highest sequence number.
    pub fn union(&self) -> Proposal {
        let mut union = Proposal::default();
        for Vote { proposal, .. } in self.votes() {
            union.command = proposal.command;
            union.is_latest_only = proposal.is_latest_only;
            union.seq = union.seq.max(proposal.seq);
            if union.deps.is_empty() {
                union.deps = proposal.deps.clone();
            } else if union.deps != proposal.deps {
                let added = missing(proposal.deps.iter(), union.deps.iter());
                added.into_iter().for_each(|conflict| union.add_dependency(conflict));
            }
        }
        union
    }
}

impl EPaxos {
    /// Record of an instance; an empty one is created if there is none.
    pub(super) fn record_mut(&mut self, instance: Instance) -> &mut Record {
        if self.records.get(&instance).is_none() {
            self.records.insert(instance, Record::default());
            self.backlog.insert(instance);
        }
        self.records.get_mut(&instance).expect("a missing record was just added")
    }

    pub(super) fn vote(&self, instance: Instance) -> Option<&Vote> {
        self.records.get(&instance)?.vote.as_ref()
    }

    pub(super) fn committed_proposal(&self, instance: Instance) -> Option<&Proposal> {
        self.vote(instance).filter(|vote| vote.status == Status::Committed).map(|vote| &vote.proposal)
    }

    pub(super) fn has_executed(&self, instance: Instance) -> bool {
        self.records.get(&instance).is_some_and(|record| record.executed)
    }

    pub(super) fn unexecuted(&self) -> impl Iterator<Item = Instance> {
        self.backlog.iter().copied()
    }

    /// Moves an instance from the backlog to the summary.
    pub(super) fn index_as_executed(&mut self, instance: Instance) {
        self.backlog.remove(&instance);
        if let Some(proposal) = self.committed_proposal(instance).cloned() {
            self.done.add(instance, &proposal);
        }
    }

    pub(super) fn stable(&self) -> Stable {
        Stable { records: self.records.clone(), executed: self.executed.clone() }
    }

    /// Stores a vote, which ends whatever phase the replica has led in that instance.
    pub(super) fn cast_vote(&mut self, instance: Instance, vote: Vote, ctx: &mut Ctx<'_>) {
        self.stop_leading(instance, ctx);
        let record = self.record_mut(instance);
        record.promised = vote.ballot;
        record.vote = Some(vote);
        ctx.store(self.stable());
    }

    pub(super) fn attempt(&self, instance: Instance) -> Option<&Attempt> {
        self.leading.iter().find(|attempt| attempt.instance == instance)
    }

    /// Attempt that has the replies of a majority, and waits on for a fast quorum.
    pub(super) fn awaiting_fast_quorum(&self, ctx: &Ctx<'_>) -> Option<&Attempt> {
        let majority = usize::from(ctx.majority());
        self.leading.iter().find(|attempt| attempt.phase == Phase::PreAccept && attempt.replies.len() >= majority)
    }

    /// Begins to count the replies of a phase, with its own.
    pub(super) fn begin_attempt(
        &mut self,
        instance: Instance,
        ballot: Ballot,
        phase: Phase,
        own_vote: Option<Vote>,
        ctx: &Ctx<'_>,
    ) {
        let mut replies = Map::new();
        replies.insert(ctx.me(), own_vote);
        self.leading.push(Attempt { instance, ballot, phase, replies });
    }

    pub(super) fn stop_leading(&mut self, instance: Instance, ctx: &mut Ctx<'_>) {
        let was_waiting = self.awaiting_fast_quorum(ctx).is_some();
        self.leading.retain(|attempt| attempt.instance != instance);
        if was_waiting && self.awaiting_fast_quorum(ctx).is_none() {
            ctx.cancel_timer(Timer::SlowPathDue);
        }
    }

    /// Counts a reply, and returns the attempt if a majority has replied.
    pub(super) fn count_reply(
        &mut self,
        from: ProcessId,
        instance: Instance,
        vote: Option<Vote>,
        ctx: &mut Ctx<'_>,
    ) -> Option<Attempt> {
        ctx.step(label::COUNT);
        let attempt = self.leading.iter_mut().find(|attempt| attempt.instance == instance)?;
        attempt.replies.insert(from, vote);
        (attempt.replies.len() >= usize::from(ctx.majority())).then(|| attempt.clone())
    }
}
