//! The node's script engine: Lua 5.1, as in Redis 7.0.
//!
//! The core decides what a script may do to the server, through [`ScriptHost`]. This module is the
//! Lua side: `globals` builds the sandbox, `api` the `redis` table, `convert` translates between
//! RESP and Lua, and `failure` handles errors. `json`, `msgpack`, `structs` and `bits` are the
//! libraries that Redis adds.
//!
//! The functions that reach the server are scoped to one run, so a script cannot keep them and use
//! the node later.
//!
//! Spec: Redis 7.0 documentation, "Redis Lua API reference"; Lua 5.1 Reference Manual.
//! Differs from Redis: read-only tables are empty proxies, so `pairs` and `rawget` find nothing in
//! them. `redis.set_repl` is accepted but has no effect: a script's writes are always replicated.

mod api;
mod bits;
mod convert;
mod failure;
mod globals;
mod json;
mod msgpack;
mod number;
mod structs;

use std::{
    any::Any,
    cell::{Cell, RefCell},
    panic::{self, AssertUnwindSafe},
    rc::Rc,
    time::{Duration, Instant},
};

use anyhow::anyhow;
use mlua::{
    ChunkMode, FromLuaMulti, Function, HookTriggers, IntoLuaMulti, Lua, MultiValue, Table, Value,
    VmState,
};
use slotscope_core::server::{
    resp::{Protocol, ReplyBuf},
    script::{Ended, ScriptEngine, ScriptHost, ScriptRun, Sha},
};

use self::{failure::ScriptError, number::Random};
use super::{Log, busy};

/// The number of instructions between timeout checks, as in Redis.
const HOOK_INSTRUCTIONS: u32 = 100_000;
/// How often a slow script pauses to answer other clients: responsive, yet cheap even with a
/// thousand of them.
const BUSY_REPLY_INTERVAL: Duration = Duration::from_millis(5);

thread_local! {
    /// The interpreter is not `Send`, but a node is. So it lives here, and the node gets a handle.
    static INTERPRETER: RefCell<Option<State>> = const { RefCell::new(None) };
}

/// A handle on the interpreter of this thread.
#[derive(Debug)]
pub(super) struct Engine;

/// Everything that `SCRIPT FLUSH` throws away.
#[derive(Debug)]
struct State {
    lua: Lua,
    /// Compiled scripts by SHA-1. A Lua table, because Rust can hold only a limited number of
    /// references.
    cache: Table,
    globals: globals::Globals,
    run: Rc<RunState>,
}

/// The state of the current run.
#[derive(Debug)]
struct RunState {
    /// For messages about a slow script, which must not wait for its end.
    log: Rc<Log>,
    /// The RESP version that the script selected.
    protocol: Cell<Protocol>,
    /// When to answer other clients next, if the script is still running.
    busy_at: Cell<Option<Instant>>,
    /// Set by SCRIPT KILL.
    is_killed: Cell<bool>,
    /// See [`HostRequest`].
    dispatcher: RefCell<Option<Function>>,
    /// The generator of `math.random`. Its state persists across runs.
    random: Cell<Random>,
}

impl Engine {
    /// A fresh interpreter.
    ///
    /// # Errors
    /// There is not enough memory for one.
    pub(super) fn new(log: Rc<Log>) -> mlua::Result<Self> {
        let state = State::new(log)?;
        INTERPRETER.with(|slot| slot.replace(Some(state)));
        Ok(Self)
    }

    /// Calls `f` with this thread's interpreter.
    fn with<T>(f: impl FnOnce(&mut State) -> T) -> anyhow::Result<T> {
        INTERPRETER.with(|slot| {
            let mut slot = slot.try_borrow_mut()?;
            match &mut *slot {
                Some(state) => Ok(f(state)),
                None => Err(anyhow!("this thread has no interpreter")),
            }
        })
    }
}

impl State {
    fn new(log: Rc<Log>) -> mlua::Result<Self> {
        let run = Rc::new(RunState {
            log,
            protocol: Cell::default(),
            busy_at: Cell::default(),
            is_killed: Cell::default(),
            dispatcher: RefCell::default(),
            random: Cell::default(),
        });
        let lua = globals::interpreter()?;
        let globals = globals::Globals::new(&lua, &run)?;
        let cache = lua.create_table()?;
        let state = Self { lua, cache, globals, run };
        state.install_hook(HookTriggers::new().every_nth_instruction(HOOK_INSTRUCTIONS))?;
        Ok(state)
    }

