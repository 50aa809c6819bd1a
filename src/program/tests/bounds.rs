//! No text makes the parser or the interpreter panic, and both terminate.

use std::thread;

use super::support::{EXAMPLES, Process};
use crate::model::{ProcessId, digest_of};
use crate::program::limits::{MAX_EFFECTS, MAX_MISTAKES, MAX_SOURCE_BYTES};
use crate::program::{Datum, Problem, parse_program};

/// Stack of the page's program, in bytes.
const STACK_BYTES: usize = 1 << 20;

/// Random numbers that follow from a seed.
struct SeededRng(u64, u64);

impl SeededRng {
    fn below(&mut self, bound: usize) -> usize {
        self.1 += 1;
        (digest_of(&(self.0, self.1)) % bound.max(1) as u64) as usize
    }
}

/// Parses a program and runs up to eight random handlers. Returns whether it could be parsed.
fn parse_and_run(text: &str, rng: &mut SeededRng) -> bool {
    let program = match parse_program(text) {
        Ok(program) => program,
        Err(mistakes) => {
            assert!((1..=MAX_MISTAKES).contains(&mistakes.len()), "{text}");
            assert!(mistakes.iter().all(|mistake| !mistake.to_string().is_empty()));
            return false;
        }
    };
    let handlers = program.requests.len() + program.messages.len() + program.timers.len();
    let Ok(mut process) = Process::start(text) else { return true };
    for _ in 0..8 {
        let program = process.program.clone();
        let requests = program.requests.iter().map(|request| &request.handler);
        let messages = program.messages.iter().map(|message| &message.handler);
        let all = requests.chain(messages).chain(program.timers.iter().map(|timer| &timer.handler));
        let Some(handler) = all.clone().nth(rng.below(handlers)) else { break };
        let arguments: Vec<Datum> = handler.parameters.iter().map(|_| random_datum(rng)).collect();
        if process.run_event(&program, |run| run.handle(handler, &arguments)).is_err() {
            break;
        }
        assert!(process.effects.len() <= MAX_EFFECTS);
    }
    true
}

fn random_datum(rng: &mut SeededRng) -> Datum {
    match rng.below(4) {
        0 => Datum::Number(rng.below(9) as i64),
        1 => Datum::Process(ProcessId(rng.below(3) as u16)),
        2 => Datum::list(vec![Datum::Number(rng.below(9) as i64), Datum::Process(ProcessId(1))])
            .unwrap_or(Datum::Nothing),
        _ => Datum::Bool(rng.below(2) == 0),
    }
}

/// Runs a test on the stack that the page has.
fn on_small_stack(test: impl FnOnce() + Send + 'static) {
    let thread = thread::Builder::new().stack_size(STACK_BYTES).spawn(test).expect("a thread starts");
    assert!(thread.join().is_ok(), "it panicked, or the stack was too small");
}

#[test]
fn a_program_with_a_slip_anywhere_is_read_and_run_within_bounds() {
    on_small_stack(|| {
        let mut runnable = 0;
        for seed in 0..500 {
            let mut rng = SeededRng(seed, 0);
            let (_, text) = EXAMPLES[rng.below(EXAMPLES.len())];
            let (_, other) = EXAMPLES[rng.below(EXAMPLES.len())];
            let mut words: Vec<&str> = text.split_inclusive([' ', '\n', '(', ')', ',']).collect();
            let others: Vec<&str> = other.split_inclusive([' ', '\n', '(', ')', ',']).collect();
            for _ in 0..=rng.below(3) {
                let index = rng.below(words.len());
                match rng.below(4) {
                    0 => _ = words.remove(index),
                    1 => words.insert(index, others[rng.below(others.len())]),
                    2 => words[index] = others[rng.below(others.len())],
                    _ => {
                        let end = rng.below(words.len());
                        words.swap(index, end);
                    }
                }
            }
            runnable += u32::from(parse_and_run(&words.concat(), &mut rng));
        }
        assert!(runnable > 20, "{runnable} of them can be run");
    });
}

