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
        ActionGroup, ClockMsg, Form, FormField, FormKind, FormMsg, Msg, QuickAction, SETTINGS,
        Tool, default_setting, has_no_peers, pasted_machines,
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
    is_enabled: bool,
    is_destructive: bool,
}

impl LabAction {
    fn new(id: &'static str, key: &'static str, text: String, msg: Msg, on: bool) -> Self {
        Self { id, key, text, msg, is_enabled: on, is_destructive: false }
    }

    fn with_form(id: &'static str, text: String, asks: FormKind, on: bool) -> Self {
        Self::new(id, "", text, Msg::Form(FormMsg::Open(asks)), on)
    }
}

/// Renders the group tabs and the selected group's buttons. An open form or an active tool replaces
/// them.
pub(super) fn action_panel(cx: ViewContext<'_>) -> Html {
    let page = cx.page;
    if let Some(form) = &cx.run.form {
        return if form.kind == FormKind::PastedCluster {
            pasted_cluster::paste_form(cx, form)
        } else {
            action_form(cx, form)
        };
    }
    if cx.run.tool != Tool::None {
        return tool_help(cx);
    }
    let group = |group: ActionGroup| {
        let text = match (group, cx.run.selected) {
            (ActionGroup::Server, Some(host)) => cx.run.picture.port(host).to_string(),
            _ => cx.messages.format(&format!("group-{}", group.id()), &[]),
        };
        html! {
            <button
                role="tab"
                data-testid="group"
                data-group={group.id()}
                aria-selected={(page.group == group).to_string()}
                onclick={cx.on(Msg::SelectGroup(group))}
            >{ text }</button>
        }
    };
    let list = match page.group {
        ActionGroup::Server => server_actions(cx),
        ActionGroup::Cluster => cluster_actions(cx),
        ActionGroup::Network => network_actions(cx),
        ActionGroup::Apps => client_actions(cx),
        ActionGroup::Settings => setting_actions(cx),
        ActionGroup::Rules => {
            vec![LabAction::with_form(
                "action-rule",
                t!(cx.messages, "take-out"),
                FormKind::DisableRule,
                true,
            )]
        }
    };
    let button = |action: LabAction| {
        html! {
            <button
                class={classes!("lab-action", action.is_destructive.then_some("breaks"))}
                data-testid={action.id}
                disabled={!action.is_enabled}
                aria-keyshortcuts={(!action.key.is_empty()).then_some(action.key)}
                onclick={cx.on(action.msg)}
            ><span>{ action.text }</span>if !action.key.is_empty() { <kbd>{ action.key }</kbd> }</button>
        }
    };
    html! {
        <section class="lab-actions" aria-label={t!(cx.messages, "tools")}>
            <div class="groups" role="tablist">{ for ActionGroup::ALL.into_iter().filter(|it| page.shows_group(*it)).map(group) }</div>
            <div class="tools">
                { for list.into_iter().map(button) }
                if page.group == ActionGroup::Rules { { invariant_list(cx) } }
            </div>
        </section>
    }
}

/// Lists the cluster invariants, and whether each has held so far.
fn invariant_list(cx: ViewContext<'_>) -> Html {
    let line = |invariant: Invariant| {
        let broken = cx.run.picture.violated.contains(&invariant);
        let state = if broken { InvariantState::No } else { InvariantState::Yes };
        invariant_row(cx, invariant, state, reason::describe_invariant(cx.messages, invariant))
    };
    html! { <div class="promises">{ for Invariant::AT_ONCE.into_iter().map(line) }</div> }
}

/// Renders an invariant with its state spelled out.
pub(super) fn invariant_status(
    cx: ViewContext<'_>,
    promise: Invariant,
    state: InvariantState,
) -> Html {
    let (w, what) = (cx.messages, reason::describe_invariant(cx.messages, promise));
    let text = match state {
        InvariantState::Yes => t!(w, "promise-kept", what = what),
        InvariantState::No => t!(w, "promise-broken", what = what),
        InvariantState::Open => t!(w, "promise-open", what = what),
    };
    invariant_row(cx, promise, state, text)
}

fn invariant_row(
    cx: ViewContext<'_>,
    promise: Invariant,
    status: InvariantState,
    text: String,
) -> Html {
    let (state, sign) = match status {
        InvariantState::Yes => ("kept", "✓"),
        InvariantState::No => ("broken", "✗"),
        InvariantState::Open => ("open", "…"),
    };
    let items = cx.run.sim.history().records().iter();
    let broken =
        items.clone().find(|r| matches!(r.what, What::Violation(one, _) if one == promise));
    let onclick = broken.map(|r| cx.on(Msg::Clock(ClockMsg::ToRecord(r.seq, r.at))));
    html! {
        <p class={classes!("promise", state)} data-testid="promise" data-promise={promise.id()} data-state={state}>
            { sign }{ " " }
            if onclick.is_some() { <button class="link" {onclick}>{ text }</button> } else { { text } }
        </p>
    }
}

