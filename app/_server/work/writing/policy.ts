/** Who may review prose, and who may see its key, as pure functions. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Person } from '#domain/work/access/reader.ts';
import type { WritingState } from '#domain/work/writing/state.ts';
import type { Version } from '#domain/work/writing/versions.ts';
import { missing } from '#server/refusal.ts';
import type { KeyWait } from './key-lock.ts';

type Text = Pick<Version, 'accountId' | 'state' | 'hasReviewer' | 'instructs'>;

/** Only the writer's instructors may review, never their own work and never an incomplete text. */
export function mayReview(actor: Person, writing: Text): Decision {
  if (writing.accountId === actor.id) return denied('You can’t review your own work.');
  if (!writing.instructs) return denied(missing.writing);
  return writing.state.kind === 'incomplete'
    ? denied('This work wasn’t finished in time, so it can’t be reviewed.')
    : allowed;
}

const missedRefusal = 'This analysis can’t be accepted. Analyse another incident.';

/**
 * Allowed only if no instructor will review the text, and only once: a returned text must be rewritten, not marked
 * again.
 */
export function maySelfAssess(actor: Person, writing: Text): Decision {
  if (writing.accountId !== actor.id) return denied(missing.writing);
  if (writing.hasReviewer) return denied('Your instructor reviews this work.');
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
 * The writer sees the key of a finished text once their cohorts make them `wait` no longer. They never see it during a
 * timed attempt on the same subject. Other readers of a text always see it.
 */
export const maySeeKey = (
  state: Pick<WritingState, 'kind'>,
  { wait, attemptOpen }: { wait: KeyWait | null; attemptOpen: boolean },
): boolean => !attemptOpen && wait === null && state.kind !== 'incomplete';

/**
 * Whether a key that costs points opens only on request, so that reading their feedback costs a writer nothing. A text
 * that is not accepted may need a revision, and another attempt needs a new argument, for which there is only one key.
 */
export const mustAskForKey = ({ kind, state }: Pick<Version, 'kind' | 'state'>): boolean =>
  kind === 'argument' || state.kind !== 'accepted';

/** Submitting again requires a return. The attempt itself handles the first submission. */
export function mayResubmit(state: Pick<WritingState, 'kind'> | null): Decision {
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
