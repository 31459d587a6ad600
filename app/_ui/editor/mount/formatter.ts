/**
 * Puts a language's formatter behind Monaco's Format Document, which applies the result as one undo step and keeps the
 * caret. Client only.
 */
import type { Language } from '#contract/language/languages.ts';
import type { FormatOutcome, FormatReport } from '../checks/format-report.ts';
import { editedAs, monaco } from '../monaco/monaco.ts';

/** Serves the workbench's model. */
export function provideFormatter(
  language: Language,
  format: (source: string) => Promise<FormatOutcome>,
  onReport: (report: FormatReport) => void,
): monaco.IDisposable {
  const solution = { language: editedAs(language), scheme: 'file' };
  return monaco.languages.registerDocumentFormattingEditProvider(solution, {
    async provideDocumentFormattingEdits(model, _options, token) {
      const source = model.getValue();
      const range = model.getFullModelRange();
      const leave = (outcome: FormatOutcome, text = source) => (onReport({ outcome, source: text }), []);
      onReport({ outcome: { kind: 'formatting' }, source });
      const outcome = await format(source);
      if (model.isDisposed()) return [];
      if (outcome.kind !== 'formatted') return leave(outcome);
      if (outcome.source === source) return leave({ kind: 'unchanged' });
      // Monaco cancels if the learner types or moves the caret meanwhile.
      if (token.isCancellationRequested || model.getValue() !== source)
        return leave({ kind: 'overtaken' }, model.getValue());
      onReport({ outcome, source: outcome.source });
      return [{ range, text: outcome.source }];
    },
  });
}
