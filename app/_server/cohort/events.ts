/** Tells an open cohort page when to make itself anew: after a verdict, a start, an end, granted minutes, a text handed in or reviewed. */
import { z } from 'zod';
import { currentActor, watchSession } from '../account/session.ts';
import { eventStream } from '../event-stream/event-stream.ts';
import { siteNews } from '../event-stream/site-news.ts';
import { lastEventId, plain } from '../event-stream/stream-request.ts';
import { signInFirst } from '../refusal.ts';
import { selectOptionalPulse } from './pulse.ts';

/** A class hands in all at once: news within this time makes one reading. */
const soonMs = 500;

/** Answers GET /api/cohorts/:id/events with the cohort's pulse. 401 signed out; 404 where there is none that the actor manages. */
export async function cohortEvents(given: string, request: Request): Promise<Response> {
  const actor = await currentActor();
  if (actor === null) return plain(401, signInFirst);
  const sessionHolds = await watchSession();
  const id = z.uuid().safeParse(given).data;
  if (id === undefined || (await selectOptionalPulse(actor, id)) === null) return plain(404, 'Not found.');
  return eventStream<string>({
    account: actor.id,
    // Asked anew each time: former instructors and ended sessions hear no more.
    read: async () => ((await sessionHolds()) ? selectOptionalPulse(actor, id) : null),
    isDone: (pulse) => pulse === 'archived',
    // Whose news it is takes a query, and the reading is one.
    concern: (piece) => (piece?.kind === 'run' ? 'no' : 'soon'),
    subscribe: (listener) => siteNews().subscribe(listener),
    signal: request.signal,
    lastEventId: lastEventId(request),
    soonMs: () => soonMs,
  });
}
