//! One command for all nodes: `call` and `set-timeout`.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Task,
    conversation::{Conversation, TaskResult},
    options::Options,
    survey::Survey,
};
use crate::client::Value;

/// `--cluster call`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    io.println(&format!(">>> Calling {}", options.args.join(" ")));
    let args: Vec<&str> = options.args.iter().map(String::as_str).collect();
    for member in survey.only(options.only) {
        let text = match io.query(member.addr(), &args)? {
            Some(reply) => format_raw(reply),
            None => "Failed!".into(),
        };
        io.println(&format!("{}: {text}", member.addr()));
    }
    Ok(Vec::new())
}

/// Formats a reply as `redis-cli --raw` does: one value per line.
fn format_raw(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Integer(n) => n.to_string(),
        Value::Boolean(yes) => if *yes { "(true)" } else { "(false)" }.into(),
        Value::Bulk(bytes) | Value::Verbatim(bytes) => String::from_utf8_lossy(bytes).into_owned(),
        Value::Status(text) | Value::Double(text) | Value::Number(text) => text.clone(),
        Value::Error(text) => format!("{text}\n"),
        Value::Array(items) | Value::Set(items) | Value::Map(items) | Value::Push(items) => {
            items.iter().map(format_raw).collect::<Vec<_>>().join("\n")
        }
    }
}

/// `--cluster set-timeout`
pub(super) fn set_timeout(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let ms = options.args.first().cloned().unwrap_or_default();
    if ms.parse::<u64>().is_ok_and(|ms| ms < 100) {
        return io.fail("Setting a node timeout of less than 100 milliseconds is a bad idea.");
    }
    let survey = Survey::load(io, options.entry())?;
    io.println(">>> Reconfiguring node timeout in every cluster node...");
    let (mut good, mut bad) = (0, 0);
    for member in &survey.members {
        let addr = member.addr();
        let set = io.query(addr, &["CONFIG", "SET", "cluster-node-timeout", &ms])?;
        let mut reply = set;
        if reply.and_then(Value::as_error).is_none() {
            reply = io.query(addr, &["CONFIG", "REWRITE"])?;
        }
        match reply.and_then(Value::as_error) {
            None => {
                io.println(&format!("*** New timeout set for {addr}"));
                good += 1;
            }
            Some(error) => {
                io.println(&format!("ERR setting node-timeout for {addr}: {error}"));
                bad += 1;
            }
        }
    }
    io.println(&format!(">>> New node timeout set. {good} OK, {bad} ERR."));
    Ok(Vec::new())
}
