//! The action buttons of the Lab, in groups of six, and their forms.

use slotscope_core::{
    config::GUARDS,
    sim::{Invariant, InvariantState, What},
};
use yew::prelude::*;

use super::{ViewContext, app::Event, pasted_cluster};
use crate::{
    i18n::reason,
    model::{
        ClockMsg, Form, FormField, FormKind, FormMsg, Group, Msg, QuickAction, SETTINGS, Tool,
        is_stranger, pasted_machines, usual,
    },
    platform,
    scene::Role,
    t,
};

/// A button of a group.
struct LabAction {
    id: &'static str,
    key: &'static str,
    text: String,
    msg: Msg,
    /// Whether the button is enabled.
    on: bool,
    breaks: bool,
}

impl LabAction {
    fn new(id: &'static str, key: &'static str, text: String, msg: Msg, on: bool) -> Self {
        Self { id, key, text, msg, on, breaks: false }
    }

    fn asks(id: &'static str, text: String, asks: FormKind, on: bool) -> Self {
        Self::new(id, "", text, Msg::Form(FormMsg::Opened(asks)), on)
    }
}

/// Renders the group tabs and the selected group's buttons. An open form or an active tool replaces
/// them.
pub(super) fn powers(s: ViewContext<'_>) -> Html {
    let page = s.page;
    if let Some(form) = &s.run.form {
        return if form.asks == FormKind::Own {
            pasted_cluster::own(s, form)
        } else {
            sentence(s, form)
        };
    }
    if s.run.tool != Tool::None {
        return help(s);
    }
    let group = |group: Group| {
        let text = match (group, s.run.selected) {
            (Group::Server, Some(host)) => s.run.picture.port(host).to_string(),
            _ => s.words.say(&format!("group-{}", group.id()), &[]),
        };
        html! {
            <button
                role="tab"
                data-testid="group"
                data-group={group.id()}
                aria-selected={(page.group == group).to_string()}
                onclick={s.on(Msg::GroupChosen(group))}
            >{ text }</button>
        }
    };
    let list = match page.group {
        Group::Server => of_server(s),
        Group::Cluster => of_cluster(s),
        Group::Network => of_network(s),
        Group::Programs => of_programs(s),
        Group::Settings => of_settings(s),
        Group::Rules => {
            vec![LabAction::asks("action-rule", t!(s.words, "take-out"), FormKind::Rule, true)]
        }
    };
    let button = |action: LabAction| {
        html! {
            <button
                class={classes!("lab-action", action.breaks.then_some("breaks"))}
                data-testid={action.id}
                disabled={!action.on}
                aria-keyshortcuts={(!action.key.is_empty()).then_some(action.key)}
                onclick={s.on(action.msg)}
            ><span>{ action.text }</span>if !action.key.is_empty() { <kbd>{ action.key }</kbd> }</button>
        }
    };
    html! {
        <section class="lab-actions" aria-label={t!(s.words, "tools")}>
            <div class="groups" role="tablist">{ for Group::ALL.into_iter().filter(|it| page.shows_group(*it)).map(group) }</div>
            <div class="tools">
                { for list.into_iter().map(button) }
                if page.group == Group::Rules { { promises(s) } }
            </div>
        </section>
    }
}

/// Lists the cluster invariants, and whether each has held so far.
fn promises(s: ViewContext<'_>) -> Html {
    let line = |invariant: Invariant| {
        let broken = s.run.picture.broken.contains(&invariant);
        let state = if broken { InvariantState::No } else { InvariantState::Yes };
        line(s, invariant, state, reason::promise(s.words, invariant))
    };
    html! { <div class="promises">{ for Invariant::AT_ONCE.into_iter().map(line) }</div> }
}

/// Renders an invariant with its state spelled out.
pub(super) fn promised(s: ViewContext<'_>, promise: Invariant, state: InvariantState) -> Html {
    let (w, what) = (s.words, reason::promise(s.words, promise));
    let text = match state {
        InvariantState::Yes => t!(w, "promise-kept", what = what),
        InvariantState::No => t!(w, "promise-broken", what = what),
        InvariantState::Open => t!(w, "promise-open", what = what),
    };
    line(s, promise, state, text)
}

