/** Shows a job's place in the queue, then the judge's progress. The verdict replaces it. */
import { CircleDashed } from 'lucide-react';
import { budgetMs } from '#contract/job/budget.ts';
import type { RunState, SubmissionState } from '#contract/job/progress.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { grouped } from '#contract/text/counted.ts';
import { Status } from '../signs/status.tsx';

type Waiting = Extract<SubmissionState | RunState, { kind: 'queued' | 'running' }>;

export type Progress = Waiting | { kind: 'sending' | 'playing' };

export function JobProgress({ progress, connection }: { progress: Progress; connection: 'live' | 'lost' }) {
  const { word, sentence, part } = describe(progress);
  return (
    <div data-judging={progress.kind}>
      <h2 className="verdict-head">
        <Status tone="caution" glyph={CircleDashed}>
          {word}
        </Status>
      </h2>
      <p className="explain mt-2">{sentence}</p>
      <span className="meter mt-2" aria-hidden="true">
        <i style={{ width: `${part * 100}%` }} />
      </span>
      {connection === 'lost' && (
        <p className="note note-ochre mt-4" role="status">
          Connection lost. Judging continues, and this page will reconnect automatically.
        </p>
      )}
    </div>
  );
}

function describe(progress: Progress): { word: string; sentence: string; part: number } {
  switch (progress.kind) {
    case 'sending':
      return { word: 'Submitting', sentence: 'Sending your code to the judge.', part: 0 };
    case 'playing':
      return { word: 'Running', sentence: 'Running your code.', part: 0 };
    case 'queued':
      return { word: 'Queued', sentence: placeInLine(progress), part: 0 };
    case 'running':
      return progress.of === 0
        ? { word: 'Judging', sentence: 'Preparing your code.', part: 0 }
        : {
            word: 'Judging',
            sentence: `Explored ${grouped(progress.schedules)} of ${grouped(progress.of)} executions.`,
            part: Math.min(1, progress.schedules / progress.of),
          };
  }
}

function placeInLine({ ahead, overBudget, lacks }: Extract<Waiting, { kind: 'queued' }>): string {
  if (lacks)
    return `No judge for ${languageTraits[lacks].name} is running right now. Your code waits until one is back, and the wait costs you nothing.`;
  if (ahead === undefined) return 'Waiting for the judge.';
  if (ahead === 0) return 'Next in line.';
  const place = `${grouped(ahead)} ahead in the queue.`;
  if (!overBudget) return place;
  return `Your code used more than ${budgetMs / 1000} s of CPU time within a minute, so others go first. ${place}`;
}
