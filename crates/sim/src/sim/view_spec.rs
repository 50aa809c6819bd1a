//! What an algorithm declares for the run view: the columns of its state table, the labels of its messages, and its
//! phases.

use super::play::PlaygroundSpec;
use crate::model::process_parts::NetworkLayout;

/// How the run view presents an algorithm. Every part is optional, and the view falls back on the names in the code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViewSpec {
    /// The most important column comes first, because a narrow screen drops columns from the end.
    pub columns: &'static [StateColumn],
    pub messages: &'static [MessageLabel],
    /// Each sequence of phases that the algorithm can go through. A phase may be in several sequences.
    pub phases: &'static [&'static [&'static str]],
    /// The parameters to show beside a run, each with its symbol in the literature, as in `("read-quorum", "R")`.
    pub parameters: &'static [(&'static str, &'static str)],
    /// What a variable or a message's field means, in a few words. The popovers show it beside the value.
    pub meanings: &'static [(&'static str, &'static str)],
    /// The columns of the Network picture from left to right, each with the names of the roles that its processes have
    /// at the start. The processes with any other role form a circle to the right of the columns.
    pub tiers: &'static [&'static [&'static str]],
    /// Whether the processes in no tier form a row instead of a circle. The tiers then go in a row above it.
    pub is_chain: bool,
    /// Whether each process talks to only a few others, so that Network draws only the links that were used lately.
    pub is_sparse: bool,
    /// The variable that holds a process's neighbors or its successor, to which Network draws its links.
    pub overlay: &'static str,
    /// The title of the algorithm's state picture, in at most 16 characters. It is empty if there is none.
    pub picture: &'static str,
    pub scenarios: &'static [ScenarioView],
    /// The role of a process that has no special one. A crashed process's lane says what it was only for other roles.
    pub plain_role: &'static str,
    /// The stored variables that a variant keeps only in memory, as in `("volatile-vote", "votedFor")`.
    pub unsaved: &'static [(&'static str, &'static str)],
    pub playground: PlaygroundSpec,
    /// The names of the rules and parameters in Settings, as a table with tabs and a header. Each row has an id and a
    /// short name. For a parameter, it can go on with a unit, the word `switch`, or choices such as `Pull | Push`.
    pub settings: &'static str,
    /// Whether the events at which the processes get the same badge form a snapshot's cut, which the diagram draws.
    #[doc(hidden)]
    pub badges_form_cut: bool,
    /// The legend's words for a thick lane, if several roles have one. Otherwise, the legend names the role.
    pub holder_label: Option<&'static str>,
    /// The legend's words for a link of the tree that is used in both directions.
    pub branch_label: &'static str,
    /// How Network arranges the processes, with the title of each group.
    pub layout: (NetworkLayout, &'static [&'static str]),
}

/// A view that declares only the legend's words for a thick lane.
pub const fn view_with_holder_label(label: &'static str) -> ViewSpec {
    ViewSpec { holder_label: Some(label), ..ViewSpec::new() }
}

pub fn holder_label(view: &ViewSpec) -> Option<&'static str> {
    view.holder_label
}

/// A view that declares only the legend's words for a link of the tree.
pub const fn view_with_branch_label(label: &'static str) -> ViewSpec {
    ViewSpec { branch_label: label, ..ViewSpec::new() }
}

pub fn branch_label(view: &ViewSpec) -> &'static str {
    view.branch_label
}

pub fn declared_layout(view: &ViewSpec) -> (NetworkLayout, &'static [&'static str]) {
    view.layout
}

impl ViewSpec {
    /// A view that declares nothing yet.
    pub const fn new() -> ViewSpec {
        ViewSpec {
            columns: &[],
            messages: &[],
            phases: &[],
            parameters: &[],
            meanings: &[],
            tiers: &[],
            is_chain: false,
            is_sparse: false,
            overlay: "",
            picture: "",
            scenarios: &[],
            plain_role: "process",
            unsaved: &[],
            playground: PlaygroundSpec::new(),
            settings: "",
            badges_form_cut: false,
            holder_label: None,
            layout: (NetworkLayout::Automatic, &[]),
            branch_label: "tree link",
        }
    }

    pub const fn columns(self, columns: &'static [StateColumn]) -> ViewSpec {
        ViewSpec { columns, ..self }
    }

    pub const fn messages(self, messages: &'static [MessageLabel]) -> ViewSpec {
        ViewSpec { messages, ..self }
    }

