//! The read-only global environment of scripts.
//!
//! A script sees an empty proxy table, which forwards reads to the real table and rejects writes.
//! Each library has such a proxy too. So a script leaves no state behind, and scripts can share
//! data only through keys.
//!
//! Spec: Redis 7.0 documentation, "Redis Lua API reference", "Sandbox context and runtime
//! libraries".

use std::rc::Rc;

use mlua::{Function, Lua, LuaOptions, MultiValue, StdLib, Table, Value};

use super::{
    RunState, api, bits,
    failure::{self, ScriptError, first_arg},
    function, json, msgpack,
    number::{self, Random},
    structs,
};

/// Lua built-ins that scripts get unchanged. None of them can open files or print.
const BUILTINS: [&str; 12] = [
    "assert",
    "error",
    "gcinfo",
    "getmetatable",
    "ipairs",
    "next",
    "pairs",
    "rawequal",
    "rawget",
    "select",
    "tonumber",
    "tostring",
];
const MORE_BUILTINS: [&str; 3] = ["type", "unpack", "_VERSION"];

/// The sandbox.
#[derive(Debug)]
pub(super) struct Globals {
    /// The proxy that scripts see as `_G`.
    pub env: Table,
    /// The table behind that proxy.
    pub real: Table,
    /// All proxy tables, which must stay empty.
    proxies: Vec<Table>,
    /// The table behind the `redis` proxy.
    pub redis: Table,
    /// Lua's original `xpcall`.
    pub xpcall: Function,
    /// The message handler, which records an error's location.
    pub handler: Function,
}

/// Creates an interpreter with only the safe standard libraries.
pub(super) fn interpreter() -> mlua::Result<Lua> {
    let libraries = StdLib::STRING | StdLib::TABLE | StdLib::MATH;
    // This option keeps Lua's own `pcall` and `xpcall`. mlua's replacements would add a stack frame
    // and change error locations. Panics still abort, except for `super::is_stack_exhausted`.
    Lua::new_with(libraries, LuaOptions::new().catch_rust_panics(true))
}

impl Globals {
    pub(super) fn new(lua: &Lua, run: &Rc<RunState>) -> mlua::Result<Self> {
        let builtins = lua.globals();
        let guard = Rc::new(ReadOnlyGuard::new(lua)?);
        let env = lua.create_table()?;
        let real = lua.create_table()?;
        for name in BUILTINS.into_iter().chain(MORE_BUILTINS) {
            real.raw_set(name, builtins.raw_get::<Value>(name)?)?;
        }
        let coroutine: Table = builtins.raw_get("coroutine")?;
        install_prelude(lua, &builtins, &real, &coroutine, &env)?;
        let math: Table = builtins.raw_get("math")?;
        install_random(lua, &math, run)?;
        let redis = api::table(lua, run)?;
        let mut proxies = vec![env.clone(), guard.sealed.clone()];
        for (name, library) in [
            ("redis", redis.clone()),
            ("string", builtins.raw_get("string")?),
            ("table", builtins.raw_get("table")?),
            ("math", math),
            ("coroutine", coroutine),
            ("bit", bits::table(lua)?),
            ("cjson", json::table(lua)?),
            ("cmsgpack", msgpack::table(lua)?),
            ("struct", structs::table(lua)?),
        ] {
            let proxy = lua.create_table()?;
            guard.make_proxy(lua, &proxy, &library)?;
            real.raw_set(name, &proxy)?;
            proxies.push(proxy);
        }
        real.raw_set("_G", &env)?;
        let missing = lua.create_table()?;
        missing.raw_set("__index", function(lua, refuse_missing)?)?;
        real.set_metatable(Some(missing))?;
        guard.make_proxy(lua, &env, &real)?;
        guard.install_setters(lua, &real)?;
        // All strings share one metatable, so a change to it would outlive the script.
        if let Some(string_metatable) = lua.type_metatable::<mlua::String>() {
            string_metatable.raw_set("__metatable", &guard.sealed)?;
        }
        lua.set_globals(env.clone())?;
        let handler = lua.create_function(|lua, error: Value| failure::add_location(lua, error))?;
        Ok(Self { env, real, proxies, redis, xpcall: builtins.raw_get("xpcall")?, handler })
    }
}

