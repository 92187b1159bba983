//! Script errors: raising them from Rust, and converting them to replies.
//!
//! In Lua, a command error is a table with the field `err`, and a library error is a string that
//! starts with a source location. A Rust function can raise neither directly, so it raises a
//! [`ScriptError`]. Every function that catches errors (`pcall`, `xpcall`, `coroutine.resume`, the
//! message handler) converts it to the Lua form.

use std::{error::Error, fmt};

use mlua::{Lua, MultiValue, Table, Value};
use slotscope_core::server::{
    resp::ReplyBuf,
    script::{Ended, Sha},
};

use super::convert;

/// The chunk name of the prelude, which error locations skip.
pub(super) const PRELUDE_CHUNK: &str = "=redis";

/// An error on its way from Rust to Lua.
#[derive(Clone, Debug)]
pub(super) enum ScriptError {
    /// Becomes a table with `err`.
    Command(Vec<u8>, Counted),
    /// Becomes a string.
    Text(Vec<u8>),
}

/// Whether an error is in the statistics already.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Counted {
    /// The server counted it when the command failed.
    Yes,
    /// The script API raised it.
    No,
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self::Command(text, _) | Self::Text(text)) = self;
        f.write_str(&String::from_utf8_lossy(text))
    }
}

impl Error for ScriptError {}

impl ScriptError {
    /// An error of the table `redis`: a table with `err`.
    pub(super) fn command(text: &str) -> mlua::Error {
        mlua::Error::external(Self::Command(text.as_bytes().to_vec(), Counted::No))
    }

    /// A string error, prefixed with the caller's source location.
    pub(super) fn at_caller(lua: &Lua, text: impl AsRef<[u8]>) -> mlua::Error {
        let mut message = location(lua, 1).into_bytes();
        message.extend_from_slice(text.as_ref());
        mlua::Error::external(Self::Text(message))
    }

    /// A string error without a location.
    pub(super) fn without_location(text: &str) -> mlua::Error {
        mlua::Error::external(Self::Text(text.as_bytes().to_vec()))
    }

    /// Lua's standard "bad argument" error.
    pub(super) fn argument(lua: &Lua, at: usize, name: &str, reason: &str) -> mlua::Error {
        Self::at_caller(lua, format!("bad argument #{at} to '{name}' ({reason})"))
    }

    /// A client sent SCRIPT KILL.
    pub(super) fn killed() -> mlua::Error {
        Self::command("ERR Script killed by user with SCRIPT KILL...")
    }

    fn from_mlua(error: &mlua::Error) -> Self {
        match error {
            mlua::Error::CallbackError { cause, .. } => Self::from_mlua(cause),
            other => match other.downcast_ref::<Self>() {
                Some(raised) => raised.clone(),
                None => Self::Text(other.to_string().into_bytes()),
            },
        }
    }

    /// The Lua form of the error.
    pub(super) fn to_lua(&self, lua: &Lua) -> mlua::Result<Value> {
        match self {
            Self::Text(text) => lua.create_string(text).map(Value::String),
            Self::Command(text, counted) => {
                let table = lua.create_table()?;
                table.raw_set("err", lua.create_string(text)?)?;
                if *counted == Counted::Yes {
                    table.raw_set("ignore_error_stats_update", true)?;
                }
                Ok(Value::Table(table))
            }
        }
    }
}

/// `short_src:line:` of a level of the stack, as `luaL_where` writes it.
fn location(lua: &Lua, level: usize) -> String {
    lua.inspect_stack(level, |at| {
        let source = at.source().short_src.map(String::from).unwrap_or_default();
        at.current_line().map(|line| format!("{source}:{line}: "))
    })
    .flatten()
    .unwrap_or_default()
}

/// Converts an error that Rust raised to its Lua form. Other values pass through.
pub(super) fn to_lua_error(lua: &Lua, error: Value) -> mlua::Result<Value> {
    match error {
        Value::Error(error) => ScriptError::from_mlua(&error).to_lua(lua),
        other => Ok(other),
    }
}

