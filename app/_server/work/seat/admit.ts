/** Moves a sitting to a browser that waits for it. */
import { z } from 'zod';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import { lockAttempt } from '#domain/work/attempt/open.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { listWaiting } from './waiting.ts';

const admissionSchema = z.object({ attempt: z.uuid(), session: z.uuid() });
export type Admission = z.infer<typeof admissionSchema>;

export type Admitted = { kind: 'admitted' } | Refused;

interface Sitter {
  accountId: string;
  cohortId: string;
}

/** Gives the attempt to `session`, and ends the session that had it. A repeat changes nothing. */
export const admit = (caller: Caller, given: unknown): Promise<Admitted> =>
  answerJson(
    {
      schema: admissionSchema,
      invalid: missing.attempt,
      find: { subject: selectOptionalSitter, orSay: missing.attempt },
      limit: 'grants',
      act: moveSeat,
    },
    caller,
    given,
  );

/** Null unless the attempt is a sitting, and the actor manages its cohort. */
async function selectOptionalSitter(actor: Actor, { attempt: id }: Admission): Promise<Sitter | null> {
  const attempt = await database().attempt.findUnique({ where: { id, sitting: { not: null } } });
  const cohort = attempt?.examCohortId && (await selectManagedCohort(actor, attempt.examCohortId));
  return cohort ? { accountId: attempt.accountId, cohortId: cohort.id } : null;
}

function moveSeat(actor: Actor, { attempt: id, session }: Admission, { accountId, cohortId }: Sitter) {
  return holdCohort(cohortId, 'member', async (transaction): Promise<Admitted> => {
    const attempt = await lockAttempt(transaction, accountId, id);
    if (!attempt?.sessionId) return refused(missing.attempt);
    if (attempt.endedAt !== null) return refused('This exam has ended.');
    const first = attempt.sessionId;
    if (first === session) return { kind: 'admitted' };
    const waiting = await listWaiting([id], transaction);
    if (!waiting.some((one) => one.session === session))
      return refused('That browser is no longer waiting. Ask the learner to open the site in it again.');

    await transaction.attempt.update({ where: { id }, data: { sessionId: session } });
    await transaction.examBrowser.deleteMany({ where: { attemptId: id, sessionId: first } });
    const endedAt = now();
    await transaction.session.upsert({
      where: { id: first },
      create: { id: first, accountId, endedAt },
      update: { endedAt },
    });
    const exam = await transaction.assignment.findFirst({ where: { cohortId, id: attempt.assignment! } });
    const detail = { kata: attempt.kata, title: exam?.title ?? undefined, attempt: attempt.id };
    await keepChange(transaction, {
      kind: 'browser-admitted',
      detail,
      by: actor.id,
      cohort: cohortId,
      about: accountId,
    });
    await tell(transaction, { kind: 'attempt', id: attempt.id });
    return { kind: 'admitted' };
  });
}