/// Renders the reduced set of node actions that lessons offer, plus heal and undo.
pub(super) fn basic_action_panel(cx: ViewContext<'_>) -> Html {
    let list = server_actions(cx)
        .into_iter()
        .filter(|action| action.id != "action-follow" && action.id != "action-hand-over");
    let can_heal = !cx.run.picture.cuts.is_empty() || !cx.run.picture.partition.is_empty();
    let heal = LabAction::new(
        "action-heal",
        "",
        t!(cx.messages, "heal"),
        Msg::QuickAction(QuickAction::Heal),
        can_heal,
    );
    let undo = cx.run.branches.can_undo(&cx.run.sim);
    let undo = LabAction::new(
        "action-undo",
        "Ctrl+Z",
        t!(cx.messages, "undo"),
        Msg::QuickAction(QuickAction::Undo),
        undo,
    );
    let button = |action: LabAction| {
        html! {
            <button data-testid={action.id} disabled={!action.is_enabled} onclick={cx.on(action.msg)}><span>{ action.text }</span></button>
        }
    };
    if cx.run.tool != Tool::None {
        return tool_help(cx);
    }
    // Always show this line, so that selecting a node does not shift the buttons.
    let chosen = cx.run.selected.map(|host| cx.run.picture.port(host).to_string());
    let chosen = match chosen {
        Some(port) => t!(cx.messages, "chosen-is", port = port),
        None => t!(cx.messages, "choose-node"),
    };
    html! {
        <section class="tools" aria-label={t!(cx.messages, "tools")}>
            <span class="chosen none">{ chosen }</span>
            { for list.chain([heal, undo]).map(button) }
        </section>
    }
}

fn server_actions(cx: ViewContext<'_>) -> Vec<LabAction> {
    let w = cx.messages;
    let machine = cx.run.selected.and_then(|h| cx.run.picture.hosts.get(usize::from(h.0)));
    let port = machine.map_or_else(String::new, |m| m.port.to_string());
    // Without a selection, the action applies to the next node clicked.
    let up = machine.is_none_or(|m| m.up);
    let did = Msg::QuickAction;
    let replica =
        cx.run.selected.and_then(|h| cx.run.scene.node(h)).is_some_and(|n| n.role == Role::Replica);
    let has_replicas = cx.run.scene.nodes.iter().any(|n| n.role == Role::Replica && n.up);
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
        LabAction { is_destructive: machine.is_some_and(|m| m.up), ..kill }
    };
    let freeze = if machine.is_some_and(|m| m.frozen) {
        LabAction::new("action-thaw", "Z", t!(w, "thaw"), did(QuickAction::Freeze), up)
    } else {
        LabAction::new("action-freeze", "Z", t!(w, "freeze"), did(QuickAction::Freeze), up)
    };
    let cut = cx
        .run
        .selected
        .is_some_and(|h| cx.run.picture.cuts.iter().any(|(a, b)| *a == h || *b == h));
    let link = if cut { t!(w, "link-join") } else { t!(w, "link") };
    let hand_over = if replica { t!(w, "take-over") } else { t!(w, "hand-over") };
    // This goes last, so that no other button slides under the pointer when it disappears.
    let free_disk = machine.is_some_and(|m| m.disk_full).then(|| {
        LabAction::new("action-free-disk", "", t!(w, "free-disk"), did(QuickAction::FreeDisk), true)
    });
    let usual = [
        first,
        freeze,
        LabAction::with_form("action-hand-over", hand_over, FormKind::Failover, has_replicas),
        LabAction::with_form("action-follow", t!(w, "follow"), FormKind::Replicate, up),
        LabAction::new("action-link", "X", link, did(QuickAction::Link), true),
        LabAction::new("action-wall", "P", t!(w, "wall"), did(QuickAction::Partition), true),
    ];
    usual.into_iter().chain(free_disk).collect()
}

