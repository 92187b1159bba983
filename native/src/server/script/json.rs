//! The library `cjson`: JSON from tables and back.
//!
//! A non-empty table whose keys are all positive integers is an array. Any other table is an
//! object. `null` is a distinct value. Strings are arbitrary bytes, which rules out the usual JSON
//! crates: they require UTF-8.
//!
//! Spec: Lua CJSON 2.1.0 manual; RFC 8259.

mod decode;
mod encode;

use std::{cell::Cell, rc::Rc};

use mlua::{Lua, MultiValue, Table, Value};

use super::{
    failure::ScriptError,
    number::{coerce, truncate},
};

/// The nesting limit, whatever a script configures. Each level uses Lua references and stack.
const DEPTH_MAX: i64 = 1000;

/// Settings that scripts can change. As in Redis, they persist until SCRIPT FLUSH.
#[derive(Clone, Copy, Debug)]
struct Settings {
    /// Encode excessively sparse arrays as objects, instead of failing.
    converts_sparse: bool,
    /// An array is excessively sparse if its length exceeds its element count times this. 0
    /// disables the check.
    sparse_ratio: i64,
    /// Arrays up to this length are never excessively sparse.
    sparse_safe: i64,
    /// The nesting limit for encoding.
    encode_depth: i64,
    /// The nesting limit for decoding.
    decode_depth: i64,
    /// How to encode NaN and infinity.
    encode_invalid: Invalid,
    /// Whether to accept hexadecimal numbers, infinity and NaN.
    decodes_invalid: bool,
    /// Significant digits.
    precision: i64,
}

/// How to encode numbers that JSON cannot represent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Invalid {
    Refused,
    Written,
    Null,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            converts_sparse: false,
            sparse_ratio: 2,
            sparse_safe: 10,
            encode_depth: 1000,
            decode_depth: 1000,
            encode_invalid: Invalid::Refused,
            decodes_invalid: true,
            precision: 14,
        }
    }
}

/// The library.
pub(super) fn table(lua: &Lua) -> mlua::Result<Table> {
    let json = lua.create_table()?;
    let settings = Rc::new(Cell::new(Settings::default()));
    json.raw_set("_NAME", "cjson")?;
    json.raw_set("_VERSION", "2.1.0")?;
    json.raw_set("null", Value::NULL)?;
    let shared = Rc::clone(&settings);
    let encode = lua.create_function(move |lua, args: MultiValue| {
        if args.len() != 1 {
            return Err(ScriptError::argument(lua, 1, "encode", "expected 1 argument"));
        }
        let text = encode::encode(lua, &args[0], shared.get())?;
        lua.create_string(text)
    })?;
    json.raw_set("encode", encode)?;
    let shared = Rc::clone(&settings);
    let decode = lua.create_function(move |lua, args: MultiValue| {
        if args.len() != 1 {
            return Err(ScriptError::argument(lua, 1, "decode", "expected 1 argument"));
        }
        let text = match &args[0] {
            value @ (Value::String(_) | Value::Integer(_) | Value::Number(_)) => {
                lua.coerce_string(value.clone())?
            }
            _ => None,
        };
        let Some(text) = text else {
            let reason = format!("string expected, got {}", args[0].type_name());
            return Err(ScriptError::argument(lua, 1, "decode", &reason));
        };
        decode::decode(lua, &text.as_bytes(), shared.get())
    })?;
    json.raw_set("decode", decode)?;
    json.raw_set("new", lua.create_function(|lua, _: MultiValue| table(lua))?)?;
    add_settings(lua, &json, &settings)?;
    Ok(json)
}

fn add_settings(lua: &Lua, json: &Table, settings: &Rc<Cell<Settings>>) -> mlua::Result<()> {
    add_integer_setting(lua, json, settings, "encode_max_depth", i64::from(i32::MAX), |m| {
        &mut m.encode_depth
    })?;
    add_integer_setting(lua, json, settings, "decode_max_depth", i64::from(i32::MAX), |m| {
        &mut m.decode_depth
    })?;
    add_integer_setting(lua, json, settings, "encode_number_precision", 14, |m| &mut m.precision)?;
    json.raw_set(
        "encode_keep_buffer",
        lua.create_function(|_, args: MultiValue| {
            Ok(args.front().is_none_or(|value| *value != Value::Boolean(false)))
        })?,
    )?;
    let shared = Rc::clone(settings);
    json.raw_set(
        "encode_invalid_numbers",
        lua.create_function(move |_, args: MultiValue| {
            let mut current = shared.get();
            match args.front() {
                Some(Value::Boolean(false)) => current.encode_invalid = Invalid::Refused,
                Some(Value::Boolean(true)) => current.encode_invalid = Invalid::Written,
                Some(Value::String(_)) => current.encode_invalid = Invalid::Null,
                _ => {}
            }
            shared.set(current);
            Ok(current.encode_invalid != Invalid::Refused)
        })?,
    )?;
    let shared = Rc::clone(settings);
    json.raw_set(
        "decode_invalid_numbers",
        lua.create_function(move |_, args: MultiValue| {
            let mut current = shared.get();
            if let Some(Value::Boolean(value)) = args.front() {
                current.decodes_invalid = *value;
            }
            shared.set(current);
            Ok(current.decodes_invalid)
        })?,
    )?;
    let shared = Rc::clone(settings);
    json.raw_set(
        "encode_sparse_array",
        lua.create_function(move |_, args: MultiValue| {
            let mut current = shared.get();
            if let Some(Value::Boolean(value)) = args.front() {
                current.converts_sparse = *value;
            }
            let at = |at: usize| args.get(at).and_then(coerce).map(truncate);
            current.sparse_ratio = at(1).unwrap_or(current.sparse_ratio);
            current.sparse_safe = at(2).unwrap_or(current.sparse_safe);
            shared.set(current);
            Ok((current.converts_sparse, current.sparse_ratio, current.sparse_safe))
        })?,
    )
}

/// Adds a function that sets and returns an integer setting in `1..=max`.
fn add_integer_setting(
    lua: &Lua,
    json: &Table,
    settings: &Rc<Cell<Settings>>,
    name: &'static str,
    max: i64,
    field: fn(&mut Settings) -> &mut i64,
) -> mlua::Result<()> {
    let shared = Rc::clone(settings);
    let function = lua.create_function(move |lua, args: MultiValue| {
        let mut current = shared.get();
        if let Some(value) = args.front().filter(|value| !value.is_nil()) {
            let value = coerce(value).map_or(0, truncate);
            if !(1..=max).contains(&value) {
                let reason = format!("expected integer between 1 and {max}");
                return Err(ScriptError::argument(lua, 1, name, &reason));
            }
            *field(&mut current) = value;
            shared.set(current);
        }
        Ok(*field(&mut current))
    })?;
    json.raw_set(name, function)
}
