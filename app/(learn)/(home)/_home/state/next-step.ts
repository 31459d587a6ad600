/** Picks a learner's next step: an open exam first, then a running clock or job, then the suggested step. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { wayInto } from '#content/standing/next-best-step.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { AttemptItem, WorkItem, SubmissionItem } from '#content/standing/work.ts';
import type { ExamGrade } from '#server/cohorts/assignment/course-progress.ts';
import type { KataSummary } from './kata-summary.ts';

export type NextStep =
  /** The learner can start an exam. */
  | { kind: 'exam'; grade: ExamGrade }
  /** A timed attempt is open. */
  | { kind: 'running'; kata: Kata; attempt: AttemptItem }
  /** The newest submission is being judged. */
  | { kind: 'await'; kata: Kata; submission: SubmissionItem }
  /** The suggested step. `mend` is the kata's newest submission, if neither it nor an earlier one passed. */
  | { kind: 'advance'; step: NextBestStep; first: boolean; mend: SubmissionItem | null };

interface Situation {
  katas: readonly Kata[];
  summaries: Readonly<Record<string, KataSummary>>;
  /** Oldest first. */
  work: readonly WorkItem[];
  step: NextBestStep;
  /** The one that closes first comes first. */
  exams?: readonly ExamGrade[];
}

export function nextStep({ katas, summaries, work, step, exams = [] }: Situation): NextStep {
  const due = exams.find(({ exam }) => exam.state === 'due' && !exam.isCalledOff);
  if (due) return { kind: 'exam', grade: due };
  const open = katas.filter((kata) => kata.own?.access !== 'sat');
  for (const kata of open) {
    const attempt = summaries[kata.slug]?.running;
    if (attempt) return { kind: 'running', kata, attempt };
  }
  const newest = work.findLast((item) => item.kind === 'submission');
  const newestKata = open.find(({ slug }) => slug === newest?.kata);
  if (newest && newestKata && isBeingJudged(newest)) return { kind: 'await', kata: newestKata, submission: newest };
  const kata = open.find(({ slug }) => slug === step.kata);
  const first = work.length === 0;
  if (!kata || step.kind !== 'begin') return { kind: 'advance', step, first, mend: null };
  const summary = summaries[kata.slug]!;
  const mend = summary.solved ? null : newestSubmission(work, kata);
  return { kind: 'advance', step: summary.practising ? backIntoPractice(step, kata) : step, first, mend };
}

const isBeingJudged = ({ outcome }: SubmissionItem): boolean => outcome === 'queued' || outcome === 'running';

const newestSubmission = (work: Situation['work'], { slug }: Kata): SubmissionItem | null =>
  work.findLast((item): item is SubmissionItem => item.kind === 'submission' && item.kata === slug) ?? null;

/**
 * Skips the start form if the step is practice anyway, and `#begun` puts the focus in the editor. Open practice never
 * displaces another step.
 */
const backIntoPractice = (step: NextBestStep, kata: Kata): NextBestStep =>
  kata.languages.length > 0 && step.href === wayInto(kata, 'practice').href
    ? { ...step, act: 'Continue practice', href: `/katas/${kata.slug}#begun` }
    : step;