fn cluster_actions(cx: ViewContext<'_>) -> Vec<LabAction> {
    let w = cx.messages;
    let is_outsider = cx.run.selected.is_some_and(|host| has_no_peers(&cx.run.picture, host));
    let leave = if is_outsider {
        LabAction::new(
            "action-off",
            "",
            t!(w, "switch-off"),
            Msg::QuickAction(QuickAction::Remove),
            true,
        )
    } else {
        LabAction::with_form("action-leave", t!(w, "leave"), FormKind::RemoveNode, true)
    };
    let share = if cx.run.scene.voters == 0 {
        LabAction::new(
            "action-create",
            "",
            t!(w, "create"),
            Msg::QuickAction(QuickAction::Create),
            true,
        )
    } else {
        LabAction::new(
            "action-balance",
            "",
            t!(w, "balance"),
            Msg::QuickAction(QuickAction::Rebalance),
            true,
        )
    };
    vec![
        LabAction::with_form("action-join", t!(w, "join"), FormKind::AddNode, true),
        leave,
        LabAction::with_form("action-move", t!(w, "move"), FormKind::Reshard, true),
        share,
        LabAction::new(
            "action-restart-all",
            "",
            t!(w, "restart-all"),
            Msg::QuickAction(QuickAction::RestartAll),
            true,
        ),
        LabAction::with_form("action-size", t!(w, "size"), FormKind::Size, true),
    ]
}

fn network_actions(cx: ViewContext<'_>) -> Vec<LabAction> {
    let (w, picture) = (cx.messages, &cx.run.picture);
    let can_heal = !picture.cuts.is_empty()
        || !picture.partition.is_empty()
        || cx.page.run.has_degraded_link();
    vec![
        LabAction::with_form("action-slow", t!(w, "slow"), FormKind::Latency, true),
        LabAction::with_form("action-lossy", t!(w, "lossy"), FormKind::PacketLoss, true),
        LabAction::with_form("action-one-way", t!(w, "one-way"), FormKind::OneWay, true),
        LabAction::new(
            "action-wall",
            "P",
            t!(w, "wall"),
            Msg::QuickAction(QuickAction::Partition),
            true,
        ),
        LabAction::with_form("action-machine", t!(w, "machine"), FormKind::Machine, true),
        LabAction::new(
            "action-heal",
            "",
            t!(w, "heal"),
            Msg::QuickAction(QuickAction::Heal),
            can_heal,
        ),
    ]
}

fn client_actions(cx: ViewContext<'_>) -> Vec<LabAction> {
    let has_clients = cx.run.picture.ledgers.iter().any(|ledger| !ledger.over);
    vec![
        LabAction::with_form("action-program", t!(cx.messages, "program"), FormKind::App, true),
        LabAction::new(
            "action-program-ends",
            "",
            t!(cx.messages, "program-ends"),
            Msg::QuickAction(QuickAction::StopApp),
            has_clients,
        ),
    ]
}

/// The test ID of each entry in [`SETTINGS`], which is also the message ID of its description.
const SETTING_IDS: [&str; 6] =
    ["set-timeout", "set-coverage", "set-reads", "set-barrier", "set-validity", "set-no-failover"];

fn setting_actions(cx: ViewContext<'_>) -> Vec<LabAction> {
    let action = |(at, (name, _)): (usize, &(&str, _))| {
        let now = t!(
            cx.messages,
            "setting-now",
            value = cx.page.run.setting(name),
            usual = default_setting(name)
        );
        LabAction::with_form(SETTING_IDS[at], format!("{name}\n{now}"), FormKind::Setting(at), true)
    };
    SETTINGS.iter().enumerate().map(action).collect()
}

/// Renders the instructions for the active tool.
fn tool_help(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let cancel = html! { <button class="main quiet" onclick={cx.on(Msg::Dismiss)}>{ t!(w, "cancel") }</button> };
    match &cx.run.tool {
        Tool::PickNode(action) => html! {
            <section class="tool-help" data-testid="aim">
                <p class="aside">{ match action {
                    QuickAction::Kill => t!(w, "aim-kill"),
                    QuickAction::Freeze => t!(w, "aim-freeze"),
                    _ => t!(w, "aim-link"),
                } }</p>
                { cancel }
            </section>
        },
        Tool::Partition(_) => html! {
            <section class="tool-help">
                <p class="aside">{ t!(w, "wall-help") }</p>
                <button
                    class="main"
                    data-testid="wall-apply"
                    disabled={cx.run.tool.groups().is_none()}
                    onclick={cx.on(Msg::ConfirmPartition)}
                >{ t!(w, "wall-apply") }</button>
                { cancel }
            </section>
        },
        Tool::Link(from) => html! {
            <section class="tool-help">
                <p class="aside">{ t!(w, "link-help", port = cx.run.picture.port(*from).to_string()) }</p>
                { cancel }
            </section>
        },
        Tool::None => Html::default(),
    }
}

