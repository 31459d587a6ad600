/** Decides from a learner's work whether they need an instructor, and why. Pure. */
import type { StepsPassed } from '#contract/verdict/steps.ts';
import type { StageResult, Verdict } from '#contract/verdict/verdict.ts';
import { findKata } from '../catalogue.ts';
import type { Progress } from './progress.ts';
import { stuckThresholds } from './stuck-thresholds.ts';

/** A learner may drop an optional kata. Its last tries must not mark them as stuck for ever. */
export const isSetAside = (triedAt: Date, now: Date): boolean =>
  now.getTime() - triedAt.getTime() >= stuckThresholds.idleMs;

/** A judged submission. Callers leave out internal errors, which aren't the learner's fault. */
export interface Try {
  outcome: Exclude<Verdict['kind'], 'internal-error'>;
  /** Ids of the rules it broke. Its verdict opens with the first. */
  rules: readonly string[];
  /** The headline of the mistake behind that first rule, if the verdict names one. */
  mistake?: string | undefined;
  /** Both are absent if its verdict has no stages, or is a whole pass. */
  progress?: Progress | undefined;
  stages?: readonly Pick<StageResult, 'id' | 'outcome'>[] | undefined;
  /** Only in practice, and unless every step passes. */
  steps?: StepsPassed | undefined;
  /** Set if only a part of the kata was judged. */
  isPart?: true;
}

/** An unfinished try is no pass, but no failure either. */
const isFailure = ({ outcome, progress }: Try): boolean => outcome !== 'passed' && !progress?.unfinished;

/** A learner's work on one kata. */
export interface KataWork {
  kata: string;
  /** Nothing is left to do: its requirement is met or awaits review, or it is optional and passed or set aside. */
  done: boolean;
  /** Oldest first. Empty for a prose kata. */
  tries: readonly Try[];
  /** The time of the last try, and below it the time of the last pass. */
  triedAt: Date | null;
  passedAt: Date | null;
}

/** An attempt that is open now. */
export interface OpenAttempt {
  kata: string;
  startedAt: Date;
  /** Null in practice. */
  deadlineAt: Date | null;
  /** The time of its last saved draft or submission. Null before the first. */
  workedAt: Date | null;
}

export interface LearnerWork {
  /** They still have work to do for the standard. Work that awaits review doesn't count. */
  left: boolean;
  katas: readonly KataWork[];
  open: readonly OpenAttempt[];
  /** When their work last reached the server. Null if they haven't started. */
  seenAt: Date | null;
}

export type Stuck =
  | { kind: 'time'; kata: string; leftMs: number }
  /**
   * `rule` is the one that the last verdicts all open with. It is null if they broke no rule but all ended with the same
   * `outcome`.
   */
  | { kind: 'same-rule'; kata: string; tries: number; rule: string | null; outcome: Try['outcome'] }
  | { kind: 'failures'; kata: string; tries: number; rules: number }
  /** `progress` is that of the try that got furthest. */
  | { kind: 'same-stage'; kata: string; tries: number; progress: Progress | undefined }
  | { kind: 'silent-after-failure'; kata: string; silentMs: number }
  /** `kata` is the unfinished kata that they tried last. Null if they have tried none. */
  | { kind: 'idle'; kata: string | null; silentMs: number };

/** Returns every reason this learner needs help now, most urgent first. Empty if they are making progress. */
export function stuckOn({ left, katas, open, seenAt }: LearnerWork, now: Date): Stuck[] {
  const undone = katas.filter(({ done }) => !done);
  // A learner who has not begun is not stuck, and one with nothing left to do may rest.
  return [
    ...open.flatMap((attempt) => runningOut(attempt, katas, now)),
    ...undone.flatMap(gettingNowhere),
    ...(left && seenAt ? silence(undone, open, seenAt, now) : []),
  ];
}

function runningOut({ kata, startedAt, deadlineAt }: OpenAttempt, katas: readonly KataWork[], now: Date): Stuck[] {
  // Prose can't pass early: it is submitted at the end, by the deadline if necessary.
  if (deadlineAt === null || findKata(kata)?.languages.length === 0) return [];
  const leftMs = deadlineAt.getTime() - now.getTime();
  const passed = katas.some((work) => work.kata === kata && work.passedAt !== null && work.passedAt >= startedAt);
  return leftMs > 0 && leftMs <= stuckThresholds.timeLeftMs && !passed ? [{ kind: 'time', kata, leftMs }] : [];
}