    /// Installs the hook that checks the time limit and answers other clients. A killed script gets
    /// an error on every line, because it may catch the first.
    fn install_hook(&self, when: HookTriggers) -> mlua::Result<()> {
        let run = Rc::clone(&self.run);
        self.lua.set_global_hook(when, move |lua, _| {
            if run.is_killed.get() {
                return Err(ScriptError::killed());
            }
            let now = Instant::now();
            if run.busy_at.get().is_none_or(|at| now < at) {
                return Ok(VmState::Continue);
            }
            run.busy_at.set(Some(now + BUSY_REPLY_INTERVAL));
            if !run.call_host::<bool>(HostRequest::AnswerClients, MultiValue::new())? {
                return Ok(VmState::Continue);
            }
            run.is_killed.set(true);
            let killed_run = Rc::clone(&run);
            lua.set_global_hook(HookTriggers::EVERY_LINE, move |_, _| {
                if killed_run.is_killed.get() {
                    Err(ScriptError::killed())
                } else {
                    Ok(VmState::Continue)
                }
            })?;
            Err(ScriptError::killed())
        })
    }

    fn compile(&mut self, sha: &Sha, body: &[u8]) -> anyhow::Result<Function> {
        let name = sha.as_bytes();
        let name = self.lua.create_string(name).map_err(|error| anyhow!("{error}"))?;
        if let Ok(Some(cache)) = self.cache.raw_get::<Option<Function>>(&name) {
            return Ok(cache);
        }
        let chunk = self.lua.load(body).set_name("@user_script").set_mode(ChunkMode::Text);
        let chunk = chunk.set_environment(self.globals.env.clone());
        let function = chunk.into_function().map_err(|error| match error {
            mlua::Error::SyntaxError { message, .. } => anyhow!(message),
            other => anyhow!("{other}"),
        })?;
        self.cache.raw_set(name, &function).map_err(|error| anyhow!("{error}"))?;
        Ok(function)
    }

    fn run(
        &self,
        function: &Function,
        script: &ScriptRun<'_>,
        host: &mut dyn ScriptHost,
    ) -> mlua::Result<(bool, Value)> {
        let (lua, globals) = (&self.lua, &self.globals);
        let list = |args: &[&[u8]]| -> mlua::Result<Table> {
            let table = lua.create_table_with_capacity(args.len(), 0)?;
            for arg in args {
                table.raw_push(lua.create_string(arg)?)?;
            }
            Ok(table)
        };
        globals.real.raw_set("KEYS", list(script.keys)?)?;
        globals.real.raw_set("ARGV", list(script.args)?)?;
        let started = Instant::now();
        let limit = Duration::from_millis(script.limit_ms);
        self.run.busy_at.set((script.limit_ms > 0).then(|| started + limit));
        self.run.is_killed.set(false);
        self.run.protocol.set(Protocol::Resp2);
        let (host, is_slow) = (RefCell::new(host), Cell::new(false));
        let result = lua.scope(|scope| {
            let (host, run, is_slow) = (&host, &self.run, &is_slow);
            for (name, raises) in [("call", true), ("pcall", false)] {
                let call = scope.create_function(move |lua: &Lua, args: MultiValue| {
                    api::call(lua, run, host, &args, raises)
                })?;
                globals.redis.raw_set(name, call)?;
            }
            let dispatcher = scope.create_function(move |lua: &Lua, mut args: MultiValue| {
                let request = args.pop_front();
                match HostRequest::from_lua(request.as_ref()) {
                    HostRequest::Log => api::log(lua, host, &args).map(|()| Value::Nil),
                    HostRequest::AclCheck => api::acl_check_cmd(host, &args).map(Value::Boolean),
                    HostRequest::AnswerClients => {
                        let mut host = host.borrow_mut();
                        if !is_slow.replace(true) {
                            let ms = started.elapsed().as_millis();
                            let line = format!(
                                "Slow script detected: still in execution after {ms} milliseconds. \
                                 You can try killing the script using the SCRIPT KILL command. \
                                 Script name is: {}.",
                                script.sha
                            );
                            run.log.warning(&line);
                            if let Some(ms) = script.patience_ms {
                                let line = format!(
                                    "Until it ends, this node does not answer the other nodes: after \
                                     {ms} milliseconds (cluster-node-timeout) they take it for failed."
                                );
                                run.log.warning(&line);
                            }
                        }
                        let is_killed = busy::answer(&mut |id, args| host.while_busy(id, args));
                        if is_killed {
                            run.log.warning("Lua script killed by user with SCRIPT KILL.");
                        }
                        Ok(Value::Boolean(is_killed))
                    }
                }
            })?;
            run.dispatcher.replace(Some(dispatcher));
            globals.xpcall.call::<(bool, Value)>((function, &globals.handler))
        });
        globals.clear_proxies()?;
        self.run.dispatcher.replace(None);
        self.run.busy_at.set(None);
        if self.run.is_killed.replace(false) {
            self.install_hook(HookTriggers::new().every_nth_instruction(HOOK_INSTRUCTIONS))?;
        }
        result
    }
}

