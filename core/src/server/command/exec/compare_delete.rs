//! Deletes a key only if it has a given value: `DELEX` of Redis 8.4 and `DELIFEQ` of Valkey 9.0.
//!
//! Both are propagated as DEL, so replicas need not know them.

use super::{WRONG_TYPE, expire_if_needed, is_keyword};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate, error_text::reply_wrong_arity},
        handlers::notify,
        store::Value,
    },
};

/// `DELEX key [IFEQ value]`
///
/// Differs from Redis: there is no IFNE, IFDEQ or IFDNE.
pub(in crate::server::command) fn delex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let condition = match *call.args {
        [_, _] => None,
        [_, _, keyword, expected] => Some((keyword, expected)),
        _ => return reply_wrong_arity(call.command, call.reply),
    };
    delete_if(ctx, call, |value| match (value, condition) {
        (_, None) => Ok(true),
        (Value::Str(text), Some((keyword, expected))) if is_keyword(keyword, "IFEQ") => {
            Ok(text.equals(expected))
        }
        (Value::Str(_), Some(_)) => Err("ERR Invalid condition. Slotscope supports only IFEQ"),
        (_, Some(_)) => Err("ERR Key should be of string type if conditions are specified"),
    });
}

/// `DELIFEQ key value`
pub(in crate::server::command) fn delifeq(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let expected = call.arg(2);
    delete_if(ctx, call, |value| {
        let Value::Str(text) = value else { return Err(WRONG_TYPE) };
        Ok(text.equals(expected))
    });
}

/// Deletes the key if it exists and meets `condition`, whose error becomes the reply.
fn delete_if(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    condition: impl FnOnce(&Value) -> Result<bool, &'static str>,
) {
    let key = call.arg(1);
    let slot = expire_if_needed(ctx, call, key);
    match ctx.state.store.get(slot, key, call.expiry_clock(ctx)).map_or(Ok(false), condition) {
        Ok(true) => {
            ctx.state.store.remove(slot, key);
            notify::event(ctx, event::GENERIC, "del", key);
            call.propagate = Propagate::rewrite(&[b"DEL", key]);
            call.reply.integer(1);
        }
        Ok(false) => call.reply.integer(0),
        Err(error) => call.reply.error(error),
    }
}
