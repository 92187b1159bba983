//! Detects masters that need precautions in `fix`: Redis 8 hides keys, and Valkey finishes imports
//! by itself.

use super::{
    conversation::{Conversation, TaskResult},
    hidden_keys,
    options::Options,
    survey::Survey,
};
use crate::client::Value;

/// Earlier major versions of Redis show all keys. So does Valkey, whose `redis_version` is 7.2.
const FIRST_HIDING_VERSION: u32 = 8;

/// Queries each master's version, and records the needed precautions in the survey.
pub(super) fn detect(
    io: &mut Conversation<'_>,
    options: &Options,
    survey: &mut Survey,
) -> TaskResult<()> {
    if options.is_simulated {
        return Ok(());
    }
    for member in survey.members.iter_mut().filter(|member| member.is_master()) {
        let info = io.query(member.addr(), &["INFO", "server"])?.and_then(Value::as_str);
        let major = info.and_then(major_version);
        // The precautions are harmless on any server, so a server of unknown version gets both.
        member.finishes_imports =
            major.is_none() || info.is_some_and(|info| info.contains("valkey_version:"));
        member.hides_keys = major.is_none_or(|major| major >= FIRST_HIDING_VERSION)
            && hidden_keys::exist(io, member.addr())?;
    }
    Ok(())
}

fn major_version(info: &str) -> Option<u32> {
    let version = info.lines().find_map(|line| line.strip_prefix("redis_version:"))?;
    version.split('.').next()?.parse().ok()
}
