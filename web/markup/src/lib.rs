//! How does markup get into the page's module without becoming code?
//!
//! Yew's own `html!` writes the instructions that build each element, some hundred bytes of them.
//! This one reads the same notation and writes a *form*: one text with all that never
//! changes. Only what fills its gaps is code. `web/src/view/form.rs` says how a form is spelled, and makes
//! yew's elements of it.
//!
//! It knows elements, `<>`, `{ value }`, `{ for values }`, `if` and `else`, `key`, `ref` and listeners. For
//! components and the rest there is `yew::html!`.

use std::iter::Peekable;

use proc_macro::{Delimiter, Group, Literal, Span, TokenStream, TokenTree, token_stream};

type Tokens = Peekable<token_stream::IntoIter>;
type Read<T> = Result<T, (Span, &'static str)>;

/// Attributes that are there or not, by a `bool`.
const FLAGS: [&str; 6] = ["disabled", "hidden", "multiple", "open", "readonly", "selected"];

/// Markup as `yew::Html`.
#[proc_macro]
pub fn html(input: TokenStream) -> TokenStream {
    let (mut form, mut tokens) = (Form::default(), input.into_iter().peekable());
    match form.children(&mut tokens, None) {
        Ok(fillings) => {
            let mut body = code("let mut __gaps = crate::view::form::Gaps::new();");
            body.extend(fillings);
            body.extend(call("__gaps.fill", call("concat!", form.pieces)));
            block(body)
        }
        Err((span, why)) => {
            let error = call("compile_error!", TokenTree::from(Literal::string(why)).into());
            let here = |mut token: TokenTree| {
                token.set_span(span);
                token
            };
            error.into_iter().map(here).collect()
        }
    }
}

/// The form so far, as the arguments of `concat!`. Each reader returns the statements that fill its gaps.
#[derive(Default)]
struct Form {
    pieces: TokenStream,
}

impl Form {
    /// Up to the end of the tokens, or up to the tag that closes `parent`.
    fn children(&mut self, tokens: &mut Tokens, parent: Option<&str>) -> Read<TokenStream> {
        let mut fillings = TokenStream::new();
        while let Some(token) = tokens.next() {
            fillings.extend(match &token {
                TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => {
                    self.value(group)
                }
                _ if is(&token, "if") => self.choice(tokens, token.clone())?,
                _ if is(&token, "<") && eat(tokens, "/") => {
                    let is_parent = parent == Some(&name(tokens)) && eat(tokens, ">");
                    return is_parent.then_some(fillings).ok_or((token.span(), "this is not open"));
                }
                _ if is(&token, "<") => self.element(tokens, token.span())?,
                _ => return Err((token.span(), "a tag, `{ … }` or `if` expected")),
            });
        }
        parent.map_or(Ok(fillings), |_| Err((Span::call_site(), "a tag is never closed")))
    }

    /// What follows a `<`.
    fn element(&mut self, tokens: &mut Tokens, span: Span) -> Read<TokenStream> {
        let (tag, mut fillings) = (name(tokens), TokenStream::new());
        self.piece(&format!("<{tag}"), None);
        loop {
            if eat(tokens, ">") {
                fillings.extend(self.children(tokens, Some(&tag))?);
                break;
            }
            if eat(tokens, "/") && eat(tokens, ">") {
                break;
            }
            let (name, value) = match tokens.next_if(|next| matches!(next, TokenTree::Group(_))) {
                Some(short) => (inner(&short).to_string(), Some(short)),
                None => (name(tokens), eat(tokens, "=").then(|| tokens.next()).flatten()),
            };
            let value = value.ok_or((span, "an attribute with its value expected, or `>`"))?;
            fillings.extend(self.attribute(&name, inner(&value)));
        }
        self.piece("/", None);
        Ok(fillings)
    }

    fn attribute(&mut self, name: &str, value: TokenStream) -> TokenStream {
        if name.starts_with("on") {
            self.piece("@", None);
            let listener = call(&format!("::yew::html::{name}::Wrapper::__macro_new"), value);
            return filling("listener", listener);
        }
        if let Some(text) = text(&value) {
            self.piece(&format!("={name}="), Some(text));
            return TokenStream::new();
        }
        self.piece(&format!("={name}"), None);
        match name {
            "class" | "key" => filling(name, value),
            "ref" => filling("handle", value),
            _ if FLAGS.contains(&name) => filling("flag", value),
            _ => filling("attribute", value),
        }
    }

    /// `{ … }` among children.
    fn value(&mut self, group: &Group) -> TokenStream {
        let mut tokens = group.stream().into_iter().peekable();
        if let Some(text) = text(&group.stream()) {
            self.piece("'", Some(text));
            TokenStream::new()
        } else if eat(&mut tokens, "for") {
            self.piece("*", None);
            filling("each", tokens.collect())
        } else {
            self.piece("{", None);
            filling("child", inner(&group.clone().into()))
        }
    }

    /// What follows `word`, which is an `if`.
    fn choice(&mut self, tokens: &mut Tokens, word: TokenTree) -> Read<TokenStream> {
        let wrong = (word.span(), "`{ … }` expected for this `if`, and for its `else`");
        let mut whole = TokenStream::from(word);
        let then = loop {
            let token = tokens.next().ok_or(wrong)?;
            // The braces of a pattern have a `=` or another pattern behind them.
            let goes_on = tokens.peek().is_some_and(|next| is(next, "=") || is(next, "|"));
            match token {
                TokenTree::Group(then) if then.delimiter() == Delimiter::Brace && !goes_on => {
                    break then;
                }
                other => whole.extend([other]),
            }
        };
        self.piece("?", None);
        let (mut yes, mut no) = (code("__gaps.chose(true);"), code("__gaps.chose(false);"));
        yes.extend(self.children(&mut then.stream().into_iter().peekable(), None)?);
        self.piece("/", None);
        if eat(tokens, "else") {
            no.extend(match tokens.next().ok_or(wrong)? {
                TokenTree::Group(group) => {
                    self.children(&mut group.stream().into_iter().peekable(), None)?
                }
                word if is(&word, "if") => self.choice(tokens, word)?,
                _ => return Err(wrong),
            });
        }
        self.piece("/", None);
        whole.extend([block(yes), code("else"), block(no)]);
        Ok(whole)
    }

    fn piece(&mut self, head: &str, text: Option<TokenTree>) {
        let pieces = [Some(Literal::string(head).into()), text, Some(Literal::string("\0").into())];
        for piece in pieces.into_iter().flatten() {
            self.pieces.extend([piece.into(), code(",")]);
        }
    }
}

/// `data-testid`; nothing for `<>`.
fn name(tokens: &mut Tokens) -> String {
    let mut name = String::new();
    while let Some(word) = tokens.next_if(|next| matches!(next, TokenTree::Ident(_))) {
        name += &word.to_string();
        if !eat(tokens, "-") {
            break;
        }
        name.push('-');
    }
    name
}

/// The text in quotes, if that is all there is.
fn text(value: &TokenStream) -> Option<TokenTree> {
    let mut tokens = value.clone().into_iter();
    let first = tokens.next().filter(|first| matches!(first, TokenTree::Literal(_)))?;
    (first.to_string().starts_with('"') && tokens.next().is_none()).then_some(first)
}

/// Without its braces, unless they hold statements.
fn inner(value: &TokenTree) -> TokenStream {
    match value {
        TokenTree::Group(group) if !group.stream().into_iter().any(|token| is(&token, ";")) => {
            group.stream()
        }
        other => other.clone().into(),
    }
}

fn is(token: &TokenTree, word: &str) -> bool {
    !matches!(token, TokenTree::Group(_)) && token.to_string() == word
}

fn eat(tokens: &mut Tokens, word: &str) -> bool {
    tokens.next_if(|next| is(next, word)).is_some()
}

fn filling(method: &str, value: TokenStream) -> TokenStream {
    [call(&format!("__gaps.{method}"), value), code(";")].into_iter().collect()
}

fn call(function: &str, arguments: TokenStream) -> TokenStream {
    let mut call = code(function);
    call.extend([TokenTree::from(Group::new(Delimiter::Parenthesis, arguments))]);
    call
}

fn block(statements: TokenStream) -> TokenStream {
    TokenTree::from(Group::new(Delimiter::Brace, statements)).into()
}

fn code(text: &str) -> TokenStream {
    text.parse().expect("this file writes whole tokens only")
}
