/** Go's colours and indentation: Monaco's own, adjusted to match our TypeScript. Client only. */
import { conf, language } from 'monaco-editor/languages/definitions/go/go.js';
import type { monaco, Monaco } from './monaco.ts';

export const goConfiguration = ({ languages: { IndentAction } }: Monaco): monaco.languages.LanguageConfiguration => ({
  ...conf,
  onEnterRules: [{ beforeText: /^\s*(case\b.*|default):\s*(\/\/.*)?$/, action: { indentAction: IndentAction.Indent } }],
});

export const keywords = `break case chan const continue default defer else fallthrough for func go goto if import
  interface map package range return select struct switch type var`.split(/\s+/);

export const basicTypes = `any bool byte comparable complex64 complex128 error float32 float64 int int8 int16 int32
  int64 rune string uint uint8 uint16 uint32 uint64 uintptr`.split(/\s+/);

export const constants = ['true', 'false', 'nil', 'iota'];

const nameAs = (otherwise: string) => ({
  cases: { '@keywords': 'keyword', '@basicTypes': 'type', '@default': otherwise },
});

/** A capital letter marks an exported name, not a type, so only a declaration shows that a name is one. */
const rules: monaco.languages.IMonarchLanguageRule[] = [
  [/(type)(\s+)([a-zA-Z_]\w*)/, ['keyword', '', 'type']],
  [/[a-zA-Z_]\w*(?=\()/, nameAs('function')],
  [/[a-zA-Z_]\w*/, nameAs('identifier')],
  // Monaco's rules for numbers are those of C++, and it takes `[[` for an attribute.
  [/0[xX][\da-fA-F_]+|0[bBoO][\d_]+|\d[\d_]*(\.[\d_]*)?([eE][-+]?\d+)?/, 'number'],
  [/\[/, '@brackets'],
];

export const goTokens: monaco.languages.IMonarchLanguage = {
  ...language,
  keywords: [...keywords, ...constants],
  basicTypes,
  tokenizer: { ...language.tokenizer, root: [...rules, ...language.tokenizer.root!] },
};
