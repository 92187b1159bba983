//! The sentences about an incident, from `tutorial/incident/words.txt`.

const SOURCE: &str = include_str!("../../../incident/words.txt");

/// The language that has every sentence.
const FIRST_LANGUAGE: &str = "en";

/// The sentence of that name, with its gaps filled. What fills a gap is not looked at again: it comes
/// from a log, and may have braces of its own.
pub(super) fn say(lang: &str, name: &str, values: &[(&str, &str)]) -> String {
    let in_language = |tag: &str| {
        let below = SOURCE.lines().skip_while(|line| *line != name).skip(1);
        let mut own = below.map_while(|line| line.strip_prefix("  "));
        own.find_map(|line| line.strip_prefix(tag)?.strip_prefix(' '))
    };
    let form = in_language(lang).or_else(|| in_language(FIRST_LANGUAGE)).unwrap_or(name);
    let mut pieces = form.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (gap, rest) = piece.split_once('}').unwrap_or(("", piece));
        text.push_str(values.iter().find(|(name, _)| *name == gap).map_or(gap, |(_, value)| value));
        text.push_str(rest);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_sentence_has_both_languages_with_the_same_gaps() {
        for entry in SOURCE.split("\n\n").filter(|entry| !entry.starts_with('#')) {
            let gaps = |tag: &str| {
                let line = entry.lines().find_map(|line| line.strip_prefix(tag)).expect(entry);
                let mut gaps: Vec<&str> = line.split(['{', '}']).skip(1).step_by(2).collect();
                gaps.sort_unstable();
                gaps.dedup();
                gaps
            };
            assert_eq!(gaps("  en "), gaps("  zh "), "{entry}");
        }
    }
}
