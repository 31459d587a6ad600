/** Offers Go's completions, hovers and signatures in Monaco. They need no server. Client only. */
import type { monaco, Monaco } from '../monaco/monaco.ts';
import { completionsAt, hoverAt, libraryWith, signatureAt, type Completion } from './names/help.ts';

const kinds: Record<Completion['kind'], keyof typeof monaco.languages.CompletionItemKind> = {
  package: 'Module',
  type: 'Struct',
  constant: 'Constant',
  variable: 'Variable',
  function: 'Function',
  field: 'Field',
  method: 'Method',
  keyword: 'Keyword',
};

/** A doc comment is plain text, in which `[Env.Save]` names something, and a tab begins a line of code. */
const markdownOf = (doc: string | undefined): monaco.IMarkdownString | undefined =>
  doc
    ? {
        value: doc.replace(/(?<!^\t.*)(?:(?<!\w)\[(\p{L}[\w.]*)\]|[\\`*_<>[\]])/gmu, (sign, name?: string) =>
          name ? `\`${name}\`` : `\\${sign}`,
        ),
      }
    : undefined;

/** What follows the name in its declaration: a type, or a function's signature. */
const detailOf = ({ name, text }: Completion): string =>
  text
    .replace(/^(func( \([^)]*\))?|var|const|type|package) /, '')
    .slice(name.length)
    .replace(/\s*\{[^]*/, '')
    .trim();

export function provideGoHelp(monaco: Monaco, contract: string): monaco.IDisposable[] {
  const solution = { language: 'go', scheme: 'file' };
  const library = libraryWith(contract);
  const about = (model: monaco.editor.ITextModel, at: monaco.IPosition) =>
    [model.getValue(), model.getOffsetAt(at), library] as const;
  return [
    monaco.languages.registerCompletionItemProvider(solution, {
      triggerCharacters: ['.'],
      provideCompletionItems(model, at) {
        const range = monaco.Range.fromPositions(at.with(undefined, model.getWordUntilPosition(at).startColumn), at);
        const editOf = ({ offset, text }: NonNullable<Completion['adds']>) => ({
          range: monaco.Range.fromPositions(model.getPositionAt(offset)),
          text,
        });
        const suggestions = completionsAt(...about(model, at)).map((found, rank) => ({
          label: found.name,
          kind: monaco.languages.CompletionItemKind[kinds[found.kind]],
          detail: found.embedded ? found.text : detailOf(found),
          documentation: markdownOf(found.doc),
          sortText: String(rank).padStart(5, '0'),
          insertText: found.isKey ? `${found.name}: ` : found.name,
          additionalTextEdits: found.adds && [editOf(found.adds)],
          range,
        }));
        return { suggestions };
      },
    }),
    monaco.languages.registerHoverProvider(solution, {
      provideHover(model, at) {
        const word = model.getWordAtPosition(at);
        const found = word && hoverAt(...about(model, at.with(undefined, word.startColumn)));
        if (!found) return null;
        const doc = markdownOf(found.doc);
        return { contents: [{ value: `~~~go\n${found.text}\n~~~` }, ...(doc ? [doc] : [])] };
      },
    }),
    monaco.languages.registerSignatureHelpProvider(solution, {
      signatureHelpTriggerCharacters: ['(', ','],
      provideSignatureHelp(model, at) {
        const found = signatureAt(...about(model, at));
        if (!found) return null;
        const { name, parameters, results, active, doc } = found;
        const returned = results.join(', ').replace(/^.* .*$/, '($&)');
        const signature = {
          label: `${name}(${parameters.join(', ')}) ${returned}`.trim(),
          parameters: parameters.map((label) => ({ label })),
          documentation: markdownOf(doc),
        };
        return { value: { signatures: [signature], activeSignature: 0, activeParameter: active }, dispose() {} };
      },
    }),
  ];
}
