//! How is a screen written? As a tree of elements; a text never becomes markup.

use slotscope_annex::drills::{ATTRIBUTES, Node, WISH};

/// An element in the making.
#[derive(Clone, Debug, Default)]
pub(crate) struct El(pub Node);

/// An element by its tag and its classes: `p.aside.late`.
pub(crate) fn el(name: &str) -> El {
    let (tag, classes) = name.split_once('.').unwrap_or((name, ""));
    let element = El(Node { tag: tag.into(), ..Node::default() });
    if classes.is_empty() { element } else { element.with("class", classes.replace('.', " ")) }
}

/// A button that says a wish.
pub(crate) fn button(classes: &str, test_id: &str, wish: impl ToString) -> El {
    let button = el(&format!("button.{classes}")).with("type", "button");
    button.with(WISH, wish).known_as(test_id)
}

/// A link.
pub(crate) fn link(classes: &str, test_id: &str, href: impl ToString) -> El {
    el(&format!("a.{classes}")).with("href", href).known_as(test_id)
}

impl El {
    #[expect(clippy::needless_pass_by_value, reason = "most values are made on the spot")]
    pub(crate) fn with(mut self, name: &str, value: impl ToString) -> Self {
        debug_assert!(ATTRIBUTES.contains(&name), "the page does not take {name}");
        self.0.attributes.push((name.into(), value.to_string()));
        self
    }

    /// With its name for tests.
    pub(crate) fn known_as(self, test_id: &str) -> Self {
        self.with("data-testid", test_id)
    }

    pub(crate) fn child(self, child: Self) -> Self {
        self.children([child])
    }

    pub(crate) fn children(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.0.children.extend(children.into_iter().map(|child| child.0));
        self
    }

    pub(crate) fn text(self, text: impl Into<String>) -> Self {
        self.child(Self(Node { text: text.into(), ..Node::default() }))
    }

    /// A text in which backticks mark code.
    pub(crate) fn prose(self, text: &str) -> Self {
        let parts = text.split('`').enumerate().filter(|(_, part)| !part.is_empty());
        parts.fold(
            self,
            |all, (n, part)| {
                if n % 2 == 0 { all.text(part) } else { all.child(el("code").text(part)) }
            },
        )
    }
}
