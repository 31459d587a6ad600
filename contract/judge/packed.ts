/**
 * A hosted program's messages and saved states stay text. As JavaScript values they would change on the way: numeric keys
 * would be sorted, 2.0 would become 2, and a long integer would be rounded.
 */

/** JSON as the program wrote it, and so hostile. */
export class Unread {
  readonly text: string;
  /** Throws the facade's own error unless the text is JSON. */
  readonly parse: (text: string) => unknown;

  constructor(text: string, parse: (text: string) => unknown) {
    this.text = text;
    this.parse = parse;
  }
}

/** Valid JSON, as `compacted` returns it. */
export class Packed {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/**
 * Drops the spaces from valid JSON, and spells its strings as `JSON.stringify` does, because a program's own parser may
 * know no other form. Numbers and the order of keys stay.
 */
export const compacted = (text: string): string =>
  text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|\s+/g, (found) =>
    found[0] === '"' ? JSON.stringify(JSON.parse(found)) : '',
  );

const codeUnit = (character: string): number => character.charCodeAt(0);
const quote = codeUnit('"');
const comma = codeUnit(',');
const minus = codeUnit('-');
const zero = codeUnit('0');
const nine = codeUnit('9');
const colon = codeUnit(':');
const backslash = codeUnit('\\');
const openList = codeUnit('[');
const closeList = codeUnit(']');
const openObject = codeUnit('{');
const closeObject = codeUnit('}');
const firstPrintable = codeUnit(' ');
const lastPrintable = codeUnit('~');
const words = ['null', 'true', 'false'];
/** An integer of this length is finite and exact. */
const digitsMax = 15;

/**
 * Whether the text is valid, compacted JSON of the commonest kind: it has no escapes, fractions or long integers. One scan
 * tells that, and allocates nothing.
 */
export const isPlain = (text: string, depthMax: number): boolean => endOfValue(text, 0, depthMax) === text.length;

/** Negative if the value is not plain. */
function endOfValue(text: string, from: number, depthLeft: number): number {
  const first = unitAt(text, from);
  if (first === quote) return endOfText(text, from);
  if (first === minus || isDigit(first)) return endOfInteger(text, first === minus ? from + 1 : from);
  if (first !== openList && first !== openObject) return endOfWord(text, from);
  if (depthLeft === 0) return -1;
  const close = first === openList ? closeList : closeObject;
  if (unitAt(text, from + 1) === close) return from + 2;
  for (let at = from + 1; ; at++) {
    if (first === openObject) {
      if (unitAt(text, at) !== quote) return -1;
      at = endOfText(text, at);
      if (at < 0 || unitAt(text, at++) !== colon) return -1;
    }
    at = endOfValue(text, at, depthLeft - 1);
    if (at < 0) return -1;
    const next = unitAt(text, at);
    if (next !== comma) return next === close ? at + 1 : -1;
  }
}

const unitAt = (text: string, at: number): number => (at < text.length ? text.charCodeAt(at) : 0);
const isDigit = (unit: number): boolean => unit >= zero && unit <= nine;

function endOfText(text: string, from: number): number {
  for (let at = from + 1; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit === quote) return at + 1;
    if (unit < firstPrintable || unit > lastPrintable || unit === backslash) break;
  }
  return -1;
}

function endOfInteger(text: string, from: number): number {
  if (unitAt(text, from) === zero) return from + 1;
  let at = from;
  while (isDigit(unitAt(text, at))) at++;
  return at === from || at - from > digitsMax ? -1 : at;
}

function endOfWord(text: string, from: number): number {
  for (const word of words) if (text.startsWith(word, from)) return from + word.length;
  return -1;
}