impl Globals {
    /// Empties the proxies after a run. `table.insert` bypasses metatables, so it can write to
    /// them.
    pub(super) fn clear_proxies(&self) -> mlua::Result<()> {
        self.proxies.iter().filter(|proxy| !proxy.is_empty()).try_for_each(Table::clear)
    }
}

/// Installs the prelude's restricted versions of built-in functions.
fn install_prelude(
    lua: &Lua,
    builtins: &Table,
    real: &Table,
    coroutine: &Table,
    env: &Table,
) -> mlua::Result<()> {
    let (text, table): (Table, Table) = (builtins.raw_get("string")?, builtins.raw_get("table")?);
    let originals: [Value; 10] = [
        builtins.raw_get("pcall")?,
        builtins.raw_get("xpcall")?,
        coroutine.raw_get("resume")?,
        builtins.raw_get("loadstring")?,
        Value::Function(
            lua.create_function(|lua, error: Value| failure::to_pcall_error(lua, error))?,
        ),
        Value::Function(
            lua.create_function(|lua, error: Value| failure::to_lua_error(lua, error))?,
        ),
        text.raw_get("byte")?,
        table.raw_get("concat")?,
        builtins.raw_get("type")?,
        builtins.raw_get("collectgarbage")?,
    ];
    let chunk = lua.load(include_str!("prelude.lua")).set_name(failure::PRELUDE_CHUNK);
    let chunk = chunk.set_environment(env.clone());
    let replacements: Table = chunk.call(MultiValue::from_iter(originals))?;
    for name in ["pcall", "xpcall", "loadstring", "load", "collectgarbage"] {
        real.raw_set(name, replacements.raw_get::<Value>(name)?)?;
    }
    coroutine.raw_set("resume", replacements.raw_get::<Value>("resume")?)
}

/// Reading an undefined global is an error, because it is usually a typo.
fn refuse_missing(lua: &Lua, args: &MultiValue) -> mlua::Result<Value> {
    let name = match args.get(1) {
        Some(name @ (Value::String(_) | Value::Integer(_) | Value::Number(_))) => {
            lua.coerce_string(name.clone())?
        }
        _ => None,
    };
    Err(match name {
        Some(name) => {
            let mut text = b"Script attempted to access nonexistent global variable '".to_vec();
            text.extend_from_slice(&name.as_bytes());
            text.push(b'\'');
            ScriptError::at_caller(lua, text)
        }
        None => ScriptError::at_caller(
            lua,
            "Second argument to luaProtectedTableError must be a string or number",
        ),
    })
}

const READ_ONLY: &str = "Attempt to modify a readonly table";

/// Makes tables read-only.
struct ReadOnlyGuard {
    /// The `__newindex` function, which raises an error.
    refuse: Function,
    /// The read-only table that `getmetatable` returns for a protected table.
    sealed: Table,
    /// The set of protected tables. They live as long as the interpreter.
    protected: Table,
}

impl ReadOnlyGuard {
    fn new(lua: &Lua) -> mlua::Result<Self> {
        let refuse = lua.create_function(|lua, _: MultiValue| -> mlua::Result<()> {
            Err(ScriptError::at_caller(lua, READ_ONLY))
        })?;
        let guard = Self { refuse, sealed: lua.create_table()?, protected: lua.create_table()? };
        let empty = lua.create_table()?;
        guard.make_proxy(lua, &guard.sealed, &empty)?;
        Ok(guard)
    }

    /// Makes the empty table `proxy` a read-only view of `real`.
    fn make_proxy(&self, lua: &Lua, proxy: &Table, real: &Table) -> mlua::Result<()> {
        let metatable = lua.create_table()?;
        metatable.raw_set("__index", real)?;
        metatable.raw_set("__newindex", &self.refuse)?;
        metatable.raw_set("__metatable", &self.sealed)?;
        proxy.set_metatable(Some(metatable))?;
        self.protected.raw_set(proxy, true)
    }

