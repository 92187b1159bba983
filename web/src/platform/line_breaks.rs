//! Where a Chinese line may break: between words, as the browser's own dictionary tells them apart.

use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// A line may break here.
const BREAK: char = '\u{200B}';
/// They stay with the number before them.
const MEASURES: &str = "个号次条秒台课屏票行字";

/// So do they with these.
const NUMBERS: &str = "一两三四五六七八九十几每这那";

thread_local! {
    static SEGMENTER: Option<JsValue> = segmenter();
}

/// `text` with a mark between any two words; as it is in a browser without a dictionary.
pub fn phrased(text: &str) -> String {
    let marked = SEGMENTER.with(|segmenter| marked(segmenter.as_ref()?, text));
    tied(&marked.unwrap_or_else(|| text.to_owned()))
}

/// `16384 个` does not break. The number may stand in a piece of its own before this one.
fn tied(text: &str) -> String {
    let mut letters = text.chars().peekable();
    let (mut out, mut before) = (String::with_capacity(text.len()), '0');
    while let Some(letter) = letters.next() {
        // `866 号槽` and `主节点` are one word to their reader.
        let next = letters.peek().copied().unwrap_or_default();
        let is_within = before == '号'
            || before == '主' && next == '节'
            || NUMBERS.contains(before) && MEASURES.contains(next);
        if letter == BREAK && is_within {
            continue;
        }
        let is_tie = letter == ' '
            && before.is_ascii_digit()
            && letters.peek().is_some_and(|next| MEASURES.contains(*next));
        out.push(if is_tie { '\u{A0}' } else { letter });
        before = letter;
    }
    out
}

fn segmenter() -> Option<JsValue> {
    let intl = Reflect::get(&js_sys::global(), &"Intl".into()).ok()?;
    let class: Function = Reflect::get(&intl, &"Segmenter".into()).ok()?.dyn_into().ok()?;
    let options = Object::new();
    Reflect::set(&options, &"granularity".into(), &"word".into()).ok()?;
    Reflect::construct(&class, &Array::of2(&"zh".into(), &options)).ok()
}

fn marked(segmenter: &JsValue, text: &str) -> Option<String> {
    let segment: Function = Reflect::get(segmenter, &"segment".into()).ok()?.dyn_into().ok()?;
    let segments = segment.call1(segmenter, &text.into()).ok()?;
    let (mut out, mut after_word) = (String::with_capacity(text.len() * 2), false);
    for part in js_sys::try_iter(&segments).ok()?? {
        let part = part.ok()?;
        let is_word = Reflect::get(&part, &"isWordLike".into()).ok()?.as_bool()?;
        // A mark would also let a line begin with a comma.
        if after_word && is_word {
            out.push(BREAK);
        }
        out.push_str(&Reflect::get(&part, &"segment".into()).ok()?.as_string()?);
        after_word = is_word;
    }
    Some(out)
}
