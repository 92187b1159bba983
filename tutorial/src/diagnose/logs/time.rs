//! Parses timestamps.
//!
//! Servers write `21 May 2025 19:06:01.458`, without the year before Redis 5.0. Valkey can also
//! write ISO 8601 or Unix milliseconds, and syslog writes `May 21 19:06:01`. Time zones are
//! ignored.

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const DAY_MS: i64 = 86_400_000;
/// A leap year, so that every day of a log without years exists.
const DEFAULT_YEAR: i64 = 2000;
/// Digits of the milliseconds since 1970, until the year 2286.
const EPOCH_DIGITS: usize = 13;

/// A timestamp, which may lack its date.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Time {
    year: Option<i64>,
    /// Month and day, from 1.
    day: Option<(i64, i64)>,
    /// Milliseconds since midnight, or since 1970 for a Unix timestamp.
    ms: i64,
    /// The time of day, for display.
    pub(super) time_of_day: String,
}

/// Fills in a missing year or day from earlier lines.
#[derive(Debug, Default)]
pub(super) struct Calendar {
    year: Option<i64>,
    day: Option<(i64, i64)>,
}

impl Calendar {
    pub(super) fn ms(&mut self, time: &Time) -> i64 {
        let year = self.year.unwrap_or(DEFAULT_YEAR);
        let year = time.year.unwrap_or(match (self.day, time.day) {
            (Some((12, _)), Some((1, _))) => year + 1,
            (Some((1, _)), Some((12, _))) => year - 1,
            _ => year,
        });
        (self.year, self.day) = (Some(year), time.day.or(self.day));
        let (month, day) = self.day.unwrap_or((1, 1));
        // Years that begin in March have their leap day at the end.
        let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
        let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
        (days - 719_469) * DAY_MS + time.ms
    }
}

/// The time that `text` begins with, and what follows it.
pub(super) fn parse_prefix(text: &str) -> Option<(Time, &str)> {
    let (mut time, mut rest) = (Time::default(), text);
    // A day, a month and a year may come before the clock.
    let mut day = None;
    for _ in 0..4 {
        let (word, after) = first_word(rest);
        let (date, clock) = match word.as_bytes().get(10) {
            Some(b'T') => (word.get(..10)?, word.get(11..)?),
            _ => (word, word),
        };
        if let Some((year, month, day)) = numeric_date(date) {
            (time.year, time.day) = (Some(year), Some((month, day)));
        }
        if let Some((ms, time_of_day)) = parse_clock(clock) {
            return Some((Time { ms, time_of_day: time_of_day.into(), ..time }, after));
        }
        let word = word.trim_end_matches(',');
        match (number(word), word.len()) {
            (Some(ms), EPOCH_DIGITS) => return Some((from_unix_ms(ms), after)),
            (Some(year), 4) => time.year = Some(year),
            (Some(number), 1 | 2) if day.is_none() => {
                day = Some(number);
                time.day = time.day.map(|(month, _)| (month, number));
            }
            (Some(_), _) => return None,
            (None, _) => match month(word) {
                Some(month) => time.day = Some((month, day.unwrap_or(1))),
                // A word after the day may be a month in another language.
                None if time.day.is_some() || day.is_some() => {}
                None => return None,
            },
        }
        rest = after;
    }
    None
}

/// The first timestamp anywhere in `text`.
pub(super) fn find(mut text: &str) -> Option<Time> {
    while !text.is_empty() {
        if let Some((time, _)) = parse_prefix(text.trim_start_matches(['[', '"', '('])) {
            return Some(time);
        }
        text = first_word(text).1;
    }
    None
}

pub(super) fn month(word: &str) -> Option<i64> {
    let at = MONTHS.iter().position(|name| word.len() == 3 && *name == word)?;
    i64::try_from(at + 1).ok()
}

/// Splits `text` at its first space.
pub(super) fn first_word(text: &str) -> (&str, &str) {
    let (bytes, mut end) = (text.as_bytes(), 0);
    while end < bytes.len() && bytes[end] != b' ' {
        end += 1;
    }
    (text.get(..end).unwrap_or_default(), text.get(end + 1..).unwrap_or_default())
}

/// Parses `19:06:01.458` with any suffix, or the Lab's minutes and seconds: `1:05`.
pub(super) fn parse_clock(word: &str) -> Option<(i64, &str)> {
    let bytes = word.as_bytes();
    let (first, len) = digits(bytes, 2);
    if len == 0 || bytes.get(len) != Some(&b':') {
        return None;
    }
    let (second, 2) = digits(bytes.get(len + 1..)?, 2) else { return None };
    let (mut seconds, mut end) = (first * 60 + second, len + 3);
    if bytes.get(end) != Some(&b':') {
        return (end == bytes.len()).then_some((seconds * 1000, word));
    }
    let (third, 2) = digits(bytes.get(end + 1..)?, 2) else { return None };
    (seconds, end) = (seconds * 60 + third, end + 3);
    let (part, len) = match bytes.get(end) {
        Some(b'.' | b',') => digits(bytes.get(end + 1..)?, 3),
        _ => (0, 0),
    };
    let ms = part * [0, 100, 10, 1].get(len)?;
    Some((seconds * 1000 + ms, word.get(..end + len + usize::from(len > 0))?))
}

/// Parses at most `limit` leading digits. Returns their value and their count.
fn digits(bytes: &[u8], limit: usize) -> (i64, usize) {
    let (mut number, mut len) = (0, 0);
    while len < limit && len < bytes.len() && bytes[len].is_ascii_digit() {
        number = number * 10 + i64::from(bytes[len] - b'0');
        len += 1;
    }
    (number, len)
}

fn number(word: &str) -> Option<i64> {
    let (number, len) = digits(word.as_bytes(), EPOCH_DIGITS);
    (len > 0 && len == word.len()).then_some(number)
}

/// `2025-05-21`, `2025/05/21`
fn numeric_date(word: &str) -> Option<(i64, i64, i64)> {
    let [_, _, _, _, b'-' | b'/', _, _, b'-' | b'/', _, _] = word.as_bytes() else { return None };
    Some((number(word.get(..4)?)?, number(word.get(5..7)?)?, number(word.get(8..)?)?))
}

fn from_unix_ms(ms: i64) -> Time {
    let s = ms % DAY_MS / 1000;
    let time_of_day = format!("{:02}:{:02}:{:02}.{:03}", s / 3600, s / 60 % 60, s % 60, ms % 1000);
    Time { year: Some(1970), day: Some((1, 1)), ms, time_of_day }
}
