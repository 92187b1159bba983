//! The form for the reader's own outage: a field for `CLUSTER NODES`, then a checkbox for each server that died.

use slotscope_tutorial::drill::{Messages, pasted_outage::Candidate};
use yew::prelude::*;

use super::parts::{error_notice, heading, prose};
use crate::{
    model::{Links, OutageForm, OutageMsg},
    platform,
};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub links: Links,
    pub messages: Messages,
}

/// Owns the pasted text, which is therefore dropped when the reader leaves the screen.
pub(super) struct OutageFormView {
    form: OutageForm,
}

impl Component for OutageFormView {
    type Message = OutageMsg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { form: OutageForm::default() }
    }

    fn update(&mut self, _: &Context<Self>, msg: OutageMsg) -> bool {
        self.form.update(msg);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let messages = ctx.props().messages;
        let label = messages.text("page-own-field");
        let oninput =
            ctx.link().callback(|event| OutageMsg::Pasted(platform::value_of_input(&event)));
        html! {
            <>
                { heading(&messages.text("page-own"), None) }
                <p class="aside">{ prose(&messages.text("page-own-how")) }</p>
                <textarea data-testid="own-nodes" spellcheck="false" aria-label={label.clone()} placeholder={label} {oninput} />
                <div>if !self.form.outage.nodes.trim().is_empty() { { self.questions(ctx) } }</div>
            </>
        }
    }
}

impl OutageFormView {
    fn questions(&self, ctx: &Context<Self>) -> Html {
        let messages = ctx.props().messages;
        let (servers, remarks) = match self.form.servers(messages.0) {
            Ok(parsed) => parsed,
            Err(error) => return error_notice(&error),
        };
        html! {
            <div class="own-questions">
                for remark in remarks { <p data-testid="own-remark">{ prose(&remark) }</p> }
                <h2>{ messages.text("page-own-died") }</h2>
                <div class="died" role="group" aria-label={messages.text("page-own-died")}>
                    { for servers.iter().map(|server| self.checkbox(ctx, server)) }
                </div>
                <button
                    class="tick"
                    type="button"
                    role="checkbox"
                    data-testid="own-for-good"
                    aria-checked={self.form.outage.is_permanent.to_string()}
                    onclick={ctx.link().callback(|_| OutageMsg::PermanentToggled)}
                >
                    { messages.text("page-own-for-good") }
                </button>
                <p class="small-print">{ messages.text("page-own-link") }</p>
                if let Some(fragment) = self.form.start_fragment() {
                    <a class="main" data-testid="own-begin" href={ctx.props().links.fragment(&fragment)}>{ messages.text("page-own-begin") }</a>
                } else {
                    <p class="aside">{ messages.text("own-nothing-died") }</p>
                }
            </div>
        }
    }

    fn checkbox(&self, ctx: &Context<Self>, server: &Candidate) -> Html {
        let messages = ctx.props().messages;
        let Candidate { port, is_down, .. } = *server;
        let role = match server.master {
            Some(master) => messages.count("page-replica-of", master),
            None => messages.text("page-master"),
        };
        let details = [
            Some(server.name.clone()).filter(|name| !name.is_empty()),
            Some(role),
            is_down.then(|| messages.text("page-was-down")),
        ];
        html! {
            <button
                class="tick"
                type="button"
                role="checkbox"
                data-testid="own-died"
                aria-checked={(is_down || self.form.outage.died.contains(&port)).to_string()}
                aria-disabled={is_down.to_string()}
                onclick={(!is_down).then(|| ctx.link().callback(move |_| OutageMsg::ServerToggled(port)))}
            >
                <b>{ format!("{port} ") }</b>
                <span>{ messages.join_phrases(details.into_iter().flatten()) }</span>
            </button>
        }
    }
}
