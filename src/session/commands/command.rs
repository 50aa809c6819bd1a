//! Every command by name and key: one table for the keyboard, the search and the sheet of keys.

use crate::lab::LabKind;
use crate::scene::input::arrangement::ArenaLayout;
use crate::session::message::SessionMessage;
use crate::session::{
    ActMessage, ArenaMessage, BranchMessage, CausalityMessage, ChallengeMessage, CompareMessage, DiagramMessage,
    DrawMessage, EventFilterMessage, FORM_ACTIONS, HistoryMessage, LabMessage, LaneMessage, LectureMessage,
    LensMessage, OpenMessage, Panel, PanelMessage, PlaybackMessage, PresentMessage, QuestionMessage, QuickAction,
    ReadMessage, RunMessage, SelectionMessage, TooLateMessage, ViewMessage, WriteMessage,
};

/// A command: its name, its keys and the message that it sends.
#[derive(Clone, Debug, PartialEq)]
pub struct Command {
    pub name: &'static str,
    /// Keys of the command, as in `KeyboardEvent.key`; the first one is shown. Letters are lower case; `Shift+` comes
    /// before a key that must be typed with it. Some commands have no key and are found by name.
    pub keys: &'static [&'static str],
    pub group: &'static str,
    pub message: SessionMessage,
}

fn command(
    group: &'static str,
    name: &'static str,
    keys: &'static [&'static str],
    message: impl Into<SessionMessage>,
) -> Command {
    Command { name, keys, group, message: message.into() }
}

