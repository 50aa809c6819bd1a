//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for LeaseLock {
    const TAKEAWAY: &'static str = "A lease may end without its client noticing, so the storage must check a number.";
    const NEXT: &'static str = "work-queue";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Service(_) => ("lock service", RoleStyle::Coordinator),
            Self::Storage(_) => ("storage", RoleStyle::Plain),
            Self::Client(client) => match client.state {
                ClientState::Idle => ("idle", RoleStyle::Plain),
                ClientState::Asking => ("asking", RoleStyle::Candidate),
                ClientState::Reading(_) => ("reading", RoleStyle::Holder),
                ClientState::Working(..) => ("working", RoleStyle::Holder),
                ClientState::Writing(..) => ("writing", RoleStyle::Holder),
            },
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The fencing token.
    fn badge(&self) -> Option<Badge> {
        let token = match self {
            Self::Client(client) => client.token(),
            Self::Service(_) | Self::Storage(_) => None,
        };
        token.map(|number| Badge { letter: 'T', number })
    }

    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        Some(match self {
            Self::Service(service) => match service.lease {
                Lease::None => Holdings::state("free"),
                Lease::HeldBy(client) => Holdings::state(format!("{client} has token {}", service.token)),
                Lease::Unknown => Holdings::state("may be lent"),
            },
            Self::Storage(storage) => {
                Holdings::cells([HeldCell::new("file", storage.value), HeldCell::new("token", storage.greatest_token)])
            }
            Self::Client(client) => match client.state {
                ClientState::Idle => Holdings::default(),
                ClientState::Asking => Holdings::state("wants the lock"),
                ClientState::Reading(token) => Holdings::state(format!("token {token}")),
                ClientState::Working(token, value) => Holdings::result(format!("token {token}, has read"), value),
                ClientState::Writing(token, value) => Holdings::result(format!("token {token}, writes"), value),
            },
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Service(service) => {
                summary.notes.push(("lock", service.lease.display_value()));
                summary.notes.push(("token", service.token.to_value()));
            }
            Self::Storage(storage) => {
                summary.notes.push(("file", storage.value.to_value()));
                summary.notes.push(("token", storage.greatest_token.to_value()));
            }
            Self::Client(client) => match client.state {
                ClientState::Idle | ClientState::Asking | ClientState::Reading(_) => {}
                ClientState::Working(_, value) => summary.notes.push(("read", value.to_value())),
                ClientState::Writing(_, value) => summary.notes.push(("writes", value.to_value())),
            },
        }
        summary
    }
}

impl Lease {
    fn display_value(self) -> Value {
        match self {
            Lease::None => Value::text("free"),
            Lease::HeldBy(client) => client.to_value(),
            Lease::Unknown => Value::text("may be lent"),
        }
    }
}

impl Client {
    /// The token of the lease that it has, as far as it knows.
    pub(super) fn token(&self) -> Option<Token> {
        match self.state {
            ClientState::Idle | ClientState::Asking => None,
            ClientState::Reading(token) | ClientState::Working(token, _) | ClientState::Writing(token, _) => {
                Some(token)
            }
        }
    }
}

impl Variables for Stable {
    /// The service and the clients have a token, the storage has a file.
    fn variables(&self) -> Vec<Variable> {
        match self.token {
            0 => self.storage.variables(),
            token => vec![Variable::durable("token", token)],
        }
    }
}

impl Variables for LeaseLock {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Service(service) => {
                vec![
                    Variable::volatile("lock", service.lease.display_value()),
                    Variable::durable("token", service.token),
                ]
            }
            Self::Storage(storage) => storage.variables(),
            Self::Client(client) => {
                let value = match client.state {
                    ClientState::Working(_, value) | ClientState::Writing(_, value) => Some(value),
                    ClientState::Idle | ClientState::Asking | ClientState::Reading(_) => None,
                };
                let mut variables = vec![
                    Variable::volatile("state", self.role().name),
                    Variable::volatile("token", client.token().to_value()),
                    Variable::volatile("value", value.to_value()),
                    Variable::durable("last token", client.last_token),
                ];
                if client.lease_end > Time::ZERO {
                    variables.push(Variable::volatile("lease until", client.lease_end.to_value()));
                }
                variables
            }
        }
    }
}
