//! Buttons for the keys and words that are hard to type on a phone.

use yew::prelude::*;

use super::prompt::Edit;
use crate::{
    model::{PromptState, Recall},
    t,
    view::ViewContext,
};

const COMMON: &str = "GET,SET,CLUSTER,NODES,INFO,{,},| grep,redis-cli -c,help";
// These are the same in every drill, so that they give nothing away.
const PROGRAMS: &str = "redis-cli -p,log,app,redis-cli --cluster,help,start,stop,restart,| grep,| tail,\
                        map,jobs,df,ping,ls,du,rm";
const COMMANDS: &str = "CLUSTER,NODES,FAILOVER,FORCE,TAKEOVER,INFO,replication,CONFIG,GET,SET,REWRITE,\
                        DBSIZE,REPLICATE,FORGET,persistence,cluster-*,cluster-node-timeout,\
                        cluster-require-full-coverage,cluster-announce-port,masterauth,appendonly,yes,no,''";

/// Rows of buttons.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Keypad {
    label: String,
    rows: Vec<Vec<Key>>,
}

#[derive(Clone, PartialEq, Eq)]
struct Key {
    text: String,
    /// The name of a symbol.
    label: Option<String>,
    test_id: &'static str,
    edit: Edit,
}

impl Keypad {
    pub(super) fn new(cx: ViewContext<'_>) -> Self {
        let word = |word: &str| Key {
            text: word.into(),
            label: None,
            test_id: "terminal-word",
            edit: Edit::Append(word.into()),
        };
        let words = |list: &str| list.split(',').map(word).collect::<Vec<_>>();
        let symbol = |text: &str, id, edit| Key {
            text: text.into(),
            label: Some(t!(cx.messages, id)),
            test_id: id,
            edit,
        };
        let mut keys = vec![
            symbol("↑", "terminal-earlier", Edit::Recall(Recall::Earlier)),
            symbol("⇥", "terminal-complete", Edit::Complete),
            symbol("⌫", "terminal-delete-word", Edit::DeleteWord),
        ];
        if cx.page.prompt_state() == PromptState::Asking {
            keys.extend(words("yes,no,all,done"));
        }
        let rows = if let Some(incident) = cx.page.drills.incident() {
            let ports = &incident.report.ports;
            keys.extend(ports.iter().map(|port| word(&port.to_string())));
            keys.extend(incident.suggestions.iter().map(|seen| Key {
                text: seen.label.clone(),
                test_id: "drill-seen",
                ..word(&seen.word)
            }));
            keys.extend(words("check,fix,call"));
            keys.extend(ports.iter().map(|port| word(&format!("127.0.0.1:{port}"))));
            vec![words(PROGRAMS), keys, words(COMMANDS)]
        } else {
            keys.extend(words(COMMON));
            vec![keys]
        };
        Self { label: t!(cx.messages, "terminal-keypad"), rows }
    }

    pub(super) fn view(&self, on_edit: &Callback<Edit>) -> Html {
        let button = |key: &Key| {
            let Key { text, label, test_id, edit } = key.clone();
            let word = if let Edit::Append(word) = &edit { Some(word.clone()) } else { None };
            html! { <button type="button" data-testid={test_id} data-word={word} aria-label={label} onclick={on_edit.reform(move |_| edit.clone())}>{ text }</button> }
        };
        // The field keeps the focus, so that the phone's keyboard stays open.
        let onmousedown = |event: MouseEvent| event.prevent_default();
        html! {
            <div class="terminal-keypad" role="group" aria-label={self.label.clone()} {onmousedown}>
                for row in &self.rows { <div>{ for row.iter().map(button) }</div> }
            </div>
        }
    }
}
