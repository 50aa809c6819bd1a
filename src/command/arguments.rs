//! The command line: which commands there are, and what each of them is told.

use std::ffi::OsString;

use crate::catalog;
use crate::check::{Budget, SchedulingMode, SearchOrder};
use crate::history::{ConsistencyModel, Datum, HistoryFormat, SequentialSpec};
use crate::links::{LinkAbstraction, TimingModel};
use crate::model::Time;
use crate::recorded::{CountingRule, LogicalClock};
use crate::scene::draw::theme::Theme;
use crate::scene::drawing::Blanks;
use crate::scene::input::arrangement::ArenaLayout;
use crate::scene::input::time_scale::TimeAxis;
use crate::session::ExportColours;
use clap::{Arg, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum, ValueHint};
use clap_complete::Shell;

use super::error::CommandError;
use super::serve::{ExportArguments, OpenArguments, ServerArguments};
use super::subject::{is_address, is_link};
use super::usage;
use super::values::{self, EXPECTED_EVENT, WithCompletions, number_parser, one_of};

const SUBJECT_VALUE_NAME: &str = "algorithm | program.orr | file.orrery.json | share link";

/// Explanation of the arguments that name a run, at the end of a command's help.
const SUBJECT_HELP: &str = "\
“orrery list” names the algorithms with their scenarios, variants and parameters. The page saves files and makes links; \
“orrery link <file.orrery.json | share link>” turns one into the other. Where a file is read, - is standard input.";

const EXIT_STATUS_HELP: &str = "\
Exit status: 0 done, and nothing wrong was found; 1 run, check, sweep: a property was violated, history: it was refused; 2 the \
input or the options are wrong, which one sentence on standard error says, and nothing is written; 3 history: it is undecided.";

/// The end of a command's help: what is particular about it, then what is true of several.
fn help_footer(specific: &str, shared: &str) -> String {
    format!("{specific}\n\n{shared}")
}

/// Orrery runs distributed algorithms, the same way every time.
#[derive(Debug, Parser)]
#[command(name = "orrery", version, after_help = help_footer(SUBJECT_HELP, EXIT_STATUS_HELP))]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show Orrery in your browser.
    Serve(ServerArguments),
    #[command(after_help = help_footer("The page follows a program's file, so saving it updates the run.", SUBJECT_HELP))]
    Open(OpenArguments),
    #[command(after_help = SUBJECT_HELP)]
    Export(ExportArguments),
    /// Lists the algorithms, their parameters, variants, properties, requests and scenarios.
    List {
        /// Only these; otherwise all.
        #[arg(value_name = "algorithm", value_parser = WithCompletions(values::algorithm_ids), hide_possible_values = true)]
        names: Vec<String>,
        /// One JSON object an algorithm.
        #[arg(long, overrides_with = "json")]
        json: bool,
    },
    /// Runs an algorithm: every event, then a summary.
    #[command(after_help = SUBJECT_HELP)]
    Run {
        /// One JSON object an event, then a summary.
        #[arg(long, overrides_with = "json")]
        json: bool,
        /// The variables of every process where the run ends.
        #[arg(long, overrides_with = "states")]
        states: bool,
        /// Tell each step as the page does, with its rule, its phase, and the variables that it changes.
        #[arg(long, overrides_with = "narrate")]
        narrate: bool,
        /// Then show the run in your browser, and keep serving the page until you press Ctrl+C.
        #[arg(long, overrides_with = "open")]
        open: bool,
        #[command(flatten)]
        run: RunArguments,
    },
    #[command(after_help = SUBJECT_HELP)]
    Render(RenderArguments),
    #[command(after_help = SUBJECT_HELP)]
    Draw(DrawArguments),
    #[command(after_help = help_footer("What a file or a link did by hand belongs to one run and is left out.", SUBJECT_HELP))]
    Sweep(SweepArguments),
    #[command(after_help = help_footer("The run that is found is a fork in the file of --save.", SUBJECT_HELP))]
    Check(CheckArguments),
    #[command(after_help = "The work is bounded, and “undecided” is an answer with an exit status of its own: 3.")]
    History(HistoryArguments),
    #[command(after_help = SUBJECT_HELP)]
    Link(LinkArguments),
    /// Marks lessons that were handed in: a table with a row for each link.
    Mark {
        /// A text with the links; - is standard input.
        #[arg(value_name = "file", value_hint = ValueHint::FilePath)]
        file: String,
        /// One JSON object a link, with what was answered.
        #[arg(long, overrides_with = "json")]
        json: bool,
        /// Write to this file, in the form that Excel expects (default: standard output).
        #[arg(short = 'o', value_name = "FILE", value_hint = ValueHint::FilePath)]
        out: Option<String>,
    },
    /// Prints a script with which a shell completes commands and options.
    Completion { shell: Shell },
    /// The same as --version.
    #[command(hide = true)]
    Version,
}

