//! The `redis` table, through which scripts call the server.
//!
//! Spec: Redis 7.0 documentation, "Redis Lua API reference", "The redis object".

use std::{cell::RefCell, rc::Rc};

use mlua::{BorrowedBytes, Lua, MultiValue, Table, Value};
use slotscope_core::{
    io::Level,
    server::{
        resp::Protocol,
        script::{ScriptHost, Sha},
    },
};

use super::{
    HostRequest, RunState, convert,
    failure::{Counted, ScriptError, first_arg},
    function, number,
};

/// The Redis version that scripts see.
const VERSION: (&str, u32) = ("7.0.15", 0x0007_000F);

/// The node, for as long as a script runs.
pub(super) type Host<'h> = RefCell<&'h mut dyn ScriptHost>;

/// One argument of a command.
enum Arg<'v> {
    Text(BorrowedBytes<'v>),
    Number(String),
}

/// Converts Lua values to command arguments. The error is the reply text.
fn command_args(args: &MultiValue) -> Result<Vec<Arg<'_>>, &'static str> {
    if args.is_empty() {
        return Err("ERR Please specify at least one argument for this redis lib call");
    }
    args.iter()
        .map(|arg| match arg {
            Value::String(text) => Some(Arg::Text(text.as_bytes())),
            other => number::as_argument(other).map(Arg::Number),
        })
        .collect::<Option<_>>()
        .ok_or("ERR Lua redis lib command arguments must be strings or integers")
}

