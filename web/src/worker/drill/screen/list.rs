//! The list of drills, with the reader's results and the drill of the month.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    drill::{Drill, Folder, Source, Variant, Verdict, monthly_drill},
};

use crate::worker::drill::{
    DrillError, Environment, new_run_fragment, progress::SavedProgress, report::DrillSummary,
};

/// The list of drills.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillList {
    /// All drills, by number.
    pub drills: Vec<ListedDrill>,
    /// The drill of the month.
    pub monthly: Option<MonthlyDrill>,
    /// The last run that the reader left unfinished.
    pub unfinished: Option<UnfinishedRun>,
    /// Why the list is shown instead of the drill in the URL.
    pub error: Option<DrillError>,
}

/// A drill with the reader's result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedDrill {
    /// The drill.
    pub summary: DrillSummary,
    /// The best verdict so far.
    pub best: Option<Verdict>,
    /// The URL fragment of a new run.
    pub fragment: String,
}

/// A variant of a drill that is the same for all readers in one month.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MonthlyDrill {
    /// For example `2026-01`.
    pub month: String,
    /// Who raised the alert.
    pub from: String,
    /// The alert.
    pub alert: String,
    /// The URL fragment of a new run.
    pub fragment: String,
}

/// A run that can be resumed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnfinishedRun {
    /// The number of its drill.
    pub number: String,
    /// Its URL fragment.
    pub fragment: String,
}

impl DrillList {
    pub(crate) fn new(environment: &Environment, lang: Lang, error: Option<DrillError>) -> Self {
        let progress = SavedProgress(&environment.progress);
        let load = |folder| ListedDrill::load(folder, progress, lang);
        Self {
            drills: Folder::built_in().into_iter().filter_map(load).collect(),
            monthly: MonthlyDrill::load(environment.year_month, lang),
            unfinished: progress.unfinished().map(|(number, run)| UnfinishedRun {
                number: number.into(),
                fragment: format!("#/drills/{number}?run={run}"),
            }),
            error,
        }
    }
}

impl ListedDrill {
    fn load(folder: Folder, progress: SavedProgress<'_>, lang: Lang) -> Option<Self> {
        let summary = DrillSummary::load(&folder, lang)?;
        let (best, times_played) = progress.best(&summary.number).unzip();
        // Each further attempt has its servers on other ports, and may have another cause.
        let fragment = match times_played {
            Some(seed) => {
                let variant = Variant::for_seed(&folder, seed);
                new_run_fragment(Source::Folder(folder.id), variant)
            }
            None => format!("#/drills/{}", summary.number),
        };
        Some(Self { summary, best, fragment })
    }
}

impl MonthlyDrill {
    fn load((year, month): (u16, u8), lang: Lang) -> Option<Self> {
        let (folder, variant) = monthly_drill(year, month)?;
        let Drill { source, story, .. } = Drill::load(&folder, &variant, lang).ok()?;
        Some(Self {
            month: format!("{year}-{month:02}"),
            from: story.sender,
            alert: story.alert,
            fragment: new_run_fragment(source, variant),
        })
    }
}
