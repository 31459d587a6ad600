/** Reads JSON that may have comments and trailing commas, and explains its first mistake. */
import { getNodeValue, parseTree, visit } from 'jsonc-parser';
import { FolderError } from './layout.ts';

const options = { allowTrailingComma: true, allowEmptyContent: true };

/** Far more than any schema allows. The parser recurses, so a file full of brackets would overflow the stack. */
const depthMax = 50;

/** Its objects have no prototype, so `__proto__` is a key like any other. Throws a `FolderError` with the line. */
export function readJson(file: string, text: string): unknown {
  const refuse = (at: number, sentence: string): never => {
    throw new FolderError(`${file}, line ${text.slice(0, at).split('\n').length}: ${sentence}`);
  };
  /** Per open bracket, the keys so far. */
  const open: Set<string>[] = [];
  const begin = (at: number) => {
    if (open.push(new Set()) > depthMax) refuse(at, `more than ${depthMax} brackets are open here. Close some.`);
  };
  const end = () => open.pop();
  let latest = { from: 0, to: 0 };

  visit(
    text,
    {
      onObjectBegin: begin,
      onArrayBegin: begin,
      onObjectEnd: end,
      onArrayEnd: end,
      onObjectProperty(_name, at, length) {
        latest = { from: at, to: at + length };
        const key = text.slice(at, at + length);
        // The parser would silently keep the last, so a copied rule or mutant would replace its original.
        if (open.at(-1)!.has(key)) refuse(at, `${key} is there twice. Rename or remove one.`);
        open.at(-1)!.add(key);
      },
      onLiteralValue(_value, at, length) {
        latest = { from: at, to: at + length };
      },
      onError(_code, at) {
        // A text that ran on past a curly quote ends at the next straight one, so the mistake shows right behind it.
        const touching = latest.to === at ? text.slice(latest.from, at) : '';
        refuse(at, curlyEndAdvice(touching) ?? textAdvice(text.slice(at)) ?? punctuationAdvice(text.slice(at)));
      },
    },
    options,
  );
  const tree = parseTree(text, [], options);
  // Without a tree, the file has only comments.
  return tree ? getNodeValue(tree) : {};
}

/** Undefined unless `rest` starts with a quoted text that has a mistake in it. */
function textAdvice(rest: string): string | undefined {
  const sound = /^"(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*/.exec(rest)?.[0];
  if (sound === undefined) return undefined;
  const next = rest[sound.length];
  if (next === '"') return undefined;
  if (next === '\\') return escapeAdvice(/^\\[^"\p{Z}\p{C}]?[a-z\d]{0,19}/iu.exec(rest.slice(sound.length))![0]);
  return curlyEndAdvice(sound) ?? (next === undefined ? endsTooSoon : controlAdvice(next));
}

const endsTooSoon = 'the JSON ends too soon. Close every quote and bracket.';

/** Looks for a curly quote without a partner, where the writer meant the text to end. */
function curlyEndAdvice(quoted: string): string | undefined {
  const unpaired = quoted.replaceAll(/“[^“”„]*”|„[^“”„]*[“”]|«[^«»]*»/g, '_');
  const quote = /[“”«»″＂](?=\s*([:,\]}]|\/[/*]|$))/.exec(unpaired)?.[0];
  return quote && `the curly quote ${quote} does not end a text. Replace it with a straight ".`;
}

const escapeAdvice = (escape: string): string =>
  `${escape === '\\' ? 'a text has a lone backslash in it' : `JSON has no escape ${escape}`}. Write a backslash as \\\\.`;

function controlAdvice(character: string): string {
  if (/[\r\n]/.test(character))
    return 'a text has a line break in it. Close the text with " on this line, and write any line break as \\n.';
  if (character === '\t') return 'a text has a tab in it. Replace it with spaces, or write it as \\t.';
  return `a text has ${characterName(character)} in it. Remove it.`;
}

function punctuationAdvice(rest: string): string {
  if (rest === '') return endsTooSoon;
  if (rest.startsWith('/*')) return 'this comment never ends. Close it with */.';
  if (rest.startsWith('#')) return 'a comment cannot start with #. Start it with //.';
  // The parser takes `true` and an odd character behind it for one unknown word.
  const [character = ''] = rest.replace(/^(true|false|null)(?=[^\n -~])/, '');
  if (/['`‘’‚“”„«»″＂]/.test(character))
    return `JSON takes only straight double quotes. Replace ${/[‘’“”]/.test(character) ? 'the curly quote ' : ''}${character} with ".`;
  if (/[^ -~]/.test(character)) {
    const remedy = /[\p{Z}\p{C}]/u.test(character)
      ? 'Remove it'
      : 'Retype it as plain punctuation, or put it in quotes';
    return `JSON does not allow ${characterName(character)} here. ${remedy}.`;
  }
  const found = JSON.stringify(rest.slice(0, 20).replace(/(?<=[^])\n[^]*/, ''));
  return `this is not valid JSON. Check the commas, quotes and brackets before ${found}.`;
}

/** With its code point, because the character may be invisible, or look like an ordinary one. */
export function characterName(character: string): string {
  const code = `(U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')})`;
  if (/[\u00a0\u2007\u202f]/.test(character)) return `a no-break space ${code}`;
  if (/\p{Zs}/u.test(character)) return `an unusual space ${code}`;
  return /[\p{Z}\p{C}]/u.test(character) ? `an invisible character ${code}` : `the character ${character} ${code}`;
}
