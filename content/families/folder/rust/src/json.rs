//! Reads and writes JSON.

use std::fmt::Write;

/// A value of any type, for a kata whose contract leaves one open.
#[derive(Clone, Debug, PartialEq)]
pub enum Json {
    Null,
    Bool(bool),
    Integer(i128),
    Float(f64),
    Text(String),
    List(Vec<Json>),
    Object(Vec<(String, Json)>),
}

impl Json {
    /// An object's member. Null if there is none.
    pub fn get(&self, name: &str) -> &Json {
        let Json::Object(members) = self else { return &Json::Null };
        members.iter().find(|(key, _)| key == name).map_or(&Json::Null, |(_, value)| value)
    }

    /// Panics unless this is a list.
    pub fn list(&self) -> &[Json] {
        let Json::List(items) = self else { self.refuse::<[Json]>() };
        items
    }

    /// Panics unless this is a text.
    pub fn text(&self) -> &str {
        let Json::Text(text) = self else { self.refuse::<str>() };
        text
    }

    /// Panics, because this is no `T`. That happens if a node loads another type than it saved.
    pub fn refuse<T: ?Sized>(&self) -> ! {
        panic!("expected a value of the type {}, but found {}", std::any::type_name::<T>(), self.written())
    }

    /// Only the judge writes what this reads, so it is well formed and has no spaces.
    pub(crate) fn parse(text: &str) -> Json {
        Parser { rest: text }.value()
    }

    pub(crate) fn written(&self) -> String {
        let mut out = String::with_capacity(64);
        self.write(&mut out);
        out
    }

    pub(crate) fn write(&self, out: &mut String) {
        match self {
            Json::Null => out.push_str("null"),
            Json::Bool(value) => write!(out, "{value}").unwrap(),
            Json::Integer(value) => write!(out, "{value}").unwrap(),
            Json::Float(value) if value.is_finite() => write!(out, "{value:?}").unwrap(),
            Json::Float(value) => write!(out, "\"{value}\"").unwrap(),
            Json::Text(text) => quote(text, out),
            Json::List(items) => write_each(['[', ']'], items, out, Json::write),
            Json::Object(members) => write_each(['{', '}'], members, out, |(name, value), out| {
                quote(name, out);
                out.push(':');
                value.write(out);
            }),
        }
    }
}

fn write_each<T>([open, close]: [char; 2], items: &[T], out: &mut String, write: impl Fn(&T, &mut String)) {
    out.push(open);
    for (index, item) in items.iter().enumerate() {
        if index > 0 {
            out.push(',');
        }
        write(item, out);
    }
    out.push(close);
}

fn quote(text: &str, out: &mut String) {
    out.push('"');
    for character in text.chars() {
        match character {
            '"' | '\\' => out.extend(['\\', character]),
            '\0'..='\x1f' => write!(out, "\\u{:04x}", character as u32).unwrap(),
            _ => out.push(character),
        }
    }
    out.push('"');
}

struct Parser<'a> {
    rest: &'a str,
}

impl<'a> Parser<'a> {
    fn value(&mut self) -> Json {
        match self.rest.as_bytes()[0] {
            b'"' => Json::Text(self.string()),
            b'[' => Json::List(self.each("]", Self::value)),
            b'{' => Json::Object(self.each("}", Self::member)),
            _ => match self.take_until(b",]}") {
                "null" => Json::Null,
                "true" => Json::Bool(true),
                "false" => Json::Bool(false),
                number => number.parse().map_or_else(|_| Json::Float(number.parse().unwrap()), Json::Integer),
            },
        }
    }

    fn each<T>(&mut self, end: &str, item: fn(&mut Self) -> T) -> Vec<T> {
        let mut items = Vec::new();
        while self.take(1) != end {
            if !self.rest.starts_with(end) {
                items.push(item(self));
            }
        }
        items
    }

    fn member(&mut self) -> (String, Json) {
        let name = self.string();
        self.take(1);
        (name, self.value())
    }

    fn string(&mut self) -> String {
        let mut text = String::new();
        self.take(1);
        loop {
            text += self.take_until(b"\"\\");
            if self.take(1) == "\"" {
                return text;
            }
            match self.take(1) {
                "n" => text.push('\n'),
                "r" => text.push('\r'),
                "t" => text.push('\t'),
                "b" => text.push('\u{8}'),
                "f" => text.push('\u{c}'),
                // The judge escapes a surrogate only if it stands alone.
                "u" => text.push(char::from_u32(u32::from_str_radix(self.take(4), 16).unwrap()).unwrap_or('\u{fffd}')),
                other => text += other,
            }
        }
    }

    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        taken
    }

    fn take_until(&mut self, ends: &[u8]) -> &'a str {
        self.take(self.rest.bytes().position(|byte| ends.contains(&byte)).unwrap_or(self.rest.len()))
    }
}
