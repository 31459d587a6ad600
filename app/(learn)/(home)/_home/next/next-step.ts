/** Picks a learner's next step: an open exam first, then a running attempt or job, then progress towards the standard. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { AttemptItem, WorkItem, SubmissionItem } from '#content/standing/work.ts';
import type { ExamStake } from '#server/assignment/exam-stake.ts';
import type { Stake } from '#server/assignment/stake.ts';
import type { KataSummary } from '../kata/kata-summary.ts';

/** A stake that only an exam earns. */
export interface Examined {
  stake: Stake;
  exam: ExamStake;
}

export type NextStep =
  /** The learner can start an exam. */
  | ({ kind: 'exam' } & Examined)
  /** A timed attempt is open. */
  | { kind: 'running'; kata: Kata; attempt: AttemptItem }
  /** The newest submission is being judged. */
  | { kind: 'await'; kata: Kata; submission: SubmissionItem }
  /** The standard's next step. `mend` is the kata's newest submission, if neither it nor an earlier one passed. */
  | { kind: 'advance'; step: NextBestStep; kata: Kata | null; first: boolean; mend: SubmissionItem | null }
  /** Every requirement is met. `record` is the token of the learner's record of completion, once they have one. */
  | { kind: 'complete'; step: NextBestStep; record: string | null };

export interface Situation {
  katas: readonly Kata[];
  summaries: Readonly<Record<string, KataSummary>>;
  /** Oldest first. */
  work: readonly WorkItem[];
  step: NextBestStep;
  /** The token of the learner's record of completion. */
  record: string | null;
  /** The one that closes first comes first. */
  exams?: readonly Examined[];
}

export function nextStep({ katas, summaries, work, step, record, exams = [] }: Situation): NextStep {
  const due = exams.find(({ exam }) => exam.state === 'due');
  if (due) return { kind: 'exam', ...due };
  const open = katas.filter((kata) => kata.status === 'open');
  for (const kata of open) {
    const attempt = summaries[kata.slug]?.running;
    if (attempt) return { kind: 'running', kata, attempt };
  }
  const newest = work.findLast((item) => item.kind === 'submission');
  const newestKata = open.find(({ slug }) => slug === newest?.kata);
  if (newest && newestKata && isBeingJudged(newest)) return { kind: 'await', kata: newestKata, submission: newest };
  if (step.kind === 'complete') return { kind: 'complete', step, record };
  const kata = open.find(({ slug }) => slug === step.kata) ?? null;
  const mend = kata && step.kind === 'begin' ? toMend(kata, summaries, work) : null;
  return { kind: 'advance', step, kata, first: work.length === 0, mend };
}

const isBeingJudged = ({ outcome }: SubmissionItem): boolean => outcome === 'queued' || outcome === 'running';

function toMend(kata: Kata, summaries: Situation['summaries'], work: Situation['work']): SubmissionItem | null {
  if ((summaries[kata.slug]?.passed ?? 0) > 0) return null;
  return work.findLast((item): item is SubmissionItem => item.kind === 'submission' && item.kata === kata.slug) ?? null;
}

/** The passed kata whose repetition is due first, and when, in ms since 1970. */
export function nextRepetition({
  katas,
  summaries,
}: Pick<Situation, 'katas' | 'summaries'>): { kata: Kata; dueAt: number } | null {
  const scheduled = katas.flatMap((kata) => {
    const { again, passed } = summaries[kata.slug]!;
    return kata.status === 'open' && again.kind === 'scheduled' && passed > 0 ? [{ kata, dueAt: again.dueAt }] : [];
  });
  return scheduled.toSorted((a, b) => a.dueAt - b.dueAt)[0] ?? null;
}
