//! Breaks text into lines, which SVG does not do. Widths are estimates for the site's fonts.

/// Punctuation that must not start a line.
const CLOSING: &str = "，。、：；？！）」";

/// A font and its size in pixels.
#[derive(Clone, Copy)]
pub(super) enum Font {
    Sans(i32),
    Mono(i32),
}

impl Font {
    pub fn width(self, text: &str) -> i32 {
        let percent = |c| match (self, c) {
            _ if is_wide(c) => 100,
            (Self::Mono(_), _) => 60,
            (_, ' ' | 'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | '\'') => 28,
            (_, 'f' | 'r' | 't') => 39,
            (_, 'm' | 'w' | 'M' | 'W' | '→' | '…') => 92,
            (_, 'A'..='Z') => 70,
            _ => 60,
        };
        let (Self::Sans(size) | Self::Mono(size)) = self;
        text.chars().map(percent).sum::<i32>() * size / 100
    }

    pub fn wrap(self, text: &str, width: i32, max_lines: usize) -> Vec<String> {
        wrap(text, max_lines, |line| self.width(line) <= width)
    }

    /// Like `wrap`, but with lines of similar length. Chinese clauses stay whole.
    pub fn balance(self, text: &str, width: i32, max_lines: usize) -> Vec<String> {
        let full = self.wrap(text, width, max_lines);
        if text.contains(['，', '：']) {
            return full;
        }
        let mut narrower =
            (width * 2 / 3..width).step_by(4).map(|width| self.wrap(text, width, usize::MAX));
        narrower.find(|lines| lines.len() == full.len()).unwrap_or(full)
    }
}

/// Breaks `text` between words where possible. An ellipsis marks text beyond `max_lines`.
pub(crate) fn wrap(text: &str, max_lines: usize, fits: impl Fn(&str) -> bool) -> Vec<String> {
    let mut lines = Vec::new();
    for mut rest in text.lines().map(str::trim) {
        while !rest.is_empty() {
            let (line, after) = rest.split_at(line_end(rest, &fits));
            lines.push(line.trim_end().to_owned());
            rest = after.trim_start();
        }
    }
    if lines.len() > max_lines {
        lines.truncate(max_lines);
        if let Some(last) = lines.last_mut() {
            while !fits(&format!("{last}…")) && last.pop().is_some() {}
            last.push('…');
        }
    }
    lines
}

fn line_end(text: &str, fits: impl Fn(&str) -> bool) -> usize {
    if fits(text) {
        return text.len();
    }
    // Chinese has no spaces, so any other break may split a word.
    let mut clause_ends = text.rmatch_indices(['，', '：', '？']).map(|(at, sign)| at + sign.len());
    if let Some(at) = clause_ends.find(|at| fits(&text[..*at]) && fits(&text[*at..])) {
        return at;
    }
    let (mut between_words, mut after_punctuation, mut anywhere) = (None, None, None);
    for (before, (at, after)) in text.chars().zip(text.char_indices().skip(1)) {
        if anywhere.is_some() && !fits(&text[..at]) {
            break;
        }
        anywhere = Some(at);
        if after == ' ' || ((is_wide(before) || is_wide(after)) && !CLOSING.contains(after)) {
            between_words = Some(at);
        } else if "-–_:,".contains(before) {
            after_punctuation = Some(at);
        }
    }
    between_words.or(after_punctuation).or(anywhere).unwrap_or(text.len())
}

/// Whether it is an East Asian character, which is as wide as it is high.
fn is_wide(c: char) -> bool {
    c >= '\u{2E80}'
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str) -> Vec<String> {
        Font::Mono(10).wrap(text, 48, 2)
    }

    #[test]
    fn lines_break_between_words_where_possible() {
        assert_eq!(lines("SET foo bar"), ["SET foo", "bar"]);
        assert_eq!(lines("10923–16383"), ["10923–", "16383"]);
        assert_eq!(lines("CLUSTERDOWN"), ["CLUSTERD", "OWN"]);
    }

    #[test]
    fn a_balanced_caption_does_not_end_with_one_short_word() {
        assert_eq!(
            Font::Mono(10).balance("Same slots: 3 against 7", 130, 2),
            ["Same slots: 3", "against 7"]
        );
    }

    #[test]
    fn chinese_punctuation_never_starts_a_line() {
        assert_eq!(lines("节点宕机，接管"), ["节点宕", "机，接管"]);
        assert_eq!(lines("宕机，接管"), ["宕机，", "接管"]);
    }

    #[test]
    fn omitted_text_is_marked_within_the_width() {
        assert_eq!(lines("OK\nREADONLY\nmore"), ["OK", "READONL…"]);
    }
}
