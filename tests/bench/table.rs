//! Prints our figures beside a peer's, with the target.

/// One line: what was measured, ours, theirs, and the most or least that the ratio may be.
#[derive(Clone, Debug)]
pub struct Row {
    /// What was measured.
    pub what: String,
    /// Our number.
    pub ours: f64,
    /// Theirs.
    pub theirs: f64,
    /// The median of the ratios of single rounds, ours to theirs.
    pub ratio: f64,
}

/// The target for the ratio.
#[derive(Clone, Copy, Debug)]
pub enum Target {
    /// At least so much.
    AtLeast(f64),
    /// At most so much.
    AtMost(f64),
}

impl Target {
    fn is_met(self, ratio: f64) -> bool {
        match self {
            Self::AtLeast(limit) => ratio >= limit,
            Self::AtMost(limit) => ratio <= limit,
        }
    }

    fn describe(self) -> String {
        match self {
            Self::AtLeast(limit) => format!("at least {limit:.2}"),
            Self::AtMost(limit) => format!("at most {limit:.2}"),
        }
    }
}

/// Prints a table.
pub fn print(title: &str, target: Target, decimals: usize, rows: &[Row]) {
    println!("\n{title}; ratio promised: {}", target.describe());
    println!("{:<24} {:>14} {:>14} {:>8}", "", "slotscope", "peer", "ratio");
    for Row { what, ours, theirs, ratio } in rows {
        let mark = if target.is_met(*ratio) { "" } else { "  short" };
        println!("{what:<24} {ours:>14.decimals$} {theirs:>14.decimals$} {ratio:>8.3}{mark}");
    }
}

/// The median.
pub fn median(numbers: impl IntoIterator<Item = f64>) -> f64 {
    let mut numbers: Vec<f64> = numbers.into_iter().collect();
    numbers.sort_by(f64::total_cmp);
    let half = numbers.len() / 2;
    match numbers.len() {
        0 => f64::NAN,
        n if n % 2 == 1 => numbers[half],
        _ => f64::midpoint(numbers[half - 1], numbers[half]),
    }
}
