//! A small tokenizer for Rust sources: it finds string literals and the messages passed to `tr!`.

use std::collections::BTreeSet;

/// A string literal in a source file, outside of its tests.
pub(super) struct Literal {
    pub(super) line: usize,
    pub(super) text: String,
    /// The calls, macros and attributes around it, the outermost first (`Id::unique`, `.contains`,
    /// `tracing::warn!`).
    pub(super) enclosing_calls: Vec<String>,
}

/// A call of `tr!` or `tr_or!`.
pub(super) struct TrCall {
    pub(super) line: usize,
    pub(super) key: String,
    pub(super) args: BTreeSet<String>,
    /// `true` for `tr_or!`, which is given the English sentence.
    pub(super) brings_english: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Token {
    Word(String),
    Text(String),
    Punct(char),
}

/// Tokens of a source file, in which messages and string literals can be found.
pub(super) struct Source {
    /// Line and token, without comments.
    tokens: Vec<(usize, Token)>,
    /// Lines whose texts are exempt because a comment says why they are not translated.
    exempt_lines: BTreeSet<usize>,
}

/// Beginning of a comment that exempts the lines up to the next empty one, and gives the reason.
const EXEMPT: &str = "// Not translated: ";

impl Source {
    /// Reads `code`; its tests are left out.
    pub(super) fn parse(code: &str) -> Self {
        let mut tokens = tokenize(code);
        leave_out_tests(&mut tokens);
        let mut is_exempt = false;
        let mut exempt_lines = BTreeSet::new();
        for (line, text) in (1..).zip(code.lines().map(str::trim)) {
            is_exempt = !text.is_empty() && (is_exempt || text.contains(EXEMPT));
            if is_exempt {
                exempt_lines.insert(line);
            }
        }
        Self { tokens, exempt_lines }
    }

    /// Returns every string literal except the keys of messages and exempt ones.
    pub(super) fn texts(&self) -> Vec<Literal> {
        let mut enclosing_calls: Vec<String> = Vec::new();
        let mut found = Vec::new();
        for (index, (line, token)) in self.tokens.iter().enumerate() {
            match token {
                Token::Punct('{') => enclosing_calls.push(String::new()),
                Token::Punct('(' | '[') => enclosing_calls.push(self.name_before(index)),
                Token::Punct(')' | ']' | '}') => drop(enclosing_calls.pop()),
                Token::Text(text) if !self.is_key(index) && !self.exempt_lines.contains(line) => {
                    found.push(Literal {
                        line: *line,
                        text: text.clone(),
                        enclosing_calls: enclosing_calls.clone(),
                    });
                }
                Token::Text(_) | Token::Word(_) | Token::Punct(_) => {}
            }
        }
        found
    }

    /// Returns the calls of `tr!` and `tr_or!`.
    pub(super) fn tr_calls(&self) -> Vec<TrCall> {
        let keys = (0..self.tokens.len()).filter(|index| self.is_key(*index));
        keys.map(|index| {
            let (line, Token::Text(key)) = &self.tokens[index] else { panic!("it is a text") };
            let brings_english = self.name_before(index - 1).ends_with("tr_or!");
            TrCall { line: *line, key: key.clone(), args: self.args_after(index), brings_english }
        })
        .collect()
    }

    fn token(&self, index: usize) -> Option<&Token> {
        self.tokens.get(index).map(|(_, token)| token)
    }

    fn is_punct(&self, index: usize, mark: char) -> bool {
        self.token(index) == Some(&Token::Punct(mark))
    }

    /// Returns whether the token is the first argument of `tr!` or `tr_or!`, the key of a message.
    fn is_key(&self, index: usize) -> bool {
        let is_text = matches!(self.token(index), Some(Token::Text(_)));
        let is_macro = |name: &str| matches!(name.rsplit(':').next(), Some("tr!" | "tr_or!"));
        is_text
            && index > 0
            && self.is_punct(index - 1, '(')
            && is_macro(&self.name_before(index - 1))
    }

