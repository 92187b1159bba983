//! Translates between routes and the URLs of the site.
//!
//! The model, the class protocol and the links of earlier releases name a route by a fragment, such as
//! `#/learn/05?at=turn`. The site has a page for it below each language's folder: `learn/resharding/#turn`.
//! A route without a page of its own keeps its fragment, which every live page understands.

use slotscope_tutorial::{Lang, course, drill::Folder, repairs};

use super::{Query, Route, progress_transfer};

/// The only page that other sites may put into a frame.
pub const EMBED_PATH: &str = "embed/";
const PROGRESS_URL: &str = "learn/#progress=";

/// Builds the `href`s of one page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Links {
    /// The URL of the site, absolute or relative to the page, with a trailing slash.
    pub root: String,
    /// The URL of the build's folder, likewise.
    pub files: String,
    /// The reader's language.
    pub lang: Lang,
    /// Routes are linked by fragment, because the page is in a frame and has to keep its path.
    pub uses_fragments: bool,
}

impl Links {
    /// A page in the reader's language, such as `glossary/#pfail`.
    #[must_use]
    pub fn page(&self, path: &str) -> String {
        self.page_in(self.lang, path)
    }

    /// A page in the given language.
    #[must_use]
    pub fn page_in(&self, lang: Lang, path: &str) -> String {
        format!("{}{}/{path}", self.root, lang.id())
    }

    /// A screen of the live page.
    #[must_use]
    pub fn route(&self, route: &Route) -> String {
        self.fragment(&route.fragment())
    }

    /// The screen that a fragment such as `#/learn/05` names.
    #[must_use]
    pub fn fragment(&self, fragment: &str) -> String {
        if self.uses_fragments { fragment.into() } else { self.page(&fragment_to_url(fragment)) }
    }

    /// The target of a link in a text: a route's fragment, a path of the site, or a full URL.
    #[must_use]
    pub fn resolve(&self, target: &str) -> String {
        if target.starts_with("#/") {
            self.fragment(target)
        } else if target.starts_with('#') || target.contains(':') {
            target.into()
        } else {
            self.page(target)
        }
    }

    /// A file of this build.
    #[must_use]
    pub fn asset(&self, path: &str) -> String {
        format!("{}{path}", self.files)
    }
}

impl Route {
    /// The path of its page, below a language's folder.
    #[must_use]
    pub fn path(&self) -> String {
        self.url().split('#').next().unwrap_or_default().into()
    }

    /// Its path and hash, below a language's folder.
    #[must_use]
    pub fn url(&self) -> String {
        let hash = |prefix: &str, value: &Option<String>| {
            value.as_ref().map(|value| format!("#{prefix}{value}")).unwrap_or_default()
        };
        match self {
            Self::Start => String::new(),
            Self::Map => "learn/".into(),
            Self::Lesson { id, at } => {
                format!("learn/{}/{}", course::name(id), hash("", at))
            }
            Self::Situations { id: None, filter } => {
                format!("situations/{}", hash("filter=", filter))
            }
            Self::Situations { id: Some(id), .. } => format!("situations/{}/", without_number(id)),
            Self::Lab { run } => format!("lab/{}", hash("run=", run)),
            Self::Figure { id } => format!("lab/#answer={id}"),
            Self::Explain => "your-cluster/".into(),
            Self::Attach => "your-cluster/#attach".into(),
            Self::Repairs { id: None } => "repairs/".into(),
            Self::Repairs { id: Some(id) } if repairs::ids().any(|known| known == id) => {
                format!("repairs/{id}/")
            }
            Self::Repairs { .. } => format!("repairs/{}", self.fragment()),
            Self::Drills { id: None, run } => format!("drills/{}", hash("run=", run)),
            Self::Drills { id: Some(id), run } => match Folder::find(id) {
                Some(folder) => {
                    format!("drills/{}/{}", without_number(&folder.id), hash("run=", run))
                }
                None => format!("drills/{}", self.fragment()),
            },
        }
    }

    /// The URL that shows this route in somebody else's page, if it can be embedded.
    #[must_use]
    pub fn embed_url(&self) -> Option<String> {
        let hash = match self {
            Self::Lab { run: Some(run) } => format!("run={run}"),
            Self::Figure { id } => format!("answer={id}"),
            Self::Lesson { id, at: Some(at) } => format!("lesson={}&at={at}", course::name(id)),
            _ => return None,
        };
        Some(format!("{EMBED_PATH}#{hash}"))
    }
}

