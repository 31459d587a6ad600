'use server';
/** What staff decide about who belongs in a linked cohort. Each form has the field `cohort`. */
import { z } from 'zod';
import type { FormAction } from '#contract/site/form-state.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { missing, refused } from '#server/refusal.ts';
import { cohortAction } from '../cohort/cohort-action.ts';
import { manage } from '../cohort/cohorts.ts';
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

/** Field `account`: a present or former learner. */
const markAction = (
  data: { admitted: true } | { offPlatform: true },
  kind: 'learner-admitted' | 'learner-off-platform',
  message: string,
): FormAction =>
  cohortAction(
    aboutMember,
    (actor, { cohort, account }) =>
      manage(
        actor,
        cohort,
        async (transaction) => {
          const where = { cohortId: cohort, accountId: account, role: 'learner' } as const;
          if ((await transaction.membership.updateMany({ where, data })).count === 0)
            return refused('Member not found.');
          await keepChange(transaction, { kind, detail: {}, by: actor.id, cohort, about: account });
          return { kind: 'done' };
        },
        'grades',
      ),
    () => message,
  );

export const admitLearnerByForm = markAction({ admitted: true }, 'learner-admitted', 'They can now start the exam.');

export const markOffPlatformByForm = markAction(
  { offPlatform: true },
  'learner-off-platform',
  'This account no longer holds back any zeros.',
);
