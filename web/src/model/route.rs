//! The screens of the page, and their URL fragments.
//!
//! What is so of each screen stands in one table, `PLACES`. A new screen is a variant of [`Route`], a row,
//! its line in `Route::parts`, and its view in `view/shell.rs`.

use super::{Cmd, STORY};
use crate::i18n::Lang;

/// A screen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Route {
    /// The start story.
    #[default]
    Start,
    /// The Lab.
    Lab {
        /// An encoded run from a link.
        run: Option<String>,
    },
    /// The course map.
    Map,
    /// The list of situations, or one of them.
    Situations {
        /// The name of its file.
        id: Option<String>,
    },
    /// The log of a server, explained.
    Explain,
    /// The repair procedures, or one of them.
    Repairs {
        /// Its ID.
        id: Option<String>,
    },
    /// A live cluster.
    Attach,
    /// The list of drills, or one of them.
    Drills {
        /// Its number.
        id: Option<String>,
        /// An encoded run.
        run: Option<String>,
    },
    /// A lesson.
    Lesson {
        /// Two digits.
        id: String,
        /// The id of a screen, or encoded progress. A class uses progress to lead students to the
        /// teacher's position.
        at: Option<String>,
    },
}

/// What is so of one kind of screen. Its address is `#/path`, `#/path/name` or either with `?asks=value`.
#[derive(Debug)]
struct RouteInfo {
    /// The stable name that tests and style sheets use.
    id: &'static str,
    /// The first part of its address.
    path: &'static str,
    /// What its address may say behind `?`.
    asks: &'static str,
    /// The screen of this name and value, if that is one of this kind.
    open: fn(Option<&str>, Option<String>) -> Option<Route>,
    /// What has to be fetched for the screen of this name, and again in another language.
    needs: fn(Option<&str>, Lang) -> Option<Cmd>,
    /// What is on its stage.
    stage: Stage,
}

/// What a screen shows of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// It has no stage.
    None,
    /// What a lesson has reached.
    Told,
    /// All that a cluster has.
    Whole,
}

const START: RouteInfo = RouteInfo {
    id: "start",
    path: "",
    asks: "",
    open: |_, _| Some(Route::Start),
    needs: |_, lang| Some(Cmd::Fetch { id: STORY.into(), lang }),
    stage: Stage::Told,
};
const MAP: RouteInfo = RouteInfo {
    id: "map",
    path: "learn",
    asks: "",
    open: |name, _| name.is_none().then_some(Route::Map),
    needs: |_, lang| Some(Cmd::FetchMap(lang)),
    stage: Stage::None,
};
const LESSON: RouteInfo = RouteInfo {
    id: "lesson",
    path: "learn",
    asks: "at",
    open: |name, at| {
        // A lesson's folder names it, too: `09-failover`.
        let id = name?.split('-').next()?;
        let is_number = id.len() == 2 && id.bytes().all(|b| b.is_ascii_digit());
        is_number.then(|| Route::Lesson { id: id.into(), at })
    },
    needs: |id, lang| Some(Cmd::Fetch { id: id?.into(), lang }),
    stage: Stage::Told,
};
const SITUATIONS: RouteInfo = RouteInfo {
    id: "situations",
    path: "situations",
    asks: "",
    open: |id, _| {
        let fits = |c: char| c.is_ascii_alphanumeric() || c == '-';
        Some(Route::Situations { id: id.filter(|id| id.chars().all(fits)).map(Into::into) })
    },
    needs: |_, lang| Some(Cmd::FetchSituations(lang)),
    stage: Stage::None,
};
const LAB: RouteInfo = RouteInfo {
    id: "lab",
    path: "lab",
    asks: "run",
    open: |name, run| name.is_none().then_some(Route::Lab { run }),
    needs: |_, _| None,
    stage: Stage::Whole,
};
const EXPLAIN: RouteInfo = RouteInfo {
    id: "explain",
    path: "explain",
    asks: "",
    open: |name, _| name.is_none().then_some(Route::Explain),
    needs: |_, lang| Some(Cmd::Explain(lang)),
    stage: Stage::None,
};
const REPAIRS: RouteInfo = RouteInfo {
    id: "repairs",
    path: "repairs",
    asks: "",
    open: |id, _| Some(Route::Repairs { id: id.map(Into::into) }),
    needs: |_, _| None,
    stage: Stage::None,
};
const ATTACH: RouteInfo = RouteInfo {
    id: "attach",
    path: "attach",
    asks: "",
    open: |name, _| name.is_none().then_some(Route::Attach),
    needs: |_, _| None,
    stage: Stage::Whole,
};
const DRILLS: RouteInfo = RouteInfo {
    id: "drills",
    path: "drills",
    asks: "run",
    open: |id, run| Some(Route::Drills { id: id.map(Into::into), run }),
    needs: |_, _| None,
    stage: Stage::Whole,
};

/// Every kind of screen.
const PLACES: [&RouteInfo; 9] =
    [&START, &MAP, &LESSON, &SITUATIONS, &LAB, &EXPLAIN, &REPAIRS, &ATTACH, &DRILLS];

