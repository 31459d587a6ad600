'use server';
/** The forms on a launch's page. Each has the field `launch`, and works only while its step is that launch's next. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { emailSchema, nameSchema, proofSchema } from '#contract/account/fields.ts';
import type { FormAction } from '#contract/site/form-state.ts';
import { answerSharing } from '#server/cohorts/cohort/agreement.ts';
import { enrol } from '#server/cohorts/cohort/members.ts';
import { foundCohort, newCohortSchema } from '#server/cohorts/new-cohort/new-cohort.ts';
import { database } from '#server/database.ts';
import { refusalOfProof } from '#server/people/account/proof.ts';
import { insertLinkedAccount, isLinked, linkAccount } from '#server/people/sign-on/identities.ts';
import { missing, refused } from '#server/refusal.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { anybody, optionalActor } from '#server/requests/session/session.ts';
import { advance } from './advance.ts';
import { keepChoice } from './deep-link.ts';
import { type Launch, signedInSince, staleLaunch, thisLaunch } from './launches.ts';
import { linkCourse, listChoices } from './link-course.ts';
import { type LaunchStep, nextStep } from './steps.ts';

const about = z.object({ launch: z.string() });
const signUpSchema = about.extend({ name: nameSchema, email: emailSchema });
const linkSchema = about.extend({ current: proofSchema });
const makeSchema = newCohortSchema.extend(about.shape);
const pickSchema = about.extend({ cohort: z.uuid('Choose a cohort.') });

/** If `act` returns nothing, or another tab has taken the step, the launch moves on. */
function stepAction<Kind extends LaunchStep['kind'], Input extends { launch: string }>(
  kind: Kind,
  schema: z.ZodType<Input>,
  act: (launch: Launch, input: Input, step: Extract<LaunchStep, { kind: Kind }>) => Promise<Outcome | void>,
): FormAction {
  return formAction({
    schema,
    who: anybody,
    find: { subject: (_visitor, input) => thisLaunch(input.launch), orSay: staleLaunch },
    limit: 'launchByAddress',
    async act(_visitor, input, launch) {
      const step = await nextStep(launch, await optionalActor());
      const outcome = step.kind === kind && (await act(launch, input, step as Extract<LaunchStep, { kind: Kind }>));
      return outcome || redirect(await advance(launch.id));
    },
  });
}

/** A learner's page shows the cohort's terms beside each of the next three forms, so they agree only once. */
async function enrolLearner({ message, course }: Launch, id: string): Promise<void> {
  if (message.role !== 'learner') return;
  await enrol(course!.cohortId, { id });
  await answerSharing({ id }, course!.cohortId, true);
}

/** Like a personal invitation, it works while sign-up is closed. */
export const signUpByLaunch = stepAction('create-account', signUpSchema, async (launch, typed) => {
  const person = { ...launch.message.person, name: typed.name, email: launch.message.person.email ?? typed.email };
  const account = await database().$transaction((transaction) => insertLinkedAccount(transaction, person));
  return account ? enrolLearner(launch, account.id) : refused('An account already has this email. Sign in to it.');
});

export const linkAccountByLaunch = stepAction('link-account', linkSchema, async (launch, given, { actor }) => {
  const { person } = launch.message;
  if (await isLinked(actor.id, person.issuer))
    return refused(`This account is linked to someone else in ${launch.platform.name}. The operator can undo that.`);
  const refusal = (await signedInSince(launch, actor)) ? null : await refusalOfProof(actor.id, given.current);
  const linking = refusal ?? (await linkAccount(actor.id, person));
  return linking.kind === 'linked' ? enrolLearner(launch, actor.id) : linking;
});

export const joinByLaunch = stepAction('join', about, (launch, _input, { actor }) => enrolLearner(launch, actor.id));

export const makeCohortByLaunch = stepAction('link-course', makeSchema, async (launch, given, { actor }) => {
  if (launch.message.link.key && !(await listChoices(launch, actor)).sources.some(({ id }) => id === given.source))
    return refused('Choose a copy, or the course’s links won’t work.');
  const made = await foundCohort({ ...actor, teachesOnPlatform: true }, given);
  return made.kind === 'done' ? linkCourse(launch, actor, made.id) : made;
});

export const pickCohortByLaunch = stepAction('link-course', pickSchema, async (launch, { cohort }, { actor }) => {
  const { existing } = await listChoices(launch, actor);
  return existing.some(({ id }) => id === cohort) ? linkCourse(launch, actor, cohort) : refused(missing.cohort);
});

/** Each further field holds the key of a chosen link. */
export const chooseByLaunch = stepAction('choose', about.loose(), async (launch, fields, { links }) => {
  const chosen = links.filter(({ key }) => Object.values(fields).includes(key));
  if (chosen.length === 0) return refused('Choose an assignment.');
  if (chosen.length > 1 && !launch.message.choosing!.accept_multiple) return refused('Choose only one assignment.');
  const message = `To finish, close this tab and go back to ${launch.platform.name}.`;
  return { kind: 'done', message, next: (await keepChoice(launch, chosen)) ?? undefined };
});
