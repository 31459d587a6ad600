/** What a learner's work earns in homework: the part of a grade that needs neither an instructor nor a clock. Pure. */
import type { SubmissionItem, WorkItem } from '../standing/work.ts';
import type { Assignment, Course } from './course.ts';
import { markedAnalyses, markedArgument, markedFraction, type Marked } from './marked.ts';
import type { Missing } from './missing-words.ts';
import { missingOf } from './missing.ts';
import { isUnjudged, pendingAmong, type Pending } from './pending.ts';
import { roundPoints } from './points.ts';
import { inScope, ofAssignment, outsideOf, type Scope } from './scope.ts';
import { fractionOf, isWithinLimit, sharesOf, type Shares } from './shares.ts';
import { sentenceOf, submittedMsOf, workOf, type Parts } from './submitted.ts';

export interface Credit {
  /** What the work earns by itself. */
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
export function homeworkCreditOf(
  all: readonly WorkItem[],
  assignment: Assignment,
  course: Course,
  scope: Scope,
): Credit {
  const own = ofAssignment(all, assignment, course);
  const counted = inScope(own, scope);
  const credit = creditOf(counted, assignment);
  if (credit.state === 'met' && credit.earned === assignment.points) return credit;

  const gainsFrom = (more: readonly WorkItem[]): boolean => {
    if (more.length === 0) return false;
    const atBest = creditOf([...counted, ...more], assignment);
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

function creditOf(counted: readonly WorkItem[], assignment: Assignment): Credit {
  const { definition: kata, points, partial, earlier } = assignment;
  if (assignment.markedText) return markedCreditOf(counted, assignment);
  const { slug } = kata;
  const work = workOf(counted, slug, kata.requirement?.demand ?? 'pass');
  const parts = { work, sentence: earlier && kata.explanation ? sentenceOf(counted, slug) : null };
  const state = stateOf(parts);
  const shares = partial ? sharesOf(counted, kata, parts) : null;
  const lastMs = Math.max(submittedMsOf(work), submittedMsOf(parts.sentence ?? work));
  const coveredMs = earlier?.datesOnly ? submittedMsOf(work) : lastMs;
  const best = shares && counted.find(({ id }) => id === shares.submission);
  const sentenceMs = earlier?.datesOnly || parts.sentence?.kind === 'open' ? 0 : (parts.sentence?.atMs ?? 0);
  return {
    earned: roundPoints(points * fractionEarned({ state, shares })),
    state,
    missing: missingOf(counted, kata, parts),
    shares,
    metMs: state === 'met' ? lastMs : null,
    submittedMs: coveredMs < Infinity ? coveredMs : null,
    sharedMs: best ? Math.max(best.at.getTime(), sentenceMs) : null,
  };
}

function markedCreditOf(counted: readonly WorkItem[], { definition: kata, points, markedText }: Assignment): Credit {
  const submitted = workOf(counted, kata.slug, kata.requirement?.demand ?? 'pass');
  const stagesIn = (work: readonly WorkItem[]): Shares => ({
    ...sharesOf(work, kata, { work: submitted, sentence: null })!,
    rest: null,
  });
  const { marked, shares, texts } =
    markedText === 'analysis' ? markedAnalyses(counted) : markedArgument(counted, stagesIn);
  // An argument needs no acceptance, unless its points depend on one.
  const lacksMarks = submitted.kind === 'met' && marked.awaitsReview && texts.some(({ waits }) => waits);
  const parts: Parts = { work: lacksMarks ? { ...submitted, kind: 'in-review' } : submitted, sentence: null };
  const state = stateOf(parts);
  // Better work may have come after the first that was enough, and the points then have its date.
  const earning = [...texts.map(({ first }) => first), ...counted.filter(({ id }) => id === shares?.submission)];
  const sharedMs = earning.length > 0 ? Math.max(...earning.map(({ at }) => at.getTime())) : null;
  const submittedMs = submitted.kind === 'open' ? null : Math.max(submitted.atMs, sharedMs ?? 0);
  return {
    earned: roundPoints(points * markedFraction(marked, shares)),
    state,
    missing: missingOf(counted, kata, parts),
    shares,
    marked,
    metMs: state === 'met' ? submittedMs : null,
    submittedMs,
    sharedMs,
  };
}

export function fractionEarned({ state, shares, marked }: Pick<Credit, 'state' | 'shares' | 'marked'>): number {
  if (marked) return markedFraction(marked, shares);
  return state === 'met' ? 1 : shares ? fractionOf(shares) : 0;
}

function stateOf({ work, sentence }: Parts): Credit['state'] {
  if (work.kind === 'open') return 'open';
  if (sentence?.kind === 'open') return 'no-sentence';
  if (work.kind === 'returned' || sentence?.kind === 'returned') return 'returned';
  return work.kind === 'in-review' || sentence?.kind === 'in-review' ? 'in-review' : 'met';
}
