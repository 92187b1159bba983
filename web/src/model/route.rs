//! The screens of the page, and their URL fragments.
//!
//! `url` maps them to the pages of the site. See "Adding a screen" in `docs/architecture.md`.

use super::{
    Cmd, LessonState, Notice, Page, Playback, ProgressTransfer, START_STORY_ID, Tool,
    progress_transfer,
};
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
        /// The name of its file, with or without the number.
        id: Option<String>,
        /// The filter of the list.
        filter: Option<String>,
    },
    /// The run of an answer's figure. It becomes the Lab once it is loaded.
    Figure {
        /// The id of the run.
        id: String,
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

/// Describes one kind of screen. Its fragment is `#/path`, `#/path/name` or either with `?param=value`.
#[derive(Debug)]
struct RouteInfo {
    /// The stable name that tests and style sheets use.
    id: &'static str,
    /// The first segment of the path.
    path: &'static str,
    /// The name of its query parameter.
    param: &'static str,
    /// Builds the route from the name and the value; `None` if they do not fit this screen.
    parse: fn(Option<&str>, Option<String>) -> Option<Route>,
    /// The command that loads the screen's data, on entry and when the language changes.
    load: fn(Option<&str>, Lang) -> Option<Cmd>,
    /// What is on its stage.
    stage: Stage,
}

/// What a screen shows of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// No stage: the screen is a document that scrolls.
    None,
    /// The layers that a lesson has introduced.
    Lesson,
    /// All layers.
    Full,
}

const START: RouteInfo = RouteInfo {
    id: "start",
    path: "",
    param: "",
    parse: |_, _| Some(Route::Start),
    load: |_, lang| Some(Cmd::FetchLesson { id: START_STORY_ID.into(), lang }),
    stage: Stage::Lesson,
};
const MAP: RouteInfo = RouteInfo {
    id: "map",
    path: "learn",
    param: "",
    parse: |name, _| name.is_none().then_some(Route::Map),
    load: |_, lang| Some(Cmd::FetchMap(lang)),
    stage: Stage::None,
};
const LESSON: RouteInfo = RouteInfo {
    id: "lesson",
    path: "learn",
    param: "at",
    parse: |name, at| {
        // A lesson's folder names it, too: `09-failover`.
        let id = name?.split('-').next()?;
        let is_number = id.len() == 2 && id.bytes().all(|b| b.is_ascii_digit());
        is_number.then(|| Route::Lesson { id: id.into(), at })
    },
    load: |id, lang| Some(Cmd::FetchLesson { id: id?.into(), lang }),
    stage: Stage::Lesson,
};
const SITUATIONS: RouteInfo = RouteInfo {
    id: "situations",
    path: "situations",
    param: "filter",
    parse: |id, filter| Some(Route::Situations { id: id.and_then(file_name), filter }),
    load: |_, lang| Some(Cmd::FetchSituations(lang)),
    stage: Stage::None,
};
const FIGURE: RouteInfo = RouteInfo {
    id: "figure",
    path: "figure",
    param: "",
    parse: |id, _| Some(Route::Figure { id: file_name(id?)? }),
    load: |id, lang| Some(Cmd::FetchFigure { id: id?.into(), lang }),
    stage: Stage::None,
};
const LAB: RouteInfo = RouteInfo {
    id: "lab",
    path: "lab",
    param: "run",
    parse: |name, run| name.is_none().then_some(Route::Lab { run }),
    load: |_, _| None,
    stage: Stage::Full,
};
const EXPLAIN: RouteInfo = RouteInfo {
    id: "explain",
    path: "explain",
    param: "",
    parse: |name, _| name.is_none().then_some(Route::Explain),
    load: |_, lang| Some(Cmd::ExplainLogs(lang)),
    stage: Stage::None,
};
const REPAIRS: RouteInfo = RouteInfo {
    id: "repairs",
    path: "repairs",
    param: "",
    parse: |id, _| Some(Route::Repairs { id: id.map(Into::into) }),
    load: |_, _| None,
    stage: Stage::None,
};
const ATTACH: RouteInfo = RouteInfo {
    id: "attach",
    path: "attach",
    param: "",
    parse: |name, _| name.is_none().then_some(Route::Attach),
    load: |_, _| None,
    stage: Stage::Full,
};
const DRILLS: RouteInfo = RouteInfo {
    id: "drills",
    path: "drills",
    param: "run",
    parse: |id, run| Some(Route::Drills { id: id.map(Into::into), run }),
    load: |_, _| None,
    stage: Stage::Full,
};

