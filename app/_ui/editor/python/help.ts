/** Offers basedpyright's completions, hovers and signatures in Monaco. Client only. */
import type { monaco, Monaco } from '../monaco/monaco.ts';
import type { Range, PythonDocument } from './document.ts';

export const rangeOf = ({ start, end }: Range): monaco.IRange => ({
  startLineNumber: start.line + 1,
  startColumn: start.character + 1,
  endLineNumber: end.line + 1,
  endColumn: end.character + 1,
});

interface Edit {
  range: Range;
  newText: string;
}

interface Completion {
  label: string;
  kind?: number;
  sortText?: string;
  detail?: string;
  documentation?: { value: string };
  textEdit?: Edit;
  additionalTextEdits?: Edit[];
  data?: { autoImportText?: string };
}

/** By the protocol's number. */
const kinds: Partial<Record<number, keyof typeof monaco.languages.CompletionItemKind>> = {
  2: 'Method',
  3: 'Function',
  7: 'Class',
  9: 'Module',
  10: 'Property',
  14: 'Keyword',
  21: 'Constant',
};

/** What a completion may import: a name from one of `modules`, unless the solution must define it. */
interface Importable {
  modules: readonly string[];
  withheld: readonly string[];
}

function isAllowed({ label, data }: Completion, { modules, withheld }: Importable): boolean {
  const module = /(?:from|import) ([\w.]+)/.exec(data?.autoImportText ?? '')?.[1];
  return module === undefined || (modules.includes(module) && !withheld.includes(label));
}

/** These would bury the contract's members, and the judge refuses some, such as `__dict__`. */
const internal = /^__(?!init__|name__)\w+__$/;

const editOf = ({ range, newText }: Edit) => ({ range: rangeOf(range), text: newText });

export function providePythonHelp(
  monaco: Monaco,
  request: PythonDocument['ask'],
  importable: Importable,
): monaco.IDisposable[] {
  const solution = { language: 'python', scheme: 'file' };
  const ask = <Answer>(method: string, { lineNumber, column }: monaco.IPosition) =>
    request<Answer>(`textDocument/${method}`, { position: { line: lineNumber - 1, character: column - 1 } });
  return [
    monaco.languages.registerCompletionItemProvider(solution, {
      triggerCharacters: ['.'],
      async provideCompletionItems(model, at) {
        const { startColumn } = model.getWordUntilPosition(at);
        const word = monaco.Range.fromPositions(at.with(undefined, startColumn), at);
        const afterDot = model.getLineContent(at.lineNumber)[startColumn - 2] === '.';
        const found = await ask<{ items: Completion[]; isIncomplete?: boolean }>('completion', at);
        const items = (found?.items ?? []).filter(
          (item) => isAllowed(item, importable) && !(afterDot && internal.test(item.label)),
        );
        const suggestions = items.map((item) => ({
          item,
          label: item.label,
          detail: item.detail,
          sortText: item.sortText,
          kind: monaco.languages.CompletionItemKind[kinds[item.kind ?? 0] ?? 'Variable'],
          insertText: item.textEdit?.newText ?? item.label,
          range: item.textEdit ? rangeOf(item.textEdit.range) : word,
          additionalTextEdits: item.additionalTextEdits?.map(editOf),
        }));
        return { suggestions, incomplete: found?.isIncomplete };
      },
      async resolveCompletionItem(suggestion: monaco.languages.CompletionItem & { item?: Completion }) {
        const found = await request<Completion>('completionItem/resolve', suggestion.item);
        return { ...suggestion, documentation: found?.documentation };
      },
    }),
    monaco.languages.registerHoverProvider(solution, {
      async provideHover(_, at) {
        const found = await ask<{ contents: { value: string }; range: Range }>('hover', at);
        return found && { contents: [{ value: found.contents.value }], range: rangeOf(found.range) };
      },
    }),
    monaco.languages.registerSignatureHelpProvider(solution, {
      signatureHelpTriggerCharacters: ['(', ','],
      async provideSignatureHelp(_, at) {
        const found = await ask<monaco.languages.SignatureHelp>('signatureHelp', at);
        if (!found) return null;
        const { signatures, activeSignature, activeParameter } = found;
        const value = { signatures, activeSignature: activeSignature ?? 0, activeParameter: activeParameter ?? -1 };
        return { value, dispose() {} };
      },
    }),
  ];
}