impl RunState {
    /// Sends a request to the current run's host.
    fn call_host<T: FromLuaMulti>(
        &self,
        request: HostRequest,
        mut args: MultiValue,
    ) -> mlua::Result<T> {
        let dispatcher = self.dispatcher.borrow().clone();
        let dispatcher =
            dispatcher.ok_or_else(|| ScriptError::command("ERR no script is running"))?;
        args.push_front(Value::Integer(request.number()));
        dispatcher.call(args)
    }
}

/// Infrequent calls to the host. They share one Lua function, because each scoped function adds to
/// the cost of every run.
#[derive(Clone, Copy, Debug)]
enum HostRequest {
    Log,
    AclCheck,
    AnswerClients,
}

impl HostRequest {
    const fn number(self) -> i64 {
        match self {
            Self::Log => 0,
            Self::AclCheck => 1,
            Self::AnswerClients => 2,
        }
    }

    fn from_lua(value: Option<&Value>) -> Self {
        match value {
            Some(Value::Integer(0)) => Self::Log,
            Some(Value::Integer(1)) => Self::AclCheck,
            _ => Self::AnswerClients,
        }
    }
}

/// Whether a panic is mlua's report that a script passed more values at once (8,000) than Lua 5.1
/// can reference. This is the script's fault, and happens before the values are used. mlua has no
/// error value for it.
pub(super) fn is_stack_exhausted(payload: &(dyn Any + Send)) -> bool {
    let text = payload.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| payload.downcast_ref::<&str>().copied());
    text.is_some_and(|text| text.contains("out of auxiliary stack space"))
}

/// Wraps a variadic Rust function for Lua.
fn function<R: IntoLuaMulti + 'static>(
    lua: &Lua,
    body: fn(&Lua, &MultiValue) -> mlua::Result<R>,
) -> mlua::Result<Function> {
    lua.create_function(move |lua, args: MultiValue| body(lua, &args))
}

impl ScriptEngine for Engine {
    fn check(&mut self, sha: &Sha, body: &[u8]) -> Result<(), String> {
        Self::with(|state| state.compile(sha, body).map(drop))
            .flatten()
            .map_err(|error| error.to_string())
    }

    fn run(
        &mut self,
        script: &ScriptRun<'_>,
        host: &mut dyn ScriptHost,
        reply: &mut ReplyBuf,
    ) -> Ended {
        let reply_start = reply.len();
        let mut run = || {
            Self::with(|state| {
                let function = state.compile(script.sha, script.body)?;
                match state.run(&function, script, host) {
                    Ok((true, value)) => {
                        Ok(convert::to_reply(&value, state.run.protocol.get(), reply))
                    }
                    Ok((false, value)) => Ok(failure::to_reply(&value, Some(script.sha), reply)),
                    Err(error) => Err(anyhow!("{error}")),
                }
            })
        };
        let result = panic::catch_unwind(AssertUnwindSafe(&mut run)).unwrap_or_else(|payload| {
            if !is_stack_exhausted(&*payload) {
                panic::resume_unwind(payload);
            }
            // Its partial reply is useless.
            reply.truncate(reply_start);
            self.forget();
            Ok(Err(anyhow!("too many values at once")))
        });
        result.flatten().unwrap_or_else(|error| {
            convert::error(reply, &[b"ERR Error running script: ", error.to_string().as_bytes()]);
            Ended::Plainly
        })
    }

    fn forget(&mut self) {
        // If there is no memory for a new interpreter, keep the old one.
        let fresh = Self::with(|state| State::new(Rc::clone(&state.run.log)));
        if let Ok(Ok(state)) = fresh {
            INTERPRETER.with(|slot| slot.replace(Some(state)));
        }
    }

    fn memory(&self) -> u64 {
        let bytes = Self::with(|state| state.lua.used_memory()).unwrap_or(0);
        u64::try_from(bytes).unwrap_or(u64::MAX)
    }
}