/// Delimits a field placeholder in a formatted message.
const FIELD_DELIMITER: char = '\u{1}';

/// Renders a form as a sentence with inline fields, in the translation's word order.
fn action_form(cx: ViewContext<'_>, form: &Form) -> Html {
    let w = cx.messages;
    let fields = form.fields(cx.page);
    let placeholders: Vec<(&'static str, crate::i18n::Arg)> = ["a", "b", "c", "d"]
        .into_iter()
        .enumerate()
        .map(|(at, name)| (name, format!("{FIELD_DELIMITER}{at}{FIELD_DELIMITER}").into()))
        .collect();
    // The fourth field, the migration method, exists only if the cluster supports two.
    let id = if form.values.len() == 4 { "move-how" } else { form.kind.id() };
    let text = w.format(&format!("form-{id}"), &placeholders);
    let parts = text.split(FIELD_DELIMITER).enumerate().map(|(n, part)| {
        let form_field = part.parse::<usize>().ok().filter(|_| n % 2 == 1);
        match form_field.and_then(|at| Some((at, fields.get(at)?, form.values.get(at)?))) {
            Some((at, form_field, value)) => field(cx, at, form_field, value),
            None => html! { { part } },
        }
    });
    let directive = match form.kind {
        FormKind::Setting(at) => {
            SETTINGS.get(at).zip(SETTING_IDS.get(at)).map(|((name, _), id)| {
                let about =
                    t!(w, "setting-about", what = w.format(id, &[]), usual = default_setting(name));
                html! { <p class="directive"><code>{ *name }</code>{ about }</p> }
            })
        }
        _ => None,
    };
    html! {
        <form
            class="sentence"
            data-testid="form"
            data-asks={form.kind.id()}
            onsubmit={cx.link.callback(|e: SubmitEvent| {
                e.prevent_default();
                Event::Page(Msg::Form(FormMsg::Submit))
            })}
        >
            { for directive }
            <p class="aside">{ for parts }</p>
            <button type="submit" class="main" data-testid="form-done">{ t!(w, "do-it") }</button>
            <button type="button" class="main quiet" data-testid="form-cancel" onclick={cx.on(Msg::Dismiss)}>{ t!(w, "cancel") }</button>
            if form.kind == FormKind::Size {
                <button type="button" class="link" data-testid="action-own" onclick={cx.on(Msg::Form(FormMsg::Open(FormKind::PastedCluster)))}>{ t!(w, "own") }</button>
            }
        </form>
    }
}

fn field(cx: ViewContext<'_>, at: usize, form_field: &FormField, value: &str) -> Html {
    let filled = move |value: String| Event::Page(Msg::Form(FormMsg::SetField(at, value)));
    let options: Vec<(String, String)> = match form_field {
        FormField::Number(least, most) => {
            let oninput =
                cx.link.callback(move |e: InputEvent| filled(platform::value_of_input(&e)));
            let (min, max) = (least.to_string(), most.to_string());
            return html! {
                <input type="number" data-testid="form-gap" data-gap={at.to_string()} aria-label={format!("{min}–{max}")} {min} {max} value={value.to_owned()} {oninput} onfocus={|e: FocusEvent| platform::select_all(&e)} />
            };
        }
        FormField::Server(ports) => ports.iter().map(|p| (p.to_string(), p.to_string())).collect(),
        FormField::Machine => {
            let named = |(name, servers): (String, Vec<_>)| {
                let ports: Vec<_> =
                    servers.iter().map(|at| cx.run.picture.port(*at).to_string()).collect();
                (name.clone(), format!("{name} ({})", ports.join(", ")))
            };
            pasted_machines(cx.page).into_iter().map(named).collect()
        }
        FormField::Rule => {
            let rules = GUARDS.iter().filter(|guard| **guard != "nothing");
            rules
                .map(|guard| ((*guard).into(), reason::describe_guard(cx.messages, guard)))
                .collect()
        }
        FormField::Value(values) => values.iter().map(|v| ((*v).into(), (*v).into())).collect(),
        FormField::Choice(all) => {
            let text = |id: &&str| cx.messages.format(&format!("choice-{id}"), &[]);
            all.iter().map(|id| ((*id).into(), text(id))).collect()
        }
    };
    let onchange = cx.link.callback(move |e: yew::Event| filled(platform::value_of(&e)));
    html! {
        <select data-testid="form-gap" data-gap={at.to_string()} aria-label={value.to_owned()} {onchange}>
            { for options.into_iter().map(|(id, text)| html! { <option value={id.clone()} selected={id == value}>{ text }</option> }) }
        </select>
    }
}
