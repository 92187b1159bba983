//! The data and the markup of search. The ranking runs in the browser: see `docs/search.md`.

mod dialog;
mod entries;

use std::collections::BTreeMap;

use anyhow::Result;
use serde::{Deserialize, Serialize};

pub(crate) use self::dialog::{dialog, panel};
use self::entries::Entry;
use crate::{Site, reference::read_translations};

/// The content of `tutorial/search/words.<language>.toml`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Words {
    stop: String,
    aliases: BTreeMap<String, String>,
    keywords: BTreeMap<String, String>,
}

#[derive(Default, Serialize)]
struct Index {
    stop: Vec<String>,
    aliases: BTreeMap<String, Vec<String>>,
    entries: Vec<Entry>,
}

/// Everything that search needs for one language, as JSON.
pub(crate) fn index(site: &Site) -> Result<String> {
    let mut index = Index { entries: entries::all(site)?, ..Index::default() };
    let split = |list: &str| list.split('|').map(|it| it.trim().to_owned()).collect::<Vec<_>>();
    // Readers of every language type English words too.
    for words in read_translations::<Words>(&site.tutorial_dir, "search/words", site.lang)? {
        index.stop.extend(words.stop.split_whitespace().map(String::from));
        for (name, list) in words.aliases {
            index.aliases.entry(name).or_default().extend(split(&list));
        }
        for entry in &mut index.entries {
            entry
                .keywords
                .extend(words.keywords.get(&entry.url).into_iter().flat_map(|it| split(it)));
        }
    }
    Ok(serde_json::to_string(&index)?)
}
