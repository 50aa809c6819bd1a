//! Every command by name and key: one table for the keyboard, the search and the sheet of keys.

use crate::charts::state::View;
use crate::lab::LabKind;
use crate::lesson::practice::{MIX_LINK, NEXT_LINK};
use crate::player::PlayerInput;
use crate::player::message::{
    ActMessage, ArenaMessage, BranchMessage, CausalityMessage, CompareMessage, DiagramMessage, FORM_ACTIONS,
    LaneMessage, LensMessage, OpenMessage, Panel, PanelMessage, PinMessage, PlaybackMessage, QuestionMessage,
    QuickAction, RunMessage, SelectionMessage, SplitMessage, Tool, ViewMessage,
};
use crate::scene::input::arrangement::ArenaLayout;
use crate::scene::run_view::options::Picture;
use crate::session::message::route::Page;
use crate::session::message::{
    AssignmentMessage, DeckSource, Input, LessonMessage, LinkFor, ProblemMessage, ScenarioMessage, SideBySideMessage,
    SpeakerMessage, WorkMessage,
};
use crate::session::{
    ChallengeMessage, DrawMessage, EventFilterMessage, HistoryMessage, LabMessage, LectureMessage, PresentMessage,
    ReadMessage, TooLateMessage, WriteMessage,
};
use crate::side_by_side::link::LIST_ID;
use crate::side_by_side::viewer::ViewerMessage;

/// A command: its name, its keys and the message that it sends.
#[derive(Clone, Debug, PartialEq)]
pub struct Command {
    pub name: &'static str,
    /// Keys of the command, as in `KeyboardEvent.key`; the first one is shown. Letters are lower case; `Shift+` comes
    /// before a key that must be typed with it. Some commands have no key and are found by name.
    pub keys: &'static [&'static str],
    pub group: &'static str,
    /// Other words under which search finds the command.
    pub synonyms: &'static [&'static str],
    pub input: Input,
}

fn command(
    group: &'static str,
    name: &'static str,
    keys: &'static [&'static str],
    message: impl Into<Input>,
) -> Command {
    Command { name, keys, group, synonyms: &[], input: message.into() }
}

