//! `slotscope server`: runs one node on real sockets and files.
//!
//! [`driver`] is the event loop around the node. [`listen`], [`client`] and [`link`] feed it from
//! sockets, [`outbound`] buffers output, [`disk`] writes `nodes.conf`, and [`persist`] the dataset.

mod busy;
mod client;
mod clock;
mod daemon;
mod disk;
mod driver;
mod link;
mod listen;
mod log;
mod options;
mod outbound;
mod persist;
mod script;
mod sentinel_scripts;

use std::{
    env, fs, panic,
    path::Path,
    process::{self, ExitCode},
    rc::Rc,
    time::Duration,
};

use anyhow::{Context as _, anyhow, bail};
use slotscope_core::{
    Node,
    config::Config,
    io::{Exit, Level, Outbox, Signal, Wait},
    sentinel,
};
use tokio::{net::TcpListener, runtime, task, time};

use self::{
    clock::Clock,
    disk::{NodesFile, OpenError},
    driver::Driver,
    log::{Log, MASTER},
    options::Options,
    persist::{LoadError, Persistence},
};
pub(crate) use self::{
    disk::rewrite as replace_file,
    options::{
        foreign::{redis_name, valkey_name},
        text::decode as decode_text,
    },
};

use crate::{
    platform::{self, signal::ShutdownSignals},
    terminal::{print_error, print_line},
};

/// The flag that makes a server a sentinel.
pub(crate) const SENTINEL: &str = "--sentinel";

/// File descriptors in addition to `maxclients`: listeners, links and files.
const RESERVED_FILES: u64 = 4096;

/// How long to flush client output at shutdown.
const FINAL_FLUSH_TIMEOUT: Duration = Duration::from_millis(100);

/// The version in the format of `redis-server --version`, which scripts parse.
fn version() -> String {
    format!(
        "Redis server v=7.0.15 sha={} malloc=mimalloc bits={} build=slotscope-{}",
        env!("SLOTSCOPE_SHA"),
        usize::BITS,
        env!("CARGO_PKG_VERSION")
    )
}

const USAGE: &str = "\
Usage: redis-server [/path/to/redis.conf] [--directive value...] [-]
       redis-server -               read directives from standard input
       redis-server -v, --version
       redis-server -h, --help

Examples:
       redis-server
       redis-server --port 7000 --cluster-enabled yes
       redis-server ./redis.conf --loglevel verbose
       echo 'maxmemory 128mb' | redis-server --port 7777 -
       redis-server --port 7777 --replicaof 127.0.0.1 8888
       redis-server --port 7000 --cluster-enabled yes --logfile 7000.log --daemonize yes

This is Slotscope, called by the name of redis-server; `slotscope --help` shows the rest of it.";

/// Aborts on any panic, before a bug can send or write anything wrong. The exception is
/// [`script::is_stack_exhausted`], which is not a bug.
fn abort_on_panic() {
    let report = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        if !script::is_stack_exhausted(info.payload()) {
            report(info);
            process::abort();
        }
    }));
}

