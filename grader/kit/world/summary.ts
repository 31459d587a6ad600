/** How a world says what happened in its visible scenario. */
import type { RunSummary } from '#contract/verdict/run-report.ts';
import { Citation, type Finding } from '#grader/check/finding.ts';

/** Cites an event after the words that precede it. */
export const mark = (event: number): Citation => new Citation(event, '');

/** Joins the sentences, and keeps their citations. Harm must cite an event. */
export function summarised(outcome: RunSummary['outcome'], headline: string, ...sentences: Finding[]): RunSummary {
  let message = '';
  const cited: number[] = [];
  for (const sentence of sentences) {
    if (message !== '') message += ' ';
    for (const end of sentence.cited) cited.push(message.length + end);
    message += sentence.message;
  }
  return { outcome, headline, message, causes: sentences.flatMap(({ causes }) => causes), cited };
}