    pub const fn phases(self, phases: &'static [&'static [&'static str]]) -> ViewSpec {
        ViewSpec { phases, ..self }
    }

    pub const fn parameters(self, parameters: &'static [(&'static str, &'static str)]) -> ViewSpec {
        ViewSpec { parameters, ..self }
    }

    pub const fn meanings(self, meanings: &'static [(&'static str, &'static str)]) -> ViewSpec {
        ViewSpec { meanings, ..self }
    }

    pub const fn tiers(self, tiers: &'static [&'static [&'static str]]) -> ViewSpec {
        ViewSpec { tiers, ..self }
    }

    /// Chooses the layout of Network. It has one group for each title, and an empty title isn't drawn. A process
    /// names its group with `ProcessParts::place`, or else belongs to its tier.
    pub const fn layout(self, layout: NetworkLayout, titles: &'static [&'static str]) -> ViewSpec {
        ViewSpec { layout: (layout, titles), ..self }
    }

    #[doc(hidden)]
    pub const fn cut_at_badges(self) -> ViewSpec {
        ViewSpec { badges_form_cut: true, ..self }
    }

    pub const fn chain(self) -> ViewSpec {
        ViewSpec { is_chain: true, is_sparse: true, ..self }
    }

    pub const fn overlay(self, overlay: &'static str) -> ViewSpec {
        ViewSpec { overlay, is_sparse: true, ..self }
    }

    pub const fn picture(self, picture: &'static str) -> ViewSpec {
        ViewSpec { picture, ..self }
    }

    pub const fn scenarios(self, scenarios: &'static [ScenarioView]) -> ViewSpec {
        ViewSpec { scenarios, ..self }
    }

    pub const fn plain_role(self, plain_role: &'static str) -> ViewSpec {
        ViewSpec { plain_role, ..self }
    }

    pub const fn playground(self, playground: PlaygroundSpec) -> ViewSpec {
        ViewSpec { playground, ..self }
    }

    pub const fn settings(self, settings: &'static str) -> ViewSpec {
        ViewSpec { settings, ..self }
    }

    pub const fn unsaved(self, unsaved: &'static [(&'static str, &'static str)]) -> ViewSpec {
        ViewSpec { unsaved, ..self }
    }

    /// Whether a variant of this plan keeps the variable with this name off the disk.
    pub fn is_unsaved(&self, plan: &super::Plan, name: &str) -> bool {
        self.unsaved.iter().any(|(variant, unsaved)| *unsaved == name && plan.variants.iter().any(|on| on == variant))
    }

    /// The label that was declared for the kind of message with this name.
    pub fn message(&self, kind: &str) -> Option<&'static MessageLabel> {
        self.messages.iter().find(|label| label.kind == kind)
    }

    /// The meaning of the variable or field with this name, or an empty string.
    pub fn meaning(&self, name: &str) -> &'static str {
        self.meanings.iter().find(|(known, _)| *known == name).map_or("", |(_, meaning)| meaning)
    }

    /// Everything that was declared for this scenario, merged.
    pub fn scenario(&self, id: &str) -> ScenarioView {
        let declared = self.scenarios.iter().filter(|view| view.ids.contains(&id));
        declared.fold(ScenarioView::of(&[]), |merged, view| ScenarioView {
            columns: if view.columns.is_empty() { merged.columns } else { view.columns },
            parameters: view.parameters.or(merged.parameters),
            starts_at: view.starts_at.max(merged.starts_at),
            ..merged
        })
    }
}

impl Default for ViewSpec {
    fn default() -> ViewSpec {
        ViewSpec::new()
    }
}

/// A column of the state table.
///
/// Its cells come from [`Appearance::state_row`](super::prelude::Appearance::state_row). If that gives no cell with
/// the column's name, the variable with that name is shown. A column that stays blank for a whole run is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StateColumn {
    /// The name of a variable, or a capitalized name for something that is derived from variables.
    pub name: &'static str,
    pub heading: &'static str,
    /// The heading for a narrow screen.
    pub short_heading: &'static str,
    /// A few words under the heading.
    pub note: &'static str,
    pub style: ColumnStyle,
    /// Whether the cell survives a crash. A column that is named after a stored variable doesn't need to say so.
    pub is_on_disk: bool,
    /// Whether only scenarios that ask for the column show it.
    pub is_optional: bool,
    /// Whether the page leaves the column out if that gives the Timeline its full share of the width.
    pub is_secondary: bool,
    /// For a quorum, the kinds of message that count toward it.
    pub counted_kinds: &'static [&'static str],
}

/// How a variable is turned into a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ColumnStyle {
    Text,
    /// A list, with one numbered box for each entry.
    Log,
    /// A list with one box for each process.
    Slots,
    /// A list with its head on the left.
    Queue,
    /// A list that is stacked, with its last entry on top.
    Versions,
    /// The time left on the next timer with one of these names, or on any timer if there are no names.
    Timer(&'static [&'static str]),
}

impl StateColumn {
    pub const fn new(name: &'static str) -> StateColumn {
        StateColumn {
            name,
            heading: name,
            short_heading: name,
            note: "",
            style: ColumnStyle::Text,
            is_on_disk: false,
            is_optional: false,
            is_secondary: false,
            counted_kinds: &[],
        }
    }

    /// Heads the column with the paper's name for the variable.
    pub const fn shown_as(self, heading: &'static str) -> StateColumn {
        StateColumn { heading, short_heading: heading, ..self }
    }

