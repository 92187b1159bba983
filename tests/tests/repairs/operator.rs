//! Somebody on call who types a procedure's commands into a shell and obeys its checks.
//!
//! A scenario says only what a reader decides: which server a placeholder stands for, and which "If …" applies.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    io::Write as _,
    process::Stdio,
};

use slotscope_tests::{
    ports,
    process::{Process, wait_for},
};
use slotscope_tutorial::{
    Lang,
    repairs::{self, Check, Expect, Procedure, Step},
};

use super::servers::{PATIENCE, Servers};

thread_local! {
    /// What this test has done: `procedure step` for each step taken, with ` stops` for a check that said stop.
    static TRIED: RefCell<BTreeSet<String>> = RefCell::default();
}

/// Asserts that this test has taken every step of a procedure, and that each of its first checks has said stop.
pub fn assert_all_was_tried(id: &str) {
    let procedure = repairs::find(id, Lang::En).unwrap();
    let steps = procedure.steps().map(|step| format!("{id} {}", step.id));
    let checks = procedure.sections[0].steps.iter().filter(|step| step.check.is_some());
    let wanted = steps.chain(checks.map(|step| format!("{id} {} stops", step.id)));
    let missing: Vec<_> =
        TRIED.with_borrow(|tried| wanted.filter(|it| !tried.contains(it)).collect());
    assert!(missing.is_empty(), "no scenario gets to {missing:?}");
}

/// One pass through a procedure.
#[must_use]
pub struct Operator<'a> {
    servers: &'a mut Servers,
    procedure: Procedure,
    steps: Vec<Step>,
    applies: Vec<&'static str>,
    names: BTreeMap<String, String>,
    lists: BTreeMap<&'static str, Vec<usize>>,
    /// A server that a command has started in the background.
    background: Option<Process>,
}

impl Servers {
    /// Begins a procedure. `servers` says which server each placeholder stands for; `<dir>` and `<conf>` are those
    /// of `server`, or else of `master`.
    pub fn follow(&mut self, id: &str, servers: &[(&str, usize)]) -> Operator<'_> {
        let procedure = repairs::find(id, Lang::En).unwrap();
        let mut operator = Operator {
            servers: self,
            steps: procedure.steps().cloned().collect(),
            procedure,
            applies: Vec::new(),
            names: BTreeMap::from([("<aof>".to_owned(), "yes".to_owned())]),
            lists: BTreeMap::new(),
            background: None,
        };
        for &(name, n) in servers {
            operator.bind(name, n);
        }
        operator
    }
}

