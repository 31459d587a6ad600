/** Someone who plays levels through their routes. */
import { hourMs } from '#contract/time-units.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { answerWin } from '../requests.ts';

/** Gives the actor a pass, in a practice attempt that has ended unless `over` says otherwise. */
export async function withPass(
  actor: Actor,
  kata: string,
  over: Partial<Prisma.AttemptUncheckedCreateInput> = {},
): Promise<Actor> {
  const { id } = await someAttempt(database(), actor.id, { kata, endedAt: new Date(), end: 'handed_in', ...over });
  const work = { kata, language: 'typescript', source: new Uint8Array(), verdict: { kind: 'passed' } };
  await database().submission.create({ data: { accountId: actor.id, attemptId: id, state: 'done', ...work } });
  return actor;
}

/** Opens an attempt with a clock. */
export const startClock = ({ id }: Actor, kata: string, mode: 'timed' | 'from_memory') =>
  someAttempt(database(), id, { kata, mode, limitSeconds: 7200, deadlineAt: new Date(Date.now() + hourMs) });

/** A string is sent as it is. */
export const post = (body: unknown, site = 'same-origin'): Request =>
  new Request('http://127.0.0.1/', {
    method: 'POST',
    headers: { 'sec-fetch-site': site },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });

export const claim = (actor: Actor, kata: string, number: number, moves: readonly string[]): Promise<Response> =>
  answerWin(actor, { kata, level: String(number) }, post({ moves }));
