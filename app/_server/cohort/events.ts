/**
 * Tells an open cohort page to refresh after a verdict, a start, an end, a grant of minutes, or a submitted or reviewed
 * text.
 */
import { z } from 'zod';
import { currentActor, watchSession } from '../account/session.ts';
import { eventStream } from '../event-stream/event-stream.ts';
import { siteNews } from '../event-stream/site-news.ts';
import { lastEventId, plain } from '../event-stream/stream-request.ts';
import { signInFirst } from '../refusal.ts';
import { selectOptionalPulse } from './pulse.ts';

/** A class submits all at once, so all news within this interval triggers one read. */
const soonMs = 500;

/**
 * Answers GET /api/cohorts/:id/events with the cohort's pulse. 401 if signed out, and 404 unless the actor manages the
 * cohort.
 */
export async function cohortEvents(given: string, request: Request): Promise<Response> {
  const actor = await currentActor();
  if (actor === null) return plain(401, signInFirst);
  const sessionHolds = await watchSession();
  const id = z.uuid().safeParse(given).data;
  if (id === undefined || (await selectOptionalPulse(actor, id)) === null) return plain(404, 'Not found.');
  return eventStream<string>({
    account: actor.id,
    // Checked on every read, so that former instructors and ended sessions get no more events.
    read: async () => ((await sessionHolds()) ? selectOptionalPulse(actor, id) : null),
    isDone: (pulse) => pulse === 'archived',
    // Finding out whose news it is would take a query, and reading the pulse also takes just one.
    concern: (piece) => (piece?.kind === 'run' ? 'no' : 'soon'),
    subscribe: (listener) => siteNews().subscribe(listener),
    signal: request.signal,
    lastEventId: lastEventId(request),
    soonMs: () => soonMs,
  });
}
