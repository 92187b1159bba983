//! The controls of the Lab: which menu and section are open, and what a pressed button does.

mod applications;
mod network;
mod operation;
mod plans;
mod problem;

pub use applications::{AppControl, AppForm};
pub(super) use operation::{Goal, Step};
pub use operation::{Operation, Phase};
pub use problem::Problem;

use slotscope_core::sim::{Action, HostIdx, Terminal};

use super::{ActionGroup, FormKind, FormMsg, Page, QuickAction, Tool};

/// The id of the element that shows forms and results.
pub const PANEL_ID: &str = "lab-panel";

/// A drop-down menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Menu {
    /// Starts another cluster.
    NewCluster,
    /// A group of actions.
    Actions(ActionGroup),
    /// Whose view the stage shows, and the options of the timeline.
    View,
    /// The server version.
    Version,
}

impl Menu {
    /// The id of its button.
    #[must_use]
    pub fn id(self) -> String {
        let name = match self {
            Self::NewCluster => "new",
            Self::Actions(group) => group.id(),
            Self::View => "view",
            Self::Version => "version",
        };
        format!("menu-{name}")
    }
}

/// A folded section of the column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The less common actions.
    MoreActions,
    /// What the selected server knows.
    Knowledge,
    /// The questions that can be asked.
    Why,
}

/// What a button of the Lab does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabAction {
    /// Acts right away, or asks for servers.
    Quick(QuickAction),
    /// Opens a form.
    Form(FormKind),
}

/// A message for the controls of the Lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabMsg {
    /// Open or close a menu.
    ToggleMenu(Menu),
    /// Close the menu, because something outside it was clicked.
    LeaveMenu,
    /// Open or close a section.
    ToggleSection(Section),
    /// A button was pressed, in this menu or else in the column.
    Press(LabAction, Option<Menu>),
    /// Apply the action that a result offers, to this server.
    Remedy(QuickAction, Option<HostIdx>),
    /// Let time run, to see the effect of an action.
    Resume,
    /// Repeat the step that failed, and continue from there.
    Retry,
    /// Close the form, the tool and the results.
    ClosePanel,
    /// Show the whole cluster instead of the selected server.
    Deselect,
    /// Close the Why card.
    CloseCard,
    /// Move the applications to the other side of the planned partition.
    ToggleAppSide,
    /// Start a cluster with this many masters, and a replica for each.
    NewCluster(u16),
    /// Pause, resume or stop the named application with this index.
    ControlApp(usize, AppControl),
}

/// The state of the controls.
#[derive(Clone, Debug, Default)]
pub struct LabControls {
    /// The open menu.
    pub menu: Option<Menu>,
    /// Whether the menu shows the form or result of its action instead of its entries.
    pub is_panel_in_menu: bool,
    /// The open section.
    pub section: Option<Section>,
    /// Whether the next partition cuts off the applications together with the chosen servers.
    pub cuts_off_apps: bool,
    /// The id of the element that gets the focus after the next render.
    pub focus: Option<String>,
}

impl LabControls {
    /// Closes the menu and returns the focus to its button. Its results move to the column.
    pub(super) fn close_menu(&mut self) {
        self.focus = self.menu.take().map(Menu::id);
        self.is_panel_in_menu = false;
    }

    pub(super) fn focus_panel(&mut self) {
        self.focus = Some(PANEL_ID.into());
    }

    pub(super) fn focus_card(&mut self) {
        self.focus = Some("lab-why".into());
    }

    pub(super) fn focus_actions(&mut self) {
        self.focus = Some("lab-actions".into());
    }
}

impl Page {
    pub(super) fn update_lab(&mut self, msg: LabMsg) {
        match msg {
            LabMsg::ToggleMenu(menu) => {
                let shows_entries = self.lab.menu == Some(menu) && !self.lab.is_panel_in_menu;
                if core::mem::take(&mut self.lab.is_panel_in_menu) {
                    self.cancel_input();
                }
                self.lab.menu = (!shows_entries).then_some(menu);
                // Safari does not focus a button on a click.
                self.lab.focus = Some(menu.id());
            }
            LabMsg::LeaveMenu => (self.lab.menu, self.lab.is_panel_in_menu) = (None, false),
            LabMsg::ToggleSection(section) => {
                self.lab.section = (self.lab.section != Some(section)).then_some(section);
            }
            LabMsg::Press(action, menu) => self.press_action(action, menu),
            LabMsg::Remedy(action, host) => {
                self.apply_to(action, host);
                self.playback.playing = true;
                self.lab.focus_panel();
            }
            LabMsg::Retry => {
                let now = self.now();
                self.run.operations.iter_mut().for_each(|operation| operation.retry(now));
                self.update_lab(LabMsg::Resume);
            }
            LabMsg::Resume => {
                self.playback.playing = true;
                self.lab.focus_panel();
            }
            LabMsg::ClosePanel => {
                self.cancel_input();
                self.run.operations.retain(Operation::is_running);
                if self.lab.menu.is_some() {
                    self.lab.close_menu();
                } else {
                    self.lab.focus_actions();
                }
            }
            LabMsg::Deselect => {
                self.cancel_input();
                self.run.selected = None;
                self.lab.focus_actions();
            }
            LabMsg::CloseCard => {
                self.run.question = None;
                self.lab.focus_actions();
            }
            LabMsg::ControlApp(index, control) => self.control_application(index, control),
            LabMsg::ToggleAppSide => self.lab.cuts_off_apps ^= true,
            LabMsg::NewCluster(masters) => self.start_sized_run(masters, 1),
        }
    }

    /// Whether the form or tool of this action is open.
    #[must_use]
    pub fn is_open(&self, action: LabAction) -> bool {
        match (action, &self.run.tool) {
            (LabAction::Form(kind), _) => self.run.form.as_ref().is_some_and(|it| it.kind == kind),
            (LabAction::Quick(action), Tool::PickNode(open)) => action == *open,
            (LabAction::Quick(action), Tool::Partition(_)) => action == QuickAction::Partition,
            (LabAction::Quick(action), Tool::Link(_)) => action == QuickAction::Link,
            (LabAction::Quick(_), Tool::None) => false,
        }
    }

    fn press_action(&mut self, action: LabAction, menu: Option<Menu>) {
        let was_open = self.is_open(action) && menu.is_none();
        self.cancel_input();
        self.run.operations.retain(Operation::needs_attention);
        (self.lab.menu, self.lab.is_panel_in_menu) = (menu, menu.is_some());
        match action {
            _ if was_open => return,
            LabAction::Quick(action) => self.apply_quick_action(action),
            LabAction::Form(kind) => self.update_form(FormMsg::Open(kind)),
        }
        let was_unfolded = self.lab.section.take_if(|it| *it == Section::MoreActions).is_some();
        if menu.is_some() || was_unfolded || self.settings.narrow || self.is_open(action) {
            self.lab.focus_panel();
        }
    }

    /// Closes the form and the tool.
    pub(super) fn cancel_input(&mut self) {
        (self.run.form, self.run.tool) = (None, Tool::None);
    }

    /// Stops the cluster manager, and the steps that would follow.
    pub(super) fn stop_manager(&mut self) {
        if self.run.picture.terminal != Terminal::Free {
            self.act(Action::Interrupt);
        }
        let now = self.now();
        for operation in self.run.operations.iter_mut().filter(|it| it.is_running_manager()) {
            operation.finish(now, Err(Problem::Interrupted));
        }
    }
}

#[cfg(test)]
mod tests;