fn slices<'w>(command: &'w [Arg<'_>]) -> Vec<&'w [u8]> {
    command
        .iter()
        .map(|arg| match arg {
            Arg::Text(bytes) => bytes,
            Arg::Number(text) => text.as_bytes(),
        })
        .collect()
}

/// `redis.call(command, arg...)`, and `redis.pcall`, which returns an error instead of raising it.
pub(super) fn call(
    lua: &Lua,
    run: &Rc<RunState>,
    host: &Host<'_>,
    args: &MultiValue,
    raises: bool,
) -> mlua::Result<Value> {
    let error = match command_args(args) {
        Err(text) => ScriptError::Command(text.into(), Counted::No),
        Ok(command) => {
            let mut host = host.try_borrow_mut().map_err(|_| {
                ScriptError::command("ERR redis.call is not for functions that a command runs")
            })?;
            let result = match host.call(&slices(&command), run.protocol.get()) {
                Err(text) => Err(ScriptError::Command(text.into_bytes(), Counted::Yes)),
                Ok(reply) => match reply.strip_prefix(b"-") {
                    Some(text) if raises => {
                        Err(ScriptError::Command(convert::with_error_code(text), Counted::Yes))
                    }
                    _ => Ok(convert::to_lua(lua, reply)?),
                },
            };
            match result {
                Ok(value) => return Ok(value),
                Err(error) => error,
            }
        }
    };
    if raises { Err(mlua::Error::external(error)) } else { error.to_lua(lua) }
}

/// `redis.acl_check_cmd(command, arg...)`
pub(super) fn acl_check_cmd(host: &Host<'_>, args: &MultiValue) -> mlua::Result<bool> {
    let command = command_args(args).map_err(ScriptError::command)?;
    let result = host.borrow_mut().may(&slices(&command));
    result
        .ok_or_else(|| ScriptError::command("ERR Invalid command passed to redis.acl_check_cmd()"))
}

/// `redis.log(level, text...)`
pub(super) fn log(lua: &Lua, host: &Host<'_>, args: &MultiValue) -> mlua::Result<()> {
    if args.len() < 2 {
        return Err(ScriptError::command("ERR redis.log() requires two arguments or more."));
    }
    let Some(level) = number::coerce(&first_arg(args)) else {
        return Err(ScriptError::command("ERR First argument must be a number (log level)."));
    };
    let level = match number::truncate(level) {
        0 => Level::Debug,
        1 => Level::Verbose,
        2 => Level::Notice,
        3 => Level::Warning,
        _ => return Err(ScriptError::command("ERR Invalid debug level.")),
    };
    let mut line = Vec::new();
    for (at, arg) in args.iter().skip(1).enumerate() {
        let is_text = matches!(arg, Value::String(_) | Value::Integer(_) | Value::Number(_));
        if is_text && let Some(text) = lua.coerce_string(arg.clone())? {
            if at > 0 {
                line.push(b' ');
            }
            line.extend_from_slice(&text.as_bytes());
        }
    }
    host.borrow_mut().log(level, &line);
    Ok(())
}

/// Builds the table with the fields that are the same for every run.
pub(super) fn table(lua: &Lua, run: &Rc<RunState>) -> mlua::Result<Table> {
    let redis = lua.create_table()?;
    for (name, value) in [
        ("LOG_DEBUG", 0),
        ("LOG_VERBOSE", 1),
        ("LOG_NOTICE", 2),
        ("LOG_WARNING", 3),
        ("REPL_NONE", 0),
        ("REPL_AOF", 1),
        ("REPL_SLAVE", 2),
        ("REPL_REPLICA", 2),
        ("REPL_ALL", 3),
        ("REDIS_VERSION_NUM", VERSION.1),
    ] {
        redis.raw_set(name, value)?;
    }
    redis.raw_set("REDIS_VERSION", VERSION.0)?;
    redis.raw_set("error_reply", function(lua, error_reply)?)?;
    redis.raw_set("status_reply", function(lua, status_reply)?)?;
    redis.raw_set("sha1hex", function(lua, sha1hex)?)?;
    for (name, request) in [("log", HostRequest::Log), ("acl_check_cmd", HostRequest::AclCheck)] {
        let run = Rc::clone(run);
        let forward = lua.create_function(move |_, args: MultiValue| {
            run.call_host::<MultiValue>(request, args)
        })?;
        redis.raw_set(name, forward)?;
    }
    redis.raw_set("set_repl", function(lua, set_repl)?)?;
    redis.raw_set("replicate_commands", lua.create_function(|_, _: MultiValue| Ok(true))?)?;
    redis.raw_set("breakpoint", lua.create_function(|_, _: MultiValue| Ok(false))?)?;
    redis.raw_set("debug", lua.create_function(|_, _: MultiValue| Ok(()))?)?;
    let run = Rc::clone(run);
    redis.raw_set(
        "setresp",
        lua.create_function(move |_, args: MultiValue| {
            if args.len() != 1 {
                return Err(ScriptError::command("ERR redis.setresp() requires one argument."));
            }
            match number::truncate(number::coerce(&first_arg(&args)).unwrap_or(0.0)) {
                2 => run.protocol.set(Protocol::Resp2),
                3 => run.protocol.set(Protocol::Resp3),
                _ => return Err(ScriptError::command("ERR RESP version must be 2 or 3.")),
            }
            Ok(())
        })?,
    )?;
    Ok(redis)
}

/// The argument of a function that takes exactly one string.
fn single_string(args: &MultiValue) -> Option<mlua::String> {
    match (args.len(), args.front()) {
        (1, Some(Value::String(text))) => Some(text.clone()),
        _ => None,
    }
}

const WRONG_ARGUMENTS: &str = "ERR wrong number or type of arguments";

fn error_reply(lua: &Lua, args: &MultiValue) -> mlua::Result<Value> {
    let raised = match single_string(args) {
        Some(text) => {
            let bytes = text.as_bytes();
            let bytes = bytes.strip_prefix(b"-").unwrap_or(&bytes);
            ScriptError::Command(convert::with_error_code(bytes), Counted::No)
        }
        None => ScriptError::Command(WRONG_ARGUMENTS.into(), Counted::No),
    };
    raised.to_lua(lua)
}

fn status_reply(lua: &Lua, args: &MultiValue) -> mlua::Result<Value> {
    let Some(text) = single_string(args) else {
        return ScriptError::Command(WRONG_ARGUMENTS.into(), Counted::No).to_lua(lua);
    };
    let table = lua.create_table()?;
    table.raw_set("ok", text)?;
    Ok(Value::Table(table))
}

fn sha1hex(lua: &Lua, args: &MultiValue) -> mlua::Result<String> {
    if args.len() != 1 {
        return Err(ScriptError::command("ERR wrong number of arguments"));
    }
    let text = match first_arg(args) {
        value @ (Value::String(_) | Value::Integer(_) | Value::Number(_)) => {
            lua.coerce_string(value)?
        }
        _ => None,
    };
    Ok(Sha::of(&text.map(|text| text.as_bytes().to_vec()).unwrap_or_default()).to_string())
}

fn set_repl(_: &Lua, args: &MultiValue) -> mlua::Result<()> {
    if args.len() != 1 {
        return Err(ScriptError::command("ERR redis.set_repl() requires two arguments."));
    }
    let flags = number::truncate(number::coerce(&first_arg(args)).unwrap_or(0.0));
    if !(0..=3).contains(&flags) {
        return Err(ScriptError::command(
            "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.",
        ));
    }
    Ok(())
}