/// Every kind of screen.
const ROUTES: &[&RouteInfo] =
    &[&START, &MAP, &LESSON, &SITUATIONS, &FIGURE, &LAB, &EXPLAIN, &REPAIRS, &ATTACH, &DRILLS];

/// Accepts a name from a URL only if it cannot lead to another folder.
fn file_name(name: &str) -> Option<String> {
    name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-').then(|| name.into())
}

impl Route {
    /// Parses a fragment. An unknown one leads to the start.
    #[must_use]
    pub fn from_fragment(fragment: &str) -> Self {
        let path = fragment.trim_start_matches('#');
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let mut parts = path.split('/').filter(|p| !p.is_empty());
        let (path, name) = (parts.next().unwrap_or_default(), parts.next());
        let parse =
            |info: &RouteInfo| (info.parse)(name, Query(query).value(info.param).map(Into::into));
        ROUTES.iter().copied().filter(|info| info.path == path).find_map(parse).unwrap_or_default()
    }

    /// The fragment of a screen.
    #[must_use]
    pub fn fragment(&self) -> String {
        let (info, name, value) = self.parts();
        let mut fragment = format!("#/{}", info.path);
        fragment.extend(name.into_iter().flat_map(|name| ["/", name]));
        fragment.extend(value.into_iter().flat_map(|value| ["?", info.param, "=", value]));
        fragment
    }

    /// The commands that load the screen's data in this language.
    #[must_use]
    pub fn load(&self, lang: Lang) -> Vec<Cmd> {
        let (info, name, _) = self.parts();
        let mut cmds = Vec::from_iter((info.load)(name.map(String::as_str), lang));
        // These screens offer the next lesson, and the course map counts the situations.
        if matches!(self, Self::Start | Self::Situations { .. }) {
            cmds.push(Cmd::FetchMap(lang));
        } else if *self == Self::Map {
            cmds.push(Cmd::FetchSituations(lang));
        }
        cmds
    }

    /// Whether the stage shows every layer, rather than those that a lesson has introduced.
    #[must_use]
    pub const fn shows_all(&self) -> bool {
        matches!(self.parts().0.stage, Stage::Full)
    }

    /// Whether the screen is a scrolling document without a stage.
    #[must_use]
    pub const fn is_document(&self) -> bool {
        matches!(self.parts().0.stage, Stage::None)
    }

    /// Whether a lesson or the start story controls the stage.
    #[must_use]
    pub const fn is_lesson(&self) -> bool {
        matches!(self.parts().0.stage, Stage::Lesson)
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
            Self::Situations { id, filter } => (&SITUATIONS, id.as_ref(), filter.as_ref()),
            Self::Figure { id } => (&FIGURE, Some(id), None),
            Self::Lab { run } => (&LAB, None, run.as_ref()),
            Self::Explain => (&EXPLAIN, None, None),
            Self::Repairs { id } => (&REPAIRS, id.as_ref(), None),
            Self::Attach => (&ATTACH, None, None),
            Self::Drills { id, run } => (&DRILLS, id.as_ref(), run.as_ref()),
        }
    }
}

impl Page {
    pub(super) fn open_fragment(&mut self, fragment: &str) -> Vec<Cmd> {
        if let Some(encoded) = fragment.strip_prefix(progress_transfer::LINK) {
            return self.import_progress(encoded);
        }
        self.navigate(match Route::from_fragment(fragment) {
            // An embedded page skips the start story, and never shows a live cluster.
            Route::Start | Route::Attach if self.settings.embedded => Route::Lab { run: None },
            route => route,
        })
    }

