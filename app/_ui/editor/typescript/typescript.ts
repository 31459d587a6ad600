/** The editor's support for TypeScript and JavaScript. Client only. */
import { conf, language } from 'monaco-editor/languages/definitions/typescript/typescript.js';
import type { SupportFor } from '../monaco/language-support.ts';
import type { monaco } from '../monaco/monaco.ts';
import { checkTypeScript } from './checker.ts';

/**
 * Monaco's tokenizer does not recognise calls, so this rule marks any name before a parenthesis, except keywords as in
 * `if (`.
 */
const call: monaco.languages.IMonarchLanguageRule = [
  /#?[a-z_$][\w$]*(?=\s*\()/,
  { cases: { '@keywords': 'keyword', '@default': 'function' } },
];

export const typescriptSupport: SupportFor = () => ({
  configuration: conf,
  tokens: { ...language, tokenizer: { ...language.tokenizer, common: [call, ...language.tokenizer.common!] } },
  indentation: { tabSize: 2, insertSpaces: true },
  startChecker: checkTypeScript,
});