impl Command {
    /// Which run it is about, if it is about one.
    fn plan(&self) -> Option<&PlanArguments> {
        match self {
            Command::Run { run, .. } => Some(&run.plan),
            Command::Render(options) => Some(&options.run.plan),
            Command::Draw(options) => Some(&options.run.plan),
            Command::Sweep(options) => Some(&options.plan),
            Command::Check(options) => Some(&options.plan),
            Command::Link(options) => Some(&options.plan),
            Command::Open(options) => Some(&options.subject.plan),
            Command::Export(options) => Some(&options.subject.plan),
            _ => None,
        }
    }
}

/// Which run is meant, and what is changed in its plan. `None` and empty mean: as the scenario has it.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Which run")]
pub struct PlanArguments {
    /// What to run; - is a file on standard input.
    #[arg(value_name = SUBJECT_VALUE_NAME, value_parser = WithCompletions(values::algorithm_ids), hide_possible_values = true, help_heading = None::<&'static str>)]
    pub subject: String,
    /// More files of the same run, as when each process has its own log; a folder stands for the files in it.
    #[arg(value_name = "more files", value_hint = ValueHint::FilePath, help_heading = None::<&'static str>)]
    pub files: Vec<String>,
    /// Read FIELD (process, event, time, sends, receives, or clock) from this key of a JSON log. Use dots for nested
    /// keys, as in process=event.node. May be repeated (default: guess for each file).
    #[arg(long = "field", value_name = "FIELD=NAME", value_parser = values::parse_field)]
    pub fields: Vec<(usize, String)>,
    /// One of the algorithm's scenarios; otherwise a run in which nobody asks for anything.
    #[arg(long, value_name = "ID", value_parser = WithCompletions(values::scenario_ids), hide_possible_values = true)]
    pub scenario: Option<String>,
    /// How many processes there are.
    #[arg(long, value_name = "N", value_parser = number_parser::<u16>("a number of processes"))]
    pub processes: Option<u16>,
    /// Switches a rule of the algorithm off; may be repeated.
    #[arg(long = "variant", value_name = "V", value_parser = WithCompletions(values::variant_ids), hide_possible_values = true)]
    pub variants: Vec<String>,
    /// A parameter of the algorithm; may be repeated.
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = values::parse_setting)]
    pub settings: Vec<(String, i64)>,
    /// What happens when, beside what the scenario or file has: “300ms crash A”, “1s write x=7 at E”, or a file with
    /// such lines; may be repeated.
    #[arg(long = "script", value_name = "TIME WHAT | FILE", value_hint = ValueHint::FilePath)]
    pub script: Vec<String>,
    /// Runs a link or file of an earlier version by the algorithm's current rules.
    #[arg(long, overrides_with = "current_rules")]
    pub current_rules: bool,
    /// What the algorithm stands on; fair-loss is the network as it is.
    #[arg(long, value_name = "KIND", value_parser = one_of(LinkAbstraction::ALL.map(|(kind, name)| (name, kind))))]
    pub links: Option<LinkAbstraction>,
    /// asynchronous, synchronous:Δ or partially-synchronous:GST:Δ, for example synchronous:50ms.
    #[arg(long, value_name = "MODEL", value_parser = values::parse_timing)]
    pub timing: Option<TimingModel>,
}