impl Operator<'_> {
    /// The optional steps whose condition holds.
    pub fn taking(mut self, steps: &[&'static str]) -> Self {
        for id in steps {
            assert!(self.steps[self.position(id)].is_optional, "{id} is always taken");
        }
        self.applies.extend(steps);
        self
    }

    /// The value of a placeholder that is not a server.
    pub fn with(mut self, name: &str, value: impl std::fmt::Display) -> Self {
        self.names.insert(format!("<{name}>"), value.to_string());
        self
    }

    /// The servers for which the steps about `name` are repeated.
    pub fn each(mut self, name: &'static str, servers: &[usize]) -> Self {
        self.lists.insert(name, servers.to_vec());
        self
    }

    /// Goes on at this step.
    pub fn from(mut self, step: &str) -> Self {
        self.steps.drain(..self.position(step));
        self
    }

    /// Ends after this step.
    pub fn through(mut self, step: &str) -> Self {
        self.steps.truncate(self.position(step) + 1);
        self
    }

    /// Takes the steps. Every check must pass.
    pub fn completes(mut self) {
        for step in self.steps.clone() {
            assert!(self.take(&step, true), "{}: {} says stop", self.procedure.id, step.id);
        }
    }

    /// Takes the steps up to one whose check must say stop. `advice` is what the scenario does next, a marker or
    /// some words, and the check must advise it.
    pub fn stops_at(mut self, id: &str, advice: &str) {
        let at = self.position(id);
        let steps = self.steps.clone();
        for step in &steps[..at] {
            assert!(self.take(step, true), "{}: {} says stop", self.procedure.id, step.id);
        }
        assert!(!self.take(&steps[at], false), "{}: {id} lets it pass", self.procedure.id);
        let otherwise = steps[at].check.as_ref().unwrap().otherwise.as_ref().unwrap();
        assert!(otherwise.contains(&repairs::resolve(advice, Lang::En).text), "{otherwise}");
        TRIED.with_borrow_mut(|tried| tried.insert(format!("{} {id} stops", self.procedure.id)));
    }

    fn position(&self, id: &str) -> usize {
        self.steps.iter().position(|step| step.id == id).unwrap_or_else(|| panic!("no step {id}"))
    }

    fn bind(&mut self, name: &str, n: usize) {
        let node = &self.servers.nodes[n];
        let (dir, conf) = (node.dir.display().to_string(), node.conf.display().to_string());
        if name == "server" || name == "master" && !self.names.contains_key("<server>") {
            self.names.extend([("<dir>".to_owned(), dir.clone()), ("<conf>".to_owned(), conf)]);
        }
        let values = [
            ("", format!("-h 127.0.0.1 -p {}", node.port)),
            ("-ip", "127.0.0.1".to_owned()),
            ("-port", node.port.to_string()),
            ("-id", node.id.clone()),
            ("-dir", dir),
        ];
        self.names.extend(values.map(|(suffix, value)| (format!("<{name}{suffix}>"), value)));
    }

    /// Takes a step if it applies, and says whether its check passes. Only a patient operator repeats it.
    fn take(&mut self, step: &Step, is_patient: bool) -> bool {
        if step.is_optional && !self.applies.contains(&step.id.as_str()) {
            return true;
        }
        TRIED.with_borrow_mut(|tried| tried.insert(format!("{} {}", self.procedure.id, step.id)));
        let Some(name) = step.each.as_deref() else { return self.take_once(step, is_patient) };
        let names = self.names.clone();
        let passes = self.lists[name].clone().into_iter().all(|n| {
            self.bind(name, n);
            self.take_once(step, is_patient)
        });
        self.names = names;
        passes
    }

    fn take_once(&mut self, step: &Step, is_patient: bool) -> bool {
        // A server starts saves of its own, for example for a replica's full sync.
        let advice = step.check.as_ref().and_then(|check| check.otherwise.as_ref());
        let waits_for_save = advice.is_some_and(|it| it.contains("Wait for a save"));
        let mut attempt = || {
            let output = wait_for("the running save ends", PATIENCE, || {
                let output: String = step.commands.iter().map(|it| self.run(it, step)).collect();
                let is_saving = output.contains("Background save already in progress");
                (!(waits_for_save && is_saving)).then_some(output)
            });
            step.check.as_ref().is_none_or(|check| self.holds(check, &output))
        };
        if is_patient && step.check.as_ref().is_some_and(|check| check.is_awaited) {
            wait_for(&step.text, PATIENCE, || attempt().then_some(()));
            return true;
        }
        attempt()
    }

    /// Runs one line, and returns what it prints.
    fn run(&mut self, written: &str, step: &Step) -> String {
        let (written, note) = written.split_once("  # ").unwrap_or((written, ""));
        if let Some((_, copy)) = written.rsplit_once(' ').filter(|(_, to)| to.ends_with("copy>")) {
            let mut folders = (0..).map(|n| self.servers.path(&format!("copy-{n}")));
            let new = folders.find(|folder| !folder.exists()).unwrap();
            self.servers.notes.insert(copy.to_owned(), new.display().to_string());
        }
        if written.ends_with('&') {
            let port = ports::free();
            self.names.insert("<free-port>".to_owned(), port.to_string());
            let line = self.filled(written.trim_end_matches('&'));
            self.background = Some(self.servers.spawn("background", &line, port));
            return String::new();
        }
        let line = self.filled(written);
        if written.starts_with("redis-server <conf>") {
            let is_it =
                |n: &usize| self.servers.nodes[*n].conf.to_str() == Some(&self.names["<conf>"]);
            let n = (0..self.servers.nodes.len()).find(is_it).unwrap();
            self.servers.start_with(n, &line);
            return String::new();
        }
        let mut shell = self.servers.shell(&format!("exec 2>&1; {line}"));
        let mut child = shell.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        // For a tool that asks. The others may have ended already.
        drop(child.stdin.take().unwrap().write_all(b"y\n"));
        let result = child.wait_with_output().unwrap();
        let output = String::from_utf8_lossy(&result.stdout).into_owned();
        println!("{} {}: {line}\n{output}", self.procedure.id, step.id);
        assert!(step.check.is_some() || result.status.success(), "{line}: {output}");
        if !note.is_empty() {
            self.servers.notes.insert(note.to_owned(), Vec::from_iter(output.lines()).join(" "));
        }
        output
    }

    fn filled(&self, written: &str) -> String {
        let values = self.names.iter().chain(&self.servers.notes);
        let line = values.fold(written.to_owned(), |line, (name, value)| line.replace(name, value));
        assert!(!line.contains('<'), "a placeholder has no value: {line}");
        line
    }

    fn holds(&self, check: &Check, output: &str) -> bool {
        let is_shown = |words: &String| output.contains(&self.filled(words));
        let numbers = |first: &str, second: &str| {
            let number = |name| self.filled(name).trim().parse::<u64>().ok();
            number(first).zip(number(second))
        };
        match &check.expect {
            Expect::Shows(any) => any.iter().any(is_shown),
            Expect::Lacks(any) => !any.iter().any(is_shown),
            Expect::Nothing => output.trim().is_empty(),
            Expect::AtLeast(first, second) => numbers(first, second).is_some_and(|(a, b)| a >= b),
            Expect::Above(first, second) => numbers(first, second).is_some_and(|(a, b)| a > b),
            Expect::Equal(first, second) => numbers(first, second).is_some_and(|(a, b)| a == b),
        }
    }
}
