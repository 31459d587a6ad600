/** Python's colours and indentation: Monaco's own, adjusted to match our TypeScript. Client only. */
import { conf, language } from 'monaco-editor/languages/definitions/python/python.js';
import type { monaco, Monaco } from '../monaco/monaco.ts';
import { tabbedLines } from './text.ts';

export const pythonConfiguration = ({
  languages: { IndentAction },
}: Monaco): monaco.languages.LanguageConfiguration => ({
  ...conf,
  onEnterRules: [
    // Monaco's rule misses a heading that spans lines or ends in a comment.
    { beforeText: /^[^#]*:\s*(#.*)?$/, action: { indentAction: IndentAction.Indent } },
    {
      beforeText: /^\s+(pass|break|continue|(return|raise)\b(.*[^\s([{,\\])?)$/,
      afterText: /^\s*$/,
      action: { indentAction: IndentAction.Outdent },
    },
  ],
});

/** Monaco's list includes every built-in, and so colours the `id` of `self.id`. */
const keywords = `False None True and as assert async await break class continue def del elif else except finally for
  from global if import in is lambda nonlocal not or pass raise return self try while with yield`.split(/\s+/);

const rules: monaco.languages.IMonarchLanguageRule[] = [
  // Monaco ends an f-string at the end of its line, even in triple quotes.
  [/[a-zA-Z]{1,2}"""/, 'string', '@endDblDocString'],
  [/[a-zA-Z]{1,2}'''/, 'string', '@endDocString'],
  [/(?:match|case)(?= [^=]*:\s*$)/, 'keyword'],
  [/@[a-zA-Z_][\w.]*/, 'function'],
  [/[A-Z]\w*/, { cases: { '@keywords': 'keyword', '@default': 'type' } }],
  [/[a-z_]\w*(?=\()/, { cases: { '@keywords': 'keyword', '@default': 'function' } }],
];

export const pythonTokens: monaco.languages.IMonarchLanguage = {
  ...language,
  keywords,
  tokenizer: { ...language.tokenizer, root: [...rules, ...language.tokenizer.root!] },
};

/** Turns pasted tabs into spaces, because Python refuses a block that mixes them with the spaces typed later. */
export function indentWithSpaces(editor: monaco.editor.ICodeEditor): void {
  const edits = tabbedLines(editor.getValue()).map(({ line, indentation }) => ({
    range: { startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: indentation.length + 1 },
    text: indentation.replaceAll('\t', '    '),
  }));
  if (edits.length > 0) editor.executeEdits('paste', edits);
}
