/** People whom a platform calls staff wait here for an instructor. */
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import type { CohortDone } from '../cohort/cohorts.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';

export const askToAssist = (cohortId: string, accountId: string): Promise<void> =>
  holdCohort(cohortId, 'member', async (transaction) => {
    const data = { cohortId, accountId };
    await transaction.staffRequest.deleteMany({ where: { ...data, declinedAt: { not: null } } });
    if ((await transaction.staffRequest.createMany({ data, skipDuplicates: true })).count === 0) return;
    await keepChange(transaction, { kind: 'staff-asked', detail: {}, by: accountId, cohort: cohortId });
  });

/** Somebody who has joined or been appointed meanwhile no longer waits. */
const waitingIn = (cohortId: string) => ({
  cohortId,
  declinedAt: null,
  account: { removedAt: null, memberships: { none: { cohortId } } },
});

export interface WaitingStaff {
  id: string;
  name: string;
  email: string;
}

export const listWaitingStaff = (cohortId: string): Promise<WaitingStaff[]> =>
  database().account.findMany({
    where: { staffRequests: { some: waitingIn(cohortId) } },
    select: { id: true, name: true, email: true },
    orderBy: { id: 'asc' },
  });

/** `by` is the answering account. The caller must have checked the policy. */
export const answerStaff = (by: string, cohortId: string, accountId: string, confirms: boolean): Promise<CohortDone> =>
  holdCohort(cohortId, 'grades', async (transaction) => {
    const where = { ...waitingIn(cohortId), accountId };
    const { count } = confirms
      ? await transaction.staffRequest.deleteMany({ where })
      : await transaction.staffRequest.updateMany({ where, data: { declinedAt: now() } });
    if (count === 0) return refused('They’re no longer waiting. Reload the page.');
    const logged = { by, cohort: cohortId, about: accountId };
    if (confirms) {
      await transaction.membership.create({
        data: { cohortId, accountId, role: 'instructor', assistant: true, joinedAt: now() },
      });
      await keepChange(transaction, { kind: 'instructor-appointed', detail: { assistant: true }, ...logged });
    } else await keepChange(transaction, { kind: 'staff-declined', detail: {}, ...logged });
    return { kind: 'done' };
  });