fn line(s: ViewContext<'_>, promise: Invariant, status: InvariantState, text: String) -> Html {
    let (state, sign) = match status {
        InvariantState::Yes => ("kept", "✓"),
        InvariantState::No => ("broken", "✗"),
        InvariantState::Open => ("open", "…"),
    };
    let items = s.run.sim.history().items().iter();
    let broken =
        items.clone().find(|r| matches!(r.what, What::Violation(one, _) if one == promise));
    let onclick = broken.map(|r| s.on(Msg::Clock(ClockMsg::ToRecord(r.seq, r.at))));
    html! {
        <p class={classes!("promise", state)} data-testid="promise" data-promise={promise.id()} data-state={state}>
            { sign }{ " " }
            if onclick.is_some() { <button class="link" {onclick}>{ text }</button> } else { { text } }
        </p>
    }
}

/// Renders the reduced set of node actions that lessons offer, plus heal and undo.
pub(super) fn of_server_basic(s: ViewContext<'_>) -> Html {
    let list = of_server(s)
        .into_iter()
        .filter(|action| action.id != "action-follow" && action.id != "action-hand-over");
    let can_heal = !s.run.picture.cuts.is_empty() || !s.run.picture.wall.is_empty();
    let heal = LabAction::new(
        "action-heal",
        "",
        t!(s.words, "heal"),
        Msg::Did(QuickAction::Heal),
        can_heal,
    );
    let undo = s.run.branches.can_undo(&s.run.sim);
    let undo = LabAction::new(
        "action-undo",
        "Ctrl+Z",
        t!(s.words, "undo"),
        Msg::Did(QuickAction::Undo),
        undo,
    );
    let button = |action: LabAction| {
        html! {
            <button data-testid={action.id} disabled={!action.on} onclick={s.on(action.msg)}><span>{ action.text }</span></button>
        }
    };
    if s.run.tool != Tool::None {
        return help(s);
    }
    // Always show this line, so that selecting a node does not shift the buttons.
    let chosen = s.run.selected.map(|host| s.run.picture.port(host).to_string());
    let chosen = match chosen {
        Some(port) => t!(s.words, "chosen-is", port = port),
        None => t!(s.words, "choose-node"),
    };
    html! {
        <section class="tools" aria-label={t!(s.words, "tools")}>
            <span class="chosen none">{ chosen }</span>
            { for list.chain([heal, undo]).map(button) }
        </section>
    }
}

fn of_server(s: ViewContext<'_>) -> Vec<LabAction> {
    let w = s.words;
    let machine = s.run.selected.and_then(|h| s.run.picture.hosts.get(usize::from(h.0)));
    let port = machine.map_or_else(String::new, |m| m.port.to_string());
    // Without a selection, the action applies to the next node clicked.
    let up = machine.is_none_or(|m| m.up);
    let did = Msg::Did;
    let replica =
        s.run.selected.and_then(|h| s.run.scene.node(h)).is_some_and(|n| n.role == Role::Replica);
    let has_replicas = s.run.scene.nodes.iter().any(|n| n.role == Role::Replica && n.up);
    let first = if machine.is_some_and(|m| !m.up) {
        LabAction::new(
            "action-restart",
            "R",
            t!(w, "restart", port = port),
            did(QuickAction::Restart),
            true,
        )
    } else {
        let kill = LabAction::new(
            "action-kill",
            "K",
            t!(w, "kill", port = port),
            did(QuickAction::Kill),
            up,
        );
        LabAction { breaks: machine.is_some_and(|m| m.up), ..kill }
    };
    let freeze = if machine.is_some_and(|m| m.frozen) {
        LabAction::new("action-thaw", "Z", t!(w, "thaw"), did(QuickAction::Freeze), up)
    } else {
        LabAction::new("action-freeze", "Z", t!(w, "freeze"), did(QuickAction::Freeze), up)
    };
    let cut =
        s.run.selected.is_some_and(|h| s.run.picture.cuts.iter().any(|(a, b)| *a == h || *b == h));
    let link = if cut { t!(w, "link-join") } else { t!(w, "link") };
    let hand_over = if replica { t!(w, "take-over") } else { t!(w, "hand-over") };
    // This goes last, so that no other button slides under the pointer when it disappears.
    let free_disk = machine.is_some_and(|m| m.disk_full).then(|| {
        LabAction::new("action-free-disk", "", t!(w, "free-disk"), did(QuickAction::FreeDisk), true)
    });
    let usual = [
        first,
        freeze,
        LabAction::asks("action-hand-over", hand_over, FormKind::HandOver, has_replicas),
        LabAction::asks("action-follow", t!(w, "follow"), FormKind::Follow, up),
        LabAction::new("action-link", "X", link, did(QuickAction::Link), true),
        LabAction::new("action-wall", "P", t!(w, "wall"), did(QuickAction::Wall), true),
    ];
    usual.into_iter().chain(free_disk).collect()
}

