//! `#[derive(Data)]`. It needs only the names of variants and fields, and so no library to parse them.

use proc_macro::{Delimiter, TokenStream, TokenTree};

/// Lets a node send and save a struct or an enum. Each of its fields must be `Data` too.
#[proc_macro_derive(Data)]
pub fn derive_data(item: TokenStream) -> TokenStream {
    let tokens = without_modifiers(item.into_iter().collect());
    let is_generic = tokens.get(2).is_some_and(|token| is_sign(token, '<'));
    let (to_json, from_json) = match tokens[0].to_string().as_str() {
        "struct" if !is_generic => struct_bodies(&fields_in(tokens.get(2))),
        "enum" if !is_generic => enum_bodies(&tokens[2]),
        _ => panic!("only a struct or an enum without generic parameters can derive Data"),
    };
    let name = &tokens[1];
    let implementation = format!(
        "#[automatically_derived] #[allow(unused_variables)] impl ::dojo::Data for {name} {{
            fn to_json(&self) -> ::dojo::Json {{ {to_json} }}
            fn from_json(json: &::dojo::Json) -> Self {{ {from_json} }}
        }}"
    );
    implementation.parse().unwrap()
}

/// A struct with one unnamed field, such as `Term(u64)`, travels as that field.
fn struct_bodies(fields: &[String]) -> (String, String) {
    if fields == ["0"] {
        let to_json = "::dojo::Data::to_json(&self.0)";
        return (to_json.into(), "Self(::dojo::Data::from_json(json))".into());
    }
    let writing = writing_arm("Self", fields, "");
    (format!("match *self {{ {writing} }}"), reading("Self", fields))
}

/// A variant travels as an object with its name as `type`, or as just its name if no variant has fields.
fn enum_bodies(body: &TokenTree) -> (String, String) {
    let variants: Vec<_> =
        items_in(body).iter().map(|tokens| (tokens[0].to_string(), fields_in(tokens.get(1)))).collect();
    let is_plain = variants.iter().all(|(_, fields)| fields.is_empty());
    let mut writing = String::new();
    let mut readings = String::new();
    for (name, fields) in &variants {
        let path = format!("Self::{name}");
        let tag = format!("::dojo::Json::Text({name:?}.into())");
        writing += &match is_plain {
            true => format!("{path} {{}} => {tag},"),
            false => writing_arm(&path, fields, &format!("(\"type\".into(), {tag}),")),
        };
        readings += &format!("{name:?} => {},", reading(&path, fields));
    }
    let tag = if is_plain { "json" } else { "json.get(\"type\")" };
    (format!("match *self {{ {writing} }}"), format!("match {tag}.text() {{ {readings} _ => json.refuse::<Self>() }}"))
}

/// Braces match unit and tuple variants too. A field called `type` keeps its `r#`, so it cannot clash with the tag.
fn writing_arm(path: &str, fields: &[String], tag: &str) -> String {
    let mut pattern = String::new();
    let mut members = tag.to_owned();
    for (index, field) in fields.iter().enumerate() {
        pattern += &format!("{field}: ref field{index},");
        members += &format!("({field:?}.into(), ::dojo::Data::to_json(field{index})),");
    }
    format!("{path} {{ {pattern} }} => ::dojo::Json::Object(::std::vec![{members}]),")
}

fn reading(path: &str, fields: &[String]) -> String {
    let read = |field| format!("{field}: ::dojo::Data::from_json(json.get({field:?}))");
    let values: Vec<_> = fields.iter().map(read).collect();
    format!("{path} {{ {} }}", values.join(","))
}

/// Unnamed fields go by their places.
fn fields_in(body: Option<&TokenTree>) -> Vec<String> {
    let Some(token @ TokenTree::Group(group)) = body else {
        return Vec::new();
    };
    let name = |(index, tokens): (usize, &Vec<TokenTree>)| match group.delimiter() {
        Delimiter::Brace => tokens[0].to_string(),
        _ => index.to_string(),
    };
    items_in(token).iter().enumerate().map(name).collect()
}

/// Splits a list of fields or variants at its commas. Those of a type such as `BTreeMap<K, V>` do not count.
fn items_in(body: &TokenTree) -> Vec<Vec<TokenTree>> {
    let TokenTree::Group(group) = body else {
        return Vec::new();
    };
    let mut items = vec![Vec::new()];
    let mut depth = 0;
    for token in group.stream() {
        let item = items.last_mut().unwrap();
        let is_in_discriminant = depth == 0 && item.iter().any(|token| is_sign(token, '='));
        if !is_in_discriminant {
            depth += i32::from(is_sign(&token, '<')) - i32::from(is_sign(&token, '>'));
        }
        if depth == 0 && is_sign(&token, ',') {
            items.push(Vec::new());
        } else {
            item.push(token);
        }
    }
    items.retain(|item| !item.is_empty());
    items.into_iter().map(without_modifiers).collect()
}

/// Drops leading attributes, comments and visibility.
fn without_modifiers(tokens: Vec<TokenTree>) -> Vec<TokenTree> {
    let mut rest = tokens.as_slice();
    loop {
        rest = match rest {
            [sign, _, after @ ..] if is_sign(sign, '#') => after,
            [word, TokenTree::Group(_), after @ ..] if word.to_string() == "pub" => after,
            [word, after @ ..] if word.to_string() == "pub" => after,
            _ => return rest.to_vec(),
        };
    }
}

fn is_sign(token: &TokenTree, sign: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == sign)
}
