//! The command line: one definition for parsing, help and examples.

use clap::{Args, Parser, Subcommand};

use crate::{
    commands::{
        applications::{CONSISTENCY_EXAMPLES, ConsistencyArgs, SeedNode},
        attach::{self, AttachArgs},
        check::{self, CheckArgs},
        class::{self, ClassArgs},
        create_cluster::{self, ClusterArgs},
        create_sentinels::{self, SentinelsArgs},
        drill::{self, DrillArgs},
        explain::{self, ExplainArgs},
        generate::{self, CompletionsArgs, ManArgs},
        lab::LabArgs,
        redis_cli,
        repairs::{self, RepairsArgs},
        sheets::{
            SheetArgs, VerifyArgs,
            progress::{self, ProgressArgs},
        },
        sim::SimArgs,
    },
    lang::Lang,
};

/// A Redis Cluster node you can look inside.
#[derive(Debug, Parser)]
#[command(name = "slotscope", version = env!("SLOTSCOPE_VERSION"), about, after_help = EXAMPLES)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub command: Option<Command>,
}

const EXAMPLES: &str = "\
Examples:
  slotscope                                      open the lab in the browser
  slotscope class                                the same for a class, on their phones
  slotscope drill                                practise being on call
  slotscope attach 127.0.0.1:7000                watch a real cluster in the same picture; nothing is changed
  slotscope server --port 7000 --cluster-enabled yes
  slotscope create-cluster start                 six nodes on ports 7000 to 7005
  slotscope create-cluster create                make a cluster of them
  slotscope create-sentinels start               or one master, two replicas, three sentinels
  slotscope consistency-test                     write to it, and see whether writes get lost
  slotscope sheet failover                       what to type, step by step: a failover
  slotscope explain redis.log                    what the log of a server says
  slotscope repairs                              how to repair a cluster without losing data
  slotscope cli -c -p 7000 SET fruit apple       a command for one of them
  slotscope sim --seeds 1..1000                  a thousand runs with random faults

Without a command, `slotscope` is `slotscope lab`. Called as `redis-server`, it is
`slotscope server`; as `redis-sentinel`, `slotscope sentinel`; as `redis-cli` or `redis-trib.rb`,
`slotscope cli`. The same goes for `valkey-server`, `valkey-sentinel` and `valkey-cli`.";

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Serve the lab on this machine and open it in the browser (the default).
    #[command(after_help = "Examples:\n  slotscope lab\n  slotscope lab --port 8000 --no-open\n  \
        slotscope lab --dist web/dist")]
    Lab(LabArgs),
    /// Show the lab to a class: students join with a phone, follow, and answer.
    #[command(after_help = class::EXAMPLES)]
    Class(ClassArgs),
    /// Practise being on call: an alert, a terminal, and a cluster that you cannot see.
    #[command(after_help = drill::EXAMPLES)]
    Drill(DrillArgs),
    /// Watch a real Redis or Valkey cluster in the browser: roles, suspicions, events.
    #[command(after_help = attach::EXAMPLES)]
    Attach(AttachArgs),
    /// Run one node, with the configuration files and options of redis-server.
    #[command(after_help = "Examples:\n  slotscope server\n  slotscope server ./redis.conf\n  \
        slotscope server ./redis.conf --port 7000 --loglevel verbose\n  \
        slotscope server --port 7000 --cluster-enabled yes --cluster-node-timeout 5000\n\n\
        Every directive of redis.conf is an option: --directive value... Later ones win.")]
    Server(ServerArgs),
    /// Watch servers, and replace a master that fails, together with other sentinels.
    #[command(after_help = "Examples:\n  slotscope sentinel ./sentinel.conf\n  \
        slotscope sentinel ./sentinel.conf --port 26380\n\n\
        The file names the masters, and the sentinel writes to it what it finds out:\n  \
        sentinel monitor mymaster 127.0.0.1 6379 2\n  \
        sentinel down-after-milliseconds mymaster 5000\n\n\
        redis-cli -p 26379 sentinel get-master-addr-by-name mymaster   (who is the master now?)")]
    Sentinel(ServerArgs),
    /// Talk to a server or a cluster, with the options of redis-cli.
    #[command(after_help = redis_cli::HELP, disable_help_flag = true)]
    Cli(CliArgs),
    /// Start, join, watch and stop a whole cluster on this machine.
    #[command(after_help = create_cluster::EXAMPLES)]
    CreateCluster(WithLang<ClusterArgs>),
    /// Start a master, its replicas and the sentinels that watch them: the other way to fail over.
    #[command(after_help = create_sentinels::EXAMPLES)]
    CreateSentinels(WithLang<SentinelsArgs>),
    /// Check a damaged append only file or snapshot, and recover its readable data.
    #[command(after_help = check::EXAMPLES)]
    Check(CheckArgs),
    /// Write numbers to the cluster, ten per second, until Ctrl-C: the tutorials' example.rb.
    #[command(
        after_help = "Examples:\n  slotscope example\n  slotscope example 127.0.0.1 7003\n\n\
        Kill a master meanwhile, or move slots, and see what the application notices."
    )]
    Example(SeedNode),
    /// Check a cluster for lost writes (the tutorials' consistency-test.rb), two holders of a lock, or stale reads.
    #[command(after_help = CONSISTENCY_EXAMPLES)]
    ConsistencyTest(ConsistencyArgs),
    /// Explain the log of a server, line by line, in plain words.
    #[command(after_help = explain::EXAMPLES)]
    Explain(ExplainArgs),
    /// Print a repair procedure: what to check first, the commands, and what can be lost.
    #[command(after_help = repairs::EXAMPLES)]
    Repairs(RepairsArgs),
    /// Print a lab sheet: a lesson's steps for real servers, line by line.
    #[command(after_help = "Examples:\n  slotscope sheet               all titles\n  \
        slotscope sheet failover\n  slotscope sheet failover --lang zh\n  \
        slotscope sheet failover --port 7100    on ports 7100 to 7107: each student of a machine takes their own")]
    Sheet(SheetArgs),
    /// Check your progress on a lab sheet, and show the next step.
    #[command(
        after_help = "Examples:\n  slotscope verify failover\n  slotscope verify failover --port 30001\n\n\
        Exit status: 0 the sheet is finished, 1 a step is left. In the folder of a finished sheet it leaves\n\
        a small file, so that `slotscope progress` knows that when the servers are gone."
    )]
    Verify(VerifyArgs),
    /// For teachers: show the progress of all students on this machine on a lab sheet.
    #[command(after_help = progress::EXAMPLES)]
    Progress(ProgressArgs),
    /// Run the cluster in virtual time, with random faults, and check its invariants.
    #[command(after_help = "Examples:\n  slotscope sim --seeds 1..1000\n  \
        slotscope sim --seed 42 --until 60s --trace\n  \
        slotscope sim --seeds 1..100 --break no-last-vote-epoch\n\n\
        Exit status: 0 all seeds passed, 2 an invariant broke, 3 a cluster did not recover \
        after its faults ended, 1 anything else.")]
    Sim(SimArgs),
    /// Print a shell completion script.
    #[command(after_help = generate::COMPLETIONS_EXAMPLES)]
    Completions(CompletionsArgs),
    /// Print the man page.
    #[command(after_help = generate::MAN_EXAMPLES)]
    Man(ManArgs),
}

