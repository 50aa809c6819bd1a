//! Writing a recorded run as a picture in TikZ.

use super::embedded_source;
use super::run::{RecordedRun, Span};
use super::write_text::write_text;
use crate::model::ProcessId;

/// Least width of a column and least height of a lane, in centimetres.
const MIN_COLUMN_WIDTH: f32 = 1.2;
const MIN_LANE_HEIGHT: f32 = 1.5;
/// Width of a character of a label, and of its longest line, in centimetres.
const CHAR_WIDTH: f32 = 0.14;
const MAX_LABEL_WIDTH: f32 = 3.0;

/// The run as a TikZ picture for a LaTeX document. `stamps` holds the text below each event; a text of only spaces
/// becomes an empty box of that width, to be filled in.
pub fn write_tikz(run: &RecordedRun, stamps: &[String]) -> String {
    let writer = TikzWriter {
        run,
        column_xs: lay_out_columns(run, stamps),
        lane_height: lane_height(run),
        has_stamps: !stamps.is_empty(),
    };
    let mut lines = Vec::new();
    writer.draw_lanes(&mut lines);
    writer.draw_events(stamps, &mut lines);
    writer.draw_messages(&mut lines);
    writer.draw_cuts(&mut lines);
    let picture = lines.join("\n");
    let engine_hint =
        if picture.chars().all(is_portable_char) { "" } else { ", and LuaLaTeX with a font that has all letters" };
    let begin = "\\begin{tikzpicture}[>=stealth, event/.style={circle, fill, inner sep=1.5pt}]";
    let text = format!("% Needs \\usepackage{{tikz}}{engine_hint}\n{begin}\n{picture}\n\\end{{tikzpicture}}\n");
    embedded_source::embed_source(text, "%", &write_text(run))
}

struct TikzWriter<'a> {
    run: &'a RecordedRun,
    /// Distance of each column from the left, in centimetres.
    column_xs: Vec<f32>,
    lane_height: f32,
    has_stamps: bool,
}

/// Label above an event.
fn event_label(run: &RecordedRun, event: u32) -> String {
    let recorded = &run.events[event as usize];
    let parts = [&*recorded.name, &*recorded.words].into_iter().filter(|text| !text.is_empty());
    parts.collect::<Vec<_>>().join(" ")
}

/// Side of an event on which its label stands, so that no arrow runs through it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Left,
    Middle,
    Right,
}

fn label_side(run: &RecordedRun, event: u32) -> Side {
    let recorded = &run.events[event as usize];
    let is_above = |other: Option<ProcessId>| other.is_some_and(|other| other < recorded.process);
    let message = |message: &u32| &run.messages[*message as usize];
    let receives_from_above = recorded.receives.iter().any(|number| is_above(message(number).from));
    let sends_upwards = recorded.sends.iter().any(|number| is_above(message(number).to));
    match (receives_from_above, sends_upwards) {
        (true, false) => Side::Right,
        (false, true) => Side::Left,
        _ => Side::Middle,
    }
}

fn text_width(text: &str) -> f32 {
    text.chars().count() as f32 * CHAR_WIDTH
}

/// Distance of each column from the left, with space for the labels of events and messages.
fn lay_out_columns(run: &RecordedRun, stamps: &[String]) -> Vec<f32> {
    // How far the label of an event reaches to its left and to its right.
    let label_extents = |event: u32| {
        let stamp = stamps.get(event as usize).map_or(0.0, |stamp| text_width(stamp)) / 2.0;
        let label_width = text_width(&event_label(run, event)).min(MAX_LABEL_WIDTH);
        let (left, right) = match label_side(run, event) {
            Side::Left => (label_width, 0.0),
            Side::Middle => (label_width / 2.0, label_width / 2.0),
            Side::Right => (0.0, label_width),
        };
        (left.max(stamp), right.max(stamp))
    };
    let last_column = run.events.iter().map(|event| event.place).max().unwrap_or(0) as usize;
    let mut events_by_column: Vec<Vec<u32>> = vec![Vec::new(); last_column + 1];
    (0..).zip(&run.events).for_each(|(event, recorded)| events_by_column[recorded.place as usize].push(event));
    let mut label_ends = vec![0.0f32; run.processes.len()];
    let mut column_xs = vec![0.0f32];
    for events in events_by_column.iter().skip(1) {
        let mut x = column_xs.last().copied().unwrap_or(0.0) + MIN_COLUMN_WIDTH;
        for event in events {
            let recorded = &run.events[*event as usize];
            x = x.max(label_ends[recorded.process.index()] + label_extents(*event).0);
            for message in recorded.receives.iter().map(|message| &run.messages[*message as usize]) {
                let Some(sent) = message.sent.and_then(|sent| run.events.get(sent as usize)) else { continue };
                let height = f32::from(sent.process.0.abs_diff(recorded.process.0)) * MIN_LANE_HEIGHT;
                let length = (text_width(&message.text) + 4.0 * CHAR_WIDTH).min(2.0 * MAX_LABEL_WIDTH);
                let min_dx = (length * length - height * height).max(0.0).sqrt();
                x = x.max(column_xs.get(sent.place as usize).copied().unwrap_or(0.0) + min_dx);
            }
        }
        for event in events {
            label_ends[run.events[*event as usize].process.index()] = x + label_extents(*event).1 + CHAR_WIDTH;
        }
        column_xs.push(x);
    }
    column_xs.push(column_xs.last().copied().unwrap_or(0.0) + MIN_COLUMN_WIDTH);
    column_xs
}

