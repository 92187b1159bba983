//! The lines that begin with `load`.

use alloc::{format, string::String, vec::Vec};
use core::mem::discriminant;

use super::{
    LoadOption,
    options::{self, DEFAULT_NAME, KEYS, validate_key, validate_key_name},
};
use crate::sim::{
    HostIdx, OperationError, Unit,
    options::{Limit, Options},
};

const USAGE: &str = "load start|set [OPTION VALUE]... | load write N | load fill N | \
    load fill-set KEY N | load cost TIME TIME | load cost off";
const FILL_USAGE: &str = "load fill N [name key:%d] [size BYTES]";

const DEFAULT_SIZE: u64 = 8;

// A fill is a single step of the simulator, so the page waits for all of it.
const SIZE: Limit = Limit::new("size", Unit::Bytes, 1, 1 << 20);
const TOTAL_SIZE: Limit = Limit::new("keys * size", Unit::Bytes, 1, 16 << 20);
const MEMBERS: Limit = Limit::new("members", Unit::Count, 1, 50_000);

const COMMAND_COST: Limit = Limit::new("command cost", Unit::Micros, 0, 100_000);
const ELEMENT_COST: Limit = Limit::new("element cost", Unit::Micros, 0, 1000);
const VALUE: Limit = Limit::new("write", Unit::Count, 0, 999_999);

/// An operation on the load. The [module](super) lists the lines.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum LoadOperation {
    /// Sets many keys at once.
    Fill {
        /// How many.
        count: u64,
        /// Their name, with `%d` for the number.
        name: String,
        /// The bytes of each value.
        size: u64,
    },
    /// Adds many members to a set at once.
    FillSet {
        /// The set.
        key: String,
        /// How many.
        members: u64,
    },
    /// Sets the time that commands take on every server.
    Cost {
        /// For each command that reads or writes data.
        command_us: u64,
        /// For each element that it returns or frees.
        element_us: u64,
    },
    /// Starts the application, with defaults for the other options.
    Start(Vec<LoadOption>),
    /// Changes these options of the running application.
    Set(Vec<LoadOption>),
    /// Makes the application set all copies of the hot key to this number.
    Write(u64),
}

impl LoadOperation {
    /// Parses the words after `load`.
    ///
    /// # Errors
    /// The line is malformed, or a number exceeds its limit.
    pub fn parse(args: &[&str], _ports: &[u16]) -> Result<Self, OperationError> {
        Ok(match *args {
            ["fill", count, ref rest @ ..] => {
                let mut options = Options::new(rest, FILL_USAGE)?;
                let name = options.text("name").unwrap_or(DEFAULT_NAME).into();
                let size = options.number(SIZE)?.unwrap_or(DEFAULT_SIZE);
                options.finish()?;
                Self::Fill { count: KEYS.parse(count)?, name, size }
            }
            ["fill-set", key, members] => {
                Self::FillSet { key: key.into(), members: MEMBERS.parse(members)? }
            }
            ["cost", "off"] => Self::Cost { command_us: 0, element_us: 0 },
            ["cost", command, element] => Self::Cost {
                command_us: COMMAND_COST.parse(command)?,
                element_us: ELEMENT_COST.parse(element)?,
            },
            ["start", ref rest @ ..] => Self::Start(parse_options(rest)?),
            ["set"] => return Err(OperationError::Usage(options::USAGE)),
            ["set", ref rest @ ..] => Self::Set(parse_options(rest)?),
            ["write", value] => Self::Write(VALUE.parse(value)?),
            _ => return Err(OperationError::Usage(USAGE)),
        })
    }

    /// Checks every value against its limit.
    ///
    /// # Errors
    /// The first value that is not allowed.
    pub fn validate(&self) -> Result<(), OperationError> {
        match self {
            Self::Fill { count, name, size } => {
                KEYS.check(*count)?;
                SIZE.check(*size)?;
                TOTAL_SIZE.check(count * size)?;
                validate_key_name(name)
            }
            Self::FillSet { key, members } => validate_key(key).and(MEMBERS.check(*members)),
            Self::Cost { command_us, element_us } => {
                COMMAND_COST.check(*command_us).and(ELEMENT_COST.check(*element_us))
            }
            Self::Start(options) | Self::Set(options) => validate_options(options),
            Self::Write(value) => VALUE.check(*value),
        }
    }

    /// The machines that this operation refers to. Keys choose the servers, so there are none.
    #[must_use]
    pub const fn hosts(&self) -> Vec<HostIdx> {
        Vec::new()
    }

    /// The whole line.
    #[must_use]
    pub fn to_line(&self, _ports: &[u16]) -> String {
        let with = |head: &str, options: &[LoadOption]| {
            options.iter().fold(String::from(head), |line, option| line + " " + &option.to_text())
        };
        match self {
            Self::Fill { count, name, size } => {
                format!("load fill {count} name {name} {}", SIZE.format(*size))
            }
            Self::FillSet { key, members } => format!("load fill-set {key} {members}"),
            Self::Cost { command_us: 0, element_us: 0 } => "load cost off".into(),
            &Self::Cost { command_us, element_us } => {
                let [command, element] = [command_us, element_us].map(|us| Unit::Micros.format(us));
                format!("load cost {command} {element}")
            }
            Self::Start(options) => with("load start", options),
            Self::Set(options) => with("load set", options),
            Self::Write(value) => format!("load write {value}"),
        }
    }
}

fn parse_options(args: &[&str]) -> Result<Vec<LoadOption>, OperationError> {
    let (pairs, []) = args.as_chunks() else { return Err(OperationError::Usage(options::USAGE)) };
    pairs.iter().map(|&[name, value]| LoadOption::parse(name, value)).collect()
}

/// Also refuses a repeated option, which bounds the length of the list.
fn validate_options(list: &[LoadOption]) -> Result<(), OperationError> {
    for (index, option) in list.iter().enumerate() {
        if list.iter().take(index).any(|earlier| discriminant(earlier) == discriminant(option)) {
            return Err(OperationError::Usage(options::USAGE));
        }
        option.validate()?;
    }
    Ok(())
}
