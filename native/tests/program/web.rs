//! The lab and a class, asked over HTTP as their pages would.

use std::{
    io::{Read as _, Write as _},
    net::{Ipv4Addr, TcpStream},
};

use serde_json::{Value, json};

use crate::support::Workspace;

/// The body of the reply, which must have status 200. With a body the request is a POST.
fn request(port: u16, path: &str, key: &str, body: Option<&Value>) -> Vec<u8> {
    let method = if body.is_some() { "POST" } else { "GET" };
    let body = body.map(Value::to_string).unwrap_or_default();
    let text = format!(
        "{method} /{path} HTTP/1.1\r\nhost: 127.0.0.1:{port}\r\nx-key: {key}\r\n\
         content-length: {}\r\nconnection: close\r\n\r\n{body}",
        body.len()
    );
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).unwrap();
    stream.write_all(text.as_bytes()).unwrap();
    let mut reply = Vec::new();
    stream.read_to_end(&mut reply).unwrap();
    assert!(reply.starts_with(b"HTTP/1.1 200"), "{path}: {}", String::from_utf8_lossy(&reply));
    reply.split_off(reply.windows(4).position(|bytes| bytes == b"\r\n\r\n").unwrap() + 4)
}

/// The letters and digits that follow `start`.
fn word_after(text: &str, start: &str) -> String {
    text.split_once(start).unwrap().1.chars().take_while(char::is_ascii_alphanumeric).collect()
}

#[test]
fn the_lab_serves_a_lesson() {
    let work = Workspace::new();
    let lab = work.spawn(&format!("lab --no-open --port {}", work.port));
    lab.wait_for("Slotscope lab: ");
    let get =
        |path: &str| String::from_utf8_lossy(&request(work.port, path, "", None)).into_owned();
    let build = word_after(&get(""), "build-");
    assert!(get(&format!("build-{build}/lessons/09.en")).contains("replica"));
    assert!(get(&format!("build-{build}/lessons/09.zh")).contains("主节点"));
    let (has_started, printed) = work.try_run(&format!("lab --no-open --port {}", work.port));
    assert!(!has_started && printed.contains("leave out --port"), "{printed}");
}

#[test]
fn a_class_takes_an_answer() {
    let work = Workspace::new();
    let class = work.spawn(&format!("class --no-open --bind 127.0.0.1 --port {}", work.port));
    let printed = class.wait_for("Ctrl-C");
    let (letters, teacher) =
        (word_after(&printed, "letters: "), word_after(&printed, "teach.html#"));
    let api = |path: &str, key: &str, body: Option<Value>| -> Value {
        let reply = request(work.port, &format!("api/{path}"), key, body.as_ref());
        serde_json::from_slice(&reply).unwrap_or_default()
    };
    let joined = api("join", "", Some(json!({ "letters": letters, "name": "小明" })));
    api("lead", &teacher, Some(json!({ "question": "q", "choices": 3, "open": true })));
    api("answer", joined["key"].as_str().unwrap(), Some(json!({ "question": 1, "answer": 2 })));
    assert_eq!(api("class?since=0", &teacher, None)["counts"], json!([0, 0, 1]));
}
