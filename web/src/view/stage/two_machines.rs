//! Draws two machines, to show where a write can be when its server dies.

use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::ViewContext;
use crate::{
    scene::{FreeSpace, Rect, TwoMachines, two_machines::Machine},
    t,
};

/// Draws both machines with their processes and operating systems, if the lesson shows them.
pub(super) fn machines(cx: ViewContext<'_>, pair: &TwoMachines, space: &mut FreeSpace) -> Html {
    html! {
        if pair.has_machines && cx.page.staging.shows(&Layer::Machines) {
            { machine(cx, &pair.from, space) }{ machine(cx, &pair.to, space) }
        }
    }
}

fn machine(cx: ViewContext<'_>, machine: &Machine, space: &mut FreeSpace) -> Html {
    let (scene, w) = (&cx.run.scene, cx.messages);
    let Some(node) = scene.node(machine.host) else { return Html::default() };
    let port = node.port.to_string();
    // A power failure shows as a stopped process with a cut outbound link.
    let is_powered_off = !node.up && scene.cuts.iter().any(|(from, _)| *from == machine.host);
    let name = match (node.up, is_powered_off) {
        (true, _) => t!(w, "machine-of", port = port),
        (false, true) => t!(w, "machine-off"),
        (false, false) => t!(w, "machine-on"),
    };
    let process = if node.up { t!(w, "process") } else { t!(w, "process-dead") };
    let system = t!(w, "operating-system");
    let (size, sparse) = (scene.frame.font_size, cx.page.staging.sparse || !scene.frame.is_tall());
    let row = size * if sparse { 0.85 } else { 1.0 };
    let ((x, y, width, height), (os_x, os_y, os_width, os_height)) =
        (machine.outline, machine.system);
    // On a small stage, put each word on its own line.
    let parts: Vec<&str> = if sparse { system.split(' ').collect() } else { vec![&system] };
    let label_y = node.position.y - node.position.r - 10.0;
    space.take(Rect::between((x, y - size * 1.4), (x + width, label_y + 4.0)));
    space.take(Rect::new((os_x, os_y), (os_width, os_height)));
    space.take(Rect::new((x, y + height), (width, 1.0)));
    for side in [x, x + width] {
        space.avoid_line((side, y), (side, y + height));
    }
    let first = label_y - row * f64::from(u32::try_from(parts.len() - 1).unwrap_or(0));
    let lines = (0_u32..).zip(parts).map(|(at, part)| {
        html! { <text class="small" x={(os_x + os_width / 2.0).to_string()} y={(first + row * f64::from(at)).to_string()} text-anchor="middle">{ part }</text> }
    });
    let place = |x: f64, y: f64, width: f64, height: f64| {
        (x.to_string(), y.to_string(), width.to_string(), height.to_string())
    };
    let (x1, y1, w1, h1) = place(x, y, width, height);
    let (x2, y2, w2, h2) = place(os_x, os_y, os_width, os_height);
    html! {
        <g class={if is_powered_off { "machine dark" } else { "machine" }} data-testid="machine" data-node={node.port.to_string()} data-power={(!is_powered_off).to_string()}>
            <rect x={x1} y={y1} width={w1} height={h1} rx="12" />
            <text class="name" x={(x + width / 2.0).to_string()} y={(y - 10.0).to_string()} text-anchor="middle">{ name }</text>
            <rect class="system" x={x2} y={y2} width={w2} height={h2} rx="8" />
            { for lines }
            <text class="small" x={node.position.x.to_string()} y={label_y.to_string()} text-anchor="middle">{ process }</text>
        </g>
    }
}
