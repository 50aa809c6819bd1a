//! Limits: what a program may take of time and memory. A program may come with a stranger's link.
//!
//! They are part of the language: a program that ends within them today does so in every later release.

/// Longest text in bytes.
pub const MAX_SOURCE_BYTES: usize = 64 * 1024;
/// Most lines of a text.
pub const MAX_LINES: usize = 2_000;
/// Longest line in characters.
pub const MAX_LINE_CHARS: usize = 1_000;
/// Brackets, and signs before a value, inside one another.
pub const MAX_EXPR_DEPTH: u16 = 30;
/// Indices and parts after one value: `x[0][1]`.
pub const MAX_POSTFIX_CHAIN: u16 = 10;
/// Blocks inside one another.
pub const MAX_BLOCK_DEPTH: u16 = 20;
/// Most parts of one kind: variables, messages, requests, properties.
pub const MAX_DECLARATIONS: usize = 100;
/// Most mistakes that are told at once.
pub const MAX_MISTAKES: usize = 20;

/// Steps of one event: each value, line and eighth element of a collection that is worked on counts.
pub const MAX_FUEL: u32 = 20_000;
/// Functions that are under way at once.
pub const MAX_CALL_DEPTH: u16 = 40;
/// Values and lines that are under way at once, which is what the stack of the page's program bears.
pub const MAX_EVAL_DEPTH: u16 = 250;
/// Messages, timers and indications of one event.
pub const MAX_EFFECTS: usize = 1_000;
/// Rounds of the `when` rules after one event.
pub const MAX_RULE_ROUNDS: u32 = 100;
/// Numbers, words and processes in one value.
pub const MAX_VALUE_SIZE: u32 = 5_000;
/// Collections inside one another.
pub const MAX_VALUE_DEPTH: u8 = 16;
