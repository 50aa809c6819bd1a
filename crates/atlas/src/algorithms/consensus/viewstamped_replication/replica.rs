//! State of a replica, and normal operation (figure 2 and section 4.1 of the paper).

use super::*;

/// State of a replica, all of it in memory. The paper's op-number is the length of the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct Replica {
    #[variable(skip)]
    pub(super) me: ProcessId,
    #[variable(skip)]
    pub(super) group: ReplicaGroup,
    pub(super) view: u32,
    pub(super) status: Status,
    pub(super) log: CommandLog,
    /// Number of entries that it knows to be committed, and has executed.
    pub(super) commit: u32,
    /// The latest view in which its status was normal.
    #[variable(name = "last normal")]
    pub(super) last_normal: u32,
    /// Op-number of each client's latest executed request. The log has that request's number and result.
    #[variable(name = "client table", with = appearance::op_numbers_value)]
    client_table: Map<ProcessId, u32>,
    /// At the primary: the greatest op-number that each backup has acknowledged in this view.
    #[variable(with = appearance::op_numbers_value)]
    acknowledged: Map<ProcessId, u32>,
    /// Replicas whose STARTVIEWCHANGE or RECOVERYRESPONSE counts.
    pub(super) heard: Set<ProcessId>,
    /// States from DOVIEWCHANGE, its own included once it is sent, or from RECOVERYRESPONSE.
    #[variable(with = appearance::states_value)]
    pub(super) states: Map<ProcessId, ReplicaState>,
    pub(super) crashes: CrashVector,
    /// Random number that tells its latest recovery from earlier ones.
    pub(super) nonce: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub(super) enum Status {
    Normal,
    ViewChange,
    Recovering,
}

impl Replica {
    pub(super) fn empty(ctx: &Ctx<'_>) -> Replica {
        Replica {
            me: ctx.me(),
            group: ctx.options().group,
            view: 0,
            status: Status::Recovering,
            log: CommandLog::default(),
            commit: 0,
            last_normal: 0,
            client_table: Map::new(),
            acknowledged: Map::new(),
            heard: Set::new(),
            states: Map::new(),
            crashes: CrashVector::default(),
            nonce: 0,
        }
    }

    pub(super) fn upon_request(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if !self.is_primary() {
            return ctx.ignore(reason::NOT_PRIMARY);
        }
        if let Some((client, answer)) = self.client_table.get(&command.client).and_then(|&op| self.log.answer(op)) {
            if command.number < answer.number {
                return ctx.ignore(reason::OLD_CLIENT_REQUEST);
            }
            if command.number == answer.number {
                ctx.step(label::REPLY_AGAIN);
                return ctx.send(client, Message::Reply { view: self.view, answer });
            }
        }
        // Uncommitted requests stay out of the client table: a view change may drop them, and then they must be taken
        // again.
        let mut uncommitted = self.log.0.iter().skip(self.commit as usize);
        if uncommitted.any(|entry| entry.client == command.client && entry.number >= command.number) {
            return ctx.ignore(reason::REQUEST_IN_LOG);
        }
        ctx.step(label::PREPARE);
        self.log.0.push(command);
        self.inform_backups(ctx);
    }

    pub(super) fn upon_prepare(&mut self, view: u32, command: Command, op: u32, commit: u32, ctx: &mut Ctx<'_>) {
        if !self.is_normal_in(view) || op > self.log.len() + 1 {
            return self.request_state(view, ctx);
        }
        ctx.step(label::APPEND);
        if op > self.log.len() {
            self.log.0.push(command);
        }
        ctx.send(self.primary(), Message::PrepareOk { view, op });
        self.execute_up_to(commit, ctx);
        ctx.set_timer(Timer::PrimarySilent, ctx.options().timeout);
    }

    pub(super) fn upon_prepare_ok(&mut self, from: ProcessId, view: u32, op: u32, ctx: &mut Ctx<'_>) {
        if view != self.view || !self.is_primary() {
            return ctx.ignore(reason::NOT_PRIMARY);
        }
        if op <= self.commit {
            return ctx.ignore(reason::OPERATION_COMMITTED);
        }
        ctx.step(label::COUNT);
        let greatest = self.acknowledged.get(&from).map_or(op, |&before| before.max(op));
        self.acknowledged.insert(from, greatest);
        if let Some(op) = (self.commit + 1..=op).rfind(|&op| self.holders(op).len() >= self.group.majority()) {
            ctx.step(label::COMMIT);
            self.execute_up_to(op, ctx);
        }
    }

