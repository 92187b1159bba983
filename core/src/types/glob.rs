//! The glob patterns of KEYS, SCAN, PSUBSCRIBE and CONFIG GET: `*`, `?`, `[a-z]`, `[^x]` and `\x`.
//!
//! Matching backtracks only to the last `*`, so it needs no recursion, and a hostile pattern costs
//! at most the pattern's length times the text's.

/// Whether `text` matches the glob `pattern`, ignoring ASCII case as `CONFIG GET` does.
#[must_use]
pub fn matches(pattern: &str, text: &str) -> bool {
    glob(pattern.to_ascii_lowercase().as_bytes(), text.to_ascii_lowercase().as_bytes())
}

/// Whether `text` matches the glob `pattern`, case-sensitively.
pub(crate) fn glob(pattern: &[u8], text: &[u8]) -> bool {
    let (mut p, mut t) = (0, 0);
    // Where to backtrack to: the pattern position after the last star, and its text position.
    let mut star: Option<(usize, usize)> = None;
    while t < text.len() {
        if pattern.get(p) == Some(&b'*') {
            star = Some((p + 1, t));
            p += 1;
            continue;
        }
        match match_element(&pattern[p.min(pattern.len())..], text[t]) {
            Some(used) => {
                p += used;
                t += 1;
            }
            None => match star {
                Some((after, from)) => {
                    star = Some((after, from + 1));
                    p = after;
                    t = from + 1;
                }
                None => return false,
            },
        }
    }
    pattern[p.min(pattern.len())..].iter().all(|b| *b == b'*')
}

/// Matches one byte against the first element of `pattern`, and returns that element's length.
fn match_element(pattern: &[u8], byte: u8) -> Option<usize> {
    match pattern {
        [] => None,
        [b'?', ..] => Some(1),
        [b'\\', escaped, ..] => (*escaped == byte).then_some(2),
        [b'[', rest @ ..] => match_class(rest, byte).map(|used| used + 1),
        [plain, ..] => (*plain == byte).then_some(1),
    }
}

/// Matches a class whose `[` is already read; an unclosed one ends with the pattern.
fn match_class(rest: &[u8], byte: u8) -> Option<usize> {
    let negated = rest.first() == Some(&b'^');
    let mut at = usize::from(negated);
    let mut found = false;
    loop {
        match &rest[at.min(rest.len())..] {
            [] => break,
            [b']', ..] => {
                at += 1;
                break;
            }
            [b'\\', escaped, ..] => {
                found |= *escaped == byte;
                at += 2;
            }
            [from, b'-', to, ..] => {
                let (low, high) = if from <= to { (from, to) } else { (to, from) };
                found |= (low..=high).contains(&&byte);
                at += 3;
            }
            [plain, ..] => {
                found |= *plain == byte;
                at += 1;
            }
        }
    }
    (found != negated).then_some(at)
}

#[cfg(test)]
mod tests {
    use super::{glob, matches};

    #[test]
    fn patterns_match_as_in_redis() {
        let cases: [(&str, &str, bool); 22] = [
            ("*", "", true),
            ("*", "anything", true),
            ("h?llo", "hello", true),
            ("h?llo", "hllo", false),
            ("h*llo", "heeeello", true),
            ("h*l*o", "hello", true),
            ("h*l*x", "hello", false),
            ("h[ae]llo", "hallo", true),
            ("h[ae]llo", "hillo", false),
            ("h[^e]llo", "hallo", true),
            ("h[^e]llo", "hello", false),
            ("h[a-c]llo", "hbllo", true),
            ("h[c-a]llo", "hbllo", true),
            ("h\\*llo", "h*llo", true),
            ("h\\*llo", "hello", false),
            ("a**b", "ab", true),
            ("", "", true),
            ("", "a", false),
            ("a*", "b", false),
            ("key:[0-9", "key:5", true),
            ("[\\]]", "]", true),
            ("*a*a*a*b", "aaaaaaaaaaaaaaaaaaaaaaaa", false),
        ];
        for (pattern, text, expected) in cases {
            assert_eq!(glob(pattern.as_bytes(), text.as_bytes()), expected, "{pattern} {text}");
        }
    }

    #[test]
    fn config_patterns_ignore_case() {
        let yes = [
            ("*", "port"),
            ("", ""),
            ("p?rt", "port"),
            ("cluster-*", "cluster-enabled"),
            ("*max*list*", "zset-max-listpack-value"),
            ("[pq]ort", "port"),
            ("[^q]ort", "port"),
            ("[a-z]ort", "port"),
            ("PORT", "port"),
            ("p\\ort", "port"),
            ("port**", "port"),
            ("[p", "p"),
        ];
        for (pattern, text) in yes {
            assert!(matches(pattern, text), "{pattern} {text}");
        }
        for (pattern, text) in [("p", "port"), ("?", ""), ("[^p]ort", "port"), ("*x", "port")] {
            assert!(!matches(pattern, text), "{pattern} {text}");
        }
    }

    #[test]
    fn many_stars_are_cheap() {
        let text = "a".repeat(2000);
        let pattern = "*a".repeat(500) + "b";
        assert!(!matches(&pattern, &text));
    }
}