#[test]
fn a_program_with_a_few_other_letters_is_read_and_run_within_bounds() {
    const LETTERS: [char; 16] =
        [' ', '\n', '\t', '(', ']', '{', ':', '=', '"', '#', '.', '-', '9', 'm', 'é', '\u{200b}'];
    on_small_stack(|| {
        for seed in 0..500 {
            let mut rng = SeededRng(seed, 2);
            let (_, text) = EXAMPLES[rng.below(EXAMPLES.len())];
            let mut letters: Vec<char> = text.chars().collect();
            for _ in 0..=rng.below(4) {
                let (index, letter) = (rng.below(letters.len()), LETTERS[rng.below(LETTERS.len())]);
                match rng.below(4) {
                    0 => _ = letters.remove(index),
                    1 => letters.insert(index, letter),
                    2 => letters[index] = letter,
                    _ => letters.truncate(index + 1),
                }
            }
            parse_and_run(&letters.into_iter().collect::<String>(), &mut rng);
        }
    });
}

#[test]
fn any_signs_in_any_order_are_read_to_the_end() {
    const PIECES: [&str; 48] = [
        "state:",
        "on start:",
        "on M(x) from q:",
        "when ",
        "always \"a\": ",
        "def f(x):",
        "    ",
        "\n",
        "\n    ",
        "if ",
        "else:",
        "for x in ",
        "while ",
        "x",
        "f(",
        ")",
        "[",
        "]",
        "{",
        "}",
        ",",
        ":",
        "=",
        "==",
        "+",
        "-",
        "not ",
        "and ",
        "1",
        "20 ms",
        "\"",
        "#",
        "é",
        "😀",
        "\t",
        "\r\n",
        ".",
        "..",
        "send M(",
        "to others",
        "timer t in ",
        "on timer t:",
        "A",
        "me",
        "None",
        "return ",
        "pass",
        "\u{0}",
    ];
    on_small_stack(|| {
        for seed in 0..3_000 {
            let mut rng = SeededRng(seed, 1);
            let text: String = (0..rng.below(40)).map(|_| PIECES[rng.below(PIECES.len())]).collect();
            parse_and_run(&text, &mut rng);
        }
    });
}

#[test]
fn programs_that_mean_harm_end_with_a_sentence() {
    let start = |lines: &str| format!("state:\n    x = []\non start:\n    {lines}\n");
    let deep = |open: &str, close: &str, times| start(&format!("x = {}1{}", open.repeat(times), close.repeat(times)));
    let blocks: String = (1..40).map(|depth| format!("{}if True:\n", "    ".repeat(depth))).collect();
    let terms = format!("x = 1{}", " + 1".repeat(240));
    let programs = [
        start("while True: pass"),
        start("while True: x = [x, x]"),
        start("while True: x += [x]"),
        start("x = range(4000)\n    while True: x = sorted(x)"),
        start("x = [(a, b) for a in range(4000) for b in range(4000)]"),
        start("x = range(9)\n    for i in range(4000):\n        x[0] = range(4000)"),
        start("x = 2\n    while True: x = x * x"),
        start("x = range(0 - 9223372036854775807, 9223372036854775807)"),
        start("f(1)\ndef f(n):\n    g(n)\ndef g(n):\n    f(n)"),
        start("x = f(1)\ndef f(n):\n    return [n] + [f(n + 1) for i in [1, 2]]"),
        deep("(", ")", 29),
        deep("(", ")", 1_000),
        deep("[", "]", 29),
        deep("{", "}", 400),
        deep("f(", ")", 29),
        deep("- ", "", 300),
        deep("not ", "", 200),
        start(&format!("x = x{}", "[0]".repeat(300))),
        start(&terms),
        format!("on start:\n{blocks}{}pass\n", "    ".repeat(40)),
        "(".repeat(900),
        "state:\n".repeat(1_999),
        "x".repeat(MAX_SOURCE_BYTES + 1),
        "\n".repeat(3_000),
    ];
    on_small_stack(move || programs.iter().for_each(|text| _ = parse_and_run(text, &mut SeededRng(0, 0))));
}

#[test]
fn what_is_allowed_at_most_fits_on_the_stack() {
    on_small_stack(|| {
        let nested = format!("{}down(n){}", "(1 + ".repeat(27), ")".repeat(27));
        let text = format!(
            "def down(n):\n    if n > 0:\n        return {nested}\n    return 0\n\nstate:\n    x = 0\non start:\n    x = down(1)\n"
        );
        let mistake = Process::start(&text).err().map(|mistake| mistake.problem);
        assert_eq!(mistake, Some(Problem::RecursionLimit));
    });
}
