//! An order-statistic tree of sorted set members, for lookups by score or by rank.
//!
//! A B-tree whose inner nodes know, for each child, its lowest item and how many items it has.
//! Nodes are shared between clones until one of them changes: a change copies the path to one leaf.
//!
//! Scores compare as numbers (so -0 equals 0), and members with equal scores compare by their
//! bytes. No score is NaN; commands refuse it.

use alloc::{sync::Arc, vec::Vec};
use core::cmp::Ordering;

/// The maximum number of items in a leaf, or children of an inner node.
const NODE_MAX: usize = 64;
/// A smaller node is merged with its neighbour if both fit into one.
const NODE_MIN: usize = NODE_MAX / 4;

/// A member with its score.
#[derive(Clone, Debug)]
pub(super) struct Scored {
    pub score: f64,
    pub member: Arc<[u8]>,
}

/// Items in order.
#[derive(Clone, Debug)]
pub(super) struct Tree {
    root: Arc<Node>,
    len: usize,
}

#[derive(Clone, Debug)]
enum Node {
    Leaf(Vec<Scored>),
    Inner(Vec<Child>),
}

#[derive(Clone, Debug)]
struct Child {
    low: Scored,
    len: usize,
    node: Arc<Node>,
}

impl Default for Tree {
    fn default() -> Self {
        Self { root: Arc::new(Node::Leaf(Vec::new())), len: 0 }
    }
}

/// The order of a sorted set.
pub(super) fn compare(score: f64, member: &[u8], other_score: f64, other: &[u8]) -> Ordering {
    score.partial_cmp(&other_score).unwrap_or(Ordering::Equal).then_with(|| member.cmp(other))
}

impl Scored {
    fn cmp_to(&self, score: f64, member: &[u8]) -> Ordering {
        compare(self.score, &self.member, score, member)
    }
}

impl Tree {
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Adds an item that is not there yet.
    pub fn insert(&mut self, item: Scored) {
        let root = Arc::make_mut(&mut self.root);
        if let Some(right) = root.insert(item) {
            let left = core::mem::replace(root, Node::Inner(Vec::new()));
            *root = Node::Inner(Vec::from_iter(
                [Child::new(left), Child::new(right)].into_iter().flatten(),
            ));
        }
        self.len += 1;
    }

    /// Removes an item. Returns whether it existed.
    pub fn remove(&mut self, score: f64, member: &[u8]) -> bool {
        let root = Arc::make_mut(&mut self.root);
        let removed = root.remove(score, member);
        if removed {
            self.len -= 1;
        }
        while let Node::Inner(children) = &*self.root
            && let [only] = children.as_slice()
        {
            self.root = Arc::clone(&only.node);
        }
        removed
    }

    /// The number of leading items for which `is_before` is true, like `partition_point`.
    pub fn count_before(&self, is_before: impl Fn(&Scored) -> bool) -> usize {
        let mut node = &*self.root;
        let mut count = 0;
        loop {
            match node {
                Node::Leaf(items) => return count + items.partition_point(&is_before),
                Node::Inner(children) => {
                    let at = children.partition_point(|child| is_before(&child.low));
                    let Some(last) = at.checked_sub(1) else { return count };
                    count += children[..last].iter().map(|child| child.len).sum::<usize>();
                    node = &children[last].node;
                }
            }
        }
    }

    /// How many items come before this one.
    pub fn rank(&self, score: f64, member: &[u8]) -> usize {
        self.count_before(|item| item.cmp_to(score, member).is_lt())
    }

    /// The items with ranks in `from..to`.
    pub fn range(&self, from: usize, to: usize) -> Range<'_> {
        let to = to.min(self.len);
        let from = from.min(to);
        Range { tree: self, from, to, front: (from, &[]), back: (to, &[]) }
    }

    /// The rank of the first item of the leaf that holds rank `index`, and that leaf.
    fn leaf(&self, index: usize) -> (usize, &[Scored]) {
        let (mut node, mut first) = (&*self.root, 0);
        loop {
            match node {
                Node::Leaf(items) => return (first, items),
                Node::Inner(children) => {
                    let mut chosen = None;
                    for child in children {
                        if index < first + child.len {
                            chosen = Some(child);
                            break;
                        }
                        first += child.len;
                    }
                    let Some(child) = chosen else { return (first, &[]) };
                    node = &child.node;
                }
            }
        }
    }
}

