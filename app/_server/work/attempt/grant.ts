/** Grants extra minutes during an attempt. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { addMinutes, selectGrantee, type Grantee } from '#domain/work/attempt/clock.ts';
import { lockAttempt } from '#domain/work/attempt/open.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { cohortBetween, instructsLearner } from '#server/cohorts/cohort/roles.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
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
        subject: (actor, { attempt }) => selectGrantee(asViewer(actor), attempt),
        orSay: missing.attempt,
      },
      may: (actor, _input, attempt) => mayGrantTo(actor, attempt),
      limit: 'grants',
      act: (actor, { minutes }, attempt) => grantToOne(actor, attempt, minutes),
    },
    caller,
    given,
  );

async function mayGrantTo(actor: Actor, attempt: Grantee): Promise<Decision> {
  if (attempt.sitting === null)
    return mayGrant(actor, attempt, { instructs: await instructsLearner(actor, attempt.accountId) });
  if (attempt.accountId === actor.id) return denied('You can’t grant minutes to your own exam.');
  const cohort = await selectManagedCohort(actor, attempt.examCohortId!);
  return cohort && !cohort.archived
    ? allowed
    : denied('Only an instructor in this exam’s cohort can grant extra time.');
}

const grantToOne = (actor: Actor, attempt: Grantee, minutes: number): Promise<Granted> =>
  whenFree(() =>
    database().$transaction((transaction) =>
      givingWay(transaction, () => extend(transaction, actor, attempt, minutes)),
    ),
  );

async function extend(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  { id, accountId }: Grantee,
  minutes: number,
): Promise<Granted> {
  const attempt = await lockAttempt(transaction, accountId, id);
  if (attempt === null) return refused(missing.attempt);
  if (attempt.endedAt !== null) return refused('This attempt has ended.');
  if (attempt.limitSeconds === null) return refused('This attempt has no time limit.');
  const cohort = attempt.examCohortId ?? (await cohortBetween(transaction, actor.id, accountId));
  const addition = { minutes, by: actor.id, at: now(), cohort, key: randomUUID() };
  await addMinutes(transaction, Prisma.sql`select ${id}::uuid as id`, addition);
  return { kind: 'granted', deadlineAt: new Date(attempt.deadlineAt!.getTime() + minutes * minuteMs) };
}
