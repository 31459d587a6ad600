'use server';
/** What staff decide about who belongs in a linked cohort. Each form has the field `cohort`. */
import { z } from 'zod';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { missing, refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { cohortAction } from '../cohort/cohort-action.ts';
import { manage, type CohortDone } from '../cohort/cohorts.ts';
import { refusalToLead } from '../cohort/managed.ts';
import { answerStaff } from './staff-requests.ts';

const inCohort = z.object({ cohort: z.uuid(missing.cohort) });
const aboutMember = inCohort.extend({ account: z.uuid('Member not found.') });

export const closeWaysInByForm = cohortAction(
  inCohort,
  async (actor, { cohort }) =>
    (await refusalToLead(actor, cohort)) ??
    manage(actor, cohort, async (transaction, { keepsWaysIn }) => {
      if (!keepsWaysIn) return { kind: 'done' };
      await transaction.cohort.update({ where: { id: cohort }, data: { keepsWaysIn: false } });
      await keepChange(transaction, { kind: 'ways-in-closed', detail: {}, by: actor.id, cohort });
      return { kind: 'done' };
    }),
  () => 'The platform is now the only way in.',
);

/** Fields `account`, and `confirms`: "yes" or "no". */
export const answerStaffByForm = cohortAction(
  aboutMember.extend({ confirms: z.enum(['yes', 'no']) }),
  async (actor, { cohort, account, confirms }) =>
    (await refusalToLead(actor, cohort)) ?? answerStaff(actor.id, cohort, account, confirms === 'yes'),
  ({ confirms }) => (confirms === 'yes' ? 'They’re now an assistant.' : 'Declined.'),
);

/** Changes a present or former learner's membership, if the actor manages the cohort. */
const markLearner = (
  actor: Actor,
  { cohort, account }: z.infer<typeof aboutMember>,
  data: Prisma.MembershipUpdateManyMutationInput,
  change: ChangeOf,
): Promise<CohortDone> =>
  manage(
    actor,
    cohort,
    async (transaction) => {
      const where = { cohortId: cohort, accountId: account, role: 'learner' } as const;
      if ((await transaction.membership.updateMany({ where, data })).count === 0) return refused('Member not found.');
      await keepChange(transaction, { ...change, by: actor.id, cohort, about: account });
      return { kind: 'done' };
    },
    'grades',
  );

/** Fields `account` and `assignment`, an exam's id. */
export const admitLearnerByForm = cohortAction(
  aboutMember.extend({ assignment: z.string().regex(/^[\w-]{1,100}$/, 'This cohort has no such exam.') }),
  (actor, given) =>
    markLearner(actor, given, { admittedTo: { push: given.assignment } }, { kind: 'learner-admitted', detail: {} }),
  () => 'They can now start the exam.',
);

/** Field `account`. */
export const markOffPlatformByForm = cohortAction(
  aboutMember,
  (actor, given) => markLearner(actor, given, { offPlatform: true }, { kind: 'learner-off-platform', detail: {} }),
  () => 'This account no longer holds back any zeros.',
);