/// Runs a server or sentinel with these command-line arguments.
pub(crate) fn run(args: &[String]) -> ExitCode {
    let other_args: Vec<&String> = args.iter().filter(|arg| *arg != SENTINEL).collect();
    if let [arg] = *other_args {
        let text = match arg.as_str() {
            "-v" | "--version" => Some(version()),
            "-h" | "--help" => Some(USAGE.to_owned()),
            _ => None,
        };
        if let Some(text) = text {
            print_line(&text);
            return ExitCode::SUCCESS;
        }
    }
    abort_on_panic();
    platform::disable_huge_pages();
    let is_sentinel = args.iter().any(|arg| arg == SENTINEL);
    let parsed = if is_sentinel {
        let others = args.iter().filter(|arg| *arg != SENTINEL).cloned();
        options::parse_sentinel(&others.collect::<Vec<_>>())
    } else {
        options::parse(args)
    };
    let options = match parsed.and_then(validate) {
        Ok(options) => options,
        Err(error) if is_sentinel => {
            print_error(&format!("{error:#}"));
            return ExitCode::FAILURE;
        }
        Err(error) => {
            print_error(&format!("*** Slotscope cannot start: {error:#}"));
            return ExitCode::FAILURE;
        }
    };
    if daemon::is_background() {
        platform::process::leave_terminal();
    } else if options.config.daemonize {
        return match daemon::start_background(options.piped.as_deref()) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => {
                print_error(&format!("*** Slotscope cannot run in the background: {error}"));
                ExitCode::FAILURE
            }
        };
    }
    let log = Rc::new(Log::new());
    let built = runtime::Builder::new_current_thread().enable_all().build();
    let runtime = match built {
        Ok(runtime) => runtime,
        Err(error) => {
            log.warning(&format!("Cannot start: {error}"));
            return ExitCode::FAILURE;
        }
    };
    let tasks = task::LocalSet::new();
    let result = tasks.block_on(&runtime, serve(options, Rc::clone(&log)));
    match result {
        Ok(code) => code,
        Err(error) => {
            log.warning(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

/// Checks constraints that involve several directives.
fn validate(options: Options) -> anyhow::Result<Options> {
    let config = &options.config;
    if config.cluster_enabled && config.replicaof.is_some() {
        bail!("replicaof directive not allowed in cluster mode");
    }
    Ok(options)
}

/// Runs the server from startup to shutdown. The caller logs an error, and exits with status 1.
async fn serve(options: Options, log: Rc<Log>) -> anyhow::Result<ExitCode> {
    let Options { mut config, file, piped: _, sentinel, notes } = options;
    log.set_level(config.loglevel);
    let started_in = env::current_dir().unwrap_or_default();
    enter_working_dir(&mut config, &log)?;
    log_startup(&config, file.as_deref(), &notes, &log);
    log.set_role(MASTER);

    let data = listen_on(&config, config.port, "TCP")?;
    let socket = config.unixsocket.clone();
    let unix_listener = if socket.is_empty() {
        None
    } else {
        Some(listen::bind_unix(&socket, &config.unixsocketperm)?)
    };
    if data.is_empty() && unix_listener.is_none() {
        bail!("Configured to not listen anywhere, exiting.");
    }
    let clock = Clock::new();
    let mut out = Outbox::new();
    out.set_level(config.loglevel);
    let (mut node, disk) = create_node(config.clone(), sentinel.as_ref(), &clock, &mut out, &log)?;
    let bus = match bus_port(&config)? {
        Some(port) => listen_on(&config, port, "cluster")?,
        None => Vec::new(),
    };

    let file = file.map(|file| started_in.join(file));
    node.note_process(process::id());
    match script::Engine::new(Rc::clone(&log)) {
        Ok(engine) => node.lend_engine(Box::new(engine)),
        Err(error) => log.warning(&format!("no interpreter for scripts: {error}")),
    }
    let sentinel_file = file.clone().filter(|_| sentinel.is_some());
    let persistence = Persistence::new(node.config(), file);
    let driver = Driver::new(node, out, clock, Rc::clone(&log), disk, sentinel_file, persistence);
    task::spawn_local(Rc::clone(&driver).run_persistence());
    // A node that cannot write its first nodes.conf must stay silent.
    tokio::select! {
        biased;
        _ = driver.apply_effects_then_reply(Wait::File, None) => {}
        exit = driver.exit() => return Ok(finish(&driver, exit).await),
    }
    log_mode(&config, sentinel.is_some(), &log);
    if sentinel.is_none() {
        log.warning("Server initialized");
    }
    write_pidfile(&config, &log);
    let mut accepting = Vec::new();
    for listener in data {
        accepting.push(task::spawn_local(listen::accept_clients(Rc::clone(&driver), listener)));
    }
    if let Some(listener) = unix_listener {
        accepting
            .push(task::spawn_local(listen::accept_unix_clients(Rc::clone(&driver), listener)));
    }
    task::spawn_local(handle_signals(Rc::clone(&driver)));
    let start = tokio::select! {
        start = persist::load_at_startup(&driver, sentinel.is_none()) => start,
        exit = driver.exit() => return Ok(finish(&driver, exit).await),
    };
    driver.persistence.start(start.map_err(|LoadError(mut lines)| {
        // The most important line comes last, where scripts look for it.
        let last = lines.pop().unwrap_or_default();
        lines.iter().for_each(|line| log.warning(line));
        anyhow!(last)
    })?);
    driver.apply_effects();
    // Start timers and the bus only after loading, because both can change the node's role and
    // data.
    task::spawn_local(Rc::clone(&driver).run_timers());
    for listener in bus {
        accepting.push(task::spawn_local(listen::accept_bus_links(Rc::clone(&driver), listener)));
    }
    task::spawn_local(Rc::clone(&driver).run_client_checks());
    if sentinel.is_none() {
        log.notice("Ready to accept connections");
    }
    if !socket.is_empty() {
        log.notice(&format!("The server is now ready to accept connections at {socket}"));
    }

    let exit = driver.exit().await;
    for task in accepting {
        task.abort();
    }
    if !socket.is_empty() && exit != Exit::Crash {
        drop(fs::remove_file(&socket));
    }
    Ok(finish(&driver, exit).await)
}

/// Enters the working directory and opens the log file.
fn enter_working_dir(config: &mut Config, log: &Log) -> anyhow::Result<()> {
    let dir = config.dir.clone();
    env::set_current_dir(&dir).with_context(|| format!("Can't chdir to '{dir}'"))?;
    // CONFIG GET dir returns the absolute path.
    if let Ok(cwd) = env::current_dir() {
        config.dir = cwd.display().to_string();
    }
    if !config.logfile.is_empty() {
        let path = config.logfile.clone();
        log.open(Path::new(&path)).with_context(|| format!("Can't open the log file '{path}'"))?;
    }
    Ok(())
}

fn log_startup(config: &Config, file: Option<&str>, notes: &[String], log: &Log) {
    log.warning("oO0OoO0OoO0Oo Slotscope is starting oO0OoO0OoO0Oo");
    log.warning(&format!(
        "Slotscope version={}, speaking Redis 7.0.15, bits={}, pid={}, just started",
        env!("SLOTSCOPE_VERSION"),
        usize::BITS,
        process::id()
    ));
    match file {
        Some(file) => log.warning(&format!("Configuration loaded from {file}")),
        None => log.warning(
            "No config file specified, using the default config and the command line. To name a \
             config file use: slotscope server /path/to/redis.conf",
        ),
    }
    for line in notes.iter().chain(&config.unsupported()) {
        log.warning(line);
    }
    let wanted = u64::from(config.maxclients) + RESERVED_FILES;
    match platform::raise_open_file_limit(wanted) {
        Ok(files) if files < wanted => log.warning(&format!(
            "The operating system allows {files} open files, {wanted} are wanted for maxclients \
             {}: raise it with ulimit -n",
            config.maxclients
        )),
        Ok(_) | Err(_) => {}
    }
}

/// Logs the mode and port.
fn log_mode(config: &Config, is_sentinel: bool, log: &Log) {
    let mode = match config.cluster_enabled {
        _ if is_sentinel => "sentinel",
        true => "cluster",
        false => "standalone",
    };
    log.notice(&format!("Running mode={mode}, port={}.", config.port));
    if config.always_show_logo {
        // Redis prints the PID beside its logo, and startup scripts wait for that word.
        log.notice(&format!("Slotscope PID: {}", process::id()));
    }
}

/// Sockets on `port`; none for port 0.
fn listen_on(config: &Config, port: u16, kind: &str) -> anyhow::Result<Vec<TcpListener>> {
    if port == 0 {
        return Ok(Vec::new());
    }
    let listeners = listen::bind(config, port).map_err(|error| {
        let hint = if platform::net::is_airplay_port(port) {
            " On a Mac, AirPlay Receiver usually has this port: choose another with --port."
        } else {
            ""
        };
        anyhow!("{error}. Failed listening on port {port} ({kind}), aborting.{hint}")
    })?;
    if listeners.is_empty() && kind == "cluster" {
        bail!("No bind address is configured, but it is required for the Cluster bus.");
    }
    Ok(listeners)
}

/// The bus port of a cluster node.
fn bus_port(config: &Config) -> anyhow::Result<Option<u16>> {
    if !config.cluster_enabled {
        return Ok(None);
    }
    config.bus_port().map(Some).context(
        "Redis port number too high. Cluster communication port is 10,000 port numbers higher \
         than your Redis port. Your Redis port number must be 55535 or less.",
    )
}

/// Creates the node, restoring it from `nodes.conf` if that exists. The returned file holds the
/// lock.
fn create_node(
    config: Config,
    sentinel: Option<&sentinel::Start>,
    clock: &Clock,
    out: &mut Outbox,
    log: &Log,
) -> anyhow::Result<(Node, Option<NodesFile>)> {
    let seed = clock::seed().context("No randomness to be had")?;
    if let Some(start) = sentinel {
        let node = Node::sentinel(config, start, seed, clock.now());
        return Ok((node.map_err(anyhow::Error::msg)?, None));
    }
    if !config.cluster_enabled {
        return Ok((Node::new(config, seed, clock.now(), out), None));
    }
    // Check before creating the file, so that a node that cannot listen leaves nothing behind.
    bus_port(&config)?;
    let name = config.cluster_config_file.clone();
    let (disk, text) = NodesFile::open(Path::new(&name)).map_err(|error| match error {
        OpenError::Locked => anyhow!(
            "Sorry, the cluster configuration file {name} is already used by a different Redis \
             Cluster node. Please make sure that different nodes use different cluster \
             configuration files."
        ),
        OpenError::Io(error) => anyhow!("Can't open the cluster config file {name}: {error}"),
    })?;
    let node = match text {
        None => Node::new(config, seed, clock.now(), out),
        Some(bytes) => {
            let corrupted = |reason: &str| {
                log.warning(&format!("The cluster config file {name} cannot be read: {reason}"));
                anyhow!("Unrecoverable error: corrupted cluster config file.")
            };
            let text = String::from_utf8(bytes).map_err(|error| {
                let valid = error.as_bytes().get(..error.utf8_error().valid_up_to());
                let line = valid.unwrap_or(&[]).split(|byte| *byte == b'\n').count();
                corrupted(&format!("line {line}: not UTF-8 text"))
            })?;
            Node::restore(&text, config, seed, clock.now(), out)
                .map_err(|error| corrupted(&error.to_string()))?
        }
    };
    Ok((node, Some(disk)))
}

fn write_pidfile(config: &Config, log: &Log) {
    if config.pidfile.is_empty() {
        return;
    }
    if let Err(error) = fs::write(&config.pidfile, format!("{}\n", process::id())) {
        log.warning(&format!("Failed to write PID file {}: {error}", config.pidfile));
    }
}

async fn handle_signals(driver: Rc<Driver>) {
    // Without handlers, signals kill the process, which is safe.
    let Ok(mut signals) = ShutdownSignals::listen() else { return };
    let mut interrupted = false;
    loop {
        let signal = signals.next().await;
        let line = match signal {
            Signal::Term => "Received SIGTERM scheduling shutdown...",
            // A second Ctrl-C forces the exit.
            Signal::Int if std::mem::replace(&mut interrupted, true) => {
                driver.log(Level::Warning, "You insist... exiting now.");
                return driver.exit_now();
            }
            Signal::Int => "Received SIGINT scheduling shutdown...",
        };
        driver.log(Level::Warning, line);
        driver.shut_down(signal);
    }
}

/// Finishes the shutdown, and returns the exit code.
async fn finish(driver: &Rc<Driver>, exit: Exit) -> ExitCode {
    match exit {
        Exit::Shutdown => {
            let pidfile = driver.config(|config| config.pidfile.clone());
            // Replicas were waited for earlier.
            drop(time::timeout(FINAL_FLUSH_TIMEOUT, driver.flush()).await);
            driver.persistence.flush().await;
            if !pidfile.is_empty() {
                driver.log(Level::Notice, "Removing the pid file.");
                drop(fs::remove_file(&pidfile));
            }
            driver.log(Level::Warning, "Slotscope is now ready to exit, bye bye...");
            ExitCode::SUCCESS
        }
        // Like a fatal signal: no file is flushed, and no peer is notified.
        Exit::Crash => process::abort(),
        Exit::Fatal => ExitCode::FAILURE,
    }
}