impl Node {
    /// Inserts an item. Returns the right half if the node had to split.
    fn insert(&mut self, item: Scored) -> Option<Self> {
        match self {
            Self::Leaf(items) => {
                let at =
                    items.partition_point(|other| other.cmp_to(item.score, &item.member).is_lt());
                items.insert(at, item);
                // Ascending scores are common, so an append leaves a full node rather than two
                // half-full ones.
                let split = if at + 1 == items.len() { NODE_MAX } else { NODE_MAX / 2 };
                (items.len() > NODE_MAX).then(|| Self::Leaf(items.split_off(split)))
            }
            Self::Inner(children) => {
                let after = children
                    .partition_point(|child| child.low.cmp_to(item.score, &item.member).is_le());
                let at = after.saturating_sub(1);
                let child = &mut children[at];
                if after == 0 {
                    child.low = item.clone();
                }
                child.len += 1;
                if let Some(right) = Arc::make_mut(&mut child.node).insert(item) {
                    child.len -= right.count();
                    if let Some(right) = Child::new(right) {
                        children.insert(at + 1, right);
                    }
                }
                let split = if at + 2 == children.len() { NODE_MAX } else { NODE_MAX / 2 };
                (children.len() > NODE_MAX).then(|| Self::Inner(children.split_off(split)))
            }
        }
    }

    fn remove(&mut self, score: f64, member: &[u8]) -> bool {
        match self {
            Self::Leaf(items) => {
                let index = items.binary_search_by(|other| other.cmp_to(score, member));
                let Ok(at) = index else { return false };
                items.remove(at);
                true
            }
            Self::Inner(children) => {
                let after =
                    children.partition_point(|child| child.low.cmp_to(score, member).is_le());
                let Some(at) = after.checked_sub(1) else { return false };
                let child = &mut children[at];
                let node = Arc::make_mut(&mut child.node);
                if !node.remove(score, member) {
                    return false;
                }
                child.len -= 1;
                match node.low().cloned() {
                    Some(low) => child.low = low,
                    None => drop(children.remove(at)),
                }
                if children.get(at).is_some_and(|child| child.node.width() < NODE_MIN) {
                    merge(children, at);
                }
                true
            }
        }
    }

    fn low(&self) -> Option<&Scored> {
        match self {
            Self::Leaf(items) => items.first(),
            Self::Inner(children) => children.first().map(|child| &child.low),
        }
    }

    fn width(&self) -> usize {
        match self {
            Self::Leaf(items) => items.len(),
            Self::Inner(children) => children.len(),
        }
    }

    fn count(&self) -> usize {
        match self {
            Self::Leaf(items) => items.len(),
            Self::Inner(children) => children.iter().map(|child| child.len).sum(),
        }
    }
}

impl Child {
    /// `None` for an empty node, which no tree keeps below its root.
    fn new(node: Node) -> Option<Self> {
        Some(Self { low: node.low()?.clone(), len: node.count(), node: Arc::new(node) })
    }
}

/// Merges child `at` with a neighbour if both fit into one node.
fn merge(children: &mut Vec<Child>, at: usize) {
    let left = if at + 1 < children.len() { at } else { at.saturating_sub(1) };
    let Some(right) = children.get(left + 1) else { return };
    if children[left].node.width() + right.node.width() > NODE_MAX {
        return;
    }
    let right = children.remove(left + 1);
    let into = &mut children[left];
    into.len += right.len;
    match (Arc::make_mut(&mut into.node), &*right.node) {
        (Node::Leaf(items), Node::Leaf(more)) => items.extend_from_slice(more),
        (Node::Inner(nodes), Node::Inner(more)) => nodes.extend_from_slice(more),
        (Node::Leaf(_), Node::Inner(_)) | (Node::Inner(_), Node::Leaf(_)) => {
            unreachable!("all leaves have the same depth")
        }
    }
}

