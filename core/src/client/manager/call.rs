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
    io.say(&format!(">>> Calling {}", options.words.join(" ")));
    let args: Vec<&str> = options.words.iter().map(String::as_str).collect();
    for member in survey.only(options.only) {
        let text = match io.ask(member.at(), &args)? {
            Some(reply) => raw(reply),
            None => "Failed!".into(),
        };
        io.say(&format!("{}: {text}", member.at()));
    }
    Ok(Vec::new())
}

/// Formats a reply as `redis-cli --raw` does: one value per line.
fn raw(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Integer(n) => n.to_string(),
        Value::Boolean(yes) => if *yes { "(true)" } else { "(false)" }.into(),
        Value::Bulk(bytes) | Value::Verbatim(bytes) => String::from_utf8_lossy(bytes).into_owned(),
        Value::Status(text) | Value::Double(text) | Value::Number(text) => text.clone(),
        Value::Error(text) => format!("{text}\n"),
        Value::Array(items) | Value::Set(items) | Value::Map(items) | Value::Push(items) => {
            items.iter().map(raw).collect::<Vec<_>>().join("\n")
        }
    }
}

/// `--cluster set-timeout`
pub(super) fn set_timeout(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let ms = options.words.first().cloned().unwrap_or_default();
    if ms.parse::<u64>().is_ok_and(|ms| ms < 100) {
        return io.fail("Setting a node timeout of less than 100 milliseconds is a bad idea.");
    }
    let survey = Survey::load(io, options.entry())?;
    io.say(">>> Reconfiguring node timeout in every cluster node...");
    let (mut good, mut bad) = (0, 0);
    for member in &survey.members {
        let at = member.at();
        let set = io.ask(at, &["CONFIG", "SET", "cluster-node-timeout", &ms])?;
        let mut reply = set;
        if reply.and_then(Value::as_error).is_none() {
            reply = io.ask(at, &["CONFIG", "REWRITE"])?;
        }
        match reply.and_then(Value::as_error) {
            None => {
                io.say(&format!("*** New timeout set for {at}"));
                good += 1;
            }
            Some(error) => {
                io.say(&format!("ERR setting node-timeout for {at}: {error}"));
                bad += 1;
            }
        }
    }
    io.say(&format!(">>> New node timeout set. {good} OK, {bad} ERR."));
    Ok(Vec::new())
}