    pub(super) fn navigate(&mut self, route: Route) -> Vec<Cmd> {
        if self.route.is_lesson() {
            self.run.scripted_actions = self.run.sim.world().operations().len();
        }
        if route == Route::Attach || self.route == Route::Attach {
            // The selection refers to a node of another cluster.
            (self.run.selected, self.run.observer, self.run.tool) = (None, None, Tool::None);
        }
        if matches!(self.route, Route::Drills { .. }) {
            self.playback = Playback { clock_us: self.playback.clock_us, ..Playback::default() };
        }
        self.drills.on_navigate(&route);
        self.reset_console();
        self.route = route.clone();
        let mut cmds = route.load(self.settings.lang);
        match route {
            Route::Start => {
                // The start story restarts on every visit.
                self.lesson = LessonState::default();
                self.playback.playing = true;
            }
            Route::Map | Route::Situations { .. } => {}
            // Nobody sees the stage, and a long log is not drawn ten times a second.
            Route::Explain | Route::Repairs { .. } | Route::Figure { .. } => {
                self.playback.playing = false;
            }
            Route::Drills { .. } => (self.playback.playing, self.lesson.transition) = (false, None),
            Route::Attach => {
                self.playback.playing = false;
                cmds.extend(self.attached.start_polling());
            }
            Route::Lab { run: None } => {
                // The run on the stage continues, whichever screen it came from.
                if core::mem::take(&mut self.run.is_from_drill) {
                    self.notice = Some(Notice::FromDrill);
                }
                self.lesson.transition = None;
                self.run.observer = None;
                // A situation stays paused, so that its description can be read first.
                self.playback.playing =
                    self.run.situation.is_none() && !self.settings.is_projected();
            }
            Route::Lab { run: Some(run) } => self.open_link(&run),
            Route::Lesson { id, at } => {
                if self.lesson.player.as_ref().is_some_and(|player| player.lesson().id == id) {
                    self.load_stop();
                    return at.map_or_else(Vec::new, |at| self.open_position(&at));
                }
                self.lesson = LessonState::default();
                self.playback.playing = false;
            }
        }
        self.update_staging();
        self.refresh();
        cmds
    }

    /// Imports progress, and shows the course map.
    pub(super) fn import_progress(&mut self, encoded: &str) -> Vec<Cmd> {
        // An open lesson would overwrite the import with its older progress.
        self.lesson = LessonState::default();
        let unpack = Cmd::TransferProgress(ProgressTransfer::Import(encoded.into()));
        let mut cmds = vec![unpack, Cmd::ReplaceFragment(Route::Map.fragment())];
        cmds.extend(self.navigate(Route::Map));
        cmds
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
            ("#/situations", Route::Situations { id: None, filter: None }),
            (
                "#/situations/03-dead",
                Route::Situations { id: Some("03-dead".into()), filter: None },
            ),
            ("#/learn/09", Route::Lesson { id: "09".into(), at: None }),
            ("#/learn/09?at=votes", Route::Lesson { id: "09".into(), at: Some("votes".into()) }),
        ];
        for (fragment, route) in routes {
            assert_eq!(Route::from_fragment(fragment), route);
            assert_eq!(route.fragment(), fragment);
        }
        let by_folder = Route::from_fragment("#/learn/09-failover");
        assert_eq!(by_folder, Route::Lesson { id: "09".into(), at: None });
        for other in ["", "#", "#/nowhere", "#/learn/../x", "#/lab/x"] {
            assert_eq!(Route::from_fragment(other), Route::Start, "{other}");
        }
    }

    /// No row may parse to another kind of screen, or be shadowed by an earlier row.
    #[test]
    fn each_row_is_reached_by_its_address() {
        for info in ROUTES {
            let reached =
                ["", "/09"].map(|name| Route::from_fragment(&format!("#/{}{name}", info.path)));
            assert!(reached.iter().any(|route| route.id() == info.id), "{}", info.id);
        }
    }

    #[test]
    fn a_query_is_read_by_name() {
        let query = Query("?profile=projector&lang=zh");
        assert_eq!(query.value("lang"), Some("zh"));
        assert_eq!(query.value("theme"), None);
    }
}
