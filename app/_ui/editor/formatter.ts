/**
 * Makes Prettier, or Ruff for Python, the formatter behind Monaco's Format Document, which applies the result as one undo step and keeps the
 * caret. Client only.
 */
import type { Formatted } from '../../../content/source/format-source.ts';
import { languages, type Language } from '../../../contract/languages.ts';
import type { Ruff } from './ask-ruff.ts';
import { createWorker } from './editor-files.ts';
import type { FormatOutcome, FormatReport } from './format-report.ts';
import { editedAs, monaco } from './monaco.ts';

/** Serves the workbench's models. `counted` names the function whose length the judge limits, if there is one. */
export function provideFormatter(
  counted: string | null,
  ruff: Ruff,
  onReport: (report: FormatReport) => void,
): monaco.IDisposable {
  // Started on first use, because Prettier is over a megabyte.
  let worker: Worker | null = null;
  const stop = () => {
    worker?.terminate();
    worker = null;
  };
  const askPrettier = (source: string, language: Language) =>
    new Promise<Formatted | null>((resolve) => {
      worker ??= createWorker('prettier.worker.js', 'format');
      worker.onerror = (event) => {
        event.preventDefault();
        stop();
        resolve(null);
      };
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }: MessageEvent<Formatted>) => {
        port1.close();
        resolve(data);
      };
      worker.postMessage({ kind: 'format', source, language, counted }, [port2]);
    });

  const ask = async (source: string, language: Language): Promise<FormatOutcome> => {
    const answer = await (language === 'python'
      ? ruff.ask<Formatted>({ kind: 'format', source })
      : askPrettier(source, language));
    if (!answer) return { kind: 'unavailable' };
    return answer.kind === 'formatted' && answer.source === source ? { kind: 'unchanged' } : answer;
  };

  const providerFor = (language: Language): monaco.languages.DocumentFormattingEditProvider => ({
    async provideDocumentFormattingEdits(model) {
      const [source, range] = [model.getValue(), model.getFullModelRange()];
      onReport({ outcome: { kind: 'formatting' }, source });
      const outcome = await ask(source, language);
      // If the learner types or moves the caret meanwhile, Monaco drops the edit, and this report never applies.
      onReport({ outcome, source: outcome.kind === 'formatted' ? outcome.source : source });
      return outcome.kind === 'formatted' ? [{ range, text: outcome.source }] : [];
    },
  });
  const providers = languages.map((language) => {
    const solutions = { language: editedAs(language), scheme: 'file' };
    return monaco.languages.registerDocumentFormattingEditProvider(solutions, providerFor(language));
  });
  return {
    dispose() {
      for (const provider of providers) provider.dispose();
      stop();
    },
  };
}
