//! Counts a master's keys in a slot, including keys that it hides.
//!
//! Redis 8.8 answers `CLUSTER COUNTKEYSINSLOT` with 0 for a slot that it neither owns nor imports, and leaves
//! those keys out of `GETKEYSINSLOT`, `KEYS` and `SCAN`. These are the keys that `fix` has to find. So a master
//! that has hidden keys imports the slot for as long as it takes to count them. If the run is interrupted right
//! then, the slot is open, and the next `fix` closes it.
//!
//! Differs from Redis: its `redis-cli` believes the 0, closes the slot and leaves the keys behind.

use alloc::string::ToString as _;

use super::{
    conversation::{Conversation, TaskResult},
    fix::count_keys,
    move_slot::NOT_A_MASTER,
    survey::Member,
};
use crate::{client::Value, endpoint::Addr};

/// The number of keys that DBSIZE counts and no slot shows. It is a script so that no write comes in between.
const COUNT_HIDDEN: &str = "local hidden = redis.call('DBSIZE') \
    for slot = 0, 16383 do hidden = hidden - redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot) end \
    return hidden";

/// Whether a master has hidden keys. Each SETSLOT rewrites `nodes.conf`, so [`count`] avoids it for
/// masters without any.
///
/// If the check fails, for example because scripts are forbidden, the master is assumed to have
/// some.
pub(super) fn exist(io: &mut Conversation<'_>, master: Addr) -> TaskResult<bool> {
    Ok(io.query(master, &["EVAL_RO", COUNT_HIDDEN, "0"])? != Some(&Value::Integer(0)))
}

/// The number of keys of `slot` on a master, hidden ones included.
pub(super) fn count(io: &mut Conversation<'_>, member: &Member, slot: u16) -> TaskResult<i64> {
    let addr = member.addr();
    let imports = member.importing.iter().any(|(open, _)| *open == slot);
    if !member.hides_keys || member.owns(slot) || imports {
        return count_keys(io, addr, slot);
    }
    let number = slot.to_string();
    // The source may be any master that it knows, and it always knows itself.
    let reply = io.query(addr, &["CLUSTER", "SETSLOT", &number, "IMPORTING", &member.id])?;
    match reply.and_then(Value::as_str) {
        Some("OK") => {}
        // It gave its last slot away earlier in this run.
        Some(NOT_A_MASTER) => return Ok(0),
        error => return io.fail_node(addr, error.unwrap_or("no answer")),
    }
    let keys = count_keys(io, addr, slot)?;
    io.execute(addr, &["CLUSTER", "SETSLOT", &number, "STABLE"])?;
    Ok(keys)
}