/// Where a run stops. `None` means: where its scenario does.
#[derive(Clone, Copy, Debug, clap::Args)]
pub struct RunEnd {
    /// Stops after this much virtual time: 5s, 1.5s, 300ms, 250us.
    #[arg(long, value_name = "TIME", value_parser = values::parse_time)]
    pub until: Option<Time>,
    /// Stops after this many events; with --until where the first of both is.
    #[arg(long, value_name = "N", value_parser = values::parse_event_count)]
    pub events: Option<u32>,
}

/// Run.
#[derive(Debug, clap::Args)]
pub struct RunArguments {
    #[command(flatten)]
    pub plan: PlanArguments,
    /// What chance is drawn from.
    #[arg(long, value_name = "S", value_parser = number_parser::<u64>("a whole number in 64 bits"))]
    pub seed: Option<u64>,
    /// How long messages take, and what is lost.
    #[arg(long, value_name = "PRESET", value_parser = WithCompletions(values::network_ids))]
    pub network: Option<String>,
    #[command(flatten)]
    pub end: RunEnd,
}

/// Draws a run as an SVG, PNG or PDF picture.
#[derive(Debug, clap::Args)]
pub struct RenderArguments {
    /// The event to show; otherwise where the scenario opens or the file was left, and with --until, --events or
    /// --from, or without a scenario, the last one.
    #[arg(long, value_name = "N", value_parser = number_parser::<u32>(EXPECTED_EVENT))]
    pub at: Option<u32>,
    /// Draw only the state table, once for each of these events, side by side. Separate the events with commas.
    #[arg(long, value_name = "N,…", value_delimiter = ',', conflicts_with_all = ["at", "from", "view", "height"],
        value_parser = number_parser::<u32>(EXPECTED_EVENT))]
    pub moments: Vec<u32>,
    /// The diagram begins with this event and ends with the last one: 0 for the whole run. Otherwise it shows what
    /// there is room for.
    #[arg(long, value_name = "N", value_parser = number_parser::<u32>(EXPECTED_EVENT))]
    pub from: Option<u32>,
    /// The diagram, the arena, both below each other, or the run as it is watched, with its sentence.
    #[arg(long, value_parser = one_of(values::VIEWS), default_value = "space-time")]
    pub view: values::PictureView,
    /// The colours of the picture; greys are for print.
    #[arg(long, value_parser = one_of(values::colours()), default_value = "light")]
    pub theme: ExportColours,
    /// Width in pixels, 200 to 4000; otherwise as the view needs it.
    #[arg(long, value_name = "PX", value_parser = values::parse_picture_side)]
    pub width: Option<u32>,
    /// Height in pixels, 200 to 4000; otherwise as the view needs it.
    #[arg(long, value_name = "PX", value_parser = values::parse_picture_side)]
    pub height: Option<u32>,
    /// Pixels of a PNG to one of the picture: 1, 2 or 3.
    #[arg(long, value_name = "N", value_parser = values::parse_sharpness, default_value = "2")]
    pub sharpness: u32,
    /// Leaves out the title, the sentence of the step, and the legend.
    #[arg(long, overrides_with = "bare")]
    pub bare: bool,
    /// Leaves the ground transparent.
    #[arg(long, overrides_with = "transparent")]
    pub transparent: bool,
    /// What the diagram's axis counts; otherwise as the file or link has it, or steps.
    #[arg(long, value_parser = one_of(TimeAxis::ALL.map(|axis| (axis.name(), axis))))]
    pub axis: Option<TimeAxis>,
    /// Where time runs to in the diagram; up as in Lamport's paper of 1978.
    #[arg(long, value_name = "DIRECTION", value_enum, default_value_t)]
    pub time: TimeDirection,
    /// How the arena is laid out; otherwise as the file or link has it, or automatically.
    #[arg(long, value_parser = one_of(values::layouts()))]
    pub layout: Option<ArenaLayout>,
    /// Where to write the picture, as its name ends: .svg, .png or .pdf; otherwise to standard output, as SVG.
    #[arg(short = 'o', value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub out: Option<String>,
    #[command(flatten)]
    pub run: RunArguments,
}

