//! How the pictures and the inspector show a process.

use crate::sim::view_spec::view_with_holder_label;

use super::*;
use crate::algorithms::mutual_exclusion::words::rejection;
use crate::sim::StatePicture;
use crate::sim::{NetworkLayout, ProcessParts};
use words::{ACQUIRING, READING, RELEASING, WRITING};

impl Appearance for LeaseLock {
    const TAKEAWAY: &'static str =
        "Leases can expire without the holder noticing, so the storage service must check fencing tokens.";
    const NEXT: &'static str = "zookeeper-locks";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide];
    const VIEW: ViewSpec = view_with_holder_label("thinks it holds the lock")
        .picture("Leases")
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .tiers(&[&["lock service"], &["idle"], &["storage"]])
        .playground(PlaygroundSpec::new().in_turn().every(12))
        .columns(&[
            StateColumn::new("state"),
            StateColumn::new("token").shown_as("fencing token").short("token"),
            StateColumn::new("file"),
            StateColumn::new("greatest token").shown_as("highest token").short("highest"),
            StateColumn::new("Lease").shown_as("lease").note("time left").timer(&["lease"]),
        ])
        .messages(&[
            MessageLabel::new("ACQUIRE", "").phase(ACQUIRING),
            MessageLabel::new("GRANT", "token {token}").phase(ACQUIRING).reply(),
            rejection(MessageLabel::new("BUSY", "").phase(ACQUIRING).reply()),
            MessageLabel::new("READ", "token {token}").phase(READING),
            MessageLabel::new("VALUE", "{value}").phase(READING).reply(),
            MessageLabel::new("WRITE", "token {token} · value {value}").phase(WRITING),
            MessageLabel::new("REPLY", "{stored}").phase(WRITING).reply(),
            MessageLabel::new("RELEASE", "token {token}").phase(RELEASING),
        ])
        .phases(&[&[ACQUIRING, READING, WRITING, RELEASING]])
        .unsaved(&[("forget-tokens", "token")])
        .parameters(&[("lease", "lease")])
        .meanings(&[
            ("token", "the fencing token, which increases with every lease"),
            ("value", "the number that is read or written"),
            ("stored", "whether the storage service accepted the request"),
            ("lock", "the client that holds the lease"),
            ("file", "the shared counter"),
            ("greatest token", "the highest token that the storage service has seen"),
            ("written with", "the tokens of the writes so far"),
            ("last token", "the highest token that the client has received"),
            ("lease until", "when the lease expires, by the client’s clock"),
        ]);

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        parts.place(0);
        match self {
            Self::Service(service) => super::parts::service(parts, service),
            Self::Storage(storage) => super::parts::storage(parts, storage, options),
            Self::Client(client) => super::parts::client(parts, client),
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        super::parts::faults(all, process, parts);
    }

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

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let (role, state) = match self {
            Self::Service(service) => (
                "lock service",
                match service.lease {
                    Lease::None => StateCell::value("free"),
                    Lease::HeldBy(client) => StateCell::value(format!("held by {client}")),
                    Lease::Unknown => StateCell::value("unknown"),
                },
            ),
            Self::Storage(_) => ("storage", StateCell::Blank),
            Self::Client(client) => (
                "client",
                match client.state {
                    ClientState::Idle => StateCell::value("idle"),
                    ClientState::Asking => StateCell::value("acquiring"),
                    ClientState::Reading(_) => StateCell::value("reading"),
                    ClientState::Working(_, value) => StateCell::noted("working", format!("read {value}")),
                    ClientState::Writing(_, value) => StateCell::noted("writing", format!("value {value}")),
                },
            ),
        };
        StateRow::new(role).cell("state", state)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        match *message {
            Message::Reply { token, stored } => {
                vec![("token", token.into()), ("stored", Value::text(if stored { "stored" } else { "rejected" }))]
            }
            _ => crate::sim::Message::fields(message),
        }
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    /// The fencing token.
    fn badge(&self) -> Option<Badge> {
        let token = match self {
            Self::Client(client) => client.token(),
            Self::Service(_) | Self::Storage(_) => None,
        };
        token.map(|number| Badge { letter: 'T', number })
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
            Lease::Unknown => Value::text("may be held"),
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
