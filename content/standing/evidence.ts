/**
 * Turns a learner's work into evidence: which items count towards a requirement, and why the others don't. Pure.
 */
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { argumentLeastWords } from '../prose/argument.ts';
import {
  countingOf,
  type AnalysisEvidence,
  type AttemptEvidence,
  type Counting,
  type Evidence,
  type ExplanationEvidence,
  type WhyNot,
} from './standing.ts';
import { countedIncident, type AttemptItem, type WorkItem, type SubmissionItem, type WritingItem } from './work.ts';

const counts: Counting = { kind: 'counts' };
const not = (why: WhyNot): Counting => ({ kind: 'does-not-count', why });

/**
 * A given-up attempt affects nothing: not the standing, the counts, the best time or the next repetition. Practice is
 * never given up, although it ends as `abandoned` whenever the learner starts the clock.
 */
export const isGivenUp = ({ mode, end }: Pick<AttemptItem, 'mode' | 'end'>): boolean =>
  mode !== 'practice' && end === 'abandoned';

/** False for an attempt that was judged on a part of its kata. That sets no best time. */
export const isWhole = (evidence: Evidence): boolean =>
  evidence.kind !== 'attempt' || evidence.submission.part === null;

/** Whether work is in time for the standard and for ordinary points. A longer exam gives no more time for those. */
export const countsInTime = (attempt: Pick<AttemptItem, 'deadlineAt' | 'standardDeadlineAt'>, at: Date): boolean =>
  arrivedInTime(attempt.standardDeadlineAt ?? attempt.deadlineAt, at);

/** Why work submitted in this attempt at `at` can't count. Null if it can. */
function barOf(attempt: AttemptItem, at: Date): WhyNot | null {
  if (attempt.mode === 'practice') return 'practice';
  if (isGivenUp(attempt)) return 'given-up';
  return countsInTime(attempt, at) ? null : 'overtime';
}

function countingOfSubmission({ attempt, at, outcome }: SubmissionItem): Counting {
  if (isGivenUp(attempt)) return not('given-up');
  switch (outcome) {
    case 'passed': {
      const bar = barOf(attempt, at);
      return bar === null ? counts : not(bar);
    }
    case 'queued':
    case 'running':
      return not('being-judged');
    case 'internal-error':
      return not('our-fault');
    case 'failed':
    case 'crashed':
    case 'exhausted':
    case 'rejected':
      return not('not-passed');
  }
}

/** One piece of evidence per attempt of the kata that has a submission. Two passes in one attempt count once. */
export function attemptsOf(work: readonly WorkItem[], kata: string): AttemptEvidence[] {
  const submissions = work.filter((item): item is SubmissionItem => item.kind === 'submission' && item.kata === kata);
  if (submissions.length === 0) return [];
  return sorted(
    [...Map.groupBy(submissions, ({ attempt }) => attempt.id).values()].map((submitted) => {
      const inOrder = inTimeOrder(submitted);
      // Only the attempt and the time decide whether a pass counts, so if the first doesn't, no later one does.
      const submission = inOrder.find(({ outcome }) => outcome === 'passed') ?? inOrder.at(-1)!;
      const counting = countingOfSubmission(submission);
      return { kind: 'attempt', counting, attempt: submission.attempt, submission, argument: null };
    }),
  );
}

/** The attempts of the kata whose whole pass counts, fastest first. */
export const passesThatCount = (work: readonly WorkItem[], kata: string): AttemptEvidence[] =>
  attemptsOf(work, kata).filter((one) => one.counting.kind === 'counts' && isWhole(one));

/** Adds each attempt's argument. A pass then counts only if the same attempt submitted one in time. */
export function withArguments(attempts: readonly AttemptEvidence[], work: readonly WorkItem[]): AttemptEvidence[] {
  const written = work.filter((item): item is WritingItem => item.kind === 'argument');
  return sorted(
    attempts.map((evidence) => {
      const own = inTimeOrder(written.filter(({ attempt }) => attempt?.id === evidence.attempt.id));
      const timely = own.filter(({ at }) => countsInTime(evidence.attempt, at));
      const argument =
        timely.findLast(({ words }) => words >= argumentLeastWords) ?? timely.at(-1) ?? own.at(-1) ?? null;
      return {
        ...evidence,
        argument,
        counting:
          evidence.counting.kind === 'counts' ? countingOfArgument(evidence.attempt, argument) : evidence.counting,
      };
    }),
  );
}

