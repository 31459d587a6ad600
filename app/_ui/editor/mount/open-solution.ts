/** The workbench's solution in one language: its model, with a checker and a formatter. Client only. */
import { openFormatter } from '../checks/ask-formatter.ts';
import { solutionPath } from '../checks/contract.ts';
import type { FormatOutcome, FormatReport } from '../checks/format-report.ts';
import { indentAs, supportOf, type CheckerTask } from '../monaco/language-support.ts';
import { editedAs, monaco } from '../monaco/monaco.ts';
import { provideFormatter } from './formatter.ts';

export interface OpenSolution {
  model: monaco.editor.ITextModel;
  /** Checks the current text. `onState` gets the result. */
  examine(): void;
  dispose(): void;
}

interface SolutionTask extends Omit<CheckerTask, 'formatter'> {
  source: string;
  onFormat(report: FormatReport): void;
}

export function openSolution(task: SolutionTask): OpenSolution {
  const { language, counted } = task;
  const support = supportOf(language);
  const formatter = openFormatter(language);
  const checker = support.startChecker({ ...task, formatter });
  const askWorker = async (source: string): Promise<FormatOutcome> =>
    (await formatter.ask<FormatOutcome>({ kind: 'format', source, language, counted })) ?? { kind: 'unavailable' };
  const formatting = provideFormatter(language, checker.format ?? askWorker, task.onFormat);
  const uri = monaco.Uri.parse(solutionPath(language));
  monaco.editor.getModel(uri)?.dispose();
  const model = monaco.editor.createModel(task.source, editedAs(language), uri);
  indentAs(language, model);
  return {
    model,
    examine: () => checker.examine(model),
    dispose() {
      for (const part of [formatting, checker, model]) part.dispose();
      formatter.stop();
    },
  };
}
