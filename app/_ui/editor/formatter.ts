/**
 * Puts a language's formatter behind Monaco's Format Document, which applies the result as one undo step and keeps the
 * caret. Client only.
 */
import type { Formatted } from '../../../content/source/format-source.ts';
import type { Language } from '../../../contract/languages.ts';
import type { Formatter } from './ask-formatter.ts';
import type { FormatOutcome, FormatReport } from './format-report.ts';
import { editedAs, monaco } from './monaco.ts';

/** Serves the workbench's model. `counted` names the function whose length the judge limits, if there is one. */
export function provideFormatter(
  formatter: Formatter,
  { language, counted }: { language: Language; counted: string | null },
  onReport: (report: FormatReport) => void,
): monaco.IDisposable {
  const ask = async (source: string): Promise<FormatOutcome> => {
    const answer = await formatter.ask<Formatted>({ kind: 'format', source, language, counted });
    if (!answer) return { kind: 'unavailable' };
    return answer.kind === 'formatted' && answer.source === source ? { kind: 'unchanged' } : answer;
  };
  const solution = { language: editedAs(language), scheme: 'file' };
  return monaco.languages.registerDocumentFormattingEditProvider(solution, {
    async provideDocumentFormattingEdits(model) {
      const [source, range] = [model.getValue(), model.getFullModelRange()];
      onReport({ outcome: { kind: 'formatting' }, source });
      const outcome = await ask(source);
      // If the learner types or moves the caret meanwhile, Monaco drops the edit, and this report never applies.
      onReport({ outcome, source: outcome.kind === 'formatted' ? outcome.source : source });
      return outcome.kind === 'formatted' ? [{ range, text: outcome.source }] : [];
    },
  });
}
