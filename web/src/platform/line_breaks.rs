//! Line breaks in Han script: only between words, as found by the browser's `Intl.Segmenter`.

use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::i18n::{Lang, Script};

/// A zero-width space, at which a line may break.
const BREAK: char = '\u{200B}';
/// Measure words, which stay with the number before them.
const MEASURES: &str = "个号次条秒台课屏票行字";

/// Numerals and determiners, which stay with a following measure word.
const NUMBERS: &str = "一两三四五六七八九十几每这那";

thread_local! {
    static SEGMENTER: Option<JsValue> = segmenter();
}

/// Inserts a break opportunity between words. A browser without a segmenter gets none.
pub fn insert_word_breaks(text: &str) -> String {
    let split_words = SEGMENTER.with(|segmenter| split_words(segmenter.as_ref()?, text));
    join_phrases(&split_words.unwrap_or_else(|| text.to_owned()))
}

/// Prevents breaks inside phrases such as `16384 个`. The number may be in the preceding text node.
fn join_phrases(text: &str) -> String {
    let mut chars = text.chars().peekable();
    let (mut out, mut previous) = (String::with_capacity(text.len()), '0');
    while let Some(current) = chars.next() {
        // Readers see `866 号槽` and `主节点` as one word.
        let next = chars.peek().copied().unwrap_or_default();
        let is_within = previous == '号'
            || previous == '主' && next == '节'
            || NUMBERS.contains(previous) && MEASURES.contains(next);
        if current == BREAK && is_within {
            continue;
        }
        let is_unbreakable = current == ' '
            && previous.is_ascii_digit()
            && chars.peek().is_some_and(|next| MEASURES.contains(*next));
        out.push(if is_unbreakable { '\u{A0}' } else { current });
        previous = current;
    }
    out
}

fn segmenter() -> Option<JsValue> {
    // Pages are also rendered at build time.
    if !cfg!(target_arch = "wasm32") {
        return None;
    }
    let intl = Reflect::get(&js_sys::global(), &"Intl".into()).ok()?;
    let class: Function = Reflect::get(&intl, &"Segmenter".into()).ok()?.dyn_into().ok()?;
    let lang = Lang::ALL.into_iter().find(|lang| lang.script() == Script::Han)?;
    let options = Object::new();
    Reflect::set(&options, &"granularity".into(), &"word".into()).ok()?;
    Reflect::construct(&class, &Array::of2(&lang.id().into(), &options)).ok()
}

fn split_words(segmenter: &JsValue, text: &str) -> Option<String> {
    let segment: Function = Reflect::get(segmenter, &"segment".into()).ok()?.dyn_into().ok()?;
    let segments = segment.call1(segmenter, &text.into()).ok()?;
    let (mut out, mut after_word) = (String::with_capacity(text.len() * 2), false);
    for part in js_sys::try_iter(&segments).ok()?? {
        let part = part.ok()?;
        let is_word = Reflect::get(&part, &"isWordLike".into()).ok()?.as_bool()?;
        // A break next to punctuation would let a line begin with a comma.
        if after_word && is_word {
            out.push(BREAK);
        }
        out.push_str(&Reflect::get(&part, &"segment".into()).ok()?.as_string()?);
        after_word = is_word;
    }
    Some(out)
}