function countingOfArgument(attempt: AttemptItem, argument: WritingItem | null): Counting {
  if (argument === null) return not('no-argument');
  if (!countsInTime(attempt, argument.at)) return not('argument-in-overtime');
  return argument.words >= argumentLeastWords ? counts : not('argument-too-short');
}

/**
 * One piece of evidence per attempt on an incident. The first complete version decides whether it was in time. A
 * revision of returned work belongs to the same attempt and has no deadline.
 */
export function analysesOf(work: readonly WorkItem[], kata: string): AnalysisEvidence[] {
  const written = work.filter(
    (item): item is WritingItem & { attempt: AttemptItem; incident: string } =>
      item.kind === 'analysis' && item.kata === kata && item.attempt !== null && item.incident !== null,
  );
  if (written.length === 0) return [];
  const perAttempt = [...Map.groupBy(written, ({ attempt, incident }) => `${attempt.id} ${incident}`).values()].map(
    (submitted): AnalysisEvidence => {
      const inOrder = inTimeOrder(submitted);
      const first = inOrder.find(({ review }) => review.kind !== 'incomplete') ?? inOrder[0]!;
      const writing = best(inOrder);
      const bar = barOf(first.attempt, first.at);
      const { attempt, incident } = first;
      return {
        kind: 'analysis',
        counting: bar === null ? countingOf(writing.review) : not(bar),
        attempt,
        incident,
        writing,
        usedMs: first.usedMs ?? 0,
      };
    },
  );
  const seen = new Set<string | null>();
  return sorted(
    sorted(perAttempt).map((evidence) => {
      if (evidence.counting.kind === 'does-not-count') return evidence;
      const incident = countedIncident(evidence.writing);
      if (seen.has(incident)) return { ...evidence, counting: not('same-incident') };
      seen.add(incident);
      return evidence;
    }),
  );
}

/** One piece of evidence per kata, even if nothing was written, in the order of `katas`. */
export const explanationsOf = (work: readonly WorkItem[], katas: readonly string[]): ExplanationEvidence[] =>
  katas.map((kata) => {
    const written = inTimeOrder(
      work.filter((item): item is WritingItem => item.kind === 'explanation' && item.kata === kata),
    );
    if (written.length === 0) return { kind: 'explanation', counting: not('not-written'), kata, writing: null };
    const writing = best(written);
    return { kind: 'explanation', counting: countingOf(writing.review), kata, writing };
  });

/**
 * An accepted version stays accepted despite later submissions, and an instructor's acceptance beats the writer's own.
 * Otherwise the latest version decides.
 */
const best = <T extends WritingItem>(inOrder: readonly T[]): T =>
  inOrder.find(({ review }) => review.kind === 'accepted' && review.by.kind === 'instructor') ??
  inOrder.find(({ review }) => review.kind === 'accepted') ??
  inOrder.at(-1)!;

const rank: Record<Counting['kind'], number> = { counts: 0, waits: 1, 'does-not-count': 2 };

/**
 * Counted evidence first, with the fastest whole pass at the top, then evidence awaiting review, then the rest. Ties go
 * to the newest.
 */
const sorted = <T extends Exclude<Evidence, ExplanationEvidence>>(evidence: T[]): T[] =>
  sortedBy(
    evidence,
    (a, b) =>
      rank[a.counting.kind] - rank[b.counting.kind] ||
      (a.counting.kind === 'counts' ? Number(isWhole(b)) - Number(isWhole(a)) || usedMsOf(a) - usedMsOf(b) : 0) ||
      b.attempt.number - a.attempt.number,
  );

const usedMsOf = (evidence: Exclude<Evidence, ExplanationEvidence>): number =>
  evidence.kind === 'attempt' ? evidence.submission.usedMs : evidence.usedMs;

const inTimeOrder = <T extends WorkItem>(work: T[]): T[] => sortedBy(work, (a, b) => a.at.getTime() - b.at.getTime());

/** A cohort's page sorts tens of thousands of lists, most with one item, and even those cost an allocation or two. */
const sortedBy = <T>(items: T[], compare: (a: T, b: T) => number): T[] =>
  items.length < 2 ? items : items.toSorted(compare);