    pub(super) fn upon_heartbeat_due(&self, ctx: &mut Ctx<'_>) {
        ctx.step(label::HEARTBEAT);
        self.inform_backups(ctx);
    }

    pub(super) fn upon_commit(&mut self, view: u32, commit: u32, ctx: &mut Ctx<'_>) {
        if !self.is_normal_in(view) || commit > self.log.len() {
            return self.request_state(view, ctx);
        }
        ctx.step(label::LEARN);
        self.execute_up_to(commit, ctx);
        ctx.set_timer(Timer::PrimarySilent, ctx.options().timeout);
    }

    /// Sends PREPARE for the last entry while it is uncommitted, else COMMIT. A backup that lacks earlier ones asks for
    /// them.
    fn inform_backups(&self, ctx: &mut Ctx<'_>) {
        let (view, op, commit) = (self.view, self.log.len(), self.commit);
        let message = match self.log.0.last() {
            Some(&command) if commit < op => Message::Prepare { view, command, op, commit },
            _ => Message::Commit { view, commit },
        };
        send_to_replicas(&message, ctx);
        ctx.set_timer(Timer::HeartbeatDue, ctx.options().heartbeat);
    }

    /// Executes the log up to this commit number. One that is lower than its own changes nothing.
    pub(super) fn execute_up_to(&mut self, commit: u32, ctx: &mut Ctx<'_>) {
        while self.commit < commit
            && let Some(&command) = self.log.0.get(self.commit as usize)
        {
            self.commit += 1;
            self.client_table.insert(command.client, self.commit);
            ctx.indicate(Indication::Executes { view: self.view, op: self.commit, command });
            if self.is_primary()
                && let Some((client, answer)) = self.log.answer(self.commit)
            {
                ctx.send(client, Message::Reply { view: self.view, answer });
            }
        }
    }

    /// Takes the state of a primary as its backup, and acknowledges what is not committed.
    pub(super) fn adopt_state(&mut self, state: ReplicaState, ctx: &mut Ctx<'_>) {
        self.log = state.log;
        self.become_normal(state.last_normal, ctx);
        if state.commit < self.log.len() {
            ctx.send(self.primary(), Message::PrepareOk { view: self.view, op: self.log.len() });
        }
        self.execute_up_to(state.commit, ctx);
    }

    pub(super) fn become_normal(&mut self, view: u32, ctx: &mut Ctx<'_>) {
        self.enter_view(view, Status::Normal, ctx);
        self.last_normal = view;
        if self.is_primary() {
            ctx.cancel_timer(Timer::PrimarySilent);
            ctx.set_timer(Timer::HeartbeatDue, ctx.options().heartbeat);
        } else {
            ctx.set_timer(Timer::PrimarySilent, ctx.options().timeout);
        }
    }

    /// Changes view and status, and forgets what it has counted for the ones before.
    pub(super) fn enter_view(&mut self, view: u32, status: Status, ctx: &mut Ctx<'_>) {
        if self.is_primary() {
            ctx.cancel_timer(Timer::HeartbeatDue);
        }
        (self.view, self.status) = (view, status);
        self.acknowledged.clear();
        self.heard.clear();
        self.states.clear();
    }

    /// Replicas of which the primary knows that they have this operation, itself included.
    pub(super) fn holders(&self, op: u32) -> Vec<ProcessId> {
        ProcessId::all(self.group.0).filter(|id| *id == self.me || self.acknowledged.get(id) >= Some(&op)).collect()
    }

    pub(super) fn state(&self) -> ReplicaState {
        ReplicaState { last_normal: self.last_normal, log: self.log.clone(), commit: self.commit }
    }

    pub(super) fn primary(&self) -> ProcessId {
        self.group.primary(self.view)
    }

    pub(super) fn is_primary(&self) -> bool {
        self.status == Status::Normal && self.primary() == self.me
    }

    pub(super) fn is_normal_in(&self, view: u32) -> bool {
        self.status == Status::Normal && self.view == view
    }
}
