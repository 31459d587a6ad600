/** Who may review prose, and who may see its key, as pure functions. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { WritingState } from '#domain/work/writing/state.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** The actor's relationship to the writer of a text. */
export type Relationship = {
  /**
   * The writer is a learner in an open cohort, or was when they submitted the text: leaving does not reveal the key.
   */
  writerInCohort: boolean;
  /** The actor instructs one of those cohorts. */
  instructs: boolean;
  /** The writer has a clock running on the text's subject, in which the key would help. */
  attemptOpen: boolean;
};

/**
 * Only the writer, the instructors of their cohorts and those with whom they share all work can see a writing.
 * cohort/sharing.ts computes `shared`. An operator reads through sharing too, and never reviews.
 */
export function maySeeWriting(
  actor: Actor,
  writing: { accountId: string },
  { instructs, shared }: { instructs: boolean; shared: boolean },
): Decision {
  return writing.accountId === actor.id || instructs || shared ? allowed : denied(missing.writing);
}

/** Only the writer's instructors may review, never their own work and never an incomplete text. */
export function mayReview(
  actor: Actor,
  writing: { accountId: string; state: WritingState },
  { instructs }: Pick<Relationship, 'instructs'>,
): Decision {
  if (writing.accountId === actor.id) return denied('You can’t review your own work.');
  if (!instructs) return denied(missing.writing);
  return writing.state.kind === 'incomplete'
    ? denied('This work wasn’t finished in time, so it can’t be reviewed.')
    : allowed;
}

const missedRefusal = 'This analysis can’t be accepted. Analyse another incident.';

/**
 * Allowed only if no instructor will review the text, and only once: a returned text must be rewritten, not marked
 * again.
 */
export function maySelfAssess(
  actor: Actor,
  writing: { accountId: string; state: WritingState },
  { writerInCohort }: Pick<Relationship, 'writerInCohort'>,
): Decision {
  if (writing.accountId !== actor.id) return denied(missing.writing);
  if (writerInCohort) return denied('Your instructor reviews this work.');
  switch (writing.state.kind) {
    case 'incomplete':
      return denied('This work wasn’t finished in time, so it can’t be checked.');
    case 'missed':
      return denied(missedRefusal);
    case 'waiting':
      return allowed;
    case 'accepted':
    case 'returned':
      return denied('This work has already been checked.');
  }
}

/**
 * Readers of other people's work always see the key. The writer sees it after acceptance, when it can no longer help
 * them resubmit, or earlier if no cohort keeps it `closed`. They never see it during a timed attempt on the same subject.
 */
export function maySeeKey(
  actor: Actor,
  writing: { accountId: string; state: WritingState },
  { closed, attemptOpen, ...reading }: Omit<Relationship, 'writerInCohort'> & { shared: boolean; closed: boolean },
): Decision {
  if (writing.accountId !== actor.id) return maySeeWriting(actor, writing, reading);
  if (attemptOpen) return denied('The model answer is hidden while your attempt is open.');
  if (writing.state.kind === 'accepted') return allowed;
  if (writing.state.kind !== 'incomplete' && !closed) return allowed;
  return denied('You’ll see the model answer once your work is accepted.');
}

/** Submitting again requires a return. The attempt itself handles the first submission. */
export function mayResubmit(state: WritingState | null): Decision {
  switch (state?.kind) {
    case 'waiting':
      return denied('Your previous version has yet to be checked.');
    case 'accepted':
      return denied('This work has already been accepted.');
    case 'missed':
      return denied(missedRefusal);
    case undefined:
    case 'incomplete':
    case 'returned':
      return allowed;
  }
}