/// Adds `--lang` to a command that has some translated subcommands.
#[derive(Args, Debug)]
pub(crate) struct WithLang<A: Args> {
    #[command(flatten)]
    pub args: A,
    /// Language of `status` and `watch`, and of a cluster's `add`, `remove` and `replace` [default:
    /// the terminal's language].
    #[arg(long, global = true)]
    pub lang: Option<Lang>,
}

#[derive(Args, Debug)]
pub(crate) struct ServerArgs {
    /// A configuration file, then directives: `[FILE] [--port 7000] [--cluster-enabled yes] ...`
    #[arg(
        trailing_var_arg = true,
        allow_hyphen_values = true,
        value_name = "FILE | --DIRECTIVE VALUE"
    )]
    pub argv: Vec<String>,
}

#[derive(Args, Debug)]
pub(crate) struct CliArgs {
    /// Options, then a command; without one there is a prompt.
    #[arg(trailing_var_arg = true, allow_hyphen_values = true, value_name = "OPTION | COMMAND")]
    pub argv: Vec<String>,
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;

    #[test]
    fn the_definition_is_sound() {
        Cli::command().debug_assert();
    }

    #[test]
    fn server_accepts_redis_server_arguments() {
        let argv = |line: &[&str]| match Cli::try_parse_from(line).unwrap().command {
            Some(Command::Server(args)) => args.argv,
            other => panic!("{other:?}"),
        };
        assert_eq!(
            argv(&["slotscope", "server", "a.conf", "--port", "7000", "--save", ""]),
            ["a.conf", "--port", "7000", "--save", ""]
        );
        assert_eq!(argv(&["slotscope", "server", "--port", "1"]), ["--port", "1"]);
        let help = Cli::try_parse_from(["slotscope", "server", "--help"]).unwrap_err();
        assert_eq!(help.kind(), clap::error::ErrorKind::DisplayHelp);
    }

    #[test]
    fn cli_accepts_redis_cli_arguments() {
        let argv = |line: &[&str]| match Cli::try_parse_from(line).unwrap().command {
            Some(Command::Cli(args)) => args.argv,
            other => panic!("{other:?}"),
        };
        for line in
            [["-h", "x", "-a", "-c"], ["--help", "-V", "--", "-p"], ["GET", "--", "a", "-h"]]
        {
            assert_eq!(argv(&[&["slotscope", "cli"], line.as_slice()].concat()), line);
        }
        assert!(argv(&["slotscope", "cli"]).is_empty());
    }

    #[test]
    fn every_command_shows_examples() {
        for command in Cli::command().get_subcommands() {
            let help = command.clone().render_long_help().to_string();
            assert!(help.contains("Examples:"), "{}", command.get_name());
        }
    }

    /// Includes command lines that no other test runs, because they would open a browser.
    #[test]
    fn command_lines_of_earlier_releases_still_parse() {
        let rows = include_str!("../../tests/data/earlier-lines.txt").lines();
        let lines =
            rows.filter_map(|row| row.split_once(" slotscope").filter(|(how, _)| *how != ">"));
        for line in lines.flat_map(|(_, line)| line.split(" | slotscope")) {
            let argv = ["slotscope"].into_iter().chain(line.split_whitespace());
            if let Err(error) = Cli::try_parse_from(argv) {
                panic!("slotscope{line}: {error}");
            }
        }
    }
}
