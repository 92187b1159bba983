//! A stable sort that also takes keys with a partial order.
//!
//! It is public API of earlier releases. This workspace uses `slice::sort` instead.

use alloc::vec::Vec;

/// Smallest first; equal items keep their order.
pub fn sort<T: Ord>(items: &mut [T]) {
    let mut targets = target_indices(items.len(), &mut |a, b| items[a] > items[b]);
    permute(items, &mut targets);
}

/// Smallest key first; items with equal keys keep their order.
pub fn sort_by_key<T, K: PartialOrd>(items: &mut [T], key: impl Fn(&T) -> K) {
    let mut targets = target_indices(items.len(), &mut |a, b| key(&items[a]) > key(&items[b]));
    permute(items, &mut targets);
}

/// Moves each item to its target index.
fn permute<T>(items: &mut [T], targets: &mut [usize]) {
    for at in 0..items.len() {
        while targets[at] != at {
            let to = targets[at];
            items.swap(at, to);
            targets.swap(at, to);
        }
    }
}

/// The target index of each item. `is_after` compares two items by index.
fn target_indices(len: usize, is_after: &mut dyn FnMut(usize, usize) -> bool) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    let mut merged = order.clone();
    let mut width = 1;
    while width < len {
        for start in (0..len).step_by(2 * width) {
            let (middle, end) = ((start + width).min(len), (start + 2 * width).min(len));
            let (mut left, mut right) = (start, middle);
            for target in &mut merged[start..end] {
                let takes_right =
                    left == middle || (right < end && is_after(order[left], order[right]));
                let from = if takes_right { &mut right } else { &mut left };
                *target = order[*from];
                *from += 1;
            }
        }
        core::mem::swap(&mut order, &mut merged);
        width *= 2;
    }
    for (target, item) in order.iter().enumerate() {
        merged[*item] = target;
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As the standard library does it, equal keys included.
    #[test]
    fn lists_of_any_length_are_sorted_and_equal_items_keep_their_order() {
        let mut state = 7_u32;
        for len in 0..70 {
            let mut items: Vec<(u32, usize)> = Vec::new();
            for at in 0..len {
                state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                items.push((state >> 29, at));
            }
            let mut by_library = items.clone();
            by_library.sort_by_key(|(key, _)| *key);
            sort_by_key(&mut items, |(key, _)| *key);
            assert_eq!(items, by_library);
            items.reverse();
            sort(&mut items);
            assert_eq!(items, by_library);
        }
    }
}