fn of_cluster(s: ViewContext<'_>) -> Vec<LabAction> {
    let w = s.words;
    let is_outsider = s.run.selected.is_some_and(|host| is_stranger(&s.run.picture, host));
    let leave = if is_outsider {
        LabAction::new(
            "action-off",
            "",
            t!(w, "switch-off"),
            Msg::Did(QuickAction::SwitchOff),
            true,
        )
    } else {
        LabAction::asks("action-leave", t!(w, "leave"), FormKind::Leave, true)
    };
    let share = if s.run.scene.voters == 0 {
        LabAction::new("action-create", "", t!(w, "create"), Msg::Did(QuickAction::Create), true)
    } else {
        LabAction::new("action-balance", "", t!(w, "balance"), Msg::Did(QuickAction::Balance), true)
    };
    vec![
        LabAction::asks("action-join", t!(w, "join"), FormKind::Join, true),
        leave,
        LabAction::asks("action-move", t!(w, "move"), FormKind::Move, true),
        share,
        LabAction::new(
            "action-restart-all",
            "",
            t!(w, "restart-all"),
            Msg::Did(QuickAction::RestartAll),
            true,
        ),
        LabAction::asks("action-size", t!(w, "size"), FormKind::Size, true),
    ]
}

fn of_network(s: ViewContext<'_>) -> Vec<LabAction> {
    let (w, picture) = (s.words, &s.run.picture);
    let can_heal = !picture.cuts.is_empty() || !picture.wall.is_empty() || s.page.run.is_slowed();
    vec![
        LabAction::asks("action-slow", t!(w, "slow"), FormKind::Slow, true),
        LabAction::asks("action-lossy", t!(w, "lossy"), FormKind::Lossy, true),
        LabAction::asks("action-one-way", t!(w, "one-way"), FormKind::OneWay, true),
        LabAction::new("action-wall", "P", t!(w, "wall"), Msg::Did(QuickAction::Wall), true),
        LabAction::asks("action-machine", t!(w, "machine"), FormKind::Machine, true),
        LabAction::new("action-heal", "", t!(w, "heal"), Msg::Did(QuickAction::Heal), can_heal),
    ]
}

fn of_programs(s: ViewContext<'_>) -> Vec<LabAction> {
    let has_clients = s.run.picture.ledgers.iter().any(|ledger| !ledger.over);
    vec![
        LabAction::asks("action-program", t!(s.words, "program"), FormKind::Program, true),
        LabAction::new(
            "action-program-ends",
            "",
            t!(s.words, "program-ends"),
            Msg::Did(QuickAction::EndProgram),
            has_clients,
        ),
    ]
}

/// The test ID of each entry in [`SETTINGS`], which is also the message ID of its description.
const SETTING_IDS: [&str; 6] =
    ["set-timeout", "set-coverage", "set-reads", "set-barrier", "set-validity", "set-no-failover"];

fn of_settings(s: ViewContext<'_>) -> Vec<LabAction> {
    let action = |(at, (name, _)): (usize, &(&str, _))| {
        let now = t!(s.words, "setting-now", value = s.page.run.setting(name), usual = usual(name));
        LabAction::asks(SETTING_IDS[at], format!("{name}\n{now}"), FormKind::Setting(at), true)
    };
    SETTINGS.iter().enumerate().map(action).collect()
}

/// Renders the instructions for the active tool.
fn help(s: ViewContext<'_>) -> Html {
    let w = s.words;
    let cancel = html! { <button class="main quiet" onclick={s.on(Msg::LetGo)}>{ t!(w, "cancel") }</button> };
    match &s.run.tool {
        Tool::Aim(action) => html! {
            <section class="tool-help" data-testid="aim">
                <p class="aside">{ match action {
                    QuickAction::Kill => t!(w, "aim-kill"),
                    QuickAction::Freeze => t!(w, "aim-freeze"),
                    _ => t!(w, "aim-link"),
                } }</p>
                { cancel }
            </section>
        },
        Tool::Wall(_) => html! {
            <section class="tool-help">
                <p class="aside">{ t!(w, "wall-help") }</p>
                <button
                    class="main"
                    data-testid="wall-apply"
                    disabled={s.run.tool.groups().is_none()}
                    onclick={s.on(Msg::WallBuilt)}
                >{ t!(w, "wall-apply") }</button>
                { cancel }
            </section>
        },
        Tool::Link(from) => html! {
            <section class="tool-help">
                <p class="aside">{ t!(w, "link-help", port = s.run.picture.port(*from).to_string()) }</p>
                { cancel }
            </section>
        },
        Tool::None => Html::default(),
    }
}

