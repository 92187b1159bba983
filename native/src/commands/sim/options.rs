//! The command line of `slotscope sim`.

use anyhow::{anyhow, bail};
use clap::Args;
use slotscope_core::config::Version;

#[derive(Args, Clone, Debug)]
pub(crate) struct SimArgs {
    /// Seeds to run: one number, or an inclusive range.
    #[arg(long, value_name = "FROM..TO", default_value = "1..100", value_parser = seed_range)]
    pub seeds: (u64, u64),
    /// How many seeds to run in parallel.
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u16).range(1..=256))]
    pub jobs: u16,
    /// Run only this seed.
    #[arg(long, conflicts_with = "seeds")]
    pub seed: Option<u64>,
    /// Virtual time at which a single seed ends: 60s, 1500ms, 2m.
    #[arg(long, value_name = "TIME", requires = "seed", value_parser = duration_ms)]
    pub until: Option<u64>,
    /// Print what happens in a single seed.
    #[arg(long, requires = "seed")]
    pub trace: bool,
    /// Start an application in a single seed, as in the Lab's terminal; can be repeated.
    #[arg(long, value_name = "LINE", requires = "until")]
    pub apply: Vec<String>,
    /// Break a rule on purpose, to see that the invariants notice: no-last-vote-epoch.
    #[arg(long = "break", value_name = "RULE")]
    pub broken: Option<String>,
    /// A master with two replicas and the sentinels that watch it, instead of a cluster.
    #[arg(long)]
    pub sentinel: bool,
    /// Migrate slots continuously, key by key and atomically, and aim the faults at the migrations.
    #[arg(long, conflicts_with = "sentinel")]
    pub moves: bool,
    /// The server that all nodes behave like.
    #[arg(long, value_name = "VERSION", value_parser = Version::ALL.map(Version::name))]
    pub like: Option<String>,
}

fn seed_range(text: &str) -> anyhow::Result<(u64, u64)> {
    let (from, to) = text.split_once("..").unwrap_or((text, text));
    let number = |text: &str| {
        text.trim_start_matches('=').parse::<u64>().map_err(|_| {
            anyhow!("'{text}' is not a seed: use a number, such as 42, or a range, such as 1..100")
        })
    };
    let (from, to) = (number(from)?, number(to)?);
    if from <= to { Ok((from, to)) } else { Err(anyhow!("the range is empty")) }
}

fn duration_ms(text: &str) -> anyhow::Result<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let factor = match &text[digits.len()..] {
        "ms" => 1,
        "s" | "" => 1000,
        "m" => 60_000,
        "h" => 3_600_000,
        other => bail!("'{other}' is not a unit of time: use ms, s, m or h"),
    };
    let number: u64 =
        digits.parse().map_err(|_| anyhow!("'{text}' is not a time: use a form such as 60s"))?;
    number.checked_mul(factor).ok_or_else(|| anyhow!("'{text}' is too long"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_and_times() {
        assert_eq!(seed_range("1..1000").unwrap(), (1, 1000));
        assert_eq!(seed_range("7").unwrap(), (7, 7));
        assert_eq!(seed_range("1..=3").unwrap(), (1, 3));
        assert!(seed_range("3..1").is_err() && seed_range("a..b").is_err());
        assert_eq!(duration_ms("60s").unwrap(), 60_000);
        assert_eq!(duration_ms("250ms").unwrap(), 250);
        assert_eq!(duration_ms("2m").unwrap(), 120_000);
        assert!(duration_ms("2 weeks").is_err() && duration_ms("s").is_err());
    }
}
