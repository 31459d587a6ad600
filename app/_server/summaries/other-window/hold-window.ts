/** The transaction around every change to a section's or a learner's other dates. */
import type { WindowKey } from '#contract/teaching/other-window.ts';
import { asUnconfirmed, type Unconfirmed } from '#server/cohorts/assignment/preview.ts';
import { refusalToLead, selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import {
  readLearnerHolders,
  readSectionHolders,
  type LearnerHolder,
  type SectionHolder,
} from '#server/cohorts/other-dates/read-holders.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdAssignment, type HeldAssignment } from '../adjustment/hold-grades.ts';

/** A section or a learner. A section has no sittings, so its window is always for the first. */
interface Holder extends SectionHolder, Pick<LearnerHolder, 'sittings' | 'isWriting'> {
  section: string | null;
  accountId: string | null;
}

export interface Held extends HeldAssignment {
  cohortId: string;
  holder: Holder;
  confirmation: string | undefined;
}

/** Runs `change` while nobody can start an exam, change the course or archive its cohort. */
export async function holdWindow<Answer>(
  actor: Actor,
  key: WindowKey,
  change: (held: Held) => Promise<Answer | Refused>,
): Promise<Answer | Refused | Unconfirmed> {
  const { cohort: cohortId, confirmation } = key;
  if ((await selectManagedCohort(actor, cohortId)) === null) return refused(missing.cohort);
  // A section's dates are part of the course.
  const refusal = 'section' in key.for ? await refusalToLead(actor, cohortId) : null;
  if (refusal !== null) return refusal;
  return holdAssignment<Answer | Refused>(key, async (held) => {
    const holder = await findHolder(held, key);
    if (!holder) return refused(`This ${'account' in key.for ? 'learner' : 'section'} isn’t in the cohort.`);
    if (holder.accountId === actor.id) return refused('You can’t change your own dates.');
    if (holder.isWriting)
      return refused(`${holder.name} is sitting this exam now. Grant them minutes, or wait until it ends.`);
    return change({ ...held, cohortId, holder, confirmation });
  }).catch(asUnconfirmed);
}

async function findHolder(
  { transaction, assignment }: HeldAssignment,
  { cohort, for: whom }: WindowKey,
): Promise<Holder | undefined> {
  if ('account' in whom) {
    const [learner] = await readLearnerHolders(transaction, cohort, assignment, [whom.account]);
    return learner && { ...learner, section: null, accountId: learner.id };
  }
  const section = (await readSectionHolders(transaction, cohort, assignment)).find(({ name }) => name === whom.section);
  return section && { ...section, section: section.name, accountId: null, sittings: 0, isWriting: false };
}