    /// Returns the names of the arguments (`name = value`) of the `tr!` call whose message key is
    /// the token at index `key`.
    fn args_after(&self, key: usize) -> BTreeSet<String> {
        let mut depth = 0_usize;
        let mut names = BTreeSet::new();
        for index in key + 1..self.tokens.len() {
            match self.token(index) {
                Some(Token::Punct('(' | '[' | '{')) => depth += 1,
                Some(Token::Punct(')' | ']' | '}')) if depth == 0 => break,
                Some(Token::Punct(')' | ']' | '}')) => depth -= 1,
                Some(Token::Word(name))
                    if depth == 0
                        && self.is_punct(index - 1, ',')
                        && self.is_punct(index + 1, '=')
                        && !self.is_punct(index + 2, '=') =>
                {
                    names.insert(name.clone());
                }
                _ => {}
            }
        }
        names
    }

    /// Returns the name before the bracket at `bracket`: a function, macro or type; empty if there
    /// is none.
    fn name_before(&self, bracket: usize) -> String {
        let mut name = String::new();
        let mut index = bracket;
        while let Some(before) = index.checked_sub(1) {
            match self.token(before) {
                Some(Token::Punct('!')) if index == bracket => name.insert(0, '!'),
                Some(Token::Punct('#')) if index == bracket => return "#".to_owned(),
                Some(Token::Punct(':')) if !name.is_empty() && name != "!" => name.insert(0, ':'),
                Some(Token::Punct('.')) if !name.is_empty() && name != "!" => {
                    name.insert(0, '.');
                    break;
                }
                Some(Token::Word(word))
                    if name.is_empty() || name == "!" || name.starts_with(':') =>
                {
                    name.insert_str(0, word);
                }
                _ => break,
            }
            index = before;
        }
        if name == "!" { String::new() } else { name }
    }
}

/// Leaves out `#[cfg(test)] mod … { … }`.
fn leave_out_tests(tokens: &mut Vec<(usize, Token)>) {
    let word = |it: &str| Token::Word(it.to_owned());
    let begin = [
        Token::Punct('#'),
        Token::Punct('['),
        word("cfg"),
        Token::Punct('('),
        word("test"),
        Token::Punct(')'),
        Token::Punct(']'),
        word("mod"),
    ];
    let is_begin = |it: &[(usize, Token)]| it.iter().map(|(_, token)| token).eq(begin.iter());
    while let Some(index) = tokens.windows(begin.len()).position(is_begin) {
        let mut depth = 0_usize;
        let end = (index + begin.len()..tokens.len()).find(|it| {
            match tokens[*it].1 {
                Token::Punct('{') => depth += 1,
                Token::Punct('}') => depth -= 1,
                Token::Punct(_) | Token::Word(_) | Token::Text(_) => {}
            }
            depth == 0 && matches!(tokens[*it].1, Token::Punct('}' | ';'))
        });
        tokens.drain(index..=end.expect("a module ends"));
    }
}

/// Returns the tokens of `code` with their lines. Comments, character literals and spaces are left
/// out.
fn tokenize(code: &str) -> Vec<(usize, Token)> {
    let characters: Vec<char> = code.chars().collect();
    let is_word = |it: char| it.is_alphanumeric() || it == '_';
    let mut index = 0;
    let mut line = 1;
    let mut tokens = Vec::new();
    while let Some(letter) = characters.get(index).copied() {
        let next = characters.get(index + 1).copied();
        let from = index;
        let mut token = None;
        match (letter, next) {
            ('/', Some('/')) => index = end_of(&characters, index, |it| it.starts_with(&['\n'])),
            ('/', Some('*')) => {
                index = end_of(&characters, index, |it| it.starts_with(&['*', '/'])) + 2;
            }
            ('"', _) => {
                index = end_of_text(&characters, index + 1);
                token = Some(Token::Text(characters[from + 1..index - 1].iter().collect()));
            }
            ('r', Some('"' | '#')) if raw_string_at(&characters, index).is_some() => {
                let (begin, end, after) = raw_string_at(&characters, index).expect("checked above");
                token = Some(Token::Text(characters[begin..end].iter().collect()));
                index = after;
            }
            ('\'', Some('\\')) => index = end_of(&characters, index + 3, |it| it[0] == '\'') + 1,
            ('\'', Some(_)) if characters.get(index + 2) == Some(&'\'') => index += 3,
            (character, _) if is_word(character) => {
                index = end_of(&characters, index, |it| !is_word(it[0]));
                // A prefix of a string literal, such as the `b` of `b"…"`, isn't a token.
                if characters.get(index) != Some(&'"') {
                    token = Some(Token::Word(characters[from..index].iter().collect()));
                }
            }
            (it, _) => {
                index += 1;
                token = (!it.is_whitespace()).then_some(Token::Punct(it));
            }
        }
        tokens.extend(token.map(|it| (line, it)));
        line +=
            characters[from..index.min(characters.len())].iter().filter(|it| **it == '\n').count();
    }
    tokens
}

/// Returns the first index from `index` on for which `ends` accepts the rest of the source, or the
/// end of the source.
fn end_of(characters: &[char], index: usize, ends: impl Fn(&[char]) -> bool) -> usize {
    (index..characters.len()).find(|it| ends(&characters[*it..])).unwrap_or(characters.len())
}

/// Returns the index after the string literal whose content begins at `index`.
fn end_of_text(characters: &[char], mut index: usize) -> usize {
    while let Some(letter) = characters.get(index) {
        match letter {
            '\\' => index += 2,
            '"' => return index + 1,
            _ => index += 1,
        }
    }
    index
}

/// Returns the start and end of the raw string at `index`, and the index after it.
fn raw_string_at(characters: &[char], index: usize) -> Option<(usize, usize, usize)> {
    let hashes = characters[index + 1..].iter().take_while(|it| **it == '#').count();
    let begin = index + 1 + hashes + 1;
    if characters.get(begin - 1) != Some(&'"') {
        return None;
    }
    let mut close = vec!['"'];
    close.extend(std::iter::repeat_n('#', hashes));
    let end = end_of(characters, begin, |it| it.starts_with(&close));
    Some((begin, end, end + close.len()))
}

#[test]
fn texts_and_messages_are_found_in_a_source() {
    let code = r#"
        //! "not this"
        #[expect(lint, reason = "nor this")]
        fn f<'a>(x: &'a str) -> char {
            let id = egui::Id::unique(("an id", '"'));
            text::body(ui, tr!("home-open", name = x == "k", n = f(a, b = 1)));
            it.contains("inner"); tracing::warn!(%x, "a log");
            // Not translated: it is written to a file.
            write("a format");

            label(r"raw text", "plain \" text");
            'z'
        }
        #[cfg(test)]
        mod tests { fn g() { label("in a test"); } }
    "#;
    let source = Source::parse(code);
    let show = |it: &Literal| format!("{} {} {}", it.line, it.enclosing_calls.join(">"), it.text);
    let texts: Vec<String> = source.texts().iter().map(show).collect();
    assert_eq!(
        texts,
        [
            "3 #>expect nor this",
            "5 >egui::Id::unique> an id",
            "6 >text::body>tr! k",
            "7 >.contains inner",
            "7 >tracing::warn! a log",
            "11 >label raw text",
            "11 >label plain \\\" text",
        ]
    );
    let tr_calls = source.tr_calls();
    assert_eq!(tr_calls.len(), 1);
    assert_eq!((tr_calls[0].line, tr_calls[0].key.as_str()), (6, "home-open"));
    assert_eq!(tr_calls[0].args.iter().map(String::as_str).collect::<Vec<_>>(), ["n", "name"]);
}
