/** News for an attempt's open page, by stream or on request: granted time, the end, and drafts saved by other tabs. */
import { z } from 'zod';
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { currentActor, watchSession } from '../account/session.ts';
import type { Actor } from '../account/session.ts';
import { now } from '../../../records/clock.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { eventStream } from '../event-stream/event-stream.ts';
import { siteNews } from '../event-stream/site-news.ts';
import { lastEventId, plain } from '../event-stream/stream-request.ts';
import { signInFirst } from '../refusal.ts';
import { listHidings } from './hiding.ts';
import { selectNewsRow } from './news-row.ts';
import { maySeeAttempt, maySeeOldWork } from './policy.ts';
import { attemptState, takesWork } from '../../../records/attempt/state.ts';

/** Null if the actor may not see such an attempt now. */
export async function selectAttemptNews(actor: Actor, id: string): Promise<AttemptNews | null> {
  const row = await selectNewsRow(id);
  if (row === null) return null;
  const seen = maySeeAttempt(actor, row, { shared: await seesWorkOf(actor, row.accountId) });
  if (seen.kind === 'denied') return null;
  // A learner has one open attempt of a kata, so no other can hide it.
  const isOwnAndOpen = row.accountId === actor.id && row.endedAt === null;
  const hidings = isOwnAndOpen ? [] : await listHidings(actor);
  if (maySeeOldWork(hidings, { kata: row.kata, attempt: id }).kind === 'denied') return null;
  const state = attemptState(row, now());
  const newest =
    state.kind === 'ended'
      ? await database().attempt.findFirst({
          where: { accountId: row.accountId, kata: row.kata },
          orderBy: { number: 'desc' },
        })
      : null;
  return {
    state: state.kind === 'ended' ? { ...state, endedAt: state.endedAt.getTime() } : state,
    deadlineAt: row.deadlineAt?.getTime() ?? null,
    minutesGranted: row.minutesGranted,
    draft: row.draft,
    current: newest !== null && newest.id !== id && takesWork(newest) ? newest.id : null,
  };
}

const known = (id: string): string | null => (z.uuid().safeParse(id).success ? id.toLowerCase() : null);

/** Answers GET /api/attempts/:id/events. 401 if signed out; 404 if the actor may see no such attempt. */
export async function attemptEvents(given: string, request: Request): Promise<Response> {
  const actor = await currentActor();
  if (actor === null) return plain(401, signInFirst);
  const sessionHolds = await watchSession();
  const id = known(given);
  if (id === null || (await selectAttemptNews(actor, id)) === null) return plain(404, 'Not found.');
  return eventStream<AttemptNews>({
    account: actor.id,
    read: async () => ((await sessionHolds()) ? selectAttemptNews(actor, id) : null),
    // An expired attempt continues in overtime, and another may follow it. Only the other two ends close the stream.
    isDone: ({ state }) => state.kind === 'ended' && state.end !== 'expired',
    concern: (piece) => (piece === null || piece.id === id ? 'now' : 'no'),
    subscribe: (listener) => siteNews().subscribe(listener),
    signal: request.signal,
    lastEventId: lastEventId(request),
  });
}

/**
 * Answers GET /api/attempts/:id with an AttemptNews and `serverNow`, which a page uses to set its clock after sleeping.
 */
export async function attemptNow(given: string): Promise<Response> {
  const actor = await currentActor();
  if (actor === null) return plain(401, signInFirst);
  const id = known(given);
  const news = id && (await selectAttemptNews(actor, id));
  if (!news) return plain(404, 'Not found.');
  return Response.json({ ...news, serverNow: now().getTime() }, { headers: { 'Cache-Control': 'no-store' } });
}
