//! Parses a script's shebang line: `#!lua flags=no-writes,allow-stale`.
//!
//! Spec: Redis 7.0 documentation, "Script flags". A script without such a line follows the older
//! rules, from before there were flags.
//! Differs from Redis: quotes in that line have no special meaning.

use alloc::string::String;

use super::error::LoadError;
use crate::server::script::ScriptFlags;

/// Returns the declared flags and the source to compile. The shebang's newline is kept so that
/// errors have the right line numbers.
pub(super) fn parse(text: &[u8]) -> Result<(ScriptFlags, &[u8]), LoadError> {
    if !text.starts_with(b"#!") {
        return Ok((ScriptFlags::default(), text));
    }
    let end = text.iter().position(|byte| *byte == b'\n');
    let (line, body) = text.split_at(end.ok_or(LoadError::InvalidShebang)?);
    let line = String::from_utf8_lossy(line);
    let mut parts = line.split_ascii_whitespace();
    let engine = parts.next().unwrap_or_default();
    if engine != "#!lua" {
        return Err(LoadError::UnknownEngine(engine.into()));
    }
    let mut script_flags = ScriptFlags { declared: true, ..ScriptFlags::default() };
    for option in parts {
        let flags =
            option.strip_prefix("flags=").ok_or_else(|| LoadError::UnknownOption(option.into()))?;
        for flag in flags.split(',').filter(|_| !flags.is_empty()) {
            match flag {
                "no-writes" => script_flags.no_writes = true,
                "allow-oom" => script_flags.allow_oom = true,
                "allow-stale" => script_flags.allow_stale = true,
                "no-cluster" => script_flags.no_cluster = true,
                "allow-cross-slot-keys" => script_flags.allow_cross_slot = true,
                _ => {
                    return Err(LoadError::UnknownFlag(flag.into()));
                }
            }
        }
    }
    Ok((script_flags, body))
}

#[cfg(test)]
mod tests {
    use alloc::string::ToString as _;

    use super::*;

    #[test]
    fn parses_the_shebang_like_redis() {
        let (script_flags, body) = parse(b"return 1").expect("no line");
        assert!(!script_flags.declared);
        assert_eq!(body, b"return 1");
        let (script_flags, body) =
            parse(b"#!lua  flags=no-writes,allow-oom \nreturn 1").expect("fine");
        assert!(script_flags.declared && script_flags.no_writes && script_flags.allow_oom);
        assert!(
            !script_flags.allow_stale && !script_flags.no_cluster && !script_flags.allow_cross_slot
        );
        assert_eq!(body, b"\nreturn 1");
        assert!(parse(b"#!lua flags=\nx").is_ok());
        for (text, wanted) in [
            (&b"#!lua"[..], "ERR Invalid script shebang"),
            (b"#!not-lua\nx", "ERR Unexpected engine in script shebang: #!not-lua"),
            (b"#!lua name=mylib\nx", "ERR Unknown lua shebang option: name=mylib"),
            (b"#!lua flags=bad\nx", "ERR Unexpected flag in script shebang: bad"),
        ] {
            assert_eq!(parse(text).expect_err("refused").to_string(), wanted);
        }
    }
}
