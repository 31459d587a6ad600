/** News for an attempt's open page, by stream or on request: granted time, the end, and drafts saved by other tabs. */
import { z } from 'zod';
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { actorOf, sessionHolds, type Actor } from '../account/actor.ts';
import type { Session } from '../account/session-token.ts';
import { now } from '../../../records/clock.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { answerNothing, answerWithStream } from '../event-stream/answer-with-stream.ts';
import { listHidings } from './hiding.ts';
import { selectNewsRow, type NewsRow } from './news-row.ts';
import { maySeeAttempt, maySeeOldWork } from './policy.ts';
import { attemptState, takesWork } from '../../../records/attempt/state.ts';

/** Null if the actor may not see such an attempt now. */
export async function selectAttemptNews(actor: Actor, id: string): Promise<AttemptNews | null> {
  const row = await selectNewsRow(id);
  return row && newsFor(actor, id, row);
}

/** Also null if the session has ended. For a learner's own open attempt, it takes one statement. */
async function selectSessionNews(session: Session, id: string): Promise<AttemptNews | null> {
  const row = await selectNewsRow(id, sessionHolds(session));
  if (row === null) return null;
  if (isOwnAndOpen(session.accountId, row)) return newsOf(id, row);
  const actor = await actorOf(session);
  return actor && newsFor(actor, id, row);
}

/** A learner has one open attempt of a kata, so no other can hide it. */
const isOwnAndOpen = (accountId: string, row: NewsRow): boolean => row.accountId === accountId && row.endedAt === null;

async function newsFor(actor: Actor, id: string, row: NewsRow): Promise<AttemptNews | null> {
  const seen = maySeeAttempt(actor, row, { shared: await seesWorkOf(actor, row.accountId) });
  if (seen.kind === 'denied') return null;
  const hidings = isOwnAndOpen(actor.id, row) ? [] : await listHidings(actor);
  return maySeeOldWork(hidings, { kata: row.kata, attempt: id }).kind === 'denied' ? null : newsOf(id, row);
}

async function newsOf(id: string, row: NewsRow): Promise<AttemptNews> {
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
export async function attemptEvents(session: Session | null, given: string, request: Request): Promise<Response> {
  const id = known(given);
  if (session === null || id === null) return answerNothing(session);
  return answerWithStream<AttemptNews>(session, request, {
    about: id,
    read: () => selectSessionNews(session, id),
    // An expired attempt continues in overtime, and another may follow it. Only the other two ends close the stream.
    isDone: ({ state }) => state.kind === 'ended' && state.end !== 'expired',
    // A draft's number and time reveal no work, so they need no new check of the session. The heartbeat makes that.
    amend: ({ draft }, news) =>
      draft && draft.revision > (news.draft?.revision ?? 0) ? { ...news, draft } : undefined,
    concern: () => 'now',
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
