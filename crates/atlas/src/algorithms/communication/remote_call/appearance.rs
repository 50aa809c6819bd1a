//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{NetworkLayout, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for RemoteCall {
    const TAKEAWAY: &'static str = "Retrying a call is safe only if the server can recognize duplicates.";
    const NEXT: &'static str = "two-generals";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    const VIEW: ViewSpec = ViewSpec::new()
        .layout(NetworkLayout::Rows, &[""])
        .settings(include_str!("settings.tsv"))
        .tiers(&[&["idle"], &["server"]])
        .playground(PlaygroundSpec::new().values(RequestValues::Default).every(5))
        .columns(&[
            StateColumn::new("total").note("charged"),
            StateColumn::new("answered").shown_as("saved reply").short("saved"),
            StateColumn::new("number").shown_as("newest call").short("call"),
            StateColumn::new("waiting").shown_as("waiting for").short("waiting"),
            StateColumn::new("Retry").shown_as("retry").timer(&["answer"]),
        ])
        .messages(&[
            MessageLabel::new("CALL", "#{number} · charge {amount}").phase(words::CALL),
            MessageLabel::new("RESULT", "#{number} · total {total}").phase(words::REPLY).reply(),
        ])
        .phases(&[&[words::CALL, words::EXECUTE, words::REPLY]])
        .unsaved(&[("volatile-memory", "answered"), ("forgotten-number", "number")])
        .meanings(&[
            ("number", "the client’s call number"),
            ("amount", "how much to charge"),
            ("total", "the sum of all charges"),
            ("answered", "each client’s last call and its result"),
            ("waiting", "the calls that have no result yet"),
        ]);

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        parts.place(0);
        let Stable { number, total, answered } = &self.stable;
        if self.is_server {
            let reply = |(client, last): (&ProcessId, &Answered)| {
                PartItem::new(format!("{client}’s call {}", last.number))
                    .under(format!("saved reply: {}", last.result))
                    .style(PartStyle::Good)
            };
            parts.fill(if options.no_memory {
                PartItem::new("forgetful").style(PartStyle::Active).symbol(PartSymbol::Question)
            } else {
                PartItem::new("server").style(PartStyle::Active).symbol(PartSymbol::Flag)
            });
            parts.gauge("coins charged", PartItem::new(total), (i64::from(*total), 0), None);
            return parts.cells("", answered.iter().filter(|_| !options.no_memory).map(reply));
        }

        let call = |number: &u32| PartItem::new(format!("call {number}"));
        if self.waiting.is_empty() {
            parts.fill(PartItem::new("client"));
            parts.cells("last call", (*number > 0).then(|| call(number)));
        } else {
            let open = self.waiting.iter().map(|(number, amount)| call(number).under(format!("{amount} coins")));
            parts.fill(PartItem::new("has no answer").style(PartStyle::Waiting).symbol(PartSymbol::Question));
            parts.cells("", open.map(|item| item.style(PartStyle::Waiting).pending(true)));
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        if !all.process(process).is_some_and(|state| state.is_server) {
            return;
        }
        let ghost = all.ghost();
        if ghost.executed_twice.is_some() {
            parts.fill(PartItem::new("charged twice").style(PartStyle::Bad));
        }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        if !self.is_server {
            return StateRow::new("client").cell("total", None).cell("answered", None);
        }
        let reply = |(client, last): (&ProcessId, &Answered)| {
            CellItem::new(last.result).note(format!("to {client} #{}", last.number))
        };
        let saved = if self.stable.answered.is_empty() {
            StateCell::value("none")
        } else {
            StateCell::versions(self.stable.answered.iter().map(reply))
        };
        StateRow::new("server").cell("answered", saved).cell("number", None).cell("waiting", None)
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn role(&self) -> Role {
        let (name, style) = match () {
            () if self.is_server => ("server", RoleStyle::Coordinator),
            () if !self.waiting.is_empty() => ("calling", RoleStyle::Candidate),
            () => ("idle", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.stable.total > 0 {
            summary.notes.push(("total", self.stable.total.to_value()));
        }
        if !self.waiting.is_empty() {
            summary.notes.push(("waits for", waiting_value(&self.waiting)));
        }
        summary
    }
}

impl Variables for RemoteCall {
    fn variables(&self) -> Vec<Variable> {
        let mut variables = vec![Variable::volatile("waiting", waiting_value(&self.waiting))];
        variables.extend(self.stable.variables());
        variables
    }
}

fn waiting_value(waiting: &Map<u32, u32>) -> Value {
    let calls: Vec<String> = waiting.keys().map(|number| format!("call {number}")).collect();
    if calls.is_empty() { Value::Nothing } else { Value::text(calls.join(", ")) }
}
