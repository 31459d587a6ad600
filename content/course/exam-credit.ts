/** What an exam earns: the best timely verdict of one sitting in this cohort, and nothing else. Pure. */
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { SubmissionItem, WorkItem } from '../standing/work.ts';
import { fractionEarned, isUnjudged, pendingAmong, type Credit, type Pending } from './credit.ts';
import { gradeAdjustments, isResitSince, type Enrolment, type Sitting } from './enrolment.ts';
import { onKata, type ExamState, type OwnExam } from './exam.ts';
import { roundPoints } from './points.ts';
import type { Shares } from './shares.ts';

/** What an exam's points rest on. */
export interface ExamBasis {
  /** Of the latest sitting, or of the one to come. `missed` means absent. */
  state: ExamState['kind'];
  /** The number of the sitting that counts, and below it its attempt's id. Null until the learner starts. */
  sitting: number | null;
  attempt: string | null;
  /** The id of its best timely submission. Null if none has a verdict. */
  submission: string | null;
  /** Set if its result is complete, so that only a resit is `pending`. */
  standsUntilResit?: true | undefined;
}

/** One sitting's result so far. */
interface Result {
  sitting: Sitting;
  /** The one that this sitting asked. */
  kata: Kata;
  best: SubmissionItem | undefined;
  /** Nothing beats a pass, so no other verdict is awaited beside one. */
  awaited: Pending | undefined;
}

/** `work` is all of the learner's own: a sitting counts even after they left, and in any language that it accepted. */
export function examCreditOf(
  work: readonly WorkItem[],
  { assignment, state: { kind } }: OwnExam,
  learner: Enrolment,
  nowMs: number,
): Credit & { exam: ExamBasis } {
  const { id, points, partial } = assignment;
  const results = learner.sittings
    .filter((one) => one.assignment === id)
    .map((one) => resultOf(one, work, onKata(assignment, one.kata).definition));
  const counted = results.findLast(isJudged) ?? results[0];
  const best = counted?.best;
  const state = best?.outcome === 'passed' ? 'met' : 'open';
  const shares = partial && best ? sharesIn(best, counted.kata) : null;
  const exam = {
    state: kind,
    sitting: counted?.sitting.number ?? null,
    attempt: counted?.sitting.attempt ?? null,
    submission: best?.id ?? null,
  };
  const set = gradeAdjustments({ assignment: id, outOf: points, exam }, learner).at(-1);
  const latest = results.at(-1);
  const isResitAhead = latest !== undefined && (kind === 'upcoming' || kind === 'due');
  const awaitsResit = isResitAhead || (set ? isResitSince(set, latest?.sitting) : latest !== counted);
  const isSettled = set !== undefined || state === 'met';

  const pendingNow = (): Pending | undefined => {
    if (kind === 'running') return 'attempt';
    if (kind === 'due' || isResitAhead) return 'window';
    if (counted) return results.slice(results.indexOf(counted)).findLast(({ awaited }) => awaited)?.awaited;
    if (kind === 'missed') return undefined;
    return nowMs < assignment.opensMs! ? 'exam-ahead' : 'window';
  };
  const pending = awaitsResit || !isSettled ? pendingNow() : undefined;
  const stands = pending && awaitsResit && (isSettled || !counted?.awaited);
  return {
    earned: roundPoints(points * fractionEarned({ state, shares })),
    state,
    missing: [],
    shares,
    metMs: best?.outcome === 'passed' ? best.at.getTime() : null,
    submittedMs: best?.at.getTime() ?? null,
    sharedMs: null,
    pending,
    exam: stands ? { ...exam, standsUntilResit: true } : exam,
  };
}

/** A resit that submitted nothing, or only its starter, replaces no grade: its browser may never have worked. */
const isJudged = ({ sitting, best, awaited }: Result): boolean =>
  sitting.endedMs !== null && !sitting.onlyStarter && best !== undefined && awaited === undefined;

function resultOf(sitting: Sitting, work: readonly WorkItem[], kata: Kata): Result {
  const deadlineAt = new Date(sitting.deadlineMs);
  const timely = work
    .filter((item) => item.kind === 'submission')
    .filter(({ attempt, at }) => attempt.id === sitting.attempt && arrivedInTime(deadlineAt, at));
  const [best] = timely
    .filter((one) => !isUnjudged(one))
    .toSorted((one, other) => heldIn(other, kata) - heldIn(one, kata) || one.at.getTime() - other.at.getTime());
  return { sitting, kata, best, awaited: best?.outcome === 'passed' ? undefined : pendingAmong(timely) };
}

/** A kata's part is a single stage. */
const stagesIn = ({ attempt }: SubmissionItem, { fromMemory, stages }: Kata): number =>
  fromMemory && attempt.mode === 'from-memory' ? 1 : (stages?.length ?? 1);

/** Only a pass holds every stage. */
function heldIn(submission: SubmissionItem, kata: Kata): number {
  const stages = stagesIn(submission, kata);
  return submission.outcome === 'passed' ? stages : Math.min(submission.held ?? 0, stages - 1);
}

function sharesIn(best: SubmissionItem, kata: Kata): Shares {
  const held = heldIn(best, kata);
  return { held, stages: stagesIn(best, kata), rest: null, submission: held > 0 ? best.id : null };
}
