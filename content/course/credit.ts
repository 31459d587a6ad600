/** What a learner's work earns in homework: the part of a grade that needs neither an instructor nor a clock. Pure. */
import { progressTowards, type Progress } from '../standing/demands.ts';
import type { Missing } from '../standing/missing-words.ts';
import type { SubmissionItem, WorkItem } from '../standing/work.ts';
import type { Assignment, Course } from './course.ts';
import { markedAnalyses, markedArgument, markedFraction, type Marked } from './marked.ts';
import { roundPoints } from './points.ts';
import { requirementOf } from './requirements.ts';
import { inScope, ofAssignment, outsideOf, replacedVersion, type Scope } from './scope.ts';
import { sharesFraction, isWithinLimit, earnedShares, type Parts, type Shares } from './shares.ts';
import { isPast } from './window.ts';

/** Why a grade may still change although the learner owes nothing for it. */
export type Pending =
  /** A submission waits for the judge. */
  | 'verdict'
  /** The judge ended with an internal error. */
  | 'our-error'
  /** The exam's attempt runs, or waits for the worker that submits its last draft. */
  | 'attempt'
  /** The exam has begun, and this learner can still sit it. */
  | 'window'
  /** Neither the learner's window nor the usual one has opened. */
  | 'exam-ahead';

/** The sum behind the points, if late work earns a percentage: `onTime`, and `percent` of what was `gained` afterwards. */
export interface LateCredit {
  onTime: number;
  gained: number;
  percent: number;
}

export interface Credit {
  /** What the work earns by itself, after any reduction for lateness. */
  earned: number;
  /**
   * `in-review` and `returned`: everything was submitted, but a text is not accepted. `no-sentence`: only the kata's
   * sentence is missing, under the earlier rules.
   */
  state: 'met' | 'in-review' | 'returned' | 'no-sentence' | 'open';
  /** Empty once it is met, and for an exam. */
  missing: readonly Missing[];
  /** Null without partial credit, and for a kata without stages. */
  shares: Shares | null;
  /** Set if a reviewer's marks earn points. They then replace the share for the rest. */
  marked?: Marked | undefined;
  late?: LateCredit | undefined;
  /** When all of the work had been submitted, in ms since 1970. Null until all of it is accepted. */
  metMs: number | null;
  /** When all that the due time covers was submitted, accepted or not. Null while some is missing. */
  submittedMs: number | null;
  /** The same for just the work that earns shares, and its sentence. Null if none does. */
  sharedMs: number | null;
  /** Set while the points may be too low through no fault of the learner. */
  pending?: Pending | undefined;
  /** Set if work outside the window would have earned more. */
  outside?: 'early' | 'after-close' | undefined;
}

/** `all` must be as the cohort counts them. Only grade.ts calls this. */
export function homeworkCredit(all: readonly WorkItem[], assignment: Assignment, course: Course, scope: Scope): Credit {
  const own = ofAssignment(all, assignment, course);
  const counted = inScope(own, scope);
  const credit = reducedCredit(counted, assignment, scope);
  if (credit.state === 'met' && credit.earned === assignment.points) return credit;

  const gainsFrom = (more: readonly WorkItem[]): boolean => {
    if (more.length === 0) return false;
    const atBest = reducedCredit([...counted, ...more], assignment, scope);
    // A pass that would leave only a review to wait for is worth points too.
    if (atBest.marked?.awaitsReview && !credit.marked?.awaitsReview) return true;
    return atBest.earned > credit.earned || (atBest.state === 'in-review' && credit.state === 'open');
  };
  const awaited = counted
    .filter((item) => item.kind === 'submission')
    .filter((one) => isUnjudged(one) && isWithinLimit(one));
  const outside = (['after-close', 'early'] as const).find((side) =>
    gainsFrom(own.filter((item) => outsideOf(item, own, scope) === side)),
  );
  return {
    ...credit,
    pending: gainsFrom(awaited.map((one) => asPass(one, assignment))) ? pendingAmong(awaited) : undefined,
    outside,
  };
}

function asPass(submission: SubmissionItem, { definition }: Assignment): SubmissionItem {
  const asked = submission.attempt.mode === 'from-memory' ? definition.fromMemory : undefined;
  return { ...submission, outcome: 'passed', part: asked?.part ?? null };
}

function reducedCredit(counted: readonly WorkItem[], assignment: Assignment, scope: Scope): Credit {
  const { latePercent: percent, definition } = assignment;
  const whole = creditFor(counted, assignment);
  if (scope.dueMs === null || (percent === null && definition.prose === undefined)) return whole;
  const timely = inScope(counted, { ...scope, opensMs: null, closesMs: scope.dueMs });
  const timelyPoints = timely.length === counted.length ? whole.earned : creditFor(timely, assignment).earned;
  const credit = timelyPoints < whole.earned ? datedByRevisions(whole, counted, timely) : whole;
  if (percent === null) return credit;

  // Without marks, a text that replaces a returned one is no later than that.
  const isOnTime = !credit.marked && credit.submittedMs !== null && !isPast(scope.dueMs, credit.submittedMs);
  const onTime = isOnTime ? credit.earned : timelyPoints;
  const late = { onTime, gained: roundPoints(credit.earned - onTime), percent };
  return { ...credit, earned: roundPoints(onTime + (late.gained * percent) / 100), late };
}