fn searched(name: &'static str, synonyms: &'static [&'static str], input: impl Into<Input>) -> Command {
    Command { synonyms, ..command("Search", name, &[], input) }
}

fn time_command(name: &'static str, keys: &'static [&'static str], message: PlaybackMessage) -> Command {
    command("Time", name, keys, message)
}

fn fault_command(name: &'static str, keys: &'static [&'static str], quick: QuickAction) -> Command {
    command("Faults and requests", name, keys, ActMessage::Quick(quick))
}

fn view_command(name: &'static str, keys: &'static [&'static str], message: impl Into<Input>) -> Command {
    command("View", name, keys, message)
}

fn run_command(name: &'static str, keys: &'static [&'static str], message: impl Into<Input>) -> Command {
    command("Run", name, keys, message)
}

/// All commands.
pub fn commands() -> Vec<Command> {
    let mut all = shortcut_commands();
    all.extend(searched_commands());
    all
}

/// The commands that can have a key, grouped as the sheet of keys shows them. The first download holds only these.
pub fn shortcut_commands() -> Vec<Command> {
    let groups = [time_commands(), fault_commands(), view_commands(), run_commands(), keyless_commands()];
    groups.into_iter().flatten().collect()
}

fn time_commands() -> Vec<Command> {
    vec![
        time_command("Next step", &["ArrowRight", "PageDown", "j"], PlaybackMessage::Step(1)),
        time_command("Previous step", &["ArrowLeft", "PageUp", "k"], PlaybackMessage::Step(-1)),
        time_command("Next key step", &["Shift+ArrowRight"], PlaybackMessage::NextInteresting),
        time_command("Previous key step", &["Shift+ArrowLeft"], PlaybackMessage::PreviousInteresting),
        time_command("Jump to the start", &["Home"], PlaybackMessage::Start),
        time_command("Jump to the latest step", &["End"], PlaybackMessage::Newest),
        time_command("Play or pause", &[" "], PlaybackMessage::TogglePlay),
        time_command("Faster", &["+", "="], PlaybackMessage::Faster),
        time_command("Slower", &["-"], PlaybackMessage::Slower),
    ]
}

fn fault_commands() -> Vec<Command> {
    vec![
        fault_command("Drop the message, crash the process, or cut the link", &["x", "Delete"], QuickAction::Kill),
        fault_command("Release the message, recover the process, or heal the link", &["r"], QuickAction::Revive),
        fault_command("Recover the process with an empty disk", &["F8"], QuickAction::NewDisk),
        fault_command("Hold or release the message, or pause or resume the process", &["h"], QuickAction::Hold),
        fault_command("Delay the message, or slow down the process", &["l"], QuickAction::Slow),
        fault_command("Duplicate the message", &["u"], QuickAction::Double),
        fault_command("Fire the process's timer now", &["t"], QuickAction::Now),
        fault_command("Send a request", &["w"], QuickAction::Request),
        command("Faults and requests", "Split the network", &["i"], SplitMessage::Toggle),
        fault_command("Heal every link", &["Shift+|", "\\"], QuickAction::HealAll),
        command(
            "Faults and requests",
            "Deliver the message, or run the first event under “Choose what happens next”",
            &["Enter"],
            ActMessage::Primary,
        ),
        command(
            "Faults and requests",
            "More faults: omission, Byzantine behavior, clocks, crash points, partitions",
            &["."],
            PanelMessage::Show(Panel::Interfere),
        ),
    ]
}

fn view_commands() -> Vec<Command> {
    vec![
        view_command("Select the next process or message", &["ArrowDown"], SelectionMessage::Next(1)),
        view_command("Select the previous process or message", &["ArrowUp"], SelectionMessage::Next(-1)),
        view_command("Zoom in", &["Shift+*", "]"], DiagramMessage::Zoom(1)),
        view_command("Zoom out", &["Shift+_", "["], DiagramMessage::Zoom(-1)),
        view_command("Zoom to fit the whole run, or back to the current step", &["0"], DiagramMessage::Fit),
        view_command("Scroll the diagram to later events", &["Shift+j"], DiagramMessage::Page(1)),
        view_command("Scroll the diagram to earlier events", &["Shift+k"], DiagramMessage::Page(-1)),
        view_command(
            "Change the network layout: ring, columns, grid, tree, line",
            &["Shift+l"],
            ArenaMessage::NextLayout,
        ),
        view_command("Rotate the diagram", &["o"], ViewMessage::Turn),
        view_command(
            "Change the time axis: steps, simulated time, depth, local clocks",
            &["Shift+a"],
            ViewMessage::NextAxis,
        ),
        view_command(
            "Change the timestamps: none, Lamport, vector, hybrid, physical",
            &["Shift+s"],
            ViewMessage::NextTimestamps,
        ),
        view_command("Hide the selected process's lane", &["Shift+h"], ViewMessage::Lane(LaneMessage::Hide)),
        view_command("Show all lanes", &["Shift+u"], ViewMessage::Lane(LaneMessage::ShowAll)),
        view_command("Show or hide the pseudocode", &["Shift+c"], ViewMessage::ToggleCode),
        view_command("Show or hide the Rust source", &["Shift+r"], ViewMessage::ToggleSource),
        view_command(
            "Show only what the selected process knows, or show everything",
            &["Shift+e"],
            LensMessage::Toggle,
        ),
        view_command("Open or close the tools", &[":"], QuestionMessage::ToggleTools),
        view_command("Hide or show the layers below the algorithm", &["z"], ViewMessage::ToggleLayers),
        view_command("Show or hide the charts", &["Shift+d"], ViewMessage::ToggleCharts),
        view_command("Schedule faults", &["f"], ViewMessage::ToggleTracks),
        view_command("Show the causal past, causal future, and concurrent events", &[","], CausalityMessage::Cone),
        view_command("Pin this event to compare it with others", &["p"], CausalityMessage::Pin),
        view_command("Draw a cut here", &["c"], CausalityMessage::CutHere),
        view_command("Fix the cut by including the send", &["v"], CausalityMessage::Widen),
        view_command("Fix the cut by omitting the receive", &["b"], CausalityMessage::Narrow),
        view_command("Remove the cut", &["n"], CausalityMessage::NoCut),
        view_command("Move the cut earlier at this process", &["<"], CausalityMessage::Handle(-1)),
        view_command("Move the cut later at this process", &[">"], CausalityMessage::Handle(1)),
        view_command(
            "Show the global states that the run could have passed through",
            &["m"],
            PanelMessage::Show(Panel::States),
        ),
        view_command("Explain why a property is violated", &["q"], CausalityMessage::ExplainNext),
        view_command("Show the list of steps", &["e"], PanelMessage::Show(Panel::Events)),
        view_command("Go to the next matching event", &["#"], EventFilterMessage::Go(true)),
        view_command("Go to the previous matching event", &["~"], EventFilterMessage::Go(false)),
        view_command("About this algorithm", &["a"], PanelMessage::Show(Panel::Card)),
    ]
}

fn run_commands() -> Vec<Command> {
    vec![
        run_command("Choose an algorithm or a scenario", &["g"], Input::ShowPage(Page::Scenarios)),
        run_command("Change the processes, links, seed, and rules", &["s"], PanelMessage::Show(Panel::Setup)),
        run_command("Show this scenario's question", &["'"], QuestionMessage::Again),
        run_command("Go to the next question", &["\""], QuestionMessage::Next),
        run_command("Practice: guided lessons", &["!"], Input::ShowPage(Page::Practice)),
        run_command("Challenges: steer a run to a goal", &["F2"], ChallengeMessage::ShowList(true)),
        run_command("Run many seeds and compare the outcomes", &["d"], PanelMessage::Show(Panel::Sweep)),
        run_command("Find a bug (model checking)", &["Shift+w"], PanelMessage::Show(Panel::Check)),
        run_command("Client history: is it linearizable?", &["Shift+x"], HistoryMessage::Show),
        run_command("Forks: switch, rename, remove", &["Shift+n"], PanelMessage::Show(Panel::Forks)),
        run_command("Compare two forks, stacked", &["Shift+f"], CompareMessage::Toggle),
        run_command("Compare two forks, overlaid", &["Shift+o"], CompareMessage::Overlay),
        run_command("Show how the run went before your last change", &["Shift+g"], CompareMessage::Ghost),
        run_command("Undo the last change", &["Ctrl+z"], BranchMessage::Undo),
        run_command("Redo the last change", &["Shift+Ctrl+z"], BranchMessage::Redo),
        run_command("Stop loading a long run", &[], RunMessage::Opening(OpenMessage::Stop)),
        run_command("Draw a run or a worksheet", &["@"], DrawMessage::Show),
        run_command("Turn this run into a drawing, up to the current step", &["^"], DrawMessage::FromRun),
        run_command("Write an algorithm and run it", &["%"], WriteMessage::Show),
        run_command("Open a recorded run: logs, traces, diagrams", &["$"], ReadMessage::Show),
        run_command("Write a question for others", &["&"], PanelMessage::Show(Panel::Exercise)),
        run_command("Share or save this run", &["y"], PanelMessage::Show(Panel::Share)),
        run_command("Export an image or a video, or print", &["Shift+y"], PanelMessage::Show(Panel::Picture)),
        run_command("Start or stop presenting", &["Shift+p", "Shift+F5"], PresentMessage::Toggle),
        run_command("Turn the presentation spotlight on or off", &["Shift+i"], PresentMessage::Spotlight),
        run_command("Add the current view to your lecture", &["F4"], LectureMessage::AddShown),
        run_command("Continue the paused lecture", &[], LectureMessage::Resume),
        run_command("Add your drawing to your lecture", &["Shift+F4"], LectureMessage::AddDrawing),
        run_command("Change the theme: light, dark, projector", &["Shift+t"], ViewMessage::NextTheme),
        run_command("Explain all symbols", &["Shift+q"], PanelMessage::Show(Panel::Legend)),
        run_command("Search for runs, concepts, and commands", &["/"], PanelMessage::Show(Panel::Search)),
        run_command("Keyboard shortcuts", &["?"], PanelMessage::Show(Panel::Keys)),
        run_command("Close the panel or clear the selection", &["Escape"], Input::Close),
    ]
}

/// Commands of several groups that have no key by default.
fn keyless_commands() -> Vec<Command> {
    let layouts = ArenaLayout::ALL.into_iter().filter(|layout| *layout != ArenaLayout::Free);
    let mut all: Vec<Command> =
        layouts.map(|layout| view_command(layout.command(), &[], ArenaMessage::SetLayout(layout))).collect();
    all.push(run_command("Rerun with the algorithm's current rules", &[], RunMessage::CurrentRules));
    all.push(run_command("Change this algorithm by editing its program", &[], WriteMessage::ChangeAlgorithm));
    all.push(run_command(
        "Lab: What may a read return? (consistency models)",
        &[],
        LabMessage::Show(LabKind::Consistency),
    ));
    all.push(run_command("Lab: What a partition costs (CAP)", &[], LabMessage::Show(LabKind::Partition)));
    all.push(run_command("Lab: Why consensus can stall (FLP)", &[], LabMessage::Show(LabKind::Flp)));
    all.push(run_command("Lab: When was it too late?", &[], TooLateMessage::OpenExample));
    all.push(run_command("When was it too late in this run?", &[], PlayerInput::AskWhenTooLate));
    all.push(view_command("Reset the process positions in the network view", &[], ArenaMessage::PutBack));
    all.extend(FORM_ACTIONS.map(|(action, name)| command("Faults and requests", name, &[], ActMessage::Form(action))));
    all
}

/// The commands that only search finds.
fn searched_commands() -> Vec<Command> {
    vec![
        searched("Show the legend", &["symbols", "colors", "what the arrows mean"], PanelMessage::Show(Panel::Legend)),
        searched(
            "Switch to the Network picture",
            &["animation", "messages in flight", "ring", "tree", "topology"],
            PinMessage::Picture(Picture::Network),
        ),
        searched(
            "Switch to the Timeline picture",
            &["space-time diagram", "lanes"],
            PinMessage::Picture(Picture::Timeline),
        ),
        searched(
            "Switch to the state picture",
            &["draw the idea", "grid", "intervals", "curve"],
            PinMessage::Picture(Picture::State),
        ),
        searched(
            "Show the chart beside the network",
            &["live chart", "side pane"],
            PinMessage::Picture(Picture::Chart),
        ),
        searched(
            "Export the key events as slides",
            &["pdf", "slide deck", "powerpoint", "keynote"],
            PanelMessage::Show(Panel::Picture),
        ),
        searched(
            "Open the Causality tool",
            &["vector timestamps of an event", "consistent cut", "happened before"],
            PlayerInput::Tool(Tool::Causality),
        ),
        searched(
            "Open the Check tool",
            &["checker", "status of the properties", "assumptions"],
            PlayerInput::Tool(Tool::Check),
        ),
        searched("Show this lesson's intro", &["reread the introduction"], Input::ShowLessonIdea),
        searched(
            "Write your first program",
            &["tutorial", "learn the language", "writing an algorithm"],
            Input::FirstProgram(0),
        ),
        searched(
            "Show your saved work",
            &["my programs", "my drawings", "unfinished questions", "storage"],
            WorkMessage::Show,
        ),
        searched("Export everything", &["backup", "back up my work", "export all"], WorkMessage::Export),
        searched("Import a backup", &["restore my work", "import everything"], WorkMessage::ChooseBackup),
        searched("Download this program", &["save as .orr", "orr file"], WorkMessage::DownloadProgram(None)),
        searched(
            "Open this program's next scenario",
            &["pick a scenario from my program"],
            Input::Scenario(ScenarioMessage::OpenNext),
        ),
        searched(
            "Assign your own questions as homework",
            &["assignment", "set homework"],
            PanelMessage::Show(Panel::Share),
        ),
        searched("Copy a lesson's link", &["assign a lesson"], Input::Go(Page::Teach.into())),
        searched("Submit homework", &["hand in homework"], Input::Go(Page::Practice.into())),
        searched("Grade homework", &["submissions", "gradebook"], Input::Go(Page::Teach.into())),
    ]
    .into_iter()
    .chain(lecture_commands())
    .chain(playground_commands())
    .chain(side_by_side_commands())
    .chain(charts_commands())
    .chain(problem_commands())
    .chain(assignment_commands())
    .chain(editor_commands())
    .collect()
}

fn lecture_commands() -> [Command; 3] {
    let command = |name, synonyms, message| searched(name, synonyms, Input::Speaker(message));
    [
        command(
            "Continue the lecture from the next slide",
            &["next slide", "stop improvising"][..],
            SpeakerMessage::NextStep,
        ),
        command(
            "Add a text slide to your lecture",
            &["bullet points", "agenda slide"],
            SpeakerMessage::AddText { is_new_lecture: false },
        ),
        command(
            "Save the lecture as a PDF",
            &["export a lecture", "print a lecture"],
            SpeakerMessage::Preview(Some(DeckSource::Lecture)),
        ),
    ]
}

fn playground_commands() -> [Command; 10] {
    use crate::player::message::{PlayButton, PlayMessage};
    let command = |name, synonyms, message| searched(name, synonyms, PlayerInput::Play(message));
    let press = PlayMessage::Press;
    [
        command(
            "Open this algorithm's playground",
            &["sandbox", "free run", "live demo"][..],
            PlayMessage::OpenStory(None, 0),
        ),
        command("Continue this run in the playground", &["keep running", "drop the script"], PlayMessage::Continue),
        command("Restart the playground", &["reset the playground"], PlayMessage::StartAgain),
        command("Play the next story", &["try this", "experiment"], PlayMessage::Try(None)),
        command("Go to the free run", &["leave the experiment"], PlayMessage::LeaveExperiment),
        command("Partition or heal the playground's network", &[], press(PlayButton::PartitionOrHeal)),
        command("Crash or restart the playground's leader", &["kill the leader"], press(PlayButton::CrashOrRestart)),
        command("Send the playground's main request", &[], press(PlayButton::MainRequest)),
        command(
            "Turn automatic requests on or off",
            &["workload", "load generator"],
            press(PlayButton::AutomaticRequests),
        ),
        searched("Give the network the whole width", &["wide", "hide the table"], PinMessage::Picture(Picture::Wide)),
    ]
}

fn side_by_side_commands() -> [Command; 5] {
    let command = |name, synonyms, command| searched(name, synonyms, Input::SideBySide(command));
    [
        command(
            "Compare with another algorithm, parameter, or rule",
            &["side by side", "compare two algorithms", "make a comparison"][..],
            SideBySideMessage::CompareWith,
        ),
        command(
            "Show all side-by-side comparisons",
            &["built-in comparisons"],
            SideBySideMessage::Open(format!("?compare={LIST_ID}")),
        ),
        command(
            "Add a fault to both runs of a comparison",
            &["same fault in both", "break both runs of a comparison"],
            SideBySideMessage::BreakBoth,
        ),
        command("Undo the last fault in both runs", &[], SideBySideMessage::Viewer(ViewerMessage::Undo)),
        command("Copy a link to this comparison", &["share a comparison"], SideBySideMessage::CopyLink),
    ]
}

fn problem_commands() -> [Command; 4] {
    let command = |name, input: Input| searched(name, &[], input);
    [
        command("Continue practicing", LessonMessage::Open(NEXT_LINK.to_owned()).into()),
        command("Practice a mix of problems", LessonMessage::Open(MIX_LINK.to_owned()).into()),
        command("New problem", ProblemMessage::New.into()),
        command("Step through the solution", ProblemMessage::ShowSolution.into()),
    ]
}

fn assignment_commands() -> [Command; 5] {
    let command = |name, message| searched(name, &[], Input::Assignment(message));
    [
        command("Check all stages", AssignmentMessage::Check),
        command("Stop checking the stages", AssignmentMessage::Cancel),
        command("Replay with my changes", AssignmentMessage::Replay),
        command("Restore my best version", AssignmentMessage::RestoreBest),
        command("Copy the submission link for my solution", AssignmentMessage::CopyLink(LinkFor::Teacher)),
    ]
}

fn editor_commands() -> [Command; 10] {
    use crate::session::message::EditorCommand::*;
    let command = |name, synonyms, command| searched(name, synonyms, Input::Editor(command));
    [
        command("Find and replace in the editor", &["rename a variable"][..], Find),
        command("Complete the word at the cursor", &["autocomplete", "suggestions"], Complete),
        command("Explain the keyword at the cursor", &[], Explain),
        command("Comment or uncomment the selected lines", &[], ToggleComment),
        command("Indent the selected lines", &[], Indent),
        command("Unindent the selected lines", &["dedent", "outdent"], Unindent),
        command("Move the selected lines up", &[], MoveUp),
        command("Move the selected lines down", &[], MoveDown),
        command("Take back the last edit in the editor", &[], Undo),
        command("Repeat the edit that you took back", &[], Redo),
    ]
}

fn charts_commands() -> [Command; 4] {
    use crate::session::message::ChartsMessage::{CopyLink, Show};
    let command = |name, synonyms, command| searched(name, synonyms, Input::Charts(command));
    [
        command("Chart this run's measures", &["plot over time", "gauges and counters"][..], Show(View::Time)),
        command("Chart this run with and without a rule", &["compare measures"], Show(View::Compare)),
        command("Sweep a parameter and chart a measure", &["plot against a parameter"], Show(View::Sweep)),
        command("Copy a link to these charts", &["share charts"], CopyLink),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_means_two_things_and_every_usual_command_has_one() {
        let mut seen = std::collections::BTreeSet::new();
        for command in shortcut_commands() {
            let is_keyless = matches!(
                command.input,
                Input::Player(PlayerInput::Act(ActMessage::Form(_)))
                    | Input::Player(PlayerInput::Arena(ArenaMessage::SetLayout(_)))
                    | Input::Player(PlayerInput::Arena(ArenaMessage::PutBack))
                    | Input::Player(PlayerInput::Run(RunMessage::CurrentRules))
                    | Input::Write(WriteMessage::ChangeAlgorithm)
                    | Input::Lab(_)
                    | Input::Player(PlayerInput::AskWhenTooLate)
                    | Input::Lecture(LectureMessage::Resume)
                    | Input::Player(PlayerInput::Run(RunMessage::Opening(_)))
            );
            assert!(!command.keys.is_empty() || is_keyless, "{} has no key", command.name);
            for key in command.keys {
                assert!(seen.insert(*key), "{key} is taken twice");
            }
        }
    }
}