    pub const fn short(self, short_heading: &'static str) -> StateColumn {
        StateColumn { short_heading, ..self }
    }

    pub const fn note(self, note: &'static str) -> StateColumn {
        StateColumn { note, ..self }
    }

    pub const fn secondary(self) -> StateColumn {
        StateColumn { is_secondary: true, ..self }
    }

    pub const fn log(self) -> StateColumn {
        StateColumn { style: ColumnStyle::Log, ..self }
    }

    pub const fn slots(self) -> StateColumn {
        StateColumn { style: ColumnStyle::Slots, ..self }
    }

    pub const fn queue(self) -> StateColumn {
        StateColumn { style: ColumnStyle::Queue, ..self }
    }

    pub const fn versions(self) -> StateColumn {
        StateColumn { style: ColumnStyle::Versions, ..self }
    }

    pub const fn timer(self, names: &'static [&'static str]) -> StateColumn {
        StateColumn { style: ColumnStyle::Timer(names), ..self }
    }

    pub const fn on_disk(self) -> StateColumn {
        StateColumn { is_on_disk: true, ..self }
    }

    pub const fn optional(self) -> StateColumn {
        StateColumn { is_optional: true, ..self }
    }

    /// Makes this a column of quorums that count these kinds of message.
    ///
    /// The view then shows such messages in flight as dashed discs. It also keeps the last quorum on screen when the
    /// cell turns blank, and adds the reply that completed it, because most algorithms forget a finished quorum.
    pub const fn counts(self, counted_kinds: &'static [&'static str]) -> StateColumn {
        StateColumn { counted_kinds, ..self }
    }
}

/// How one kind of message is drawn and labeled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageLabel {
    /// The name of the kind in the code.
    pub kind: &'static str,
    pub name: &'static str,
    /// The key fields, most important first, as in `"{b} · accepted {accepted}"`. A part is left out if the message
    /// lacks its field, and the last parts are left out if space is short.
    pub fields: &'static str,
    /// The phase that begins or goes on when such a message is sent or handled.
    pub phase: &'static str,
    /// A reply has a hollow head and the color of the request that it answers.
    pub is_reply: bool,
    /// Another kind whose color this one shares. A reply that names itself here gets a color of its own.
    pub colored_like: &'static str,
    /// Heartbeats and their replies are the first to be left out when space is short.
    pub is_heartbeat: bool,
    /// The field whose value the message's capsule shows in the Network picture, if it isn't the first key field.
    pub capsule_field: &'static str,
    /// Whether every message of this kind is drawn as a rejection, whatever its verdict.
    #[doc(hidden)]
    pub is_rejection: bool,
    /// Whether the label ignores `fields`, and shows the first fields with their names.
    #[doc(hidden)]
    pub has_default_fields: bool,
}

impl MessageLabel {
    pub const fn new(kind: &'static str, fields: &'static str) -> MessageLabel {
        MessageLabel {
            kind,
            name: kind,
            fields,
            phase: "",
            is_reply: false,
            colored_like: "",
            is_heartbeat: false,
            capsule_field: "",
            is_rejection: false,
            has_default_fields: false,
        }
    }

    /// Labels the message with the paper's name for it.
    pub const fn shown_as(self, name: &'static str) -> MessageLabel {
        MessageLabel { name, ..self }
    }

    pub const fn phase(self, phase: &'static str) -> MessageLabel {
        MessageLabel { phase, ..self }
    }

    pub const fn reply(self) -> MessageLabel {
        MessageLabel { is_reply: true, ..self }
    }

    pub const fn like(self, colored_like: &'static str) -> MessageLabel {
        MessageLabel { colored_like, ..self }
    }

    pub const fn capsule(self, capsule_field: &'static str) -> MessageLabel {
        MessageLabel { capsule_field, ..self }
    }

    pub const fn heartbeat(self) -> MessageLabel {
        MessageLabel { is_heartbeat: true, ..self }
    }
}

/// What some scenarios show differently from the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScenarioView {
    pub ids: &'static [&'static str],
    /// The names of the columns to show, or none for the usual ones.
    pub columns: &'static [&'static str],
    /// Replaces [`ViewSpec::parameters`].
    pub parameters: Option<&'static [(&'static str, &'static str)]>,
    /// The step at which the run opens, if everything before it is only a long setup.
    pub starts_at: u32,
}

impl ScenarioView {
    pub const fn of(ids: &'static [&'static str]) -> ScenarioView {
        ScenarioView { ids, columns: &[], parameters: None, starts_at: 0 }
    }

    pub const fn columns(self, columns: &'static [&'static str]) -> ScenarioView {
        ScenarioView { columns, ..self }
    }

    pub const fn parameters(self, parameters: &'static [(&'static str, &'static str)]) -> ScenarioView {
        ScenarioView { parameters: Some(parameters), ..self }
    }

    pub const fn starts_at(self, starts_at: u32) -> ScenarioView {
        ScenarioView { starts_at, ..self }
    }
}
