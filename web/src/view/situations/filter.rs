//! The filter of the catalogue, and its form in an address: `topic.kind.words`, with the words in Base64.

use slotscope_tutorial::{Situation, base64, lesson::SituationKind};

/// Conditions that a situation has to meet, all at once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Filter {
    pub topic: Option<&'static str>,
    pub kind: Option<SituationKind>,
    pub words: String,
}

impl Filter {
    /// Reads the text in an address. An unknown topic or kind is ignored.
    pub fn decode(text: &str) -> Self {
        let mut fields = text.split('.');
        let [topic, kind, words] = [(); 3].map(|()| fields.next().unwrap_or_default());
        Self {
            topic: Situation::TOPICS.into_iter().find(|known| *known == topic),
            kind: SituationKind::of_id(kind),
            words: String::from_utf8(base64::decode_prefix(words).0).unwrap_or_default(),
        }
    }

    /// The text for an address; `None` if there is no condition.
    pub fn encode(&self) -> Option<String> {
        let words = base64::encode(self.words.as_bytes());
        let fields =
            [self.topic.unwrap_or_default(), self.kind.map_or("", SituationKind::id), &words];
        Some(fields.join(".").trim_end_matches('.').to_owned()).filter(|text| !text.is_empty())
    }

    /// Words are looked for in the situation's text, and in `labels`.
    pub fn matches(&self, situation: &Situation, labels: &str) -> bool {
        let texts =
            [labels, &situation.title, &situation.story, &situation.watch, &situation.question];
        let has = |word: &str| texts.iter().any(|text| text.to_lowercase().contains(word));
        self.topic.is_none_or(|topic| situation.topic.as_deref() == Some(topic))
            && self.kind.is_none_or(|kind| situation.kind == kind)
            && self.words.to_lowercase().split_whitespace().all(has)
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use slotscope_tutorial::load_situations;

    use super::*;

    #[test]
    fn any_words_survive_an_address() {
        for words in ["", "a ", "从节点", "7.0 &?#=%"] {
            let filter =
                Filter { topic: None, kind: Some(SituationKind::Rule), words: words.into() };
            let text = filter.encode().unwrap();
            assert!(text.is_ascii() && !text.contains(['&', '?', '#', ' ']), "{text}");
            assert_eq!(Filter::decode(&text), filter);
        }
        assert_eq!(Filter::decode("votes").encode().as_deref(), Some("votes"));
        assert_eq!(Filter::decode("no.such.%%.filter").encode(), None);
    }

    #[test]
    fn conditions_combine() {
        let all =
            load_situations(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/situations"))
                .unwrap();
        let ids = |filter: Filter| -> Vec<&str> {
            let english = all.iter().map(|loaded| &loaded.translations[0].1);
            english.filter(|one| filter.matches(one, "Split brain")).map(|one| &*one.id).collect()
        };
        assert_eq!(ids(Filter::decode("lost-writes.rule")), ["29-majority"]);
        assert_eq!(
            ids(Filter { words: "split brain".into(), ..Filter::default() }).len(),
            all.len()
        );
        assert_eq!(ids(Filter::decode("votes.watch")), ["13-asks-too-early"]);
        assert_eq!(
            ids(Filter { words: "FULL disk".into(), ..Filter::decode("votes") }),
            ["31-disk-first"]
        );
    }
}