/// The path and hash for a route's fragment.
#[must_use]
pub fn fragment_to_url(fragment: &str) -> String {
    match fragment.strip_prefix(progress_transfer::LINK) {
        Some(progress) => format!("{PROGRESS_URL}{progress}"),
        None => Route::from_fragment(fragment).url(),
    }
}

/// The route's fragment for a path and hash; `None` if the page is not a live one.
#[must_use]
pub fn url_to_fragment(url: &str) -> Option<String> {
    if let Some(progress) = url.strip_prefix(PROGRESS_URL) {
        return Some(format!("{}{progress}", progress_transfer::LINK));
    }
    let (path, hash) = url.split_once('#').unwrap_or((url, ""));
    let value = |name| Query(hash).value(name).map(String::from);
    let lesson =
        |name: &str, at| Route::Lesson { id: course::id_of(name).unwrap_or(name).into(), at };
    let segments: Vec<&str> =
        path.split('/').filter(|it| !["", "index", "index.html"].contains(it)).collect();
    let route = match segments[..] {
        // Earlier releases did not need the slash: `#lab`.
        [] if !hash.is_empty() => return Some(format!("#{hash}")),
        [] => Route::Start,
        ["learn"] => Route::Map,
        ["learn", name] => lesson(name, (!hash.is_empty()).then(|| hash.into())),
        ["situations"] => Route::Situations { id: None, filter: value("filter") },
        ["situations", name] => Route::Situations { id: Some(name.into()), filter: None },
        ["lab" | "embed"] => match (value("lesson"), value("answer")) {
            (Some(name), _) => lesson(&name, value("at")),
            (None, Some(id)) => Route::Figure { id },
            (None, None) => Route::Lab { run: value("run") },
        },
        ["your-cluster"] if hash == "attach" => Route::Attach,
        ["your-cluster"] => Route::Explain,
        ["repairs"] => Route::Repairs { id: None },
        ["repairs", id] => Route::Repairs { id: Some(id.into()) },
        ["drills"] => Route::Drills { id: None, run: value("run") },
        ["drills", name] => {
            Route::Drills { id: Some(Folder::find(name)?.number().into()), run: value("run") }
        }
        _ => return None,
    };
    Some(if hash.starts_with('/') { format!("#{hash}") } else { route.fragment() })
}

/// `05-copy-behind` becomes `copy-behind`.
pub(super) fn without_number(id: &str) -> &str {
    let parts = id.split_once('-').filter(|(number, _)| number.parse::<u32>().is_ok());
    parts.map_or(id, |(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fragments_and_urls_translate_both_ways() {
        for (fragment, url) in [
            ("#/", ""),
            ("#/learn", "learn/"),
            ("#/learn?progress=1Ab", "learn/#progress=1Ab"),
            ("#/learn/05?at=turn", "learn/resharding/#turn"),
            ("#/learn/09?at=3Ab-_", "learn/failover/#3Ab-_"),
            ("#/learn/90", "learn/90/"),
            ("#/situations?filter=votes", "situations/#filter=votes"),
            ("#/lab?run=1Ab", "lab/#run=1Ab"),
            ("#/figure/wait", "lab/#answer=wait"),
            ("#/explain", "your-cluster/"),
            ("#/attach", "your-cluster/#attach"),
            ("#/repairs/takeover", "repairs/takeover/"),
            ("#/repairs/unknown", "repairs/#/repairs/unknown"),
            ("#/drills/01?run=1A", "drills/password/#run=1A"),
            ("#/drills/own?run=1A", "drills/#/drills/own?run=1A"),
        ] {
            assert_eq!(fragment_to_url(fragment), url);
            assert_eq!(url_to_fragment(url).as_deref(), Some(fragment));
        }
        assert_eq!(fragment_to_url("#/situations/05-copy-behind"), "situations/copy-behind/");
    }

    #[test]
    fn an_embed_url_opens_its_route() {
        for fragment in ["#/learn/09?at=votes", "#/lab?run=1Ab", "#/figure/wait"] {
            let url = Route::from_fragment(fragment).embed_url().unwrap();
            assert_eq!(url_to_fragment(&url).as_deref(), Some(fragment));
        }
        assert_eq!(Route::Attach.embed_url(), None);
    }

    #[test]
    fn static_pages_have_no_route() {
        for url in ["answers/", "errors/moved/", "glossary/#pfail", "404/#/lab"] {
            assert_eq!(url_to_fragment(url), None, "{url}");
        }
    }
}
