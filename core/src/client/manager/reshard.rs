//! Which slots go where? `--cluster reshard`: ask what is missing, show the plan, move.

use alloc::{format, string::String, vec::Vec};

use super::{
    Task,
    atomic_migration::AtomicMigration,
    check::look,
    conversation::{Conversation, Go, Stop},
    move_slot::{Move, Style},
    options::Options,
    survey::{Member, Survey},
};
use crate::slot::SLOTS;

/// `--cluster reshard`
pub(super) fn command(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let survey = Survey::load(talk, options.entry())?;
    if !look(talk, &survey, true).is_fine() {
        return talk.fail("*** Please fix your cluster problems before resharding");
    }
    let count = match options.slots {
        Some(count) => count,
        None => how_many(talk)?,
    };
    let to = match &options.to {
        Some(name) => name.clone(),
        None => answered(talk, "What is the receiving node ID? ")?,
    };
    let target = master(talk, &survey, &to)?;
    let sources = match &options.from {
        Some(names) => named(talk, &survey, target, names)?,
        None => asked(talk, &survey, target)?,
    };
    if sources.is_empty() {
        return talk.fail("*** No source nodes given, operation aborted.");
    }
    let moves = table(&sources, usize::from(count));
    show_plan(talk, &survey, count, target, &sources);
    let mut tasks = Vec::new();
    if options.at_once {
        for from in &sources {
            let Some(job) = AtomicMigration::of(&moves, from, target, Style::Line) else {
                continue;
            };
            talk.say(&format!("    Moving slot range {} from {}", job.ranges, from.id));
            tasks.push(Task::AtOnce(job));
        }
    } else {
        for (slot, from) in moves {
            talk.say(&format!("    Moving slot {slot} from {}", from.id));
            tasks.push(Task::Move(Move::new(&survey, slot, from, target)));
        }
    }
    if !options.yes
        && talk.question("Do you want to proceed with the proposed reshard plan (yes/no)? ")?
            != "yes"
    {
        return Err(Stop::End { good: false });
    }
    Ok(tasks)
}

fn answered(talk: &mut Conversation<'_>, question: &str) -> Go<String> {
    loop {
        let answer = talk.question(question)?;
        if !answer.is_empty() {
            return Ok(answer.into());
        }
    }
}

fn how_many(talk: &mut Conversation<'_>) -> Go<u16> {
    let question = format!("How many slots do you want to move (from 1 to {SLOTS})? ");
    loop {
        let answer = answered(talk, &question)?;
        if let Some(count) = answer.parse().ok().filter(|count| (1..=SLOTS).contains(count)) {
            return Ok(count);
        }
    }
}

fn master<'s>(talk: &mut Conversation<'_>, survey: &'s Survey, name: &str) -> Go<&'s Member> {
    match survey.find(name).filter(|member| member.is_master()) {
        Some(member) => Ok(member),
        None => talk.fail(&format!(
            "*** The specified node ({name}) is not known or not a master, please retry."
        )),
    }
}

fn all_but<'s>(survey: &'s Survey, target: &Member) -> Vec<&'s Member> {
    survey.masters().filter(|member| member.id != target.id).collect()
}

fn named<'s>(
    talk: &mut Conversation<'_>,
    survey: &'s Survey,
    target: &Member,
    names: &str,
) -> Go<Vec<&'s Member>> {
    if names == "all" {
        return Ok(all_but(survey, target));
    }
    let mut sources: Vec<&Member> = Vec::new();
    for name in names.split(',') {
        let source = master(talk, survey, name)?;
        add(talk, &mut sources, source, target);
    }
    Ok(sources)
}

fn asked<'s>(
    talk: &mut Conversation<'_>,
    survey: &'s Survey,
    target: &Member,
) -> Go<Vec<&'s Member>> {
    talk.say("Please enter all the source node IDs.");
    talk.say("  Type 'all' to use all the nodes as source nodes for the hash slots.");
    talk.say("  Type 'done' once you entered all the source nodes IDs.");
    let mut sources: Vec<&Member> = Vec::new();
    loop {
        let question = format!("Source node #{}: ", sources.len() + 1);
        match answered(talk, &question)?.as_str() {
            "all" => return Ok(all_but(survey, target)),
            "done" => return Ok(sources),
            name => {
                let source = master(talk, survey, name)?;
                add(talk, &mut sources, source, target);
            }
        }
    }
}

fn add<'s>(
    talk: &mut Conversation<'_>,
    to: &mut Vec<&'s Member>,
    source: &'s Member,
    target: &Member,
) {
    if source.id == target.id {
        talk.say("*** It is not possible to use the target node as source node.");
    } else if to.iter().all(|known| known.id != source.id) {
        to.push(source);
    }
}

/// Who gives which slots: each in proportion to what it has, the largest first.
pub(super) fn table<'s>(sources: &[&'s Member], count: usize) -> Vec<(u16, &'s Member)> {
    let mut sources = sources.to_vec();
    sources.sort_by_key(|member| core::cmp::Reverse(member.slot_count()));
    let total: usize = sources.iter().map(|member| member.slot_count()).sum();
    let mut moves = Vec::new();
    for (n, source) in sources.iter().enumerate() {
        let part = count * source.slot_count();
        // Rounded up for the first, down for the others.
        let part = if n == 0 { part.div_ceil(total.max(1)) } else { part / total.max(1) };
        let part = part.min(count - moves.len());
        moves.extend(source.each_slot().take(part).map(|slot| (slot, *source)));
    }
    moves
}

fn show_plan(
    talk: &mut Conversation<'_>,
    survey: &Survey,
    count: u16,
    target: &Member,
    sources: &[&Member],
) {
    talk.say(&format!("\nReady to move {count} slots."));
    talk.say("  Source nodes:");
    for source in sources {
        talk.print(&survey.describe(source, "    "));
    }
    talk.say("  Destination node:");
    talk.print(&survey.describe(target, "    "));
    talk.say("  Resharding plan:");
}
