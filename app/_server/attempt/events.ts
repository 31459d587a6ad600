/** News for an attempt's open page, by stream or on request: granted time, the end, and drafts saved by other tabs. */
import { z } from 'zod';
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { actorOf, type Actor } from '../account/actor.ts';
import type { Session } from '../account/session-token.ts';
import { now } from '../../../records/clock.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { answerNothing, answerWithStream } from '../event-stream/answer-with-stream.ts';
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

async function selectSessionNews(session: Session, id: string): Promise<AttemptNews | null> {
  const actor = await actorOf(session);
  return actor && selectAttemptNews(actor, id);
}

/** Answers GET /api/attempts/:id/events. 401 if signed out; 404 if the actor may see no such attempt. */
export async function attemptEvents(session: Session | null, given: string, request: Request): Promise<Response> {
  const id = known(given);
  if (session === null || id === null) return answerNothing(session);
  return answerWithStream<AttemptNews>(session, request, {
    read: () => selectSessionNews(session, id),
    // An expired attempt continues in overtime, and another may follow it. Only the other two ends close the stream.
    isDone: ({ state }) => state.kind === 'ended' && state.end !== 'expired',
    concern: (piece) => (piece === null || piece.id === id ? 'now' : 'no'),
  });
}

/**
 * Answers GET /api/attempts/:id with an AttemptNews and `serverNow`, which a page uses to set its clock after sleeping.
 */
export async function attemptNow(session: Session | null, given: string): Promise<Response> {
  const id = known(given);
  const news = session && id && (await selectSessionNews(session, id));
  if (!news) return answerNothing(session);
  return Response.json({ ...news, serverNow: now().getTime() }, { headers: { 'Cache-Control': 'no-store' } });
}
