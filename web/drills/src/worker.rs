//! Handles a request of the page, and answers with the next screen.
//!
//! The run is in the address. Beside it there is only what a reload may forget: a cleared terminal, an open
//! transcript, a form that is half filled in.

use slotscope_annex::drills::{self as wire, DrillAddress, HEAD, LINE, MORE, OWN, Reply, Request};
use slotscope_tutorial::{
    Lang,
    drill::{
        DrillSession, Messages, Prompt, Recording, Scene, Source, Step, pasted_outage::Outage,
    },
};

use crate::{
    Runs,
    progress::SavedProgress,
    runs,
    screens::{self, Incident},
};

/// The worker's side of the page.
#[derive(Debug, Default)]
pub struct WorkerState {
    runs: Runs,
    /// Where the last reply left the page; `None` before the first.
    place: Option<DrillAddress>,
    look: ViewState,
}

/// How the reader looks at one place.
#[derive(Debug, Default)]
struct ViewState {
    /// So many entries have been cleared from the terminal.
    cleared: usize,
    /// The terminal is shown where the stage could be.
    reads: bool,
    outage: Outage,
}

impl WorkerState {
    /// Answers the page.
    pub fn serve(&mut self, request: &Request) -> Reply {
        let words = Messages(Lang::of_id(&request.lang).unwrap_or(Lang::FIRST));
        let is_new = self.place.as_ref() != Some(&request.place);
        if is_new {
            self.look = ViewState::default();
        }
        let mut reply = Reply { place: request.place.clone(), ..Reply::default() };
        let refusal = match (request.place.id.as_deref(), request.place.run.as_deref()) {
            (None, None) => Some(String::new()),
            (Some(OWN), None) => {
                self.fill(&request.wish);
                reply.screen = screens::outage_form(&self.look.outage, words).0;
                None
            }
            (_, Some(run)) => runs::unpacked(run, words)
                .and_then(|(recording, is_whole)| {
                    self.play(recording, is_whole, request, words, &mut reply)
                })
                .err(),
            (Some(name), None) => runs::first_play(name, words)
                .and_then(|recording| self.play(recording, true, request, words, &mut reply))
                .err(),
        };
        if let Some(refusal) = refusal {
            reply.screen =
                screens::drill_list(SavedProgress(&request.kept), request.months, &refusal, words)
                    .0;
        }
        if is_new {
            let types =
                reply.screen.attribute("data-face") == Some("incident") && reply.scene.is_none();
            reply.focus = Some(if types { LINE } else { HEAD }.into());
        }
        self.place = Some(reply.place.clone());
        reply
    }

    fn fill(&mut self, wish: &str) {
        let outage = &mut self.look.outage;
        match wish.split_once(' ').unwrap_or((wish, "")) {
            ("paste", text) => (outage.nodes, outage.died) = (text.into(), Vec::new()),
            ("for-good", _) => outage.is_for_good ^= true,
            ("died", port) => match outage.died.iter().position(|it| it.to_string() == port) {
                Some(at) => drop(outage.died.remove(at)),
                None => outage.died.extend(port.parse::<u16>()),
            },
            _ => {}
        }
    }

    fn play(
        &mut self,
        mut recording: Recording,
        is_whole: bool,
        request: &Request,
        words: Messages,
        reply: &mut Reply,
    ) -> Result<(), String> {
        let (wish, kept) = (request.wish.as_str(), SavedProgress(&request.kept));
        let number = runs::number(&recording.source);
        let is_kept = matches!(recording.source, Source::Folder(_));
        reply.heading = if is_kept { screens::plain(&number) } else { words.say("own-title") };
        let closes = wish == "done" && !recording.is_done;
        recording.is_done |= closes;
        if recording.is_done {
            let debrief = self.runs.debrief(&recording, words.0)?;
            if wish == MORE {
                debrief.go_on();
            }
            self.look.reads ^= wish == "transcript";
            let verdict = debrief.own.judgement.verdict();
            reply.keep = (closes && is_kept).then(|| kept.with_verdict(&number, verdict));
            reply.focus = closes.then(|| HEAD.into());
            if is_kept {
                reply.heading += &format!("\u{2002}{}", debrief.session.drill().story.title);
            }
            reply.place = runs::place(&debrief.session.recording(true));
            reply.scene = Some(staged(debrief.scene(), &reply.place, request));
            reply.has_more = !debrief.is_whole();
            reply.screen = screens::debrief(debrief, self.look.reads, &request.home).0;
            return Ok(());
        }
        let session = self.runs.session(&recording, words.0)?;
        let steps = session.entries().len();
        let cut = || words.count("page-link-partial", steps);
        let notice = self.look.obey(wish, session).err().or_else(|| (!is_whole).then(cut));
        let recording = session.recording(false);
        reply.place = runs::place(&recording);
        let has_moved = is_kept && recording.steps.len() > steps;
        reply.keep = has_moved.then(|| kept.with_open(&number, &recording.packed()));
        let is_staged = has_paid(session) && !self.look.reads;
        reply.scene = is_staged.then(|| staged(session.scene(), &reply.place, request));
        reply.focus = (wish == "back").then(|| LINE.into());
        reply.typed = runs::lines(&recording.steps);
        reply.typed.retain(|line| !line.is_empty());
        reply.typed.dedup();
        let (cleared, has_paid) = (self.look.cleared, has_paid(session));
        reply.screen = Incident { session, cleared, is_staged, has_paid, notice }.screen().0;
        Ok(())
    }
}

impl ViewState {
    /// Takes the step that a wish means, if it means one; or says why that is refused.
    fn obey(&mut self, wish: &str, session: &mut DrillSession) -> Result<(), String> {
        let (prompt, entries) = (session.prompt(), session.entries().len());
        let step = match wish.split_once(' ').unwrap_or((wish, "")) {
            ("line", line) if prompt != Prompt::Answer && line.trim().is_empty() => None,
            ("line", line)
                if prompt != Prompt::Answer && line.trim().eq_ignore_ascii_case("clear") =>
            {
                self.cleared = entries;
                None
            }
            ("line", line) => Some(Step::Line(line.into())),
            ("interrupt", _) => (prompt != Prompt::Shell).then(|| Step::Line("^C".into())),
            ("wait", ms) => ms.parse().ok().map(Step::Wait),
            ("hint", _) => (session.hints_left() > 0).then_some(Step::Hint),
            ("stage", _) => {
                self.reads = false;
                (!has_paid(session)).then_some(Step::Stage)
            }
            ("back", _) => {
                self.reads = true;
                None
            }
            _ => None,
        };
        step.map_or(Ok(()), |step| session.take(step).map(drop))
    }
}

/// Whether the stage has been paid for: until the next step it shows nothing new.
fn has_paid(session: &DrillSession) -> bool {
    session.entries().last().is_some_and(|entry| entry.step == Step::Stage)
}

fn staged(
    Scene { plan, journal, at, ringed }: Scene,
    place: &DrillAddress,
    request: &Request,
) -> wire::Scene {
    let name = place.run.clone().unwrap_or_default();
    let world = (name != request.staged).then(|| postcard::to_allocvec(&(plan, journal)).ok());
    wire::Scene { name, world: world.flatten().unwrap_or_default(), at_us: at.as_micros(), ringed }
}
