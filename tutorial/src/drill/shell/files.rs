//! The folder of each server, named after its port: `ls`, `du`, `df`, `rm`, and the files that can be read.
//!
//! A simulated disk is either full or not. When a drill fills one, the files that fill it are in
//! `old/`, and only they can be removed.

use slotscope_core::sim::{Action, HostIdx};

use super::{CommandError, CommandResult, Interpreter, TimeCost};

/// The files in `old/` on a full disk.
const OLD_DUMPS: [&str; 3] = ["dump-0001.rdb", "dump-0002.rdb", "dump-0003.rdb"];

impl Interpreter<'_> {
    pub(super) fn files(&mut self, name: &str, args: &[&str]) -> CommandResult {
        let paths: Vec<&str> = args.iter().copied().filter(|word| !word.starts_with('-')).collect();
        let ports = self.drill_world.drill.script.ports();
        let lines: Vec<String> = match (name, paths.as_slice()) {
            ("df", _) => ports.into_iter().map(|port| self.df(port)).collect(),
            ("ls", [] | ["." | "*"]) => {
                vec![ports.iter().map(|port| format!("{port}/  ")).collect()]
            }
            ("du", [] | ["." | "*"]) => {
                ports.into_iter().filter_map(|port| self.du(port).ok()).collect()
            }
            ("rm", []) => return Err(CommandError::Usage("usage-rm")),
            ("ls", _) => paths.iter().map(|path| self.ls(path)).collect::<Result<_, _>>()?,
            ("du", _) => paths
                .iter()
                .map(|path| self.du(self.split_path(path)?.0))
                .collect::<Result<_, _>>()?,
            _ => paths.iter().map(|path| self.rm(path)).collect::<Result<_, _>>()?,
        };
        self.time_cost = TimeCost::Line;
        Ok(lines.join("\n"))
    }

    /// The text of a file.
    pub(super) fn read_file(&mut self, path: &str) -> CommandResult {
        let (port, name) = self.split_path(path)?;
        let text = match name {
            "redis.log" => {
                let lines = self.drill_world.monitoring.log.iter().filter(|line| line.port == port);
                Some(lines.map(|line| format!("{line}\n")).collect())
            }
            "nodes.conf" => self.drill_world.world.image(self.machine(port)?).map(Into::into),
            "redis.conf" => {
                let config = self.drill_world.world.directives_on_disk(self.machine(port)?);
                config
                    .map(|config| config.rewrite("").lines().skip(1).collect::<Vec<_>>().join("\n"))
            }
            _ => None,
        };
        let text = text.ok_or_else(|| CommandError::UnreadableFile { path: path.into(), port })?;
        self.time_cost = TimeCost::Line;
        Ok(text)
    }

    /// The server whose folder a path is in, and the rest of the path.
    fn split_path<'a>(&self, path: &'a str) -> Result<(u16, &'a str), CommandError> {
        let relative = path.trim_start_matches("./").trim_start_matches("/data/");
        let (folder, rest) = relative.split_once('/').unwrap_or((relative, ""));
        let first = self.drill_world.drill.script.ports()[0];
        let unknown = |_| CommandError::UnreadableFile { path: path.into(), port: first };
        Ok((self.port(folder).map_err(unknown)?, rest))
    }

    fn is_full(&self, host: HostIdx) -> bool {
        self.drill_world.world.hosts().get(usize::from(host.0)).is_some_and(|host| host.disk_full)
    }

    fn has_old_dumps(&self, host: HostIdx) -> bool {
        self.drill_world
            .drill
            .script
            .faults
            .iter()
            .any(|fault| fault.operation == Action::DiskFull(host, true).into())
    }

    fn df(&self, port: u16) -> String {
        match self.machine(port).map(|host| self.is_full(host)) {
            Ok(true) => format!("{port}/  20G  used 20G  100%"),
            Ok(false) => format!("{port}/  20G  used  6G   30%"),
            Err(_) => self.messages.count("away", port),
        }
    }

    fn du(&self, port: u16) -> CommandResult {
        let is_full = self.is_full(self.machine(port)?);
        Ok(if is_full { format!("14G  {port}/old\n20G  {port}") } else { format!(" 6G  {port}") })
    }

    fn ls(&self, path: &str) -> CommandResult {
        let (port, rest) = self.split_path(path)?;
        let host = self.machine(port)?;
        if rest.starts_with("old") && self.has_old_dumps(host) {
            return Ok(if self.is_full(host) { OLD_DUMPS.join("  ") } else { String::new() });
        }
        let config = self.drill_world.world.directives_on_disk(host);
        let names = [
            config.is_some_and(|config| config.appendonly).then_some("appendonlydir/"),
            self.has_old_dumps(host).then_some("dump.rdb  old/"),
            Some("nodes.conf  redis.conf  redis.log"),
        ];
        Ok(names.into_iter().flatten().collect::<Vec<_>>().join("  "))
    }

    fn rm(&mut self, path: &str) -> CommandResult {
        let (port, rest) =
            self.split_path(path).map_err(|_| CommandError::NotRemovable(path.into()))?;
        let host = self.machine(port)?;
        if !matches!(rest.split('/').next(), Some("old" | "old.log")) || rest.contains("..") {
            return Err(CommandError::NotRemovable(path.into()));
        }
        if !self.is_full(host) {
            return Err(CommandError::NothingToRemove(path.into()));
        }
        if rest.ends_with(".rdb") && !rest.contains(['*', '?']) {
            return Err(CommandError::FreesTooLittle(port));
        }
        self.drill_world.act(Action::DiskFull(host, false));
        Ok(self.messages.count("removed", port))
    }
}