/** A revision that was too slow to keep its text's date makes the work late. */
function datedByRevisions(credit: Credit, counted: readonly WorkItem[], timely: readonly WorkItem[]): Credit {
  const slow = counted.filter((one) => !timely.includes(one) && replacedVersion(one, timely));
  const dated = (atMs: number | null) => atMs && Math.max(atMs, ...slow.map(({ at }) => at.getTime()));
  return {
    ...credit,
    metMs: dated(credit.metMs),
    submittedMs: dated(credit.submittedMs),
    sharedMs: dated(credit.sharedMs),
  };
}

/** What the work would earn if none of it were late. */
export const unreducedPoints = ({ earned, late }: Pick<Credit, 'earned' | 'late'>): number =>
  late ? roundPoints(late.onTime + late.gained) : earned;

function creditFor(counted: readonly WorkItem[], assignment: Assignment): Credit {
  const { definition: kata, points, partial, earlier } = assignment;
  const katas = [kata.slug];
  const work = progressTowards(requirementOf(assignment), counted);
  if (assignment.markedText) return markedCredit(counted, assignment, work);
  const sentence = earlier && kata.explanation ? progressTowards({ demand: 'explanations', katas }, counted) : null;
  const parts = { work, sentence };
  const state = creditState(parts);
  const shares = partial ? earnedShares(counted, kata, parts) : null;
  const lastMs = Math.max(work.submittedMs, sentence?.submittedMs ?? 0);
  const coveredMs = earlier?.datesOnly ? work.submittedMs : lastMs;
  const best = shares && counted.find(({ id }) => id === shares.submission);
  const sentenceMs = earlier?.datesOnly || sentence?.status === 'open' ? 0 : (sentence?.submittedMs ?? 0);
  return {
    earned: roundPoints(points * fractionEarned({ state, shares })),
    state,
    missing: unmetRequirements(parts),
    shares,
    metMs: state === 'met' ? lastMs : null,
    submittedMs: coveredMs < Infinity ? coveredMs : null,
    sharedMs: best ? Math.max(best.at.getTime(), sentenceMs) : null,
  };
}

function markedCredit(counted: readonly WorkItem[], assignment: Assignment, work: Progress): Credit {
  const stagesIn = (some: readonly WorkItem[]): Shares => ({
    ...earnedShares(some, assignment.definition, { work, sentence: null })!,
    rest: null,
  });
  const { marked, shares, texts } =
    assignment.markedText === 'analysis' ? markedAnalyses(counted) : markedArgument(counted, stagesIn);
  // An argument needs no acceptance, unless its points depend on one.
  const lacksMarks = work.status === 'met' && marked.awaitsReview && texts.some(({ waits }) => waits);
  const state = lacksMarks ? 'in-review' : work.status;
  // Better work may have come after the first that was enough, and the points then have its date.
  const earning = [...texts.map(({ first }) => first), ...counted.filter(({ id }) => id === shares?.submission)];
  const sharedMs = earning.length > 0 ? Math.max(...earning.map(({ at }) => at.getTime())) : null;
  const submittedMs = state === 'open' ? null : Math.max(work.submittedMs, sharedMs ?? 0);
  return {
    earned: roundPoints(assignment.points * markedFraction(marked, shares)),
    state,
    missing: state === 'in-review' ? ['review'] : work.unmet,
    shares,
    marked,
    metMs: state === 'met' ? submittedMs : null,
    submittedMs,
    sharedMs,
  };
}

export function fractionEarned({ state, shares, marked }: Pick<Credit, 'state' | 'shares' | 'marked'>): number {
  if (marked) return markedFraction(marked, shares);
  return state === 'met' ? 1 : shares ? sharesFraction(shares) : 0;
}

function creditState({ work, sentence }: Parts): Credit['state'] {
  if (work.status === 'open' || sentence === null || sentence.status === 'met') return work.status;
  if (sentence.status === 'open') return 'no-sentence';
  return work.status === 'returned' ? 'returned' : sentence.status;
}

/** What the work lacks for all of a kata's points, in the order in which one would do it. */
function unmetRequirements({ work, sentence }: Parts): Missing[] {
  const owed = [...work.unmet, ...(sentence?.unmet ?? [])];
  return work.status === 'in-review' || sentence?.status === 'in-review' ? [...owed, 'review'] : owed;
}

export const isUnjudged = ({ outcome }: SubmissionItem): boolean =>
  outcome === 'queued' || outcome === 'running' || outcome === 'internal-error';

/** Our error comes first, because it may need somebody to act. */
export function pendingAmong(submissions: readonly SubmissionItem[]): Pending | undefined {
  if (submissions.some(({ outcome }) => outcome === 'internal-error')) return 'our-error';
  return submissions.some(isUnjudged) ? 'verdict' : undefined;
}
