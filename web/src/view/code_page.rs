//! Client programs in tabs, and the commands that try them. The static page uses the same view.
//!
//! `web/js/code.js` operates the tabs and the Copy buttons. Without it, all programs show one below the other.

use slotscope_tutorial::{
    Text,
    lesson::code_page::{CodePage, HighlightedFile, Sample, Tested},
};
use yew::prelude::*;

use crate::{i18n::Messages, model::Links, t};

/// The node timeout is the default of Redis.
const START: [&str; 2] =
    ["slotscope create-cluster start --node-timeout 15000", "slotscope create-cluster create"];
const KILL: &str = "slotscope create-cluster kill 7002";
const STOP: &str = "slotscope create-cluster stop";

const COPY_ICON: &str = "M7.5 5.5H12a2 2 0 0 1 2 2V12a2 2 0 0 1-2 2H7.5a2 2 0 0 1-2-2V7.5a2 2 0 0 1 2-2M10.5 3.2A1.6 1.6 0 0 0 9 2H4a2 2 0 0 0-2 2v5a1.6 1.6 0 0 0 1.2 1.5";
const TICK_ICON: &str = "m3 8.5 3.3 3.3L13 4.7";
const WARNING_ICON: &str = "M8 2 1.5 13.5h13zM8 6.5v3M8 11.3v.2";

/// Renders the numbered reasons, for the text column. The first span of each is its title.
pub fn reasons(page: &CodePage, render: impl Fn(&Text) -> Html) -> Html {
    html! {
        <ol class="code-reasons">
            for (title, rest) in page.reasons.iter().filter_map(|text| text.split_first()) {
                <li><b>{ title.text() }</b>{ render(&rest.to_vec()) }</li>
            }
        </ol>
    }
}

/// Renders the tabs and their panels.
pub fn samples(page: &CodePage, w: &Messages, links: &Links) -> Html {
    let all = || page.samples.iter().enumerate().map(|(at, sample)| (sample, at == 0));
    html! {
        <section class="code-page" data-testid="code-page" aria-label={t!(w, "code-title")}>
            <div class="code-tabs needs-js" role="tablist" aria-label={t!(w, "code-tabs")}>
                for (sample, is_selected) in all() {
                    <button
                        role="tab"
                        id={format!("code-tab-{}", sample.id)}
                        aria-controls={format!("code-{}", sample.id)}
                        aria-selected={is_selected.to_string()}
                        tabindex={if is_selected { "0" } else { "-1" }}
                    >{ &sample.tab }</button>
                }
            </div>
            for (sample, is_selected) in all() {
                <div role="tabpanel" id={format!("code-{}", sample.id)} aria-label={sample.tab.clone()} data-selected={is_selected.then_some("")}>
                    <h2 class="code-name">{ &sample.tab }</h2>
                    <div class="code-files">
                        { for sample.files.iter().map(|one| file(one, w)) }
                        { test_status(sample, w) }
                    </div>
                    { steps(sample, w, links) }
                </div>
            }
            <output class="code-status" data-copied={t!(w, "code-copied")} data-failed={t!(w, "code-not-copied")} />
        </section>
    }
}

/// A file without marked lines, such as `pom.xml`, is folded.
fn file(file: &HighlightedFile, w: &Messages) -> Html {
    let source = html! {
        <>
            <button class="code-copy needs-js" aria-label={t!(w, "code-copy-what", what = file.path.clone())}>
                { icon(COPY_ICON) }{ t!(w, "code-copy") }
            </button>
            <pre tabindex="0" translate="no"><code>{ Html::from_html_unchecked(file.html.clone().into()) }</code></pre>
        </>
    };
    html! {
        if file.has_marks {
            <div class="code-file"><div class="code-path">{ &file.path }</div>{ source }</div>
        } else {
            <details class="code-file"><summary class="code-path">{ &file.path }</summary>{ source }</details>
        }
    }
}

fn test_status(sample: &Sample<HighlightedFile>, w: &Messages) -> Html {
    let library = format!("{} {}", sample.library, sample.version);
    let (text, path) = match sample.tested {
        Tested::Always => (t!(w, "code-tested-always", library = library), TICK_ICON),
        Tested::Once(_) => (t!(w, "code-tested-once", library = library), TICK_ICON),
        Tested::Never => (t!(w, "code-tested-never", library = library), WARNING_ICON),
    };
    let was_run = sample.tested != Tested::Never;
    html! { <div class="code-tested" data-run={was_run.to_string()}>{ icon(path) }{ text }</div> }
}

fn steps(sample: &Sample<HighlightedFile>, w: &Messages, links: &Links) -> Html {
    let step = |title: String, commands: &[&str], note: Option<String>| {
        html! {
            <li>
                <span>{ &title }</span>
                <div class="code-shell">
                    <pre translate="no">for command in commands { <span>{ format!("{command}\n") }</span> }</pre>
                    <button class="code-copy needs-js" title={t!(w, "code-copy")} aria-label={t!(w, "code-copy-what", what = title.clone())}>{ icon(COPY_ICON) }</button>
                </div>
                if let Some(note) = note { <small>{ note }</small> }
            </li>
        }
    };
    let run: Vec<&str> = sample.commands.iter().map(String::as_str).collect();
    html! {
        <>
            <div class="code-try">
                <h2>{ t!(w, "code-try") }</h2>
                <small>{ t!(w, "code-no-program") }{ " " }<a href={links.page("install/")}>{ t!(w, "code-install") }</a></small>
            </div>
            <ol class="code-steps">
                { step(t!(w, "code-start"), &START, None) }
                { step(t!(w, "code-run"), &run, Some(t!(w, "code-run-note", sample = sample.id.clone()))) }
                { step(t!(w, "code-kill"), &[KILL], Some(t!(w, "code-kill-note"))) }
                { step(t!(w, "code-stop"), &[STOP], None) }
            </ol>
        </>
    }
}

fn icon(d: &'static str) -> Html {
    html! { <svg class="site-icon" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
}
