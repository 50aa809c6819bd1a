//! Comparing words as people type them: other endings, British and American spelling, a letter wrong.

/// Text with one space before, between and after its words, in lower case and one spelling.
fn normalise(text: &str) -> String {
    let mut plain = String::from(" ");
    for letter in text.chars() {
        if letter.is_alphanumeric() {
            plain.extend(letter.to_lowercase());
        } else if !matches!(letter, '\'' | '’') && !plain.ends_with(' ') {
            plain.push(' ');
        }
    }
    if !plain.ends_with(' ') {
        plain.push(' ');
    }
    SPELLINGS.iter().fold(plain, |plain, (from, to)| plain.replace(from, to))
}

/// Ways of writing the same: at once, colour, synchronise, cancelled, centre, and numbers.
const SPELLINGS: [(&str, &str); 14] = [
    (" at the same time ", " at once "),
    ("our", "or"),
    ("z", "s"),
    ("ll", "l"),
    ("tre ", "ter "),
    (" 1 ", " one "),
    (" 2 ", " two "),
    (" 3 ", " three "),
    (" 4 ", " four "),
    (" 5 ", " five "),
    (" 6 ", " six "),
    (" 7 ", " seven "),
    (" 8 ", " eight "),
    (" for ever ", " forever "),
];

/// Words that say nothing about what is meant.
const FILLERS: &str = " a an and are at be by can do does exist exists for happens how i if in is it its of on or the there to what when who why with ";

fn is_filler(word: &str) -> bool {
    FILLERS.split(' ').any(|filler| filler == word)
}

/// The words of a text in one spelling, without fillers unless there is nothing else.
pub fn search_words(text: &str) -> Vec<String> {
    let plain = normalise(text);
    let fillers_only = plain.split_whitespace().all(is_filler);
    plain.split_whitespace().filter(|word| fillers_only || !is_filler(word)).map(str::to_owned).collect()
}

/// Points for a typed word and a written one, both from `search_words`: 20 for the same word, 0 for another one.
///
/// With `allow_typos`, letters may be missing, extra, wrong or swapped: none in words of up to three letters, one up to
/// seven, two in longer ones. To match the beginning of a longer word with a typo, five letters must be typed.
pub fn match_score(typed: &str, written: &str, allow_typos: bool) -> u32 {
    if typed == written {
        return 20;
    }
    if !allow_typos && typed.as_bytes().first() != written.as_bytes().first() {
        return 0;
    }
    let (typed, written) = (typed.as_bytes(), written.as_bytes());
    let common_length = typed.iter().zip(written).take_while(|(a, b)| a == b).count();
    let (typed_end, written_end) = (&typed[common_length..], &written[common_length..]);
    if common_length >= 3
        && is_ending(typed_end, typed[common_length - 1])
        && is_ending(written_end, typed[common_length - 1])
    {
        return 19;
    }
    if typed_end.is_empty() {
        return 14;
    }
    if !allow_typos {
        return 0;
    }
    let allowed = match typed.len() {
        0..=3 => return 0,
        4..=7 => 1,
        _ => 2,
    };
    let (whole, beginning) = edit_distances(typed, written);
    match (whole <= allowed, beginning <= allowed) {
        (true, _) => 12 - 2 * u32::from(whole),
        (false, true) if typed.len() > 4 => 6 - u32::from(beginning),
        _ => 0,
    }
}

/// Endings that leave a word in its family, among them those of plurals, tenses, and of who does it.
const ENDINGS: &str = " e s es ed d er ers or ors ing ion ions ation y ies ied t cy al ity le ility ous ";

/// Whether this is an ending that does not matter, also after a doubled letter: stop, stopped.
fn is_ending(end: &[u8], last: u8) -> bool {
    let listed = |end: &[u8]| end.is_empty() || ENDINGS.split(' ').any(|ending| ending.as_bytes() == end);
    listed(end) || end.split_first().is_some_and(|(first, rest)| *first == last && listed(rest))
}

/// The longest word that is compared letter by letter; what follows does not count.
const MAX_WORD_BYTES: usize = 23;

/// Edit distance, with transpositions, from the typed word to the written one, and to the closest prefix of the written
/// one.
fn edit_distances(typed: &[u8], written: &[u8]) -> (u8, u8) {
    let typed = &typed[..typed.len().min(MAX_WORD_BYTES)];
    let written = &written[..written.len().min(MAX_WORD_BYTES)];
    let mut two_rows_up = [0; MAX_WORD_BYTES + 1];
    let mut previous_row: [u8; MAX_WORD_BYTES + 1] = std::array::from_fn(|column| column as u8);
    for (row, letter) in typed.iter().enumerate() {
        let mut next = [row as u8 + 1; MAX_WORD_BYTES + 1];
        for (column, other) in written.iter().enumerate() {
            let substitution = previous_row[column] + u8::from(letter != other);
            let mut fewest = substitution.min(previous_row[column + 1] + 1).min(next[column] + 1);
            if row > 0 && column > 0 && typed[row - 1] == *other && written[column - 1] == *letter {
                fewest = fewest.min(two_rows_up[column - 1] + 1);
            }
            next[column + 1] = fewest;
        }
        (two_rows_up, previous_row) = (previous_row, next);
    }
    let ends = &previous_row[..=written.len()];
    (ends[written.len()], ends.iter().copied().min().unwrap_or(u8::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn typed(word: &str, written: &str) -> u32 {
        match_score(normalise(word).trim(), normalise(written).trim(), true)
    }

    #[test]
    fn spellings_and_endings_are_one_word() {
        for (a, b) in [("synchronize", "synchronise"), ("rumor", "rumour"), ("center", "centre"), ("2", "two")] {
            assert_eq!(normalise(a), normalise(b));
        }
        for (a, b) in [("copies", "copy"), ("stopped", "stop"), ("voting", "vote"), ("linearizability", "linearisable")]
        {
            assert_eq!((typed(a, b), typed(b, a)), (19, 19), "{a} {b}");
        }
        assert_eq!(normalise("A server’s clock – 2PC!"), " a servers clock 2pc ");
    }

    #[test]
    fn one_mistake_is_forgiven_and_short_words_must_be_right() {
        for word in ["qourum", "quoum", "quorrum", "quorom"] {
            assert_eq!(typed(word, "quorum"), 10, "{word}");
            assert_eq!(match_score(word, "quorum", false), 0, "{word}");
        }
        assert_eq!(typed("linaerizabel", "linearizable"), 8);
        for (word, written) in [("cpa", "cap"), ("rafters", "paxos"), ("qorm", "quorum"), ("", "")] {
            assert!(word.is_empty() || typed(word, written) == 0, "{word} {written}");
        }
    }

    #[test]
    fn what_is_being_typed_is_a_beginning() {
        assert_eq!(typed("byz", "byzantine"), 14);
        assert!(typed("bizant", "byzantine") > 0);
    }
}
