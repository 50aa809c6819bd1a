//! Parser for the timestamps of log files.

/// Nanoseconds since 1970 of a time as in RFC 3339: `2026-12-23T22:44:03.5Z`, with a blank instead of the T, with a
/// comma before the fraction, without seconds, or without an offset.
pub fn parse_timestamp(text: &str) -> Option<i128> {
    let text = text.trim();
    let (date, time) = text.split_once(['T', 't', ' '])?;
    let mut date = date.split('-').map(str::parse::<i64>);
    let (year, month, day) = (date.next()?.ok()?, date.next()?.ok()?, date.next()?.ok()?);
    let time = time.trim();
    let offset_start =
        time.find(|character: char| !character.is_ascii_digit() && !":.,".contains(character)).unwrap_or(time.len());
    let (clock, offset) = time.split_at(offset_start);
    let (clock, fraction) = clock.split_once(['.', ',']).unwrap_or((clock, ""));
    let mut clock = clock.split(':').map(str::parse::<i64>);
    let (hours, minutes) = (clock.next()?.ok()?, clock.next()?.ok()?);
    let seconds = clock.next().transpose().ok()?.unwrap_or(0);
    let digits: String = fraction.chars().chain("000000000".chars()).take(9).collect();
    let nanos: i128 = digits.parse().ok()?;
    let is_date = (0..10_000).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
    if !is_date || !(0..=24).contains(&hours) || !(0..60).contains(&minutes) || !(0..=60).contains(&seconds) {
        return None;
    }
    let offset = match offset.trim() {
        "" | "Z" | "z" => 0,
        offset => {
            let sign = if offset.starts_with('-') { -1 } else { 1 };
            let digits: String = offset.chars().filter(char::is_ascii_digit).collect();
            let hours: i64 = digits.get(..2)?.parse().ok()?;
            sign * (hours * 60 + digits.get(2..4).map_or(Some(0), |minutes| minutes.parse().ok())?)
        }
    };
    let seconds = ((days_since_epoch(year, month, day) * 24 + hours) * 60 + minutes - offset) * 60 + seconds;
    Some(i128::from(seconds) * 1_000_000_000 + nanos)
}

/// Days from 1970-01-01 to a date of the Gregorian calendar. Years begin in March, so that the leap day is their last.
fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    365 * year + year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400) + (153 * month + 2) / 5 + day
        - 1
        - 719_468
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_as_logs_have_them() {
        let noon = 951_825_600_000_000_000; // 2000-02-29 12:00 UTC
        for text in [
            "2000-02-29T12:00:00Z",
            "2000-02-29 12:00",
            "2000-02-29t14:00:00.000+02:00",
            "2000-02-29T07:00:00,0000000001-0500",
        ] {
            assert_eq!(parse_timestamp(text), Some(noon), "{text}");
        }
        assert_eq!(parse_timestamp("1970-01-01T00:00:00.25Z"), Some(250_000_000));
        for text in [
            "",
            "yesterday",
            "2000-13-01T00:00:00Z",
            "2000-01-01",
            "12:00:00",
            "14.03.2026 09:26:10",
            "é026-03-14T09:26:10",
        ] {
            assert_eq!(parse_timestamp(text), None, "{text}");
        }
    }
}
