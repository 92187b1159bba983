//! The `bit` library: 32-bit operations.
//!
//! Spec: Lua BitOp 1.0, "API Functions".

use mlua::{Lua, MultiValue, Table, Value};

use super::{
    failure::ScriptError,
    function,
    number::{coerce, low_bits},
};

/// The library.
pub(super) fn table(lua: &Lua) -> mlua::Result<Table> {
    let bit = lua.create_table()?;
    add_unary(lua, &bit, "tobit", |n| n)?;
    add_unary(lua, &bit, "bnot", |n| !n)?;
    add_unary(lua, &bit, "bswap", u32::swap_bytes)?;
    add_variadic(lua, &bit, "band", |a, b| a & b)?;
    add_variadic(lua, &bit, "bor", |a, b| a | b)?;
    add_variadic(lua, &bit, "bxor", |a, b| a ^ b)?;
    add_shift(lua, &bit, "lshift", |n, by| n << by)?;
    add_shift(lua, &bit, "rshift", |n, by| n >> by)?;
    add_shift(lua, &bit, "arshift", |n, by| (n.cast_signed() >> by).cast_unsigned())?;
    add_shift(lua, &bit, "rol", u32::rotate_left)?;
    add_shift(lua, &bit, "ror", u32::rotate_right)?;
    bit.raw_set("tohex", function(lua, tohex)?)?;
    Ok(bit)
}

/// Converts an argument to 32 bits.
fn bits_arg(lua: &Lua, args: &MultiValue, index: usize, name: &str) -> mlua::Result<u32> {
    args.get(index).and_then(coerce).map(low_bits).ok_or_else(|| {
        let got = args.get(index).map_or("no value", Value::type_name);
        ScriptError::argument(lua, index + 1, name, &format!("number expected, got {got}"))
    })
}

fn add_unary(lua: &Lua, bit: &Table, name: &'static str, op: fn(u32) -> u32) -> mlua::Result<()> {
    let function = lua.create_function(move |lua, args: MultiValue| {
        Ok(f64::from(op(bits_arg(lua, &args, 0, name)?).cast_signed()))
    })?;
    bit.raw_set(name, function)
}

fn add_shift(
    lua: &Lua,
    bit: &Table,
    name: &'static str,
    op: fn(u32, u32) -> u32,
) -> mlua::Result<()> {
    let function = lua.create_function(move |lua, args: MultiValue| {
        let (n, by) = (bits_arg(lua, &args, 0, name)?, bits_arg(lua, &args, 1, name)? & 31);
        Ok(f64::from(op(n, by).cast_signed()))
    })?;
    bit.raw_set(name, function)
}

fn add_variadic(
    lua: &Lua,
    bit: &Table,
    name: &'static str,
    op: fn(u32, u32) -> u32,
) -> mlua::Result<()> {
    let function = lua.create_function(move |lua, args: MultiValue| {
        let first = bits_arg(lua, &args, 0, name)?;
        let rest = 1..args.len();
        let result = rest.into_iter().try_fold(first, |result, index| {
            Ok::<u32, mlua::Error>(op(result, bits_arg(lua, &args, index, name)?))
        })?;
        Ok(f64::from(result.cast_signed()))
    })?;
    bit.raw_set(name, function)
}

/// `bit.tohex(n, digits)`. A negative `digits` selects upper case.
fn tohex(lua: &Lua, args: &MultiValue) -> mlua::Result<String> {
    let n = bits_arg(lua, args, 0, "tohex")?;
    let wanted = match args.len() {
        0 | 1 => 8,
        _ => bits_arg(lua, args, 1, "tohex")?.cast_signed(),
    };
    let digits = usize::try_from(wanted.unsigned_abs().min(8)).unwrap_or(8);
    let text = if wanted < 0 { format!("{n:08X}") } else { format!("{n:08x}") };
    Ok(text[8 - digits..].to_owned())
}
