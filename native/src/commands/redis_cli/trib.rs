//! Compatibility with `redis-trib.rb`, the predecessor of `--cluster`. It has the same subcommands,
//! with shorter options.

/// Converts the arguments of `redis-trib.rb` to those of `redis-cli`.
pub(super) fn to_cli_args(args: &[String]) -> Vec<String> {
    let mut line = vec!["--cluster".to_owned()];
    let mut args = args.iter();
    line.push(args.next().cloned().unwrap_or_else(|| "help".into()));
    while let Some(arg) = args.next() {
        match arg.strip_prefix("--") {
            // Weights are always taken as they are given.
            Some("auto-weights") => {}
            Some("password") => {
                line.extend(["--no-auth-warning", "-a"].map(Into::into));
                line.extend(args.next().cloned());
            }
            Some(option) => line.push(format!("--cluster-{option}")),
            None => line.push(arg.clone()),
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_of_the_tutorials_mean_the_same() {
        let line = |text: &str| {
            let args: Vec<String> = text.split_whitespace().map(Into::into).collect();
            to_cli_args(&args).join(" ")
        };
        assert_eq!(
            line("create --replicas 1 127.0.0.1:7000 127.0.0.1:7001"),
            "--cluster create --cluster-replicas 1 127.0.0.1:7000 127.0.0.1:7001"
        );
        assert_eq!(
            line("reshard --from a --to b --slots 5 --yes 127.0.0.1:7000"),
            "--cluster reshard --cluster-from a --cluster-to b --cluster-slots 5 --cluster-yes \
             127.0.0.1:7000"
        );
        assert_eq!(
            line("rebalance --weight a=1 --auto-weights --password x 127.0.0.1:7000"),
            "--cluster rebalance --cluster-weight a=1 --no-auth-warning -a x 127.0.0.1:7000"
        );
        assert_eq!(line(""), "--cluster help");
    }
}