    /// Replaces `rawset` and `setmetatable`, which would bypass the protection.
    fn install_setters(self: &Rc<Self>, lua: &Lua, real: &Table) -> mlua::Result<()> {
        let guard = Rc::clone(self);
        let rawset = lua.create_function(move |lua, args: MultiValue| {
            let mut args = args.into_iter();
            let (table, key, value) = (args.next(), args.next(), args.next());
            let Some(Value::Table(table)) = table else {
                let got = table.map_or("no value", |value| value.type_name());
                let reason = format!("table expected, got {got}");
                return Err(ScriptError::argument(lua, 1, "rawset", &reason));
            };
            guard.check(&table)?;
            let key = key.unwrap_or_default();
            // Check here, because mlua would alter Lua's own error message.
            match &key {
                Value::Nil => return Err(ScriptError::without_location("table index is nil")),
                Value::Number(n) if n.is_nan() => {
                    return Err(ScriptError::without_location("table index is NaN"));
                }
                _ => table.raw_set(key, value.unwrap_or_default())?,
            }
            Ok(table)
        })?;
        real.raw_set("rawset", rawset)?;
        let guard = Rc::clone(self);
        let setmetatable = lua.create_function(move |lua, args: MultiValue| {
            let mut args = args.into_iter();
            let (table, metatable) = (args.next(), args.next());
            let Some(Value::Table(table)) = table else {
                let got = table.map_or("no value", |value| value.type_name());
                let reason = format!("table expected, got {got}");
                return Err(ScriptError::argument(lua, 1, "setmetatable", &reason));
            };
            let metatable = match metatable {
                Some(Value::Nil) => None,
                Some(Value::Table(metatable)) => Some(metatable),
                _ => {
                    let reason = "nil or table expected";
                    return Err(ScriptError::argument(lua, 2, "setmetatable", reason));
                }
            };
            guard.check(&table)?;
            let old = table.metatable();
            if old.is_some_and(|old| old.contains_key("__metatable").unwrap_or(true)) {
                return Err(ScriptError::at_caller(lua, "cannot change a protected metatable"));
            }
            table.set_metatable(metatable)?;
            Ok(table)
        })?;
        real.raw_set("setmetatable", setmetatable)
    }

    fn check(&self, table: &Table) -> mlua::Result<()> {
        match self.protected.raw_get::<Value>(table)? {
            Value::Nil => Ok(()),
            _ => Err(ScriptError::without_location(READ_ONLY)),
        }
    }
}

/// Installs `math.random` and `math.randomseed`, with Redis's portable generator.
fn install_random(lua: &Lua, math: &Table, run: &Rc<RunState>) -> mlua::Result<()> {
    let limit = |lua: &Lua, args: &MultiValue, index: usize, name: &str| {
        let value = args.get(index).cloned().unwrap_or_default();
        number::coerce(&value).map(f64::trunc).ok_or_else(|| {
            let got = if args.len() > index { value.type_name() } else { "no value" };
            ScriptError::argument(lua, index + 1, name, &format!("number expected, got {got}"))
        })
    };
    let drawn = Rc::clone(run);
    let random = lua.create_function(move |lua, args: MultiValue| {
        let (next, bits) = drawn.random.get().next();
        drawn.random.set(next);
        let part = |n: u64| f64::from(u32::try_from(n).unwrap_or(0));
        let drawn = part(bits % Random::END) / part(Random::END);
        match args.len() {
            0 => Ok(drawn),
            1 => {
                let max = limit(lua, &args, 0, "random")?;
                if max < 1.0 {
                    return Err(ScriptError::argument(lua, 1, "random", "interval is empty"));
                }
                Ok((drawn * max).floor() + 1.0)
            }
            2 => {
                let min = limit(lua, &args, 0, "random")?;
                let max = limit(lua, &args, 1, "random")?;
                if min > max {
                    return Err(ScriptError::argument(lua, 2, "random", "interval is empty"));
                }
                Ok((drawn * (max - min + 1.0)).floor() + min)
            }
            _ => Err(ScriptError::at_caller(lua, "wrong number of arguments")),
        }
    })?;
    math.raw_set("random", random)?;
    let seeded = Rc::clone(run);
    let seed = lua.create_function(move |lua, args: MultiValue| {
        let value = number::coerce(&first_arg(&args));
        let value = value.ok_or_else(|| {
            let reason = format!("number expected, got {}", first_arg(&args).type_name());
            ScriptError::argument(lua, 1, "randomseed", &reason)
        })?;
        seeded.random.set(Random::from_seed(number::truncate(value)));
        Ok(())
    })?;
    math.raw_set("randomseed", seed)
}
