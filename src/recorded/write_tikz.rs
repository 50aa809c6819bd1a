//! Writing a recorded run as a picture in TikZ.

use super::code;
use super::run::{RecordedRun, Span};
use super::write_text::write_text;
use crate::model::ProcessId;

/// Least width of a place and height of a lane in the picture, in centimetres.
const STEP: f32 = 1.2;
const LANE: f32 = 1.5;
/// Width of a letter of a label, and of the longest line that one may have.
const LETTER: f32 = 0.14;
const LINE: f32 = 3.0;

/// The run as a TikZ picture that stands in a LaTeX document as it is. `stamps`: what is written at each event. One of
/// spaces alone is a box of that width, to be filled in.
pub fn write_tikz(run: &RecordedRun, stamps: &[String]) -> String {
    let sheet = Sheet { run, places: places(run, stamps), height: height(run), has_stamps: !stamps.is_empty() };
    let mut lines = Vec::new();
    sheet.lanes(&mut lines);
    sheet.events(stamps, &mut lines);
    sheet.messages(&mut lines);
    sheet.cuts(&mut lines);
    let picture = lines.join("\n");
    let engine = if picture.chars().all(is_usual) { "" } else { ", and LuaLaTeX with a font that has all letters" };
    let begin = "\\begin{tikzpicture}[>=stealth, event/.style={circle, fill, inner sep=1.5pt}]";
    let text = format!("% Needs \\usepackage{{tikz}}{engine}\n{begin}\n{picture}\n\\end{{tikzpicture}}\n");
    code::packed(text, "%", &write_text(run))
}

struct Sheet<'a> {
    run: &'a RecordedRun,
    /// Distance of each place from the left.
    places: Vec<f32>,
    height: f32,
    has_stamps: bool,
}

/// Words above an event.
fn words(run: &RecordedRun, event: u32) -> String {
    let known = &run.events[event as usize];
    let parts = [&*known.name, &*known.words].into_iter().filter(|words| !words.is_empty());
    parts.collect::<Vec<_>>().join(" ")
}

/// On which side of an event its words stand, so that no arrow runs through them.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Left,
    Middle,
    Right,
}

fn side(run: &RecordedRun, event: u32) -> Side {
    let known = &run.events[event as usize];
    let is_above = |other: Option<ProcessId>| other.is_some_and(|other| other < known.process);
    let message = |message: &u32| &run.messages[*message as usize];
    let comes = known.receives.iter().any(|number| is_above(message(number).from));
    let goes = known.sends.iter().any(|number| is_above(message(number).to));
    match (comes, goes) {
        (true, false) => Side::Right,
        (false, true) => Side::Left,
        _ => Side::Middle,
    }
}

fn width(text: &str) -> f32 {
    text.chars().count() as f32 * LETTER
}

/// Distance of each place from the left, wide enough for the words of the events and of the messages.
fn places(run: &RecordedRun, stamps: &[String]) -> Vec<f32> {
    // How far the words of an event reach to its left and to its right.
    let reach = |event: u32| {
        let stamp = stamps.get(event as usize).map_or(0.0, |stamp| width(stamp)) / 2.0;
        let words = width(&words(run, event)).min(LINE);
        let (left, right) = match side(run, event) {
            Side::Left => (words, 0.0),
            Side::Middle => (words / 2.0, words / 2.0),
            Side::Right => (0.0, words),
        };
        (left.max(stamp), right.max(stamp))
    };
    let last = run.events.iter().map(|event| event.place).max().unwrap_or(0) as usize;
    let mut at: Vec<Vec<u32>> = vec![Vec::new(); last + 1];
    (0..).zip(&run.events).for_each(|(event, known)| at[known.place as usize].push(event));
    let mut ends = vec![0.0f32; run.processes.len()];
    let mut places = vec![0.0f32];
    for events in at.iter().skip(1) {
        let mut place = places.last().copied().unwrap_or(0.0) + STEP;
        for event in events {
            let known = &run.events[*event as usize];
            place = place.max(ends[known.process.index()] + reach(*event).0);
            for message in known.receives.iter().map(|message| &run.messages[*message as usize]) {
                let Some(sent) = message.sent.and_then(|sent| run.events.get(sent as usize)) else { continue };
                let height = f32::from(sent.process.0.abs_diff(known.process.0)) * LANE;
                let length = (width(&message.text) + 4.0 * LETTER).min(2.0 * LINE);
                let along = (length * length - height * height).max(0.0).sqrt();
                place = place.max(places.get(sent.place as usize).copied().unwrap_or(0.0) + along);
            }
        }
        for event in events {
            ends[run.events[*event as usize].process.index()] = place + reach(*event).1 + LETTER;
        }
        places.push(place);
    }
    places.push(places.last().copied().unwrap_or(0.0) + STEP);
    places
}

/// Height of a lane, with room for the words of an event on several lines.
fn height(run: &RecordedRun) -> f32 {
    let longest = (0..run.events.len() as u32).map(|event| width(&words(run, event))).fold(0.0, f32::max);
    LANE.max(0.9 + 0.32 * (longest / LINE).ceil())
}

