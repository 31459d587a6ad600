/**
 * The two routes: to the provider, and back. Any site can link to them, so they only sign in or confirm a person who is
 * linked already. Creating, linking and joining each take a form.
 */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { ownPath, signInPath } from '#contract/account/own-path.ts';
import { purposes } from '#contract/account/sign-on-path.ts';
import { now } from '#domain/clock.ts';
import { database } from '../database.ts';
import { limits } from '../limit/limits.ts';
import { currentSession, anybody } from '../session/session.ts';
import { dropArrival, hasSignedOut } from '../session/shared-computer.ts';
import { signOnSettings } from '../settings.ts';
import { type Answer, askProvider, readAnswer } from './code-flow.ts';
import { keepArrival, keepTrip, takeTrip, type Trip } from './cookies.ts';
import { enter } from './enter.ts';
import { keepSignOn, selectOptionalOwner } from './identities.ts';
import { isFresh, whyNotAdmitted } from './policy.ts';
import { type Problem, problemPath } from './problems.ts';
import { failureOf } from './provider.ts';

const searchLengthMax = 8000;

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

/** Answers GET /sign-on/back. */
export const answerReturn = async ({ url }: Request): Promise<Response> => seeOther(await finish(new URL(url)));

const seeOther = (location: string): Response =>
  new Response(null, { status: 303, headers: { Location: location, 'Cache-Control': 'no-store' } });

async function start({ searchParams }: URL): Promise<string> {
  const { for: purpose, to, reset } = askedSchema.parse(Object.fromEntries(searchParams));
  const settings = signOnSettings();
  if (settings === null) return problemPath('off', to);
  const session = await currentSession();
  if (session !== null && (purpose === 'enter' || purpose === 'switch')) return to;
  if (session === null && purpose === 'prove') return signInPath(to);
  if ((await limits.signOnByAddress.take((await anybody()).address)).kind === 'exceeded')
    return problemPath('busy', to);
  const asked = await askProvider(settings, purpose !== 'enter' || (await hasSignedOut())).catch(report);
  if (typeof asked === 'string') return problemPath(asked, to);
  if (purpose === 'switch') await dropArrival();
  await keepTrip({ ...asked.checks, purpose, to, askedAtMs: now().getTime(), ...(purpose === 'link' && { reset }) });
  return asked.url.href;
}

async function finish({ search, searchParams }: URL): Promise<string> {
  const settings = signOnSettings();
  if (settings === null) return problemPath('off');
  if (search.length > searchLengthMax) return problemPath('invalid');
  const trip = await takeTrip(searchParams.get('state') ?? '');
  if (trip === null) return problemPath('stale');
  const answer = await readAnswer(settings, search, trip).catch(report);
  if (typeof answer === 'string') return problemPath(answer, trip.to);
  const problem = whyNotAdmitted(settings, answer.person);
  if (problem !== null) return problemPath(problem, trip.to);
  return trip.purpose === 'prove' ? prove(trip, answer) : arrive(trip, answer);
}

async function arrive({ purpose, to, reset }: Trip, { person }: Answer): Promise<string> {
  const owner = await selectOptionalOwner(person);
  if (owner?.removedAt) return problemPath('removed', to);
  // A reset link takes its form even for a linked person, because it ends their other sessions and their tokens.
  if (owner === null || reset !== undefined) {
    const id = createHash('sha256')
      .update(JSON.stringify([person, reset]))
      .digest('base64url');
    await keepArrival({ id, person, purpose, to, reset });
    // An invitation's page creates the account itself, beside what joining means.
    return purpose !== 'link' && to.startsWith('/invited/') ? to : '/sign-on/account';
  }
  if (purpose === 'link' && owner.id !== (await currentSession())?.accountId) return problemPath('taken', to);
  await enter(owner.id, person);
  return to;
}

async function prove({ to, askedAtMs }: Trip, { person, authTimeSeconds }: Answer): Promise<string> {
  const session = await currentSession();
  if (session === null) return signInPath(to);
  if ((await selectOptionalOwner(person))?.id !== session.accountId) return problemPath('someone-else', to);
  if (!isFresh(person.issuer, authTimeSeconds, askedAtMs)) return problemPath('not-fresh', to);
  await keepSignOn(session.accountId, person);
  await database().session.updateMany({ where: { id: session.id }, data: { provedAt: now() } });
  return to;
}

function report(error: unknown): Problem {
  const { problem, detail } = failureOf(error);
  if (problem !== 'denied') console.warn(`sign-on: ${detail}`);
  return problem;
}
