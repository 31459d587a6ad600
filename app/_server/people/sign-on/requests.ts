/**
 * The two routes: to the provider, and back. Any site can link to them, so they only sign in or confirm a person who is
 * linked already. Creating, linking and joining each take a form.
 */
import { cookies } from 'next/headers';
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { ownPath, signInPath } from '#contract/account/own-path.ts';
import { purposes } from '#contract/account/sign-on-path.ts';
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { seeOther } from '#server/requests/request/answers.ts';
import { currentSession, anybody } from '#server/requests/session/session.ts';
import { dropArrival, hasSignedOut } from '#server/requests/session/shared-computer.ts';
import { type ProviderAnswer, askProvider, readAnswer } from './code-flow.ts';
import { keepArrival, keepTrip, takeTrip, type Trip } from './cookies.ts';
import { enter } from './enter.ts';
import { keepSignOn, selectOptionalOwner } from './identities.ts';
import { mayHaveNewAccount } from './new-account.ts';
import { explainNotAdmitted, isFresh, whyNotAdmitted } from './policy.ts';
import { type Problem, problemPath } from './problems.ts';
import { failureOf } from './provider.ts';
import { logRefusal, type SignOnStep } from './refusal-log.ts';

const searchLengthMax = 8000;
const notSet = 'SIGN_ON_ISSUER isn’t set.';
const noTrip =
  'The browser has no cookie for this sign-on: it expired, was used, or began in another browser or at another address than PUBLIC_URL.';

/** All of it must fit in a cookie. */
const askedSchema = z.object({
  for: z.enum(purposes).catch('enter'),
  to: z.string().max(500).transform(ownPath).pipe(z.string().max(500)).catch('/'),
  reset: z
    .string()
    .regex(/^[\w-]{1,64}$/)
    .optional()
    .catch(undefined),
});

/** Answers GET /sign-on. */
export const answerStart = async ({ url }: Request): Promise<Response> => seeOther(await start(new URL(url)));

/** Where an account goes after a sign-on that asked for no particular page. */
type FirstPage = (accountId: string) => Promise<string>;

/** Answers GET /sign-on/back. */
export const answerReturn = async ({ url }: Request, firstPage: FirstPage): Promise<Response> =>
  seeOther(await finish(new URL(url), firstPage));

async function start({ searchParams }: URL): Promise<string> {
  const { for: purpose, to, reset } = askedSchema.parse(Object.fromEntries(searchParams));
  const settings = signOnSettings();
  if (settings === null) return refuse({ problem: 'off', step: 'start', detail: notSet }, to);
  const session = await currentSession();
  if (session !== null && (purpose === 'enter' || purpose === 'switch')) return to;
  if (session === null && purpose === 'prove') return signInPath(to);
  if ((await limits.signOnByAddress.take((await anybody()).address)).kind === 'exceeded')
    return refuse({ problem: 'busy', step: 'start', detail: 'One network began too many sign-ons.' }, to);
  const fresh = purpose !== 'enter' || hasSignedOut(await cookies());
  const asked = await askProvider(settings, fresh).catch((error: unknown) => failureOf(error, 'discovery'));
  if ('problem' in asked) return refuse(asked, to);
  if (purpose === 'switch') dropArrival(await cookies());
  await keepTrip({ ...asked.checks, purpose, to, askedAtMs: now().getTime(), ...(purpose === 'link' && { reset }) });
  return asked.url.href;
}

async function finish({ search, searchParams }: URL, firstPage: FirstPage): Promise<string> {
  const settings = signOnSettings();
  if (settings === null) return refuse({ problem: 'off', step: 'return', detail: notSet });
  if (search.length > searchLengthMax)
    return refuse({ problem: 'invalid', step: 'return', detail: `The query exceeds ${searchLengthMax} characters.` });
  const trip = await takeTrip(searchParams.get('state') ?? '');
  if (trip === null) return refuse({ problem: 'stale', step: 'return', detail: noTrip });
  const answer = await readAnswer(settings, search, trip).catch(failureOf);
  if ('problem' in answer) return refuse(answer, trip.to);
  const { person, claims } = answer;
  const problem = whyNotAdmitted(settings, person);
  if (problem !== null)
    return refuse({ problem, step: 'admission', detail: explainNotAdmitted(person), claims }, trip.to);
  return trip.purpose === 'prove' ? prove(trip, answer) : arrive(trip, answer, firstPage);
}

async function arrive(
  { purpose, to, reset }: Trip,
  { person, claims }: ProviderAnswer,
  firstPage: FirstPage,
): Promise<string> {
  const owner = await selectOptionalOwner(person);
  if (owner?.removedAt)
    return refuse({ problem: 'removed', step: 'account', detail: 'The linked account was removed.', claims }, to);
  // A reset link takes its form even for a linked person, because it ends their other sessions and their tokens.
  if (owner === null || reset !== undefined) {
    const id = createHash('sha256')
      .update(JSON.stringify([person, reset]))
      .digest('base64url');
    await keepArrival({ id, person, purpose, to, reset, claims });
    if (purpose === 'link') return '/sign-on/account';
    // The next page shows this refusal in place of its form.
    const invited = to.startsWith('/invited/');
    const decision = await mayHaveNewAccount(person, { invited });
    if (decision.kind === 'denied') logRefusal('account', decision.message, claims);
    // An invitation's page creates the account itself, beside what joining means.
    return invited ? to : '/sign-on/account';
  }
  if (purpose === 'link' && owner.id !== (await currentSession())?.accountId)
    return refuse({ problem: 'taken', step: 'account', detail: 'Another account has this subject.', claims }, to);
  await enter(owner.id, person);
  return to === '/' ? firstPage(owner.id) : to;
}

async function prove({ to, askedAtMs }: Trip, { person, authTimeSeconds, claims }: ProviderAnswer): Promise<string> {
  const session = await currentSession();
  if (session === null) return signInPath(to);
  if ((await selectOptionalOwner(person))?.id !== session.accountId)
    return refuse({ problem: 'someone-else', step: 'proof', detail: 'The subject isn’t this account’s.', claims }, to);
  if (!isFresh(person.issuer, authTimeSeconds, askedAtMs)) {
    const detail = `The token’s auth_time is ${authTimeSeconds === undefined ? 'missing' : 'too old'}.`;
    return refuse({ problem: 'not-fresh', step: 'proof', detail, claims }, to);
  }
  await keepSignOn(session.accountId, person);
  await database().session.updateMany({ where: { id: session.id }, data: { provedAt: now() } });
  return to;
}

type Refusal = { problem: Problem; step: SignOnStep; detail: string; claims?: string };

/** Logs the cause for the operator, and returns the page for the person. */
function refuse({ problem, step, detail, claims }: Refusal, to?: string): string {
  logRefusal(step, detail, claims);
  return problemPath(problem, to);
}
