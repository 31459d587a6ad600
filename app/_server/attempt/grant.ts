/** Extra minutes, while the clock runs. The job that waits for the deadline finds out by itself that there is more time. */
import { z } from 'zod';
import { tell } from '../../../records/queue.ts';
import type { Actor } from '../account/actor.ts';
import { keepChange } from '../../../records/change/keep-change.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { inWords } from '../limit/in-words.ts';
import { limits } from '../limit/limits.ts';
import { cohortBetween, instructsLearner } from '../review/standpoint.ts';
import { lockAttempt } from './current.ts';
import { mayGrant } from './policy.ts';
import { deadlineOf } from '../../../records/attempt/state.ts';

export const grantSchema = z.object({ attempt: z.uuid(), minutes: z.number().int().min(1).max(240) });
export type GrantMinutes = z.infer<typeof grantSchema>;

export type Granted = { kind: 'granted'; deadlineAt: Date } | { kind: 'refused'; message: string };

const refused = (message: string) => ({ kind: 'refused' as const, message });

/** Adds to the attempt's limit. What ran out less than its grace ago, or was not seen by a worker yet, is open again if that is enough. */
export async function grant(actor: Actor | null, given: unknown): Promise<Granted> {
  const parsed = grantSchema.safeParse(given);
  if (!parsed.success) return refused('Enter a whole number of minutes from 1 to 240.');
  if (actor === null) return refused('You’re signed out.');
  const { attempt: attemptId, minutes } = parsed.data;
  const known = await database().attempt.findUnique({ where: { id: attemptId }, select: { accountId: true } });
  if (known === null) return refused('Attempt not found.');
  const decision = mayGrant(actor, known, { instructs: await instructsLearner(actor, known.accountId) });
  if (decision.kind === 'denied') return refused(decision.message);
  const taken = await limits.grants.take(actor.id);
  if (taken.kind === 'exceeded') return refused(`Too many requests. Try again in ${inWords(taken.retryInMs)}.`);
  return database().$transaction(async (transaction) => {
    // Locked, so that two grants at once are both counted, and none comes after the worker that ends the attempt.
    const attempt = await lockAttempt(transaction, known.accountId, attemptId);
    if (attempt === null) return refused('Attempt not found.');
    if (attempt.endedAt !== null) return refused('This attempt has ended.');
    if (attempt.limitSeconds === null) return refused('This attempt has no time limit.');
    await transaction.grant.create({ data: { attemptId, minutes, grantedById: actor.id, grantedAt: now() } });
    const grants = await transaction.grant.findMany({ where: { attemptId }, select: { minutes: true } });
    const deadlineAt = deadlineOf(attempt.startedAt, attempt.limitSeconds, grants.map((each) => each.minutes))!; // prettier-ignore
    await transaction.attempt.update({ where: { id: attemptId }, data: { deadlineAt } });
    const detail = { kata: attempt.kata, attempt: attemptId, minutes };
    const cohort = await cohortBetween(transaction, actor.id, known.accountId);
    await keepChange(transaction, { kind: 'minutes-granted', detail, by: actor.id, cohort, about: known.accountId });
    await tell(transaction, { kind: 'attempt', id: attemptId });
    return { kind: 'granted', deadlineAt };
  });
}
