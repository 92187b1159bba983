//! The options of the load application, with their limits and defaults.

use alloc::{
    format,
    string::{String, ToString as _},
};

use crate::sim::{OperationError, Unit, options::Limit};

pub(super) const USAGE: &str = "load start|set [rate N] [keys N] [name key:%d] [hot KEY] \
    [share N] [copies N] [cache TIME|off] [from masters|replicas|both] [big KEY|off]";

/// The names of the ordinary keys, unless a line gives others.
pub(super) const DEFAULT_NAME: &str = "key:%d";

/// At this rate, the reads of one timeout still fit into an application's queue.
const RATE: Limit = Limit::new("rate", Unit::Count, 1, 2000);
pub(super) const KEYS: Limit = Limit::new("keys", Unit::Count, 1, 20_000);
const SHARE: Limit = Limit::new("share", Unit::Count, 0, 100);
const COPIES: Limit = Limit::new("copies", Unit::Count, 1, 16);
const CACHE: Limit = Limit::new("cache", Unit::Millis, 100, 600_000);
const KEY_LEN: Limit = Limit::new("len(KEY)", Unit::Count, 1, 40);

/// Which servers get the reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum LoadSource {
    /// The master of each key.
    Masters,
    /// Its replicas in turn, if it has any.
    Replicas,
    /// The master and its replicas in turn.
    Both,
}

/// One option of the load application.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum LoadOption {
    /// Reads a second.
    Rate(u64),
    /// How many ordinary keys it reads.
    Keys(u64),
    /// Their name, with `%d` for the number.
    Name(String),
    /// The name of the hot key.
    Hot(String),
    /// The hot key's percentage of the reads.
    Share(u64),
    /// Under how many names the hot key is stored.
    Copies(u64),
    /// For how many milliseconds the hot key stays in a local cache.
    Cache(Option<u64>),
    /// Which servers get the reads.
    Source(LoadSource),
    /// A set that it reads whole, once a second.
    Big(Option<String>),
}

impl LoadOption {
    pub(super) fn parse(name: &str, value: &str) -> Result<Self, OperationError> {
        Ok(match (name, value) {
            ("rate", _) => Self::Rate(RATE.parse(value)?),
            ("keys", _) => Self::Keys(KEYS.parse(value)?),
            ("name", _) => Self::Name(value.into()),
            ("hot", _) => Self::Hot(value.into()),
            ("share", _) => Self::Share(SHARE.parse(value)?),
            ("copies", _) => Self::Copies(COPIES.parse(value)?),
            ("cache", "off") => Self::Cache(None),
            ("cache", _) => Self::Cache(Some(CACHE.parse(value)?)),
            ("from", "masters") => Self::Source(LoadSource::Masters),
            ("from", "replicas") => Self::Source(LoadSource::Replicas),
            ("from", "both") => Self::Source(LoadSource::Both),
            ("big", "off") => Self::Big(None),
            ("big", _) => Self::Big(Some(value.into())),
            _ => return Err(OperationError::Usage(USAGE)),
        })
    }

    pub(super) fn validate(&self) -> Result<(), OperationError> {
        match self {
            Self::Rate(rate) => RATE.check(*rate),
            Self::Keys(keys) => KEYS.check(*keys),
            Self::Name(name) => validate_key_name(name),
            Self::Hot(key) | Self::Big(Some(key)) => validate_key(key),
            Self::Share(share) => SHARE.check(*share),
            Self::Copies(copies) => COPIES.check(*copies),
            Self::Cache(Some(ms)) => CACHE.check(*ms),
            Self::Cache(None) | Self::Source(_) | Self::Big(None) => Ok(()),
        }
    }

    pub(super) fn to_text(&self) -> String {
        match self {
            Self::Rate(rate) => RATE.format(*rate),
            Self::Keys(keys) => KEYS.format(*keys),
            Self::Name(name) => format!("name {name}"),
            Self::Hot(key) => format!("hot {key}"),
            Self::Share(share) => SHARE.format(*share),
            Self::Copies(copies) => COPIES.format(*copies),
            Self::Cache(Some(ms)) => CACHE.format(*ms),
            Self::Cache(None) => "cache off".into(),
            Self::Source(LoadSource::Masters) => "from masters".into(),
            Self::Source(LoadSource::Replicas) => "from replicas".into(),
            Self::Source(LoadSource::Both) => "from both".into(),
            Self::Big(key) => format!("big {}", key.as_deref().unwrap_or("off")),
        }
    }
}

/// The current value of every option.
#[derive(Clone, Debug)]
pub(super) struct Settings {
    pub rate: u64,
    pub keys: u64,
    pub name: String,
    pub hot: String,
    pub share: u64,
    pub copies: u64,
    pub cache_ms: Option<u64>,
    pub source: LoadSource,
    pub big: Option<String>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            rate: 200,
            keys: 1000,
            name: DEFAULT_NAME.into(),
            hot: "sale".into(),
            share: 0,
            copies: 1,
            cache_ms: None,
            source: LoadSource::Masters,
            big: None,
        }
    }
}

impl Settings {
    pub fn apply(&mut self, option: &LoadOption) {
        match option.clone() {
            LoadOption::Rate(rate) => self.rate = rate,
            LoadOption::Keys(keys) => self.keys = keys,
            LoadOption::Name(name) => self.name = name,
            LoadOption::Hot(key) => self.hot = key,
            LoadOption::Share(share) => self.share = share,
            LoadOption::Copies(copies) => self.copies = copies,
            LoadOption::Cache(ms) => self.cache_ms = ms,
            LoadOption::Source(source) => self.source = source,
            LoadOption::Big(key) => self.big = key,
        }
    }

    pub fn copy_name(&self, copy: u64) -> String {
        if self.copies == 1 { self.hot.clone() } else { format!("{}:{copy}", self.hot) }
    }
}

pub(super) fn key_name(name: &str, number: u64) -> String {
    name.replacen("%d", &number.to_string(), 1)
}

/// Checks that a key is short, and needs no quotes in a line.
pub(super) fn validate_key(key: &str) -> Result<(), OperationError> {
    KEY_LEN.check(key.len())?;
    let is_plain = key.chars().all(|c| c.is_ascii_alphanumeric() || ":{}%._-".contains(c));
    is_plain.then_some(()).ok_or(OperationError::Usage("KEY = [A-Za-z0-9:{}%._-]+"))
}

/// Like [`validate_key`], for a name with a place for the number.
pub(super) fn validate_key_name(name: &str) -> Result<(), OperationError> {
    validate_key(name)?;
    name.contains("%d").then_some(()).ok_or(OperationError::Usage("name [PREFIX]%d[SUFFIX]"))
}