/// Height of a lane, with space for a label of several lines.
fn lane_height(run: &RecordedRun) -> f32 {
    let max_label_width =
        (0..run.events.len() as u32).map(|event| text_width(&event_label(run, event))).fold(0.0, f32::max);
    MIN_LANE_HEIGHT.max(0.9 + 0.32 * (max_label_width / MAX_LABEL_WIDTH).ceil())
}

impl TikzWriter<'_> {
    fn event_x(&self, event: u32) -> f32 {
        self.column_xs[self.run.events[event as usize].place as usize]
    }

    fn lane_y(&self, process: ProcessId) -> f32 {
        -f32::from(process.0) * self.lane_height
    }

    fn end_x(&self) -> f32 {
        self.column_xs.last().copied().unwrap_or(MIN_COLUMN_WIDTH)
    }

    /// Position on a lane after its first `count` events, in centimetres.
    fn x_after(&self, process: ProcessId, count: u32) -> f32 {
        let lane = self.run.lane(process);
        let previous_x =
            count.checked_sub(1).and_then(|last| lane.get(last as usize)).map_or(0.0, |event| self.event_x(*event));
        let next_x = lane.get(count as usize).map_or(self.end_x(), |event| self.event_x(*event));
        previous_x + (next_x - previous_x).min(MIN_COLUMN_WIDTH) / 2.0
    }

    fn draw_lanes(&self, out: &mut Vec<String>) {
        for (number, process) in (0..).map(ProcessId).zip(&self.run.processes) {
            let (y, end) = (self.lane_y(number), self.end_x());
            out.push(format!(
                "  \\draw (0,{y:.2}) node[left] {{{}}} -- ({end:.2},{y:.2});",
                escape_latex(&process.name)
            ));
        }
        for (number, span) in self.run.spans.iter().enumerate() {
            // Labels of overlapping spans are stacked.
            let row = self.run.spans[..number].iter().filter(|other| other.overlaps(span)).count() as f32;
            let Span { process, words, from, to, .. } = span;
            let y = self.lane_y(*process);
            let (from, to) = (self.x_after(*process, *from), to.map_or(self.end_x(), |to| self.x_after(*process, to)));
            // A white line erases the lane while its process is down.
            let style = if span.is_down() { "white, line width=2pt" } else { "line width=3pt, black!40" };
            let to = to.max(from + 0.2);
            out.push(format!("  \\draw[{style}] ({from:.2},{y:.2}) -- ({to:.2},{y:.2});"));
            let text = escape_latex(words);
            let (label_x, label_y) = ((from + to) / 2.0, y - 0.28 * row - if self.has_stamps { 0.35 } else { 0.0 });
            out.push(format!("  \\node[below] at ({label_x:.2},{label_y:.2}) {{\\tiny {text}}};"));
        }
    }

    fn draw_events(&self, stamps: &[String], out: &mut Vec<String>) {
        for (event, recorded) in (0u32..).zip(&self.run.events) {
            let label = event_label(self.run, event);
            let label_option = if label.is_empty() {
                String::new()
            } else {
                let wrap_option = if text_width(&label) > MAX_LABEL_WIDTH {
                    format!("[text width={MAX_LABEL_WIDTH}cm, align=center]")
                } else {
                    String::new()
                };
                let side = match label_side(self.run, event) {
                    Side::Left => "above left",
                    Side::Middle => "above",
                    Side::Right => "above right",
                };
                format!(", label={{{wrap_option}{side}:{{\\scriptsize {}}}}}", escape_latex(&label))
            };
            let stamp_option =
                stamps.get(event as usize).filter(|stamp| !stamp.is_empty()).map_or(String::new(), |stamp| {
                    let content = match stamp.trim().is_empty() {
                        true => format!("\\fbox{{\\phantom{{{}}}}}", "0".repeat(stamp.len())),
                        false => escape_latex(stamp),
                    };
                    format!(", label={{below:{{\\scriptsize {content}}}}}")
                });
            let (x, y) = (self.event_x(event), self.lane_y(recorded.process));
            out.push(format!("  \\node[event{label_option}{stamp_option}] (e{event}) at ({x:.2},{y:.2}) {{}};"));
        }
    }

    fn draw_messages(&self, out: &mut Vec<String>) {
        let run = self.run;
        for message in &run.messages {
            let text = if message.text.is_empty() {
                String::new()
            } else {
                format!(" node[midway, sloped, above] {{\\scriptsize {}}}", escape_latex(&message.text))
            };
            match (message.sent, message.to) {
                (Some(sent), Some(to)) if message.received.is_empty() => {
                    let (x, y) =
                        (self.event_x(sent) + 0.62 * MIN_COLUMN_WIDTH, self.lane_y(run.events[sent as usize].process));
                    let cross_node = if message.lost { " node[pos=1] {$\\times$}" } else { "" };
                    let end_y = y + (self.lane_y(to) - y) * 0.62;
                    out.push(format!("  \\draw[->, dashed] (e{sent}) -- ({x:.2},{end_y:.2}){cross_node}{text};"));
                }
                (Some(sent), _) => {
                    for received in &message.received {
                        out.push(format!("  \\draw[->] (e{sent}) --{text} (e{received});"));
                    }
                }
                (None, _) => {
                    for received in &message.received {
                        let y = self.lane_y(run.events[*received as usize].process) + 0.4 * self.lane_height;
                        let x = self.event_x(*received) - 0.6 * MIN_COLUMN_WIDTH;
                        out.push(format!("  \\draw[->, dashed] ({x:.2},{y:.2}) -- (e{received});"));
                    }
                }
            }
        }
    }

    fn draw_cuts(&self, out: &mut Vec<String>) {
        for cut in &self.run.cuts {
            let points = ProcessId::all(self.run.processes.len() as u16).zip(&cut.inside);
            let points = points.map(|(process, inside)| {
                format!("({:.2},{:.2})", self.x_after(process, *inside), self.lane_y(process))
            });
            let points = points.collect::<Vec<_>>().join(" -- ");
            let name = if cut.name.is_empty() {
                String::new()
            } else {
                format!(" node[below] {{\\scriptsize {}}}", escape_latex(&cut.name))
            };
            out.push(format!("  \\draw[very thick, dashed] {points}{name};"));
        }
    }
}

