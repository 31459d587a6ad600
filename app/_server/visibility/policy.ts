/** Who may see which work, as pure functions. Every query for work checks them. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Actor } from '../session/actor.ts';

/** Actors may see their own work, and that of learners who share it with them. cohort/sharing.ts computes `shared`. */
export const maySeeWork = (actor: Actor, owned: { accountId: string }, { shared }: { shared: boolean }): Decision =>
  shared || owned.accountId === actor.id ? allowed : denied('Not found.');

/**
 * An open from-memory attempt. While it lasts, the site hides everything about its kata that the learner should be
 * recalling.
 */
export interface Hiding {
  kata: string;
  attempt: string;
  /** When it began. */
  since: Date;
}

/** Covers a kata's prompt, hints and contract. */
export const maySeeKataTexts = (hidings: readonly Hiding[], kata: string): Decision =>
  hidings.some((hiding) => hiding.kata === kata) ? denied('Hidden while your from-memory attempt is open.') : allowed;

/**
 * Covers earlier attempts, drafts, submissions and runs. `attempt` is the work's attempt; a run has none, so its
 * creation time decides.
 */
export function maySeeOldWork(
  hidings: readonly Hiding[],
  work: { kata: string } & ({ attempt: string } | { createdAt: Date }),
): Decision {
  const hiding = hidings.find(({ kata }) => kata === work.kata);
  if (hiding === undefined) return allowed;
  const isOfNow = 'attempt' in work ? work.attempt === hiding.attempt : work.createdAt >= hiding.since;
  return isOfNow ? allowed : denied('Hidden while your from-memory attempt is open.');
}