/** The tries since the last pass. */
const sincePass = (tries: readonly Try[]): readonly Try[] =>
  tries.slice(tries.findLastIndex(({ outcome }) => outcome === 'passed') + 1);

/** Reports at most one reason, the most specific. */
function gettingNowhere({ kata, tries }: KataWork): Stuck[] {
  const level = sinceAdvance(sincePass(tries));
  const last = level.at(-1);
  if (last === undefined) return [];
  const failed = lastFailures(level);
  // A verdict shows one mistake. The other rules that it lists may belong to stages that are still to come.
  const alike = countBack(failed, ({ outcome, rules }) => outcome === last.outcome && rules[0] === last.rules[0]);
  if (alike >= stuckThresholds.sameRuleTries)
    return [{ kind: 'same-rule', kata, outcome: last.outcome, rule: last.rules[0] ?? null, tries: alike }];
  const rules = new Set(failed.flatMap((one) => one.rules)).size;
  if (failed.length >= stuckThresholds.failedTries) return [{ kind: 'failures', kata, tries: failed.length, rules }];
  return level.length >= stuckThresholds.sameStageTries
    ? [{ kind: 'same-stage', kata, tries: level.length, progress: level[0]?.progress }]
    : [];
}

/** The unbroken run of failures at the end. */
const lastFailures = (tries: readonly Try[]): readonly Try[] => tries.slice(tries.length - countBack(tries, isFailure));

/**
 * The tries from the last advance: a rise to a number of stages that have not held since the advance before. So a second
 * climb advances, but going back and forth does not. If fewer stages are started than held then, the learner has
 * begun again. In practice, each step counts as a fraction of a stage.
 */
function sinceAdvance(tries: readonly Try[]): readonly Try[] {
  let from = 0;
  let seen = new Set([0]);
  let previous = 0;
  for (const [index, { progress, rules, steps }] of tries.entries()) {
    if (progress === undefined) continue;
    const held = progress.held + (steps ? steps.passed / steps.of : 0);
    // An older verdict has no stages. If it opens with the same rule, they may all have held already.
    const before = tries[index - 1];
    const repeatsOlder = rules.length > 0 && !before?.progress && before?.rules[0] === rules[0];
    if ((held > previous && !repeatsOlder && !seen.has(held)) || progress.started < Math.floor(Math.max(...seen))) {
      from = index;
      seen = new Set();
    }
    seen.add(held);
    previous = held;
  }
  return tries.slice(from);
}

/** Counts the consecutive matching tries at the end of the list. */
const countBack = (tries: readonly Try[], isOne: (one: Try) => boolean): number =>
  tries.length - 1 - tries.findLastIndex((one) => !isOne(one));

/** Reports at most one silence: the one that best tells the instructor what to do. */
function silence(undone: readonly KataWork[], open: readonly OpenAttempt[], seenAt: Date, now: Date): Stuck[] {
  const failures = undone
    .flatMap(({ kata, tries, triedAt }) => (triedAt && tries.slice(-1).some(isFailure) ? [{ kata, at: triedAt }] : []))
    .toSorted((one, other) => other.at.getTime() - one.at.getTime());
  for (const { kata, startedAt, workedAt } of open) {
    const failure = failures.find((one) => one.kata === kata && one.at >= startedAt);
    const silentMs = now.getTime() - Math.max(workedAt?.getTime() ?? 0, failure?.at.getTime() ?? 0);
    if (failure && silentMs >= stuckThresholds.silentInAttemptMs)
      return [{ kind: 'silent-after-failure', kata, silentMs }];
  }
  const silentMs = now.getTime() - seenAt.getTime();
  const [latest] = failures;
  if (silentMs >= stuckThresholds.idleMs) {
    const tried = undone.toSorted((one, other) => Number(other.triedAt) - Number(one.triedAt))[0];
    return [{ kind: 'idle', kata: tried?.kata ?? null, silentMs }];
  }
  // A failure was the last thing that happened, or nearly: they looked at it, typed a little, and left.
  const gaveUp = latest !== undefined && seenAt.getTime() - latest.at.getTime() < stuckThresholds.silentInAttemptMs;
  return gaveUp && silentMs >= stuckThresholds.silentAfterFailureMs
    ? [{ kind: 'silent-after-failure', kata: latest.kata, silentMs }]
    : [];
}
