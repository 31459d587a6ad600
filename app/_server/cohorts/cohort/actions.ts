'use server';
/** The forms for cohorts. A policy that needs the cohort runs in the function that reads it. */
import { refresh } from 'next/cache';
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { emailSchema, nameSchema } from '#contract/account/fields.ts';
import type { FormState } from '#contract/site/form-state.ts';
import { typedCodeLimit } from '#domain/cohort/typed-code.ts';
import { missing } from '#server/refusal.ts';
import { answerForm, type Outcome } from '#server/requests/request/form-action.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { requireActor, currentCaller, type Actor } from '#server/requests/session/session.ts';
import { answerSharing } from './agreement.ts';
import { archiveCohort, makeCohort, renameCohort, replaceJoinCode, type CohortDone } from './cohorts.ts';
import { copyCohort } from './copy-course.ts';
import {
  appointInstructor,
  dismissMember,
  joinCohort,
  leaveCohort,
  stepDown,
  findAppointee,
  type Appointee,
} from './members.ts';
import { newCohortSchema } from './new-cohort.ts';
import { withTerms } from './with-terms.ts';

const cohort = z.uuid(missing.cohort);
const yesOrNo = z.enum(['yes', 'no']);

/** Answers a signed-in user's form. `act` checks their rights in the cohort, and `message` words its success. */
const answer = <Input>(
  schema: z.ZodType<Input>,
  data: FormData,
  act: (actor: Actor, input: Input) => Promise<CohortDone>,
  message: (input: Input) => string,
): Promise<FormState> =>
  answerForm(
    {
      schema,
      who: requireActor,
      async act(actor, input): Promise<Outcome> {
        const done = await act(actor, input);
        return done.kind === 'done' ? { kind: 'done', message: message(input) } : done;
      },
    },
    data,
  );

/** Redirects to the new cohort's page. */
export async function makeCohortByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: newCohortSchema,
      who: requireActor,
      async act(actor, { name, source, firstDay, timeZone }): Promise<Outcome> {
        const made = await (source ? copyCohort(actor, { source, name, firstDay }) : makeCohort(actor, name, timeZone));
        // A redirect keeps the layout, whose menu gains Reviews and Cohorts with the first cohort. After a refusal, the
        // form may need dates that its source has gained.
        refresh();
        if (made.kind === 'refused') return made;
        redirect(`/cohorts/${made.id}`);
      },
    },
    data,
  );
}

/** Fields `cohort` and `name`. */
export async function renameCohortByForm(_state: FormState, data: FormData): Promise<FormState> {
  const rename = (actor: Actor, { cohort, name }: { cohort: string; name: string }) =>
    renameCohort(actor, cohort, name);
  return answer(z.object({ cohort, name: nameSchema }), data, rename, () => 'Renamed.');
}

/** Field `cohort`. */
export async function replaceJoinCodeByForm(_state: FormState, data: FormData): Promise<FormState> {
  const replace = (actor: Actor, { cohort }: { cohort: string }) => replaceJoinCode(actor, cohort);
  return answer(z.object({ cohort }), data, replace, () => 'The old code no longer works.');
}

/** Fields `cohort` and `archived`, "yes" or "no". */
export async function archiveCohortByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answer(
    z.object({ cohort, archived: yesOrNo }),
    data,
    (actor, { cohort, archived }) => archiveCohort(actor, cohort, archived === 'yes'),
    ({ archived }) => (archived === 'yes' ? 'Archived.' : 'Restored.'),
  );
}

/** Field `code`, as it was typed. */
export async function joinCohortByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: withTerms(z.object({ code: z.string().max(typedCodeLimit, 'This join code isn’t valid.') })),
      who: requireActor,
      limit: 'joining',
      async act(actor, { code }): Promise<Outcome> {
        const joined = await joinCohort(actor, code);
        return joined.kind === 'done' ? { kind: 'done', message: `You’ve joined ${joined.name}.` } : joined;
      },
    },
    data,
  );
}

/** Fields `cohort`, `email` and the tick `assistant`. The page first shows who owns the email (`findAppointeeByEmail`). */
export async function appointInstructorByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answer(
    z.object({ cohort, email: emailSchema, assistant: yesOrNo.optional() }),
    data,
    (actor, { cohort, email, assistant }) => appointInstructor(actor, cohort, email, assistant === 'yes'),
    ({ email, assistant }) => `${email} is now an ${assistant === 'yes' ? 'assistant' : 'instructor'} in this cohort.`,
  );
}

/** Fields `cohort` and `account`: a learner or another instructor. */
export async function dismissMemberByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answer(
    z.object({ cohort, account: z.uuid('Member not found.') }),
    data,
    (actor, { cohort, account }) => dismissMember(actor, cohort, account),
    () => 'Removed.',
  );
}

/** Field `cohort`. Redirects to the home page. */
export async function stepDownByForm(_state: FormState, data: FormData): Promise<FormState> {
  const act = async (actor: Actor, { cohort }: { cohort: string }) => {
    const done = await stepDown(actor, cohort);
    // They can no longer open the cohort's page.
    if (done.kind === 'done') redirect('/');
    return done;
  };
  return answer(z.object({ cohort }), data, act, () => '');
}

/** Field `cohort`. */
export async function leaveCohortByForm(_state: FormState, data: FormData): Promise<FormState> {
  const leave = (actor: Actor, { cohort }: { cohort: string }) => leaveCohort(actor, cohort);
  return answer(z.object({ cohort }), data, leave, () => 'You’ve left the cohort.');
}

/** Fields `cohort` and `shares`, "yes" or "no": whether the learner accepts today's terms. */
export async function answerSharingByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answer(
    withTerms(z.object({ cohort, shares: yesOrNo })),
    data,
    (actor, { cohort, shares }) => answerSharing(actor, cohort, shares === 'yes'),
    ({ shares }) =>
      shares === 'yes'
        ? 'Your instructors can see your work, and your grades now stay with the cohort.'
        : 'Nothing has changed. You can agree later in Settings.',
  );
}

export type Found = CohortDone<{ appointee: Appointee }>;

/** Looks up the account with this email, for an actor who may appoint instructors in the cohort. Changes nothing. */
export async function findAppointeeByEmail(given: { cohort: string; email: string }): Promise<Found> {
  const act = (actor: Actor, { cohort, email }: typeof given) => findAppointee(actor, cohort, email);
  return answerJson({ schema: z.object({ cohort, email: emailSchema }), act }, await currentCaller(), given);
}