/// An iterator over a range of ranks, which looks up each leaf only once.
#[derive(Clone, Debug)]
pub(super) struct Range<'a> {
    tree: &'a Tree,
    from: usize,
    to: usize,
    /// The current leaf at each end, with the rank of its first item.
    front: (usize, &'a [Scored]),
    back: (usize, &'a [Scored]),
}

impl<'a> Iterator for Range<'a> {
    type Item = &'a Scored;

    fn next(&mut self) -> Option<&'a Scored> {
        if self.from >= self.to {
            return None;
        }
        if self.from >= self.front.0 + self.front.1.len() {
            self.front = self.tree.leaf(self.from);
        }
        let item = self.front.1.get(self.from - self.front.0);
        self.from += 1;
        item
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.to - self.from, Some(self.to - self.from))
    }
}

impl DoubleEndedIterator for Range<'_> {
    fn next_back(&mut self) -> Option<Self::Item> {
        if self.from >= self.to {
            return None;
        }
        self.to -= 1;
        if self.to < self.back.0 || self.to >= self.back.0 + self.back.1.len() {
            self.back = self.tree.leaf(self.to);
        }
        self.back.1.get(self.to - self.back.0)
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use proptest::prelude::*;

    use super::*;

    fn assert_balanced(node: &Node) -> usize {
        match node {
            Node::Leaf(_) => 1,
            Node::Inner(children) => {
                let depths: Vec<usize> = children
                    .iter()
                    .map(|child| {
                        assert_eq!(child.len, child.node.count());
                        let low = child.node.low().expect("no empty child");
                        assert!(low.cmp_to(child.low.score, &child.low.member).is_eq());
                        assert!(child.node.width() <= NODE_MAX);
                        assert_balanced(&child.node)
                    })
                    .collect();
                assert!(depths.windows(2).all(|pair| pair[0] == pair[1]));
                1 + depths[0]
            }
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(24))]
        #[test]
        fn behaves_like_a_sorted_vec(
            ops in proptest::collection::vec((0..3u8, 0..12i8, 0..200u8), 1..3000),
        ) {
            let (mut tree, mut model) = (Tree::default(), Vec::<(i8, u8)>::new());
            let snapshot = tree.clone();
            for (op, score, member) in ops {
                let index = model.binary_search(&(score, member));
                match (op, index) {
                    (0 | 1, Err(at)) => {
                        model.insert(at, (score, member));
                        tree.insert(Scored { score: score.into(), member: [member].into() });
                    }
                    (2, index) => {
                        prop_assert_eq!(tree.remove(score.into(), &[member]), index.is_ok());
                        if let Ok(at) = index {
                            prop_assert_eq!(tree.rank(score.into(), &[member]), at);
                            model.remove(at);
                        }
                    }
                    _ => {}
                }
                prop_assert_eq!(tree.len(), model.len());
            }
            assert_balanced(&tree.root);
            let to_pair = |item: &Scored| (item.score, item.member[0]);
            let wanted: Vec<(f64, u8)> = model.iter().map(|(s, m)| (f64::from(*s), *m)).collect();
            let all: Vec<_> = tree.range(0, usize::MAX).map(to_pair).collect();
            prop_assert_eq!(&all, &wanted);
            let mut back: Vec<_> = tree.range(0, usize::MAX).rev().map(to_pair).collect();
            back.reverse();
            prop_assert_eq!(&back, &wanted);
            for from in (0..wanted.len()).step_by(37) {
                let to = (from + 50).min(wanted.len());
                let part: Vec<_> = tree.range(from, to).map(to_pair).collect();
                prop_assert_eq!(&part, &wanted[from..to]);
                prop_assert_eq!(tree.rank(wanted[from].0, &[wanted[from].1]), from);
            }
            while let Some((score, member)) = model.pop() {
                prop_assert!(tree.remove(score.into(), &[member]));
            }
            prop_assert_eq!(tree.range(0, 9).count(), 0);
            prop_assert_eq!(snapshot.len(), 0);
        }
    }
}