/// Characters that are written in LaTeX's math mode.
const MATH_SYMBOLS: [(char, &str); 62] = [
    ('<', "<"),
    ('>', ">"),
    ('|', "|"),
    ('→', "\\to"),
    ('←', "\\gets"),
    ('↔', "\\leftrightarrow"),
    ('⇒', "\\Rightarrow"),
    ('×', "\\times"),
    ('·', "\\cdot"),
    ('±', "\\pm"),
    ('≤', "\\le"),
    ('≥', "\\ge"),
    ('≠', "\\ne"),
    ('≈', "\\approx"),
    ('∞', "\\infty"),
    ('∈', "\\in"),
    ('∉', "\\notin"),
    ('∅', "\\emptyset"),
    ('∪', "\\cup"),
    ('∩', "\\cap"),
    ('⊆', "\\subseteq"),
    ('∧', "\\wedge"),
    ('∨', "\\vee"),
    ('¬', "\\neg"),
    ('∀', "\\forall"),
    ('∃', "\\exists"),
    ('⊥', "\\bot"),
    ('⊤', "\\top"),
    ('α', "\\alpha"),
    ('β', "\\beta"),
    ('γ', "\\gamma"),
    ('δ', "\\delta"),
    ('ε', "\\varepsilon"),
    ('ζ', "\\zeta"),
    ('η', "\\eta"),
    ('θ', "\\theta"),
    ('ι', "\\iota"),
    ('κ', "\\kappa"),
    ('λ', "\\lambda"),
    ('μ', "\\mu"),
    ('µ', "\\mu"),
    ('ν', "\\nu"),
    ('ξ', "\\xi"),
    ('π', "\\pi"),
    ('ρ', "\\rho"),
    ('σ', "\\sigma"),
    ('τ', "\\tau"),
    ('υ', "\\upsilon"),
    ('φ', "\\varphi"),
    ('χ', "\\chi"),
    ('ψ', "\\psi"),
    ('ω', "\\omega"),
    ('Γ', "\\Gamma"),
    ('Δ', "\\Delta"),
    ('Θ', "\\Theta"),
    ('Λ', "\\Lambda"),
    ('Ξ', "\\Xi"),
    ('Π', "\\Pi"),
    ('Σ', "\\Sigma"),
    ('Φ', "\\Phi"),
    ('Ψ', "\\Psi"),
    ('Ω', "\\Omega"),
];

/// Whether every LaTeX engine can print a character: Latin letters and common punctuation.
fn is_portable_char(letter: char) -> bool {
    matches!(letter, '\n' | ' '..='~' | '\u{a1}'..='\u{17f}' | '–' | '—' | '‘' | '’' | '“' | '”' | '„' | '…' | '€')
}

/// Escapes LaTeX's special characters, and writes symbols and Greek letters in math mode.
fn escape_latex(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '\\' => out.push_str("\\textbackslash{}"),
            '{' | '}' | '$' | '&' | '#' | '%' | '_' => {
                out.push('\\');
                out.push(letter);
            }
            '^' => out.push_str("\\textasciicircum{}"),
            '~' => out.push_str("\\textasciitilde{}"),
            letter if letter.is_control() => out.push(' '),
            letter => match MATH_SYMBOLS.iter().find(|(known, _)| *known == letter) {
                Some((_, command)) => out.push_str(&format!("${command}$")),
                None => out.push(letter),
            },
        }
    }
    out
}