/// Prints the share link of an algorithm or a file, or the file of a share link.
#[derive(Debug, clap::Args)]
pub struct LinkArguments {
    /// The event at which it opens; otherwise where the scenario opens or the file was left, or else where a property
    /// is violated first, or the last entry of the script happens.
    #[arg(long, value_name = "N", value_parser = number_parser::<u32>(EXPECTED_EVENT))]
    pub at: Option<u32>,
    /// Address of the page, which then stands before the link.
    #[arg(long, value_name = "URL", value_hint = ValueHint::Url)]
    pub page: Option<String>,
    /// What chance is drawn from.
    #[arg(long, value_name = "S", value_parser = number_parser::<u64>("a whole number in 64 bits"))]
    pub seed: Option<u64>,
    /// How long messages take, and what is lost.
    #[arg(long, value_name = "PRESET", value_parser = WithCompletions(values::network_ids))]
    pub network: Option<String>,
    #[command(flatten)]
    pub plan: PlanArguments,
}

/// Writes a run as a message diagram for a document, or as a worksheet.
#[derive(Debug, clap::Args)]
pub struct DrawArguments {
    /// svg: a picture; tikz, mermaid, plantuml: for documents in these languages; text: as a person writes it; lines:
    /// JSON lines. The default follows the extension of the output file (.tex, .mmd, .puml, .txt, .jsonl), or is svg.
    #[arg(long, value_name = "FORM", value_enum)]
    pub form: Option<DrawingForm>,
    /// Writes the timestamps of this clock at the events.
    #[arg(long, value_name = "CLOCK", value_parser = one_of(values::CLOCKS))]
    pub stamps: Option<LogicalClock>,
    /// Which events the clock counts; fidge is the rule of 1988, by which a receipt also counts the message.
    #[arg(long, value_name = "RULE", value_parser = one_of(values::COUNTING_RULES), default_value = "every")]
    pub counting: CountingRule,
    /// Leaves timestamps blank, for a worksheet. They are vector timestamps unless --stamps names another clock.
    #[arg(long, value_name = "WHICH", value_parser = one_of(values::BLANKS), default_value = "none")]
    pub blank: Blanks,
    /// The first event to draw of a simulated run.
    #[arg(long, value_name = "N", value_parser = number_parser::<u32>(EXPECTED_EVENT))]
    pub from: Option<u32>,
    /// Leaves out messages of these kinds, such as heartbeats, and timers of these names; may be repeated.
    #[arg(long = "without", value_name = "KIND")]
    pub without: Vec<String>,
    /// The colours of the picture.
    #[arg(long, value_parser = one_of(Theme::ALL.map(|theme| (theme.name(), theme))), default_value = "light")]
    pub theme: Theme,
    /// Where to write it; otherwise to standard output.
    #[arg(short = 'o', value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub out: Option<String>,
    #[command(flatten)]
    pub run: RunArguments,
}

/// Form in which a drawing is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum DrawingForm {
    #[default]
    Svg,
    Tikz,
    Mermaid,
    Plantuml,
    Text,
    Lines,
}

/// In which direction time runs in a diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum TimeDirection {
    #[default]
    Right,
    Down,
    Up,
}

/// Runs one plan with many seeds, on all cores, and counts how it ends.
#[derive(Debug, clap::Args)]
pub struct SweepArguments {
    /// From A to B, both included, or from 1 to B; at most 100000 seeds.
    #[arg(long, value_name = "A..B", value_parser = values::parse_seeds)]
    pub seeds: (u64, u64),
    /// One JSON object a seed, in order, then a summary.
    #[arg(long, overrides_with = "json")]
    pub json: bool,
    /// Goes on from each event of the run up to its violation, with these seeds: when was it too late?
    #[arg(long, overrides_with = "from_each")]
    pub from_each: bool,
    #[command(flatten)]
    pub plan: PlanArguments,
    /// How long messages take, and what is lost.
    #[arg(long, value_name = "PRESET", value_parser = WithCompletions(values::network_ids))]
    pub network: Option<String>,
    #[command(flatten)]
    pub end: RunEnd,
}