impl Sheet<'_> {
    fn x(&self, event: u32) -> f32 {
        self.places[self.run.events[event as usize].place as usize]
    }

    fn y(&self, process: ProcessId) -> f32 {
        -f32::from(process.0) * self.height
    }

    fn end(&self) -> f32 {
        self.places.last().copied().unwrap_or(STEP)
    }

    /// Position on a lane behind its first `count` events, in centimetres.
    fn behind(&self, process: ProcessId, count: u32) -> f32 {
        let lane = self.run.lane(process);
        let before = count.checked_sub(1).and_then(|last| lane.get(last as usize)).map_or(0.0, |event| self.x(*event));
        let next = lane.get(count as usize).map_or(self.end(), |event| self.x(*event));
        before + (next - before).min(STEP) / 2.0
    }

    fn lanes(&self, out: &mut Vec<String>) {
        for (number, process) in (0..).map(ProcessId).zip(&self.run.processes) {
            let (y, end) = (self.y(number), self.end());
            out.push(format!("  \\draw (0,{y:.2}) node[left] {{{}}} -- ({end:.2},{y:.2});", latex(&process.name)));
        }
        for (number, span) in self.run.spans.iter().enumerate() {
            // The words of spans at one place stand below each other.
            let row = self.run.spans[..number].iter().filter(|other| other.overlaps(span)).count() as f32;
            let Span { process, words, from, to, .. } = span;
            let y = self.y(*process);
            let (from, to) = (self.behind(*process, *from), to.map_or(self.end(), |to| self.behind(*process, to)));
            // Whoever is down has no line there.
            let style = if span.is_down() { "white, line width=2pt" } else { "line width=3pt, black!40" };
            let to = to.max(from + 0.2);
            out.push(format!("  \\draw[{style}] ({from:.2},{y:.2}) -- ({to:.2},{y:.2});"));
            let text = latex(words);
            let (middle, below) = ((from + to) / 2.0, y - 0.28 * row - if self.has_stamps { 0.35 } else { 0.0 });
            out.push(format!("  \\node[below] at ({middle:.2},{below:.2}) {{\\tiny {text}}};"));
        }
    }

    fn events(&self, stamps: &[String], out: &mut Vec<String>) {
        for (event, known) in (0u32..).zip(&self.run.events) {
            let words = words(self.run, event);
            let above = if words.is_empty() {
                String::new()
            } else {
                let lines =
                    if width(&words) > LINE { format!("[text width={LINE}cm, align=center]") } else { String::new() };
                let side = match side(self.run, event) {
                    Side::Left => "above left",
                    Side::Middle => "above",
                    Side::Right => "above right",
                };
                format!(", label={{{lines}{side}:{{\\scriptsize {}}}}}", latex(&words))
            };
            let below = stamps.get(event as usize).filter(|stamp| !stamp.is_empty()).map_or(String::new(), |stamp| {
                let inside = match stamp.trim().is_empty() {
                    true => format!("\\fbox{{\\phantom{{{}}}}}", "0".repeat(stamp.len())),
                    false => latex(stamp),
                };
                format!(", label={{below:{{\\scriptsize {inside}}}}}")
            });
            let (x, y) = (self.x(event), self.y(known.process));
            out.push(format!("  \\node[event{above}{below}] (e{event}) at ({x:.2},{y:.2}) {{}};"));
        }
    }

    fn messages(&self, out: &mut Vec<String>) {
        let run = self.run;
        for message in &run.messages {
            let text = if message.text.is_empty() {
                String::new()
            } else {
                format!(" node[midway, sloped, above] {{\\scriptsize {}}}", latex(&message.text))
            };
            match (message.sent, message.to) {
                (Some(sent), Some(to)) if message.received.is_empty() => {
                    let (x, y) = (self.x(sent) + 0.62 * STEP, self.y(run.events[sent as usize].process));
                    let end = if message.lost { " node[pos=1] {$\\times$}" } else { "" };
                    let way = y + (self.y(to) - y) * 0.62;
                    out.push(format!("  \\draw[->, dashed] (e{sent}) -- ({x:.2},{way:.2}){end}{text};"));
                }
                (Some(sent), _) => {
                    for received in &message.received {
                        out.push(format!("  \\draw[->] (e{sent}) --{text} (e{received});"));
                    }
                }
                (None, _) => {
                    for received in &message.received {
                        let y = self.y(run.events[*received as usize].process) + 0.4 * self.height;
                        let x = self.x(*received) - 0.6 * STEP;
                        out.push(format!("  \\draw[->, dashed] ({x:.2},{y:.2}) -- (e{received});"));
                    }
                }
            }
        }
    }

    fn cuts(&self, out: &mut Vec<String>) {
        for cut in &self.run.cuts {
            let ends = ProcessId::all(self.run.processes.len() as u16).zip(&cut.inside);
            let ends =
                ends.map(|(process, inside)| format!("({:.2},{:.2})", self.behind(process, *inside), self.y(process)));
            let ends = ends.collect::<Vec<_>>().join(" -- ");
            let name = if cut.name.is_empty() {
                String::new()
            } else {
                format!(" node[below] {{\\scriptsize {}}}", latex(&cut.name))
            };
            out.push(format!("  \\draw[very thick, dashed] {ends}{name};"));
        }
    }
}

/// Signs that are written in the mode for mathematics.
const MATHEMATICAL: [(char, &str); 62] = [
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

/// Whether every LaTeX can print a letter: those of Western languages, and the marks of texts.
fn is_usual(letter: char) -> bool {
    matches!(letter, '\n' | ' '..='~' | '\u{a1}'..='\u{17f}' | '–' | '—' | '‘' | '’' | '“' | '”' | '„' | '…' | '€')
}

/// Text with the signs that LaTeX would act on, or has no letters for, written out.
fn latex(text: &str) -> String {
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
            letter => match MATHEMATICAL.iter().find(|(known, _)| *known == letter) {
                Some((_, sign)) => out.push_str(&format!("${sign}$")),
                None => out.push(letter),
            },
        }
    }
    out
}