fn time(name: &'static str, keys: &'static [&'static str], message: PlaybackMessage) -> Command {
    command("Time", name, keys, message)
}

fn fault(name: &'static str, keys: &'static [&'static str], quick: QuickAction) -> Command {
    command("Faults and requests", name, keys, ActMessage::Quick(quick))
}

fn view(name: &'static str, keys: &'static [&'static str], message: impl Into<SessionMessage>) -> Command {
    command("View", name, keys, message)
}

fn run(name: &'static str, keys: &'static [&'static str], message: impl Into<SessionMessage>) -> Command {
    command("Run", name, keys, message)
}

/// All commands, grouped as the sheet of keys shows them.
pub fn commands() -> Vec<Command> {
    let groups = [time_commands(), fault_commands(), view_commands(), run_commands(), keyless_commands()];
    groups.into_iter().flatten().collect()
}

fn time_commands() -> Vec<Command> {
    vec![
        time("Next event", &["ArrowRight", "PageDown", "j"], PlaybackMessage::Step(1)),
        time("Previous event", &["ArrowLeft", "PageUp", "k"], PlaybackMessage::Step(-1)),
        time("Next interesting event", &["Shift+ArrowRight"], PlaybackMessage::NextInteresting),
        time("Previous interesting event", &["Shift+ArrowLeft"], PlaybackMessage::PreviousInteresting),
        time("Jump to the start", &["Home"], PlaybackMessage::Start),
        time("Jump to the newest event", &["End"], PlaybackMessage::Newest),
        time("Play or pause", &[" "], PlaybackMessage::TogglePlay),
        time("Faster", &["+", "="], PlaybackMessage::Faster),
        time("Slower", &["-"], PlaybackMessage::Slower),
    ]
}

fn fault_commands() -> Vec<Command> {
    vec![
        fault("Drop the message, crash the process, cut the link", &["x", "Delete"], QuickAction::Kill),
        fault("Release the message, recover the process, heal the link", &["r"], QuickAction::Revive),
        fault("Recover the process with a new disk", &["F8"], QuickAction::NewDisk),
        fault("Hold or release the message, pause or resume the process", &["h"], QuickAction::Hold),
        fault("Delay the message, slow the process down", &["l"], QuickAction::Slow),
        fault("Duplicate the message", &["u"], QuickAction::Double),
        fault("Fire the process's timer now", &["t"], QuickAction::Now),
        fault("Send a request", &["w"], QuickAction::Request),
        fault("Split the network: the ticked processes on one side", &["i"], QuickAction::Isolate),
        fault("Heal every link", &["Shift+|", "\\"], QuickAction::HealAll),
        command(
            "Faults and requests",
            "Deliver the message, or let the first event under “Next up” happen",
            &["Enter"],
            ActMessage::Primary,
        ),
        command(
            "Faults and requests",
            "More faults: omission, Byzantine behaviour, clocks, crash points, partitions",
            &["."],
            PanelMessage::Show(Panel::Interfere),
        ),
    ]
}

fn view_commands() -> Vec<Command> {
    vec![
        view("Select the next process or message", &["ArrowDown"], SelectionMessage::Next(1)),
        view("Select the previous process or message", &["ArrowUp"], SelectionMessage::Next(-1)),
        view("Zoom in", &["Shift+*", "]"], DiagramMessage::Zoom(1)),
        view("Zoom out", &["Shift+_", "["], DiagramMessage::Zoom(-1)),
        view("Fit the whole run; again: the usual size, following the playhead", &["0"], DiagramMessage::Fit),
        view("Shift the diagram to later events", &["Shift+j"], DiagramMessage::Page(1)),
        view("Shift the diagram to earlier events", &["Shift+k"], DiagramMessage::Page(-1)),
        view("View options", &["Shift+v"], ViewMessage::ToggleOptions),
        view(
            "Change the network layout: ring, columns, grid, tree, line, free",
            &["Shift+l"],
            ArenaMessage::NextLayout,
        ),
        view("Move the selected process in the network layout", &["Shift+m"], ArenaMessage::ToggleMoving),
        view("Turn the diagram", &["o"], ViewMessage::Turn),
        view("Change the time axis: steps, simulated time, depth, local clocks", &["Shift+a"], ViewMessage::NextAxis),
        view(
            "Change the timestamps: none, Lamport, vector, hybrid, physical",
            &["Shift+s"],
            ViewMessage::NextTimestamps,
        ),
        view("Fold or unfold quiet stretches", &["Shift+z"], ViewMessage::ToggleQuiet),
        view("Hide the lane of the process", &["Shift+h"], ViewMessage::Lane(LaneMessage::Hide)),
        view("Show all lanes", &["Shift+u"], ViewMessage::Lane(LaneMessage::ShowAll)),
        view("Move the lane of the process back", &["Shift+{"], ViewMessage::Lane(LaneMessage::Move(-1))),
        view("Move the lane of the process on", &["Shift+}"], ViewMessage::Lane(LaneMessage::Move(1))),
        view("Group lanes by partition", &["Shift+b"], ViewMessage::Lane(LaneMessage::Group)),
        view("Pseudocode beside the pictures", &["Shift+c"], ViewMessage::ToggleCode),
        view("Rust source beside the pictures", &["Shift+r"], ViewMessage::ToggleSource),
        view("See only what the selected process can know, or everything again", &["Shift+e"], LensMessage::Toggle),
        view("Hide what comes next, or show it again", &[";"], QuestionMessage::HideFuture),
        view("All tools, or the simple view", &[":"], QuestionMessage::ToggleDensity),
        view("Hide or show the layers below the algorithm", &["z"], ViewMessage::ToggleLayers),
        view("Charts under the diagram", &["Shift+d"], ViewMessage::ToggleCharts),
        view("Fault script", &["f"], ViewMessage::ToggleTracks),
        view("Show the causal past, the future and concurrent events", &[","], CausalityMessage::Cone),
        view("Pin this event, to compare others with it", &["p"], CausalityMessage::Pin),
        view("Cut the run here", &["c"], CausalityMessage::CutHere),
        view("Widen the cut until it is consistent", &["v"], CausalityMessage::Widen),
        view("Narrow the cut until it is consistent", &["b"], CausalityMessage::Narrow),
        view("Remove the cut", &["n"], CausalityMessage::NoCut),
        view("Move the cut's handle at this process earlier", &["<"], CausalityMessage::Handle(-1)),
        view("Move the cut's handle at this process later", &[">"], CausalityMessage::Handle(1)),
        view("Slide the event earlier along its lane", &["("], CausalityMessage::Slide(-1)),
        view("Slide the event later along its lane", &[")"], CausalityMessage::Slide(1)),
        view("Global states that the run could have gone through", &["m"], PanelMessage::Show(Panel::States)),
        view("Why a property is violated", &["q"], CausalityMessage::ExplainNext),
        view("List of events", &["e"], PanelMessage::Show(Panel::Events)),
        view("Go to the next found event", &["#"], EventFilterMessage::Go(true)),
        view("Go back to the found event before", &["~"], EventFilterMessage::Go(false)),
        view("About this algorithm", &["a"], PanelMessage::Show(Panel::Card)),
    ]
}

fn run_commands() -> Vec<Command> {
    vec![
        run("Choose an algorithm or a scenario", &["g"], PanelMessage::Show(Panel::Explore)),
        run("Change processes, links, seed and rules", &["s"], PanelMessage::Show(Panel::Setup)),
        run("Ask the question of this scenario", &["'"], QuestionMessage::Again),
        run("Go to the next question", &["\""], QuestionMessage::Next),
        run("Learn: guided lessons", &["!"], PanelMessage::Show(Panel::Learn)),
        run("Challenges: bring a run to a goal", &["F2"], ChallengeMessage::ShowList(true)),
        run("Run many seeds and compare the outcomes", &["d"], PanelMessage::Show(Panel::Sweep)),
        run("Find a bug (model checking)", &["Shift+w"], PanelMessage::Show(Panel::Check)),
        run("Client history: is it linearizable?", &["Shift+x"], HistoryMessage::Show),
        run("Forks: rename, star, remove", &["Shift+n"], PanelMessage::Show(Panel::Forks)),
        run("Compare two forks side by side", &["Shift+f"], CompareMessage::Toggle),
        run("Compare two forks on the same lanes", &["Shift+o"], CompareMessage::Overlay),
        run("Show the future that your last change replaced", &["Shift+g"], CompareMessage::Ghost),
        run("Undo the last change", &["Ctrl+z"], BranchMessage::Undo),
        run("Redo the last change", &["Shift+Ctrl+z"], BranchMessage::Redo),
        run("Stop opening a run that takes long", &[], RunMessage::Opening(OpenMessage::Stop)),
        run("Draw a run, or a worksheet", &["@"], DrawMessage::Show),
        run("Draw the run that is shown, up to here", &["^"], DrawMessage::FromRun),
        run("Write an algorithm, and see it run", &["%"], WriteMessage::Show),
        run("Open a recorded run: logs, traces, diagrams", &["$"], ReadMessage::Show),
        run("Write a question for others", &["&"], PanelMessage::Show(Panel::Exercise)),
        run("Share or save this run", &["y"], PanelMessage::Show(Panel::Share)),
        run("Save a picture, print, or record a film", &["Shift+y"], PanelMessage::Show(Panel::Picture)),
        run("Present to a room, or leave the presentation", &["Shift+p", "Shift+F5"], PresentMessage::Toggle),
        run("Spotlight round the pointer, in a presentation", &["Shift+i"], PresentMessage::Spotlight),
        run("Add what is shown to your lecture", &["F4"], LectureMessage::Add),
        run("Add your drawing to your lecture", &["Shift+F4"], LectureMessage::AddDrawing),
        run("Change the theme: light, dark, projector", &["Shift+t"], ViewMessage::NextTheme),
        run("What every mark means", &["Shift+q"], PanelMessage::Show(Panel::Legend)),
        run("Search for runs, concepts and commands", &["/"], PanelMessage::Show(Panel::Search)),
        run("Keys", &["?"], PanelMessage::Show(Panel::Keys)),
        run("Close, or clear the selection", &["Escape"], PanelMessage::Close),
    ]
}

/// Commands of several groups that are found by name only.
fn keyless_commands() -> Vec<Command> {
    let mut all =
        Vec::from(ArenaLayout::ALL.map(|layout| view(layout.command(), &[], ArenaMessage::SetLayout(layout))));
    all.push(run("Run by the current rules of the algorithm", &[], RunMessage::CurrentRules));
    all.push(run("Change this algorithm: go on with its program", &[], WriteMessage::ChangeAlgorithm));
    all.push(run(
        "Laboratory: What may a read return? (consistency models)",
        &[],
        LabMessage::Show(LabKind::Consistency),
    ));
    all.push(run("Laboratory: What a partition costs (CAP)", &[], LabMessage::Show(LabKind::Partition)));
    all.push(run("Laboratory: Impossible to be certain (FLP)", &[], LabMessage::Show(LabKind::Flp)));
    all.push(run("Laboratory: When was it too late?", &[], TooLateMessage::OpenExample));
    all.push(run("When was it too late in this run?", &[], TooLateMessage::Ask));
    all.push(view("Put every process back to its place in the network layout", &[], ArenaMessage::PutBack));
    all.extend(FORM_ACTIONS.map(|(action, name)| command("Faults and requests", name, &[], ActMessage::Form(action))));
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_means_two_things_and_every_usual_command_has_one() {
        let mut seen = std::collections::BTreeSet::new();
        for command in commands() {
            let by_name = matches!(
                command.message,
                SessionMessage::Act(ActMessage::Form(_))
                    | SessionMessage::Arena(ArenaMessage::SetLayout(_))
                    | SessionMessage::Arena(ArenaMessage::PutBack)
                    | SessionMessage::Run(RunMessage::CurrentRules)
                    | SessionMessage::Write(WriteMessage::ChangeAlgorithm)
                    | SessionMessage::Lab(_)
                    | SessionMessage::Run(RunMessage::Opening(_))
            );
            assert!(!command.keys.is_empty() || by_name, "{} has no key", command.name);
            for key in command.keys {
                assert!(seen.insert(*key), "{key} is taken twice");
            }
        }
    }
}