/// Delimits a field placeholder in a formatted message.
const MARK: char = '\u{1}';

/// Renders a form as a sentence with inline fields, in the translation's word order.
fn sentence(s: ViewContext<'_>, form: &Form) -> Html {
    let w = s.words;
    let fields = form.gaps(s.page);
    let placeholders: Vec<(&'static str, crate::i18n::Arg)> = ["a", "b", "c", "d"]
        .into_iter()
        .enumerate()
        .map(|(at, name)| (name, format!("{MARK}{at}{MARK}").into()))
        .collect();
    // The fourth field, the migration method, exists only if the cluster supports two.
    let id = if form.values.len() == 4 { "move-how" } else { form.asks.id() };
    let text = w.say(&format!("form-{id}"), &placeholders);
    let parts = text.split(MARK).enumerate().map(|(n, part)| {
        let form_field = part.parse::<usize>().ok().filter(|_| n % 2 == 1);
        match form_field.and_then(|at| Some((at, fields.get(at)?, form.values.get(at)?))) {
            Some((at, form_field, value)) => field(s, at, form_field, value),
            None => html! { { part } },
        }
    });
    let directive = match form.asks {
        FormKind::Setting(at) => {
            SETTINGS.get(at).zip(SETTING_IDS.get(at)).map(|((name, _), id)| {
                let about = t!(w, "setting-about", what = w.say(id, &[]), usual = usual(name));
                html! { <p class="directive"><code>{ *name }</code>{ about }</p> }
            })
        }
        _ => None,
    };
    html! {
        <form
            class="sentence"
            data-testid="form"
            data-asks={form.asks.id()}
            onsubmit={s.link.callback(|e: SubmitEvent| {
                e.prevent_default();
                Event::Page(Msg::Form(FormMsg::Done))
            })}
        >
            { for directive }
            <p class="aside">{ for parts }</p>
            <button type="submit" class="main" data-testid="form-done">{ t!(w, "do-it") }</button>
            <button type="button" class="main quiet" data-testid="form-cancel" onclick={s.on(Msg::LetGo)}>{ t!(w, "cancel") }</button>
            if form.asks == FormKind::Size {
                <button type="button" class="link" data-testid="action-own" onclick={s.on(Msg::Form(FormMsg::Opened(FormKind::Own)))}>{ t!(w, "own") }</button>
            }
        </form>
    }
}

fn field(s: ViewContext<'_>, at: usize, form_field: &FormField, value: &str) -> Html {
    let filled = move |value: String| Event::Page(Msg::Form(FormMsg::Filled(at, value)));
    let options: Vec<(String, String)> = match form_field {
        FormField::Number(least, most) => {
            let oninput =
                s.link.callback(move |e: InputEvent| filled(platform::value_of_input(&e)));
            let (min, max) = (least.to_string(), most.to_string());
            return html! {
                <input type="number" data-testid="form-gap" data-gap={at.to_string()} aria-label={format!("{min}–{max}")} {min} {max} value={value.to_owned()} {oninput} onfocus={|e: FocusEvent| platform::select_all(&e)} />
            };
        }
        FormField::Server(ports) => ports.iter().map(|p| (p.to_string(), p.to_string())).collect(),
        FormField::Machine => {
            let named = |(name, servers): (String, Vec<_>)| {
                let ports: Vec<_> =
                    servers.iter().map(|at| s.run.picture.port(*at).to_string()).collect();
                (name.clone(), format!("{name} ({})", ports.join(", ")))
            };
            pasted_machines(s.page).into_iter().map(named).collect()
        }
        FormField::Rule => {
            let rules = GUARDS.iter().filter(|guard| **guard != "nothing");
            rules.map(|guard| ((*guard).into(), reason::rule(s.words, guard))).collect()
        }
        FormField::Value(values) => values.iter().map(|v| ((*v).into(), (*v).into())).collect(),
        FormField::Choice(all) => {
            let text = |id: &&str| s.words.say(&format!("choice-{id}"), &[]);
            all.iter().map(|id| ((*id).into(), text(id))).collect()
        }
    };
    let onchange = s.link.callback(move |e: yew::Event| filled(platform::value_of(&e)));
    html! {
        <select data-testid="form-gap" data-gap={at.to_string()} aria-label={value.to_owned()} {onchange}>
            { for options.into_iter().map(|(id, text)| html! { <option value={id.clone()} selected={id == value}>{ text }</option> }) }
        </select>
    }
}