impl Route {
    /// Parses a fragment. An unknown one leads to the start.
    #[must_use]
    pub fn of_fragment(fragment: &str) -> Self {
        let path = fragment.trim_start_matches('#');
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let mut parts = path.split('/').filter(|p| !p.is_empty());
        let (path, name) = (parts.next().unwrap_or_default(), parts.next());
        let open =
            |place: &RouteInfo| (place.open)(name, Query(query).value(place.asks).map(Into::into));
        PLACES.into_iter().filter(|place| place.path == path).find_map(open).unwrap_or_default()
    }

    /// The fragment of a screen.
    #[must_use]
    pub fn fragment(&self) -> String {
        let (place, name, value) = self.parts();
        let mut fragment = format!("#/{}", place.path);
        fragment.extend(name.into_iter().flat_map(|name| ["/", name]));
        fragment.extend(value.into_iter().flat_map(|value| ["?", place.asks, "=", value]));
        fragment
    }

    /// What has to be fetched to show it in this language.
    #[must_use]
    pub fn needs(&self, lang: Lang) -> Option<Cmd> {
        let (place, name, _) = self.parts();
        (place.needs)(name.map(String::as_str), lang)
    }

    /// Whether the stage shows every layer, rather than those that a lesson has introduced.
    #[must_use]
    pub const fn shows_all(&self) -> bool {
        matches!(self.parts().0.stage, Stage::Whole)
    }

    /// Whether a lesson or the start story controls the stage.
    #[must_use]
    pub const fn is_told(&self) -> bool {
        matches!(self.parts().0.stage, Stage::Told)
    }

    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        self.parts().0.id
    }

    /// Its kind, and the name and the value in its address.
    const fn parts(&self) -> (&'static RouteInfo, Option<&String>, Option<&String>) {
        match self {
            Self::Start => (&START, None, None),
            Self::Map => (&MAP, None, None),
            Self::Lesson { id, at } => (&LESSON, Some(id), at.as_ref()),
            Self::Situations { id } => (&SITUATIONS, id.as_ref(), None),
            Self::Lab { run } => (&LAB, None, run.as_ref()),
            Self::Explain => (&EXPLAIN, None, None),
            Self::Repairs { id } => (&REPAIRS, id.as_ref(), None),
            Self::Attach => (&ATTACH, None, None),
            Self::Drills { id, run } => (&DRILLS, id.as_ref(), run.as_ref()),
        }
    }
}

/// A query string, such as `?profile=projector&theme=dark`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Query<'a>(pub &'a str);

impl<'a> Query<'a> {
    /// The value of a parameter.
    #[must_use]
    pub fn value(&self, name: &str) -> Option<&'a str> {
        let pairs = self.0.trim_start_matches('?').split('&');
        pairs.filter_map(|pair| pair.split_once('=')).find(|(n, _)| *n == name).map(|(_, v)| v)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn routes_round_trip_through_their_fragments() {
        let routes = [
            ("#/", Route::Start),
            ("#/lab", Route::Lab { run: None }),
            ("#/lab?run=1Ab-_", Route::Lab { run: Some("1Ab-_".into()) }),
            ("#/learn", Route::Map),
            ("#/explain", Route::Explain),
            ("#/repairs", Route::Repairs { id: None }),
            ("#/repairs/takeover", Route::Repairs { id: Some("takeover".into()) }),
            ("#/attach", Route::Attach),
            ("#/drills", Route::Drills { id: None, run: None }),
            ("#/drills/08?run=1A", Route::Drills { id: Some("08".into()), run: Some("1A".into()) }),
            ("#/situations", Route::Situations { id: None }),
            ("#/situations/03-dead", Route::Situations { id: Some("03-dead".into()) }),
            ("#/learn/09", Route::Lesson { id: "09".into(), at: None }),
            ("#/learn/09?at=votes", Route::Lesson { id: "09".into(), at: Some("votes".into()) }),
        ];
        for (fragment, route) in routes {
            assert_eq!(Route::of_fragment(fragment), route);
            assert_eq!(route.fragment(), fragment);
        }
        let by_folder = Route::of_fragment("#/learn/09-failover");
        assert_eq!(by_folder, Route::Lesson { id: "09".into(), at: None });
        for other in ["", "#", "#/nowhere", "#/learn/../x", "#/lab/x"] {
            assert_eq!(Route::of_fragment(other), Route::Start, "{other}");
        }
    }

    /// A row that leads to a screen of another kind, or that an earlier one hides, would be found by a reader.
    #[test]
    fn each_row_is_reached_by_its_address() {
        for place in PLACES {
            let reached =
                ["", "/09"].map(|name| Route::of_fragment(&format!("#/{}{name}", place.path)));
            assert!(reached.iter().any(|route| route.id() == place.id), "{}", place.id);
        }
    }

    #[test]
    fn a_query_is_read_by_name() {
        let query = Query("?profile=projector&lang=zh");
        assert_eq!(query.value("lang"), Some("zh"));
        assert_eq!(query.value("theme"), None);
    }
}
