/** A browser's report that it is at its exam, and an instructor's request to admit one that waits. */
import { z } from 'zod';
import type { Presence } from '#contract/exam/presence.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { now } from '#domain/clock.ts';
import { selectGrantee, type Grantee } from '#domain/work/attempt/clock.ts';
import { lockAttempt } from '#domain/work/attempt/open.ts';
import { listWaitingBrowsers, moveSeat, notePresence } from '#domain/work/exam/seats.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { json, plain } from '#server/requests/request/answers.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';

/** Answers POST /api/exam/presence with a `Presence`, which has status 401 if the session has ended. Never rejects. */
export async function answerPresence(session: Session | null, request: HotRequest): Promise<Response> {
  if (!isSameOrigin(request)) return plain(403, 'Only this site’s pages can report to an exam.');
  if (session === null) return json(401, { kind: 'signed-out' } satisfies Presence);
  if (await limits.presence.isUsedUp(session.accountId)) return plain(429, 'Too many reports. Try again in a minute.');
  try {
    const presence = await notePresence(asViewer({ id: session.accountId }), session, now());
    if (presence.kind === 'moved' || presence.kind === 'signed-out') return json(401, presence);
    // Only now, or a cookie whose session has ended could use up its owner's reports.
    await limits.presence.take(session.accountId);
    return json(200, presence);
  } catch (error) {
    console.error(`exams: a report was not noted: ${error instanceof Error ? error.message : String(error)}`);
    return plain(503, 'Couldn’t note the report. Try again in a moment.');
  }
}

const admissionSchema = z.object({ attempt: z.uuid(), session: z.uuid() });
export type Admission = z.infer<typeof admissionSchema>;

export type Admitted = { kind: 'admitted' } | Refused;

/** Gives the attempt to `session`, and ends the session that had it. A repeat changes nothing. */
export const admit = (caller: Caller, given: unknown): Promise<Admitted> =>
  answerJson(
    {
      schema: admissionSchema,
      invalid: missing.attempt,
      find: { subject: selectOptionalSitter, orSay: missing.attempt },
      limit: 'grants',
      act: admitNow,
    },
    caller,
    given,
  );

/** Null unless the attempt is a sitting, and the actor manages its cohort. */
async function selectOptionalSitter(actor: Actor, { attempt }: Admission): Promise<Grantee | null> {
  const found = await selectGrantee(asViewer(actor), attempt);
  return found?.sitting && (await selectManagedCohort(actor, found.examCohortId!)) ? found : null;
}

function admitNow(actor: Actor, { attempt: id, session }: Admission, { accountId, examCohortId }: Grantee) {
  return holdCohort(examCohortId!, 'member', async (transaction): Promise<Admitted> => {
    const attempt = await lockAttempt(transaction, accountId, id);
    if (!attempt?.sessionId) return refused(missing.attempt);
    if (attempt.endedAt !== null) return refused('This exam has ended.');
    if (attempt.sessionId === session) return { kind: 'admitted' };
    const waiting = await listWaitingBrowsers(asCohort(examCohortId!, transaction));
    if (!waiting.some((one) => one.attempt === attempt.id && one.session === session))
      return refused('That browser is no longer waiting. Ask the learner to open the site in it again.');
    await moveSeat(transaction, attempt, session, actor.id);
    return { kind: 'admitted' };
  });
}
