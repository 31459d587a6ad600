/**
 * A cohort's pulse: a short fingerprint of everything that its page and its exams' rooms show. It tells an open page to
 * refresh after a verdict, a start, an end, a submitted or reviewed text, or a change to the cohort.
 */
import { z } from 'zod';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { readPulse } from '#domain/work/summary/board.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { asCohort } from '#server/readers.ts';
import { answerWithStream } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing } from '#server/requests/request/answers.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';

/** Null unless the actor manages the cohort. */
export async function selectOptionalPulse(actor: Actor, cohortId: string): Promise<string | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return null;
  return cohort.archived ? 'archived' : readPulse(asCohort(cohortId));
}

/**
 * All news within this interval triggers one read. A larger class brings more news, and its page costs more, so it
 * waits longer.
 */
function soonMs(pulse: string | null): number {
  const members = Number.parseInt(pulse ?? '') || 0;
  return Math.min(Math.max(500, members * 25), 5000);
}

/**
 * Answers GET /api/cohorts/:id/events with the cohort's pulse. 401 if signed out, and 404 unless the actor manages the
 * cohort.
 */
export async function cohortEvents(session: Session | null, given: string, request: HotRequest): Promise<Response> {
  const id = z.uuid().safeParse(given).data;
  if (session === null || id === undefined) return answerNothing(session);
  return answerWithStream<string>(session, request, {
    // Checked on every read, so that former instructors and ended sessions get no more events.
    async read() {
      const actor = await actorOf(session);
      return actor && selectOptionalPulse(actor, id);
    },
    isDone: (pulse) => pulse === 'archived',
    // Finding out whose news it is would take a query, and reading the pulse also takes just one.
    concern: (piece) => (piece?.kind === 'run' || piece?.progress ? 'no' : 'soon'),
    soonMs,
  });
}
