//! Converts between runs of drills and URL fragments such as `#/drills/08?run=…`.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    drill::{DecodedRecording, Folder, Recording, Source, Variant},
};

use super::DrillError;

/// Takes the place of a drill's number when the drill is made from the reader's pasted cluster.
pub const PASTED_OUTAGE_ID: &str = "own";

/// The variable parts of a fragment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillAddress {
    /// The number of a drill, or [`PASTED_OUTAGE_ID`]; `None` for the list of drills.
    pub id: Option<String>,
    /// An encoded [`Recording`].
    pub run: Option<String>,
}

impl From<&Recording> for DrillAddress {
    fn from(recording: &Recording) -> Self {
        Self { id: Some(drill_id(&recording.source)), run: Some(recording.encode()) }
    }
}

/// The fragment of a run that has no steps yet.
#[must_use]
pub fn new_run_fragment(source: Source, variant: Variant) -> String {
    fragment(&new_run(source, variant))
}

pub(super) fn fragment(recording: &Recording) -> String {
    format!("#/drills/{}?run={}", drill_id(&recording.source), recording.encode())
}

pub(super) fn drill_id(source: &Source) -> String {
    match source {
        Source::Folder(id) => Folder { id: id.clone(), files: Vec::new() }.number().into(),
        Source::Pasted(_) => PASTED_OUTAGE_ID.into(),
    }
}

/// Returns the recording, and whether it is complete.
pub(super) fn decode(run: &str, lang: Lang) -> Result<(Recording, bool), DrillError> {
    match Recording::decode(run) {
        DecodedRecording::Complete(recording) => Ok((recording, true)),
        DecodedRecording::Partial(recording) => Ok((recording, false)),
        DecodedRecording::NewerVersion => Err(DrillError::NewerLink(lang)),
        DecodedRecording::Damaged => Err(DrillError::DamagedLink(lang)),
    }
}

/// A new run of the named drill, with its default cause and ports.
pub(super) fn first_run(name: &str, lang: Lang) -> Result<Recording, DrillError> {
    let folder = Folder::find(name).ok_or_else(|| DrillError::UnknownDrill(lang, name.into()))?;
    Ok(new_run(Source::Folder(folder.id), Variant::default()))
}

const fn new_run(source: Source, variant: Variant) -> Recording {
    Recording { source, variant, steps: Vec::new(), is_done: false }
}
