/** Grants extra minutes during an attempt. The deadline's job notices the extra time by itself. */
import { z } from 'zod';
import { deadlineOf } from '#domain/attempt/state.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import { cohortBetween, instructsLearner } from '../cohort/roles.ts';
import { database } from '../database.ts';
import { refused, missing, type Refused } from '../refusal.ts';
import { answerJson } from '../request/json-action.ts';
import type { Actor } from '../session/actor.ts';
import { lockAttempt } from './open.ts';
import { mayGrant } from './policy.ts';

const grantSchema = z.object({ attempt: z.uuid(), minutes: z.number().int().min(1).max(240) });
export type GrantMinutes = z.infer<typeof grantSchema>;

export type Granted = { kind: 'granted'; deadlineAt: Date } | Refused;

/**
 * Extends the attempt's limit. Enough minutes reopen an attempt that ran out within its grace period, or that no worker
 * has ended yet.
 */
export const grant = (actor: Actor | null, given: unknown): Promise<Granted> =>
  answerJson(
    {
      schema: grantSchema,
      invalid: 'Enter a whole number of minutes from 1 to 240.',
      signedOut: refused('You’re signed out.'),
      find: {
        subject: (_actor, { attempt: id }) =>
          database().attempt.findUnique({ where: { id }, select: { accountId: true } }),
        orSay: missing.attempt,
      },
      may: async (actor, _input, attempt) =>
        mayGrant(actor, attempt, { instructs: await instructsLearner(actor, attempt.accountId) }),
      limit: 'grants',
      act: (actor, input, { accountId }) => addMinutes(actor, accountId, input),
    },
    actor,
    given,
  );

function addMinutes(actor: Actor, learnerId: string, { attempt: attemptId, minutes }: GrantMinutes): Promise<Granted> {
  return database().$transaction(async (transaction) => {
    // The lock ensures that concurrent grants both count, and that none lands after the worker has ended the attempt.
    const attempt = await lockAttempt(transaction, learnerId, attemptId);
    if (attempt === null) return refused(missing.attempt);
    if (attempt.endedAt !== null) return refused('This attempt has ended.');
    if (attempt.limitSeconds === null) return refused('This attempt has no time limit.');
    await transaction.grant.create({ data: { attemptId, minutes, grantedById: actor.id, grantedAt: now() } });
    const grants = await transaction.grant.findMany({ where: { attemptId }, select: { minutes: true } });
    const granted = grants.map((each) => each.minutes);
    const deadlineAt = deadlineOf(attempt.startedAt, attempt.limitSeconds, granted)!;
    await transaction.attempt.update({ where: { id: attemptId }, data: { deadlineAt } });
    const detail = { kata: attempt.kata, attempt: attemptId, minutes };
    const cohort = await cohortBetween(transaction, actor.id, learnerId);
    await keepChange(transaction, { kind: 'minutes-granted', detail, by: actor.id, cohort, about: learnerId });
    await tell(transaction, { kind: 'attempt', id: attemptId });
    return { kind: 'granted', deadlineAt };
  });
}
