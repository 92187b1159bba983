//! The pages that an answer can link to.

use std::{collections::BTreeMap, fs, path::Path};

use serde::Deserialize;

use super::{
    error::{AnswerError, Cause, FileErrors},
    plan::AnswerPlan,
};
use crate::answer::model::page_path;

#[derive(Debug)]
pub(super) struct LinkTargets {
    /// The address of each answer, by slug.
    paths: BTreeMap<String, String>,
    /// Links to settings are checked only if this list has been read.
    settings: Option<Vec<Setting>>,
}

#[derive(Deserialize)]
struct SettingsFile {
    settings: Vec<Setting>,
}

#[derive(Debug, Deserialize)]
struct Setting {
    name: String,
}

impl LinkTargets {
    /// Lists the answers in `dir`. Errors in their files are reported when they are loaded.
    pub(super) fn scan(dir: &Path, errors: &mut Vec<AnswerError>) -> Self {
        let entries = fs::read_dir(dir).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let mut paths = BTreeMap::new();
        for entry in FileErrors::new(dir, errors).ok(0, entries).unwrap_or_default() {
            let slug = entry.file_name().to_string_lossy().into_owned();
            if entry.path().is_dir() && !slug.starts_with('.') {
                let ignored = &mut Vec::new();
                let mut file = FileErrors::new(&entry.path().join("plan.txt"), ignored);
                let plan = AnswerPlan::parse(&file.read().unwrap_or_default(), &mut file);
                paths.insert(slug.clone(), page_path(&slug, plan.header.error.is_some()));
            }
        }
        Self { paths, settings: None }
    }

    pub(super) fn read_settings(&mut self, file: &mut FileErrors<'_>) {
        let parsed = file.read().and_then(|text| file.ok(0, toml::from_str::<SettingsFile>(&text)));
        self.settings = parsed.map(|parsed| parsed.settings);
    }

    pub(super) fn slugs(&self) -> impl Iterator<Item = &str> {
        self.paths.keys().map(String::as_str)
    }

    pub(super) fn answer_path(&self, slug: &str) -> Result<String, Cause> {
        self.paths.get(slug).cloned().ok_or_else(|| Cause::Unknown("answer", slug.into()))
    }

    /// Turns the target of a Markdown link into an address.
    pub(super) fn resolve(&self, target: &str) -> Result<String, Cause> {
        match target.split_once(':') {
            Some(("answer", slug)) => self.answer_path(slug),
            Some(("setting", name)) => match &self.settings {
                Some(known) if known.iter().all(|setting| setting.name != name) => {
                    Err(Cause::Unknown("setting", name.into()))
                }
                _ => Ok(format!("settings/#{name}")),
            },
            Some(("https", _)) => Ok(target.into()),
            // The inline parser has checked the procedure.
            None if target.starts_with("#/repairs/") => Ok(target.into()),
            _ => Err(Cause::Unknown("link target", target.into())),
        }
    }
}
