//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Bracha {
    const TAKEAWAY: &'static str =
        "If two of four say that they are ready, one of them is honest: so the others join in.";
    const NEXT: &'static str = "pbft";

    fn role(&self) -> Role {
        let (name, style) = match (self.delivered, self.sent_ready) {
            (Some(_), _) => ("delivered", RoleStyle::Informed),
            (None, Some(_)) => ("ready", RoleStyle::Candidate),
            (None, None) => ("waiting", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, env: &LocalEnv, options: &Options) -> Option<Holdings> {
        let m = self.shown_content()?;
        let senders = |by_sender: &Map<ProcessId, Content>| -> Vec<ProcessId> {
            by_sender.iter().filter(|(_, other)| **other == m).map(|(&process, _)| process).collect()
        };
        let count = match self.sent_ready {
            Some(_) => {
                HeldCount::new("ready", &senders(&self.readies), (ready_quorum(env.process_count), env.process_count))
            }
            None => {
                let quorum_size = echo_quorum(env.process_count, options);
                HeldCount::new("echo", &senders(&self.echoes), (quorum_size, env.process_count))
            }
        };
        Some(match self.delivered {
            Some(m) => Holdings { settled: true, ..Holdings::result("delivers", m) },
            None => Holdings::state(m.to_string()).with_count(count),
        })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Some(m) = self.shown_content() {
            let progress = |label: &str, by_sender: &Map<ProcessId, Content>, enough| QuorumProgress {
                label: format!("{label} {m}"),
                have: count_senders(by_sender, m),
                of: process_count,
                enough,
            };
            summary.pips.push(progress("echo", &self.echoes, *self.echo_quorum));
            summary.pips.push(progress("ready for", &self.readies, ready_quorum(process_count)));
        }
        summary.notes.extend(self.delivered.map(|m| ("delivered", m.to_value())));
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        match *message {
            Message::Echo(m) if self.shown_content() == Some(m) && !self.echoes.contains_key(&from) => Some(0),
            Message::Ready(m) if self.shown_content() == Some(m) && !self.readies.contains_key(&from) => Some(1),
            _ => None,
        }
    }
}

fn ready_quorum(process_count: u16) -> u16 {
    2 * max_faulty(process_count) + 1
}

impl Bracha {
    /// Content whose ECHOs and READYs are displayed: the one delivered, else sent in a READY, else echoed, else heard
    /// from others.
    fn shown_content(&self) -> Option<Content> {
        let first_received = || self.echoes.values().chain(self.readies.values()).next().copied();
        self.delivered.or(self.sent_ready).or(self.sent_echo).or_else(first_received)
    }
}

pub(super) fn contents_value(by_sender: &Map<ProcessId, Content>) -> Value {
    by_sender.iter().map(|(process, m)| format!("{process}: {m}")).collect::<Vec<String>>().to_value()
}
