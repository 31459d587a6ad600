'use server';
/** The forms for cohorts. A policy that needs the cohort runs in the function that reads it. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { emailSchema, nameSchema } from '#contract/account/fields.ts';
import { typedCodeLimit } from '#domain/cohort/typed-code.ts';
import { missing } from '#server/refusal.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { answerSharing } from './agreement.ts';
import { cohortAction } from './cohort-action.ts';
import { archiveCohort, renameCohort, replaceJoinCode, type CohortDone } from './cohorts.ts';
import {
  appointInstructor,
  dismissMember,
  joinCohort,
  leaveCohort,
  stepDown,
  findAppointee,
  type Appointee,
} from './members.ts';

const cohort = z.uuid(missing.cohort);
const yesOrNo = z.enum(['yes', 'no']);

export const renameCohortByForm = cohortAction(
  z.object({ cohort, name: nameSchema }),
  (actor, { cohort, name }) => renameCohort(actor, cohort, name),
  () => 'Renamed.',
);

export const replaceJoinCodeByForm = cohortAction(
  z.object({ cohort }),
  (actor, { cohort }) => replaceJoinCode(actor, cohort),
  () => 'The old code no longer works.',
);

/** Fields `cohort` and `archived`, "yes" or "no". */
export const archiveCohortByForm = cohortAction(
  z.object({ cohort, archived: yesOrNo }),
  (actor, { cohort, archived }) => archiveCohort(actor, cohort, archived === 'yes'),
  ({ archived }) => (archived === 'yes' ? 'Archived.' : 'Restored.'),
);

/** Field `code`, as it was typed. */
export const joinCohortByForm = formAction({
  schema: z.object({ code: z.string().max(typedCodeLimit, 'This join code isn’t valid.') }),
  who: requireActor,
  limit: 'joining',
  async act(actor, { code }): Promise<Outcome> {
    const joined = await joinCohort(actor, code);
    return joined.kind === 'done' ? { kind: 'done', message: `You’ve joined ${joined.name}.` } : joined;
  },
});

/** Fields `cohort`, `email` and the tick `assistant`. The page first shows who owns the email (`findAppointeeByEmail`). */
export const appointInstructorByForm = cohortAction(
  z.object({ cohort, email: emailSchema, assistant: yesOrNo.optional() }),
  (actor, { cohort, email, assistant }) => appointInstructor(actor, cohort, email, assistant === 'yes'),
  ({ email, assistant }) => `${email} is now an ${assistant === 'yes' ? 'assistant' : 'instructor'} in this cohort.`,
);

/** Fields `cohort` and `account`: a learner or another instructor. */
export const dismissMemberByForm = cohortAction(
  z.object({ cohort, account: z.uuid('Member not found.') }),
  (actor, { cohort, account }) => dismissMember(actor, cohort, account),
  () => 'Removed.',
);

/** Redirects to the home page, because they can no longer open the cohort's. */
export const stepDownByForm = formAction({
  schema: z.object({ cohort }),
  who: requireActor,
  async act(actor, { cohort }) {
    const done = await stepDown(actor, cohort);
    return done.kind === 'done' ? redirect('/') : done;
  },
});

export const leaveCohortByForm = cohortAction(
  z.object({ cohort }),
  (actor, { cohort }) => leaveCohort(actor, cohort),
  () => 'You’ve left the cohort.',
);

/** Fields `cohort` and `shares`, "yes" or "no": whether the learner consents to today's sharing. */
export const answerSharingByForm = cohortAction(
  z.object({ cohort, shares: yesOrNo }),
  (actor, { cohort, shares }) => answerSharing(actor, cohort, shares === 'yes'),
  ({ shares }) =>
    shares === 'yes'
      ? 'Your instructors can see your work, and your grades now stay with the cohort.'
      : 'Nothing has changed. You can agree later in Settings.',
);

export type Found = CohortDone<{ appointee: Appointee }>;

/** Looks up the account with this email, for an actor who may appoint instructors in the cohort. Changes nothing. */
export const findAppointeeByEmail = scriptAction({
  schema: z.object({ cohort, email: emailSchema }),
  act: (actor, { cohort, email }) => findAppointee(actor, cohort, email),
});
