//! `--cluster reshard`: prompts for missing arguments, shows the plan, and moves the slots.

use alloc::{format, string::String, vec::Vec};

use super::{
    Task,
    atomic_migration::AtomicMigration,
    check::look,
    conversation::{Conversation, Stop, TaskResult},
    move_slot::{Move, Style},
    options::Options,
    survey::{Member, Survey},
};
use crate::slot::SLOTS;

/// `--cluster reshard`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    if !look(io, &survey, true).is_fine() {
        return io.fail("*** Please fix your cluster problems before resharding");
    }
    let count = match options.slots {
        Some(count) => count,
        None => how_many(io)?,
    };
    let to = match &options.to {
        Some(name) => name.clone(),
        None => answered(io, "What is the receiving node ID? ")?,
    };
    let target = master(io, &survey, &to)?;
    let sources = match &options.from {
        Some(names) => named(io, &survey, target, names)?,
        None => asked(io, &survey, target)?,
    };
    if sources.is_empty() {
        return io.fail("*** No source nodes given, operation aborted.");
    }
    let moves = table(&sources, usize::from(count));
    show_plan(io, &survey, count, target, &sources);
    let mut tasks = Vec::new();
    if options.at_once {
        for from in &sources {
            let Some(job) = AtomicMigration::of(&moves, from, target, Style::Line) else {
                continue;
            };
            io.say(&format!("    Moving slot range {} from {}", job.ranges, from.id));
            tasks.push(Task::AtOnce(job));
        }
    } else {
        for (slot, from) in moves {
            io.say(&format!("    Moving slot {slot} from {}", from.id));
            tasks.push(Task::Move(Move::new(&survey, slot, from, target)));
        }
    }
    if !options.yes
        && io.question("Do you want to proceed with the proposed reshard plan (yes/no)? ")? != "yes"
    {
        return Err(Stop::End { good: false });
    }
    Ok(tasks)
}

fn answered(io: &mut Conversation<'_>, question: &str) -> TaskResult<String> {
    loop {
        let answer = io.question(question)?;
        if !answer.is_empty() {
            return Ok(answer.into());
        }
    }
}

fn how_many(io: &mut Conversation<'_>) -> TaskResult<u16> {
    let question = format!("How many slots do you want to move (from 1 to {SLOTS})? ");
    loop {
        let answer = answered(io, &question)?;
        if let Some(count) = answer.parse().ok().filter(|count| (1..=SLOTS).contains(count)) {
            return Ok(count);
        }
    }
}

fn master<'s>(io: &mut Conversation<'_>, survey: &'s Survey, name: &str) -> TaskResult<&'s Member> {
    match survey.find(name).filter(|member| member.is_master()) {
        Some(member) => Ok(member),
        None => io.fail(&format!(
            "*** The specified node ({name}) is not known or not a master, please retry."
        )),
    }
}

fn all_but<'s>(survey: &'s Survey, target: &Member) -> Vec<&'s Member> {
    survey.masters().filter(|member| member.id != target.id).collect()
}

fn named<'s>(
    io: &mut Conversation<'_>,
    survey: &'s Survey,
    target: &Member,
    names: &str,
) -> TaskResult<Vec<&'s Member>> {
    if names == "all" {
        return Ok(all_but(survey, target));
    }
    let mut sources: Vec<&Member> = Vec::new();
    for name in names.split(',') {
        let source = master(io, survey, name)?;
        add(io, &mut sources, source, target);
    }
    Ok(sources)
}

fn asked<'s>(
    io: &mut Conversation<'_>,
    survey: &'s Survey,
    target: &Member,
) -> TaskResult<Vec<&'s Member>> {
    io.say("Please enter all the source node IDs.");
    io.say("  Type 'all' to use all the nodes as source nodes for the hash slots.");
    io.say("  Type 'done' once you entered all the source nodes IDs.");
    let mut sources: Vec<&Member> = Vec::new();
    loop {
        let question = format!("Source node #{}: ", sources.len() + 1);
        match answered(io, &question)?.as_str() {
            "all" => return Ok(all_but(survey, target)),
            "done" => return Ok(sources),
            name => {
                let source = master(io, survey, name)?;
                add(io, &mut sources, source, target);
            }
        }
    }
}

fn add<'s>(
    io: &mut Conversation<'_>,
    sources: &mut Vec<&'s Member>,
    source: &'s Member,
    target: &Member,
) {
    if source.id == target.id {
        io.say("*** It is not possible to use the target node as source node.");
    } else if sources.iter().all(|known| known.id != source.id) {
        sources.push(source);
    }
}

/// Chooses the slots to move. Each source gives in proportion to its slots, the largest first.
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
    io: &mut Conversation<'_>,
    survey: &Survey,
    count: u16,
    target: &Member,
    sources: &[&Member],
) {
    io.say(&format!("\nReady to move {count} slots."));
    io.say("  Source nodes:");
    for source in sources {
        io.print(&survey.describe(source, "    "));
    }
    io.say("  Destination node:");
    io.print(&survey.describe(target, "    "));
    io.say("  Resharding plan:");
}