/// Searches all that could happen for a shortest run that breaks a property.
#[derive(Debug, clap::Args)]
pub struct CheckArguments {
    /// A property by its name; may be repeated, otherwise all of the algorithm's.
    #[arg(long = "property", value_name = "NAME")]
    pub properties: Vec<String>,
    /// Looks for a run in which what is promised eventually comes about.
    #[arg(long, overrides_with = "witness")]
    pub witness: bool,
    /// free: any order, time stands still; clock: the plan's links, timers and script, from which the search departs
    /// within its budget; otherwise what the property needs.
    #[arg(long, value_parser = one_of([("free", SchedulingMode::Free), ("clock", SchedulingMode::Clock)]))]
    pub pace: Option<SchedulingMode>,
    /// How often each may happen: crashes, recoveries, drops, duplicates, timers, requests, partitions, forgeries,
    /// early; a number or any. What is not named does not happen: with crashes=1 alone and in any order no timer fires
    /// and nothing is requested. Without a budget: first none, then as much as the script makes.
    #[arg(long, value_name = "NAME=N,…", value_parser = values::parse_budget)]
    pub budget: Option<Budget>,
    /// What links do with messages while they are searched.
    #[arg(long, value_name = "KIND", value_enum)]
    pub network: Option<SearchedLinks>,
    /// In which order the states are searched.
    #[arg(long, value_parser = one_of(values::SEARCH_ORDERS), default_value = "breadth")]
    pub order: SearchOrder,
    /// sleep: leaves out orders of choices that commute; symmetry: counts states that differ only by renaming processes
    /// that are treated alike once; all: both.
    #[arg(long, value_name = "KIND", value_enum, default_value_t)]
    pub reduce: Reduction,
    /// Begins after this event; otherwise at the start.
    #[arg(long, value_name = "N", value_parser = number_parser::<u32>(EXPECTED_EVENT))]
    pub from: Option<u32>,
    /// Stops after D steps; otherwise after 1000.
    #[arg(long = "max-depth", value_name = "D", value_parser = number_parser::<u32>("a number of steps"))]
    pub depth: Option<u32>,
    /// Stops after M states of one property; otherwise after 20 million, or 1 GB of memory.
    #[arg(long = "max-states", value_name = "M", value_parser = number_parser::<u32>("a number of states in 32 bits"))]
    pub states: Option<u32>,
    /// Stops after the time T; otherwise after 60 s. How far it is stands on standard error.
    #[arg(long, value_name = "T", value_parser = values::parse_seconds)]
    pub seconds: Option<u64>,
    /// Where to write the counterexample.
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub save: Option<String>,
    /// Then show the counterexample in your browser, and keep serving the page until you press Ctrl+C.
    #[arg(long, overrides_with = "open")]
    pub open: bool,
    /// One JSON object.
    #[arg(long, overrides_with = "json")]
    pub json: bool,
    #[command(flatten)]
    pub plan: PlanArguments,
    /// What chance is drawn from.
    #[arg(long, value_name = "S", value_parser = number_parser::<u64>("a whole number in 64 bits"))]
    pub seed: Option<u64>,
}

/// What links do with messages while they are searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum SearchedLinks {
    Ordered,
    Unordered,
    Duplicating,
}

/// What a search leaves out because it has seen as much already.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Reduction {
    #[default]
    None,
    Sleep,
    Symmetry,
    All,
}

