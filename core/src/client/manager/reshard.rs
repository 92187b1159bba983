//! `--cluster reshard`: prompts for missing arguments, shows the plan, and moves the slots.

use alloc::{format, string::String, vec::Vec};

use super::{
    Task,
    atomic_migration::AtomicMigration,
    check::check_cluster,
    conversation::{Conversation, Stop, TaskResult},
    move_slot::{Move, Style},
    options::Options,
    survey::{Member, Survey},
};
use crate::slot::SLOTS;

/// `--cluster reshard`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    if !check_cluster(io, &survey, true).is_ok() {
        return io.fail("*** Please fix your cluster problems before resharding");
    }
    let count = match options.slots {
        Some(count) => count,
        None => prompt_slot_count(io)?,
    };
    let to = match &options.to {
        Some(name) => name.clone(),
        None => prompt_nonempty(io, "What is the receiving node ID? ")?,
    };
    let target = find_master(io, &survey, &to)?;
    let sources = match &options.from {
        Some(names) => parse_sources(io, &survey, target, names)?,
        None => prompt_sources(io, &survey, target)?,
    };
    if sources.is_empty() {
        return io.fail("*** No source nodes given, operation aborted.");
    }
    let moves = select_slots(&sources, usize::from(count));
    show_plan(io, &survey, count, target, &sources);
    let mut tasks = Vec::new();
    if options.atomic {
        for from in &sources {
            let Some(job) = AtomicMigration::new(&moves, from, target, Style::Line) else {
                continue;
            };
            io.println(&format!("    Moving slot range {} from {}", job.ranges, from.id));
            tasks.push(Task::MigrateAtomically(job));
        }
    } else {
        for (slot, from) in moves {
            io.println(&format!("    Moving slot {slot} from {}", from.id));
            tasks.push(Task::Move(Move::new(&survey, slot, from, target)));
        }
    }
    if !options.yes
        && io.prompt("Do you want to proceed with the proposed reshard plan (yes/no)? ")? != "yes"
    {
        return Err(Stop::End { good: false });
    }
    Ok(tasks)
}

fn prompt_nonempty(io: &mut Conversation<'_>, question: &str) -> TaskResult<String> {
    loop {
        let answer = io.prompt(question)?;
        if !answer.is_empty() {
            return Ok(answer.into());
        }
    }
}

fn prompt_slot_count(io: &mut Conversation<'_>) -> TaskResult<u16> {
    let question = format!("How many slots do you want to move (from 1 to {SLOTS})? ");
    loop {
        let answer = prompt_nonempty(io, &question)?;
        if let Some(count) = answer.parse().ok().filter(|count| (1..=SLOTS).contains(count)) {
            return Ok(count);
        }
    }
}

fn find_master<'s>(
    io: &mut Conversation<'_>,
    survey: &'s Survey,
    name: &str,
) -> TaskResult<&'s Member> {
    match survey.find(name).filter(|member| member.is_master()) {
        Some(member) => Ok(member),
        None => io.fail(&format!(
            "*** The specified node ({name}) is not known or not a master, please retry."
        )),
    }
}

fn other_masters<'s>(survey: &'s Survey, target: &Member) -> Vec<&'s Member> {
    survey.masters().filter(|member| member.id != target.id).collect()
}

fn parse_sources<'s>(
    io: &mut Conversation<'_>,
    survey: &'s Survey,
    target: &Member,
    names: &str,
) -> TaskResult<Vec<&'s Member>> {
    if names == "all" {
        return Ok(other_masters(survey, target));
    }
    let mut sources: Vec<&Member> = Vec::new();
    for name in names.split(',') {
        let source = find_master(io, survey, name)?;
        add_source(io, &mut sources, source, target);
    }
    Ok(sources)
}

fn prompt_sources<'s>(
    io: &mut Conversation<'_>,
    survey: &'s Survey,
    target: &Member,
) -> TaskResult<Vec<&'s Member>> {
    io.println("Please enter all the source node IDs.");
    io.println("  Type 'all' to use all the nodes as source nodes for the hash slots.");
    io.println("  Type 'done' once you entered all the source nodes IDs.");
    let mut sources: Vec<&Member> = Vec::new();
    loop {
        let question = format!("Source node #{}: ", sources.len() + 1);
        match prompt_nonempty(io, &question)?.as_str() {
            "all" => return Ok(other_masters(survey, target)),
            "done" => return Ok(sources),
            name => {
                let source = find_master(io, survey, name)?;
                add_source(io, &mut sources, source, target);
            }
        }
    }
}

fn add_source<'s>(
    io: &mut Conversation<'_>,
    sources: &mut Vec<&'s Member>,
    source: &'s Member,
    target: &Member,
) {
    if source.id == target.id {
        io.println("*** It is not possible to use the target node as source node.");
    } else if sources.iter().all(|known| known.id != source.id) {
        sources.push(source);
    }
}

/// Chooses the slots to move. Each source gives in proportion to its slots, the largest first.
pub(super) fn select_slots<'s>(sources: &[&'s Member], count: usize) -> Vec<(u16, &'s Member)> {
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
    io.println(&format!("\nReady to move {count} slots."));
    io.println("  Source nodes:");
    for source in sources {
        io.print(&survey.describe(source, "    "));
    }
    io.println("  Destination node:");
    io.print(&survey.describe(target, "    "));
    io.println("  Resharding plan:");
}