/// Like [`to_lua_error`], but unwraps `err`: `pcall` returns command errors as strings, as it did
/// before Redis used tables.
pub(super) fn to_pcall_error(lua: &Lua, error: Value) -> mlua::Result<Value> {
    match to_lua_error(lua, error)? {
        Value::Table(table) => match table.raw_get::<Value>("err")? {
            text @ (Value::String(_) | Value::Integer(_) | Value::Number(_)) => Ok(text),
            _ => Ok(Value::Table(table)),
        },
        other => Ok(other),
    }
}

/// The message handler: adds the source and line to an uncaught error.
pub(super) fn add_location(lua: &Lua, error: Value) -> mlua::Result<Value> {
    let mut level = 1;
    let frame_at = |level| {
        lua.inspect_stack(level, |at| {
            let source = at.source();
            let name = source.source.map(String::from).unwrap_or_default();
            (source.what == "C", name, at.current_line())
        })
    };
    let mut found = frame_at(level);
    // Skip the native function that raised the error, and the prelude.
    while let Some((is_native, name, _)) = &found
        && (*is_native && level == 1 || name == PRELUDE_CHUNK)
    {
        level += 1;
        found = frame_at(level);
    }
    let table = match to_lua_error(lua, error)? {
        Value::Table(table) => table,
        other => {
            let mut text = b"ERR ".to_vec();
            text.extend_from_slice(&to_string_bytes(lua, other)?);
            let table = lua.create_table()?;
            table.raw_set("err", lua.create_string(text)?)?;
            table
        }
    };
    if let Some((_, source, line)) = found {
        table.raw_set("source", source)?;
        table.raw_set("line", line.map_or(-1, |line| i64::try_from(line).unwrap_or(-1)))?;
    }
    Ok(Value::Table(table))
}

/// `tostring`
fn to_string_bytes(lua: &Lua, value: Value) -> mlua::Result<Vec<u8>> {
    match value {
        Value::Nil => Ok(b"nil".to_vec()),
        Value::Boolean(value) => Ok(value.to_string().into_bytes()),
        other => match lua.coerce_string(other.clone())? {
            Some(text) => Ok(text.as_bytes().to_vec()),
            None => Ok(other.to_string().unwrap_or_default().into_bytes()),
        },
    }
}

/// Writes an error table as a reply. `sha` is given if the script raised the error, rather than
/// returned it.
pub(super) fn to_reply(value: &Value, sha: Option<&Sha>, reply: &mut ReplyBuf) -> Ended {
    let Value::Table(table) = value else {
        convert::error(reply, &[b"ERR Error running script: execution failure"]);
        return Ended::Plainly;
    };
    let text = field(table, "err").unwrap_or_else(|| b"ERR unknown error".to_vec());
    let location = match (sha, field(table, "source"), field(table, "line")) {
        (Some(sha), Some(source), Some(line)) => {
            let mut location = format!(" script: {sha}, on ").into_bytes();
            location.extend_from_slice(&source);
            location.push(b':');
            location.extend_from_slice(&line);
            location.push(b'.');
            location
        }
        _ => Vec::new(),
    };
    convert::error(reply, &[&text, &location]);
    match table.raw_get::<Value>("ignore_error_stats_update") {
        Ok(Value::Boolean(true)) => Ended::WithCountedError,
        _ => Ended::Plainly,
    }
}

/// A string or number field, as bytes.
fn field(table: &Table, name: &str) -> Option<Vec<u8>> {
    match table.raw_get::<Value>(name).ok()? {
        Value::String(text) => Some(text.as_bytes().to_vec()),
        number => {
            super::number::as_number(&number).map(|n| super::number::format_g(n, 14).into_bytes())
        }
    }
}

/// The first argument, or nil.
pub(super) fn first_arg(args: &MultiValue) -> Value {
    args.front().cloned().unwrap_or_default()
}
