/** Who may judge prose, and who may see what it is judged by. Plain functions of plain values. */
import type { Actor } from '../account/actor.ts';
import { allowed, denied } from '../../../records/decision.ts';
import type { Decision } from '../../../records/decision.ts';
import type { WritingState } from './state.ts';

/** How the one who asks stands to the writer of a text. */
export type Standpoint = {
  /** The writer learns in a cohort that is open, or did when the text was handed in: leaving does not open the key. */
  writerInCohort: boolean;
  /** The one who asks instructs one of those. */
  instructs: boolean;
  /** The writer has an attempt open at what the text is about: the key would help there. */
  attemptOpen: boolean;
};

/**
 * Whether a membership of a learner makes a text a matter of that cohort: they are in it now, or were when they handed it in. Else one
 * would leave, read the key of what waits, and join again with an answer that was written from it. `leftAt`: null while they are in it.
 */
export const isOfCohort = (
  { joinedAt, leftAt }: { joinedAt: Date; leftAt: Date | null },
  writing: { createdAt: Date },
): boolean => leftAt === null || (joinedAt <= writing.createdAt && writing.createdAt < leftAt);

/**
 * Somebody else's work does not exist, except for the instructors of the writer's cohorts, and for those with whom the writer shares all
 * work: `shared`, as cohort/sharing.ts finds it. An operator reads by that, and reviews nothing.
 */
export function maySeeWriting(
  actor: Actor,
  writing: { accountId: string },
  { instructs, shared }: { instructs: boolean; shared: boolean },
): Decision {
  return writing.accountId === actor.id || instructs || shared ? allowed : denied('Written work not found.');
}

/** Only the writer's instructors may review, never their own work and never an incomplete text. */
export function mayReview(
  actor: Actor,
  writing: { accountId: string; state: WritingState },
  { instructs }: Pick<Standpoint, 'instructs'>,
): Decision {
  if (writing.accountId === actor.id) return denied('You can’t review your own work.');
  if (!instructs) return denied('Written work not found.');
  return writing.state.kind === 'incomplete'
    ? denied('This work wasn’t finished in time, so it can’t be reviewed.')
    : allowed;
}

/** Where no instructor will, and never a second time: what was returned is written anew, not marked anew. */
export function maySelfAssess(
  actor: Actor,
  writing: { accountId: string; state: WritingState },
  { writerInCohort }: Pick<Standpoint, 'writerInCohort'>,
): Decision {
  if (writing.accountId !== actor.id) return denied('Written work not found.');
  if (writerInCohort) return denied('Your instructor reviews this work.');
  switch (writing.state.kind) {
    case 'incomplete':
      return denied('This work wasn’t finished in time, so it can’t be assessed.');
    case 'waiting':
      return allowed;
    case 'accepted':
    case 'returned':
      return denied('This work has already been assessed.');
  }
}

/**
 * Whether the key is shown. To those who read what others wrote always; to the writer once handing in again would no longer be helped by it:
 * after acceptance, or where they assess themselves and must have it, and not while they sit the same again.
 */
export function maySeeKey(
  actor: Actor,
  writing: { accountId: string; state: WritingState },
  { writerInCohort, attemptOpen, ...reading }: Standpoint & { shared: boolean },
): Decision {
  if (writing.accountId !== actor.id) return maySeeWriting(actor, writing, reading);
  if (attemptOpen) return denied('The key is hidden while your attempt is open.');
  if (writing.state.kind === 'accepted') return allowed;
  if (writing.state.kind !== 'incomplete' && !writerInCohort) return allowed;
  return denied('You’ll see the key once your work is accepted.');
}

/** Handing in again answers a return; the first time is the sitting's own matter. */
export function mayHandInAgain(state: WritingState | null): Decision {
  switch (state?.kind) {
    case 'waiting':
      return denied('Your previous version is still awaiting review.');
    case 'accepted':
      return denied('This work has already been accepted.');
    case undefined:
    case 'incomplete':
    case 'returned':
      return allowed;
  }
}
