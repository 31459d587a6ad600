/** Who needs an instructor, and why: a plain function of what a learner did. Every threshold stands here, and the pages show them. */
import { findKata } from '../catalogue.ts';
import type { Verdict } from '../../contract/verdict.ts';

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;

export const stuckThresholds = {
  /** Judged submissions in a row that break the same rule or end the same way. */
  sameRuleTries: 4,
  /** Judged submissions in a row that fail, whatever the rule. */
  failedTries: 6,
  /** Without a keystroke saved after a failed submission, while its attempt is open. */
  silentInAttemptMs: 10 * minuteMs,
  /** Without any work after a failed submission, once its attempt is over. */
  silentAfterFailureMs: 2 * dayMs,
  /** Without any work, with something of the standard left to do. */
  idleMs: 7 * dayMs,
  /** Left of an attempt in which nothing has passed yet. */
  timeLeftMs: 5 * minuteMs,
} as const;

/** A judged submission. Our own failures are none of the learner's, and are left out before. */
export interface Try {
  outcome: Exclude<Verdict['kind'], 'internal-error'>;
  /** Ids of the rules it broke, worst first. */
  rules: readonly string[];
}

/** What a learner did at a kata. */
export interface KataWork {
  kata: string;
  /** Nothing of it is left for the learner to do: its requirement is met, or waits for a reader. */
  done: boolean;
  /** Oldest first; none where the kata is prose. */
  tries: readonly Try[];
  /** When the last one was handed in, and the last one that passed. */
  triedAt: Date | null;
  passedAt: Date | null;
}

/** An attempt that is open now. */
export interface OpenAttempt {
  kata: string;
  startedAt: Date;
  /** Null in practice. */
  deadlineAt: Date | null;
  /** When its draft was last saved, or something was handed in; null before that. */
  workedAt: Date | null;
}

export interface LearnerWork {
  /** Something of the standard is left for them to do; what waits for a reader is not. */
  left: boolean;
  katas: readonly KataWork[];
  open: readonly OpenAttempt[];
  /** When anything of theirs last reached the server; null for somebody who has not begun. */
  seenAt: Date | null;
}

export type Stuck =
  | { kind: 'time'; kata: string; leftMs: number }
  /** `rule`: the one that every one of the last tries broke; null where each ended in the same way without one, as `outcome` says. */
  | { kind: 'same-rule'; kata: string; tries: number; rule: string | null; outcome: Try['outcome'] }
  | { kind: 'failures'; kata: string; tries: number; rules: number }
  | { kind: 'silent-after-failure'; kata: string; silentMs: number }
  /** `kata`: what they tried last, of what is left; null where they tried nothing of it. */
  | { kind: 'idle'; kata: string | null; silentMs: number };

/** Every reason for which this learner needs somebody now, the most urgent first; `[]` for somebody who gets on. */
export function stuckOn({ left, katas, open, seenAt }: LearnerWork, now: Date): Stuck[] {
  const undone = katas.filter(({ done }) => !done);
  // A learner who has not begun is not stuck, and one with nothing left to do may rest.
  return [
    ...open.flatMap((attempt) => runningOut(attempt, katas, now)),
    ...undone.flatMap(failingAlike),
    ...(left && seenAt ? silence(undone, open, seenAt, now) : []),
  ];
}

function runningOut({ kata, startedAt, deadlineAt }: OpenAttempt, katas: readonly KataWork[], now: Date): Stuck[] {
  // Prose does not pass: it is handed in at the end, by the deadline if need be.
  if (deadlineAt === null || findKata(kata)?.languages.length === 0) return [];
  const leftMs = deadlineAt.getTime() - now.getTime();
  const passed = katas.some((work) => work.kata === kata && work.passedAt !== null && work.passedAt >= startedAt);
  return leftMs > 0 && leftMs <= stuckThresholds.timeLeftMs && !passed ? [{ kind: 'time', kata, leftMs }] : [];
}

/** The last tries, back to the last one that passed. */
const failedSince = (tries: readonly Try[]): readonly Try[] =>
  tries.slice(tries.findLastIndex(({ outcome }) => outcome === 'passed') + 1);

function failingAlike({ kata, tries }: KataWork): Stuck[] {
  const failed = failedSince(tries);
  const last = failed.at(-1);
  if (last === undefined) return [];
  const worst = ruleBrokenLongest(failed, last);
  if (worst.tries >= stuckThresholds.sameRuleTries)
    return [{ kind: 'same-rule', kata, outcome: last.outcome, ...worst }];
  const rules = new Set(failed.flatMap((one) => one.rules)).size;
  return failed.length >= stuckThresholds.failedTries ? [{ kind: 'failures', kata, tries: failed.length, rules }] : [];
}

/** Of the rules that the last try broke, the one that has been broken in the most tries without a break; the worst of equals. */
function ruleBrokenLongest(failed: readonly Try[], last: Try): { rule: string | null; tries: number } {
  const alike = last.rules.map((rule) => ({ rule, tries: countBack(failed, ({ rules }) => rules.includes(rule)) }));
  if (alike.length > 0) return alike.reduce((most, one) => (one.tries > most.tries ? one : most));
  return { rule: null, tries: countBack(failed, ({ outcome }) => outcome === last.outcome) };
}

/** How many at the end of the list are of a kind. */
const countBack = (tries: readonly Try[], isOne: (one: Try) => boolean): number =>
  tries.length - 1 - tries.findLastIndex((one) => !isOne(one));

/** At most one silence is told: the one that says most about what to do. */
function silence(undone: readonly KataWork[], open: readonly OpenAttempt[], seenAt: Date, now: Date): Stuck[] {
  const failures = undone
    .flatMap(({ kata, tries, triedAt }) => (triedAt && failedSince(tries).length > 0 ? [{ kata, at: triedAt }] : []))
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
