/** Go's colours and indentation: Monaco's own, adjusted to match our TypeScript. Client only. */
import { conf, language } from 'monaco-editor/languages/definitions/go/go.js';
import type { monaco } from '../monaco/monaco.ts';
import { basicTypes, constants, keywords } from './names/predeclared.ts';

/** As gofmt has it, a case lines up with its switch. */
export const goConfiguration: monaco.languages.LanguageConfiguration = {
  ...conf,
  indentationRules: {
    increaseIndentPattern: /^(?!\s*\/\/)(\s*(case\b.*|default):|.*[([{])\s*(\/\/.*)?$/,
    decreaseIndentPattern: /^\s*([)\]}]|(case\b.*|default):)/,
  },
};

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
