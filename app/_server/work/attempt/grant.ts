/** Grants extra minutes during an attempt. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { uuids } from '#domain/bulk-sql.ts';
import { keepChanges } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { tellAll } from '#domain/queue.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { cohortBetween, instructsLearner } from '#server/cohorts/cohort/roles.ts';
import { database } from '#server/database.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { lockAttempt } from './open.ts';
import { mayGrant } from './policy.ts';

const minutesAdvice = 'Enter a whole number of minutes from 1 to 240.';
export const minutesSchema = z.int(minutesAdvice).min(1, minutesAdvice).max(240, minutesAdvice);

const grantSchema = z.object({ attempt: z.uuid(), minutes: minutesSchema });
export type GrantMinutes = z.infer<typeof grantSchema>;

export type Granted = { kind: 'granted'; deadlineAt: Date } | Refused;

/**
 * Extends the attempt's limit. Enough minutes reopen an attempt that ran out within its grace period, or that no worker
 * has ended yet.
 */
export const grant = (caller: Caller, given: unknown): Promise<Granted> =>
  answerJson(
    {
      schema: grantSchema,
      invalid: minutesAdvice,
      signedOut: refused('You’re signed out.'),
      find: {
        subject: (_actor, { attempt: id }) => database().attempt.findUnique({ where: { id } }),
        orSay: missing.attempt,
      },
      may: (actor, _input, attempt) => mayGrantTo(actor, attempt),
      limit: 'grants',
      act: (actor, { minutes }, attempt) => grantToOne(actor, attempt, minutes),
    },
    caller,
    given,
  );

async function mayGrantTo(actor: Actor, attempt: Attempt): Promise<Decision> {
  if (attempt.sitting === null)
    return mayGrant(actor, attempt, { instructs: await instructsLearner(actor, attempt.accountId) });
  if (attempt.accountId === actor.id) return denied('You can’t grant minutes to your own exam.');
  const cohort = await selectManagedCohort(actor, attempt.examCohortId!);
  return cohort && !cohort.archived
    ? allowed
    : denied('Only an instructor in this exam’s cohort can grant extra time.');
}

function grantToOne(actor: Actor, { id, accountId }: Attempt, minutes: number): Promise<Granted> {
  return database().$transaction(async (transaction) => {
    const attempt = await lockAttempt(transaction, accountId, id);
    if (attempt === null) return refused(missing.attempt);
    if (attempt.endedAt !== null) return refused('This attempt has ended.');
    if (attempt.limitSeconds === null) return refused('This attempt has no time limit.');
    const cohort = attempt.examCohortId ?? (await cohortBetween(transaction, actor.id, accountId));
    const [extended] = await addMinutes(transaction, [id], { minutes, by: actor.id, cohort, key: randomUUID() });
    return { kind: 'granted', deadlineAt: extended!.deadlineAt };
  });
}

interface Addition {
  minutes: number;
  by: string;
  /** The cohort whose log gets the entries. */
  cohort: string | undefined;
  /** Names the request. It decides the grants' ids, so a repeated request adds nothing. */
  key: string;
}

type Extended = Pick<Attempt, 'id' | 'accountId' | 'kata'> & { deadlineAt: Date };

/**
 * Extends any number of open, timed attempts in five statements. Lock them first, so that no grant lands after the
 * worker has ended its attempt. An exam's deadline does not follow from its limit, so this adds to the deadline.
 */
export async function addMinutes(
  transaction: Prisma.TransactionClient,
  attempts: readonly string[],
  { minutes, by, cohort, key }: Addition,
): Promise<Extended[]> {
  const extended = await transaction.$queryRaw<Extended[]>`
    with granted as (
      insert into "Grant" (id, "attemptId", minutes, "grantedById", "grantedAt")
      select left(encode(sha256(uuid_send(${key}::uuid) || uuid_send(attempt)), 'hex'), 32)::uuid,
        attempt, ${minutes}::int, ${by}::uuid, ${now()}::timestamptz
      from unnest(${uuids(attempts)}) as attempt
      on conflict do nothing returning "attemptId", minutes * interval '1 minute' as added)
    update "Attempt" set "deadlineAt" = "deadlineAt" + added,
      -- If the standard's clock has run out before the exam's, an ordinary attempt would have ended by now.
      "standardDeadlineAt" = case when "standardDeadlineAt" < least("deadlineAt", ${now()}::timestamptz)
        then "standardDeadlineAt" else "standardDeadlineAt" + added end
    from granted where id = "attemptId" returning id, "accountId", kata, "deadlineAt"`;
  const changes = extended.map(({ id: attempt, accountId, kata }) => ({
    kind: 'minutes-granted' as const,
    detail: { kata, attempt, minutes },
    by,
    cohort,
    about: accountId,
  }));
  await keepChanges(transaction, changes);
  const news = extended.map(({ id }) => ({ kind: 'attempt' as const, id }));
  await tellAll(transaction, news);
  return extended;
}