/// Tells whether an order of the operations explains what clients were answered.
#[derive(Debug, clap::Args)]
pub struct HistoryArguments {
    /// The recorded operations; - is standard input.
    #[arg(value_name = "file", value_hint = ValueHint::FilePath)]
    pub file: String,
    /// What the clients use.
    #[arg(long, value_parser = one_of(SequentialSpec::ALL.map(|model| (model.name(), model))))]
    pub model: Option<SequentialSpec>,
    /// jepsen is jepsen.log or history.txt, porcupine its key-value format; otherwise it is guessed.
    #[arg(long, value_parser = one_of(HistoryFormat::ALL.map(|format| (format.name(), format))))]
    pub format: Option<HistoryFormat>,
    /// The value at first, of registers, kv and counters.
    #[arg(long, value_name = "VALUE", value_parser = values::parse_datum)]
    pub initial: Option<Datum>,
    /// session stands for the four guarantees after it, each of which can also be asked for alone.
    #[arg(long, value_parser = one_of(ConsistencyModel::ALL.map(|known| (known.0, known))), default_value = "linearizable")]
    pub consistency: (&'static str, ConsistencyModel),
    /// Draws the operations as bars, with the points of such an order, or the answer that is refused.
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub svg: Option<String>,
    /// The colours of the picture.
    #[arg(long, value_parser = one_of(Theme::ALL.map(|theme| (theme.name(), theme))), default_value = "light")]
    pub theme: Theme,
    /// Gives up after the time T; otherwise after 50 million steps.
    #[arg(long, value_name = "T", value_parser = values::parse_seconds)]
    pub seconds: Option<u64>,
    /// One JSON object.
    #[arg(long, overrides_with = "json")]
    pub json: bool,
}

/// Request on the command line: a command, or a text to print.
#[derive(Debug)]
pub enum Request {
    Command(Box<Command>),
    /// Help, or the version.
    Text(String),
}

/// Parses the arguments after “orrery”.
pub fn parse(args: impl Iterator<Item = OsString>) -> Result<Request, CommandError> {
    let args: Result<Vec<String>, OsString> = args.map(OsString::into_string).collect();
    let args = args.map_err(|word| CommandError::NotText(word.to_string_lossy().into_owned()))?;
    let argv: Vec<String> = std::iter::once("orrery".to_owned()).chain(args).collect();
    let command_name = argv.get(1).cloned().unwrap_or_default();
    let parsed = clap_command().try_get_matches_from(&argv).and_then(|matches| Arguments::from_arg_matches(&matches));
    match parsed {
        Ok(arguments) => match arguments.command.plan().and_then(second_subject) {
            Some(second) => Err(CommandError::TwoSubjects { command: command_name, second: second.to_owned() }),
            None => Ok(Request::Command(Box::new(arguments.command))),
        },
        Err(error) if error.exit_code() == 0 => {
            Ok(Request::Text(format!("{}\n", error.render().to_string().trim_end())))
        }
        Err(error) => Err(usage::explain(&error, &argv)),
    }
}

/// A surplus positional argument after an algorithm or a link. Only a file may be followed by more files.
fn second_subject(plan: &PlanArguments) -> Option<&str> {
    let is_algorithm_or_link =
        catalog::find(&plan.subject).is_some() || is_link(&plan.subject) || is_address(&plan.subject);
    plan.files.first().filter(|_| is_algorithm_or_link).map(String::as_str)
}

/// The command line as Clap knows it. What follows an option that takes a value is its value, even if it begins with a
/// hyphen: `--initial -5`. The exception is an option whose value may be left out.
pub fn clap_command() -> clap::Command {
    let needs_value = |arg: &Arg| arg.get_num_args().is_none_or(|count| count.min_values() > 0);
    let takes_value = |arg: &Arg| !arg.is_positional() && arg.get_action().takes_values() && needs_value(arg);
    let allow_hyphens = |arg: Arg| if takes_value(&arg) { arg.allow_hyphen_values(true) } else { arg };
    Arguments::command().mut_subcommands(|command| command.mut_args(allow_hyphens))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_defined_without_contradiction() {
        clap_command().debug_assert();
    }
}
