/** Who may do and see what around an attempt. Plain functions of plain values; every action and query asks them. */
import type { Kata } from '../../../content/kata.ts';
import type { Mode } from '../../../contract/attempt.ts';
import type { Actor } from '../account/actor.ts';
import { allowed, denied } from '../../../records/decision.ts';
import type { Decision } from '../../../records/decision.ts';

/** Saving, handing in and opening hints are the learner's own. */
export const mayWorkAt = (actor: Actor, attempt: { accountId: string }): Decision =>
  attempt.accountId === actor.id ? allowed : denied('Attempt not found.');

/** One's own, and to read, those of learners who share their work with this actor: `shared`, as cohort/sharing.ts finds it. */
export const maySeeAttempt = (
  actor: Actor,
  attempt: { accountId: string },
  { shared }: { shared: boolean },
): Decision => (shared ? allowed : mayWorkAt(actor, attempt));

/** Denies a kata that is not released yet, and a written kata from memory. */
export function mayStart(kata: Kata, mode: Mode): Decision {
  if (kata.status === 'coming') return denied(`“${kata.title}” isn’t available yet.`);
  if (mode === 'from-memory' && kata.languages.length === 0)
    return denied(`“${kata.title}” is a written kata, so you can’t do it from memory.`);
  return allowed;
}

/** An attempt from memory that is not over: while there is one, nothing of its kata is shown that could be remembered instead. */
export interface Hiding {
  kata: string;
  attempt: string;
  /** When it began. */
  since: Date;
}

/** Prompt, hints and contract of a kata. */
export const maySeeKataTexts = (hidings: readonly Hiding[], kata: string): Decision =>
  hidings.some((hiding) => hiding.kata === kata) ? denied('Hidden while your from-memory attempt is open.') : allowed;

/** Attempts, drafts, submissions and runs of before. `attempt`: the one that it is or belongs to; a run belongs to the time it was made at. */
export function maySeeOldWork(
  hidings: readonly Hiding[],
  work: { kata: string } & ({ attempt: string } | { createdAt: Date }),
): Decision {
  const hiding = hidings.find(({ kata }) => kata === work.kata);
  if (hiding === undefined) return allowed;
  const isOfNow = 'attempt' in work ? work.attempt === hiding.attempt : work.createdAt >= hiding.since;
  return isOfNow ? allowed : denied('Hidden while your from-memory attempt is open.');
}

/** Hints are available in every mode except from memory. */
export function mayOpenHint(mode: Mode): Decision {
  return mode === 'from-memory' ? denied('Hints aren’t available in a from-memory attempt.') : allowed;
}

/** `instructs`: the learner, in a cohort that is open. */
export function mayGrant(
  actor: Actor,
  attempt: { accountId: string },
  { instructs }: { instructs: boolean },
): Decision {
  if (actor.operator) return allowed;
  return instructs && actor.id !== attempt.accountId
    ? allowed
    : denied('Only an instructor in this learner’s cohort can grant extra time.');
}
