/**
 * News for an attempt's open page, by stream or on request: granted time, the end, and drafts saved by other tabs. The
 * stream adds what the learner's instructors announce, their unread comments, and the exams that are due. An editor
 * therefore needs no second connection.
 */
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { PieceOfNews } from '#contract/job/queue.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { attemptState, takesWork } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { awaitsOthers, maySeeOldWork } from '#domain/work/access/hiding.ts';
import { knowsSubject } from '#domain/work/access/private-work.ts';
import { listHidings, readDueMark } from '#domain/work/access/read-hidings.ts';
import { selectWorkOwner } from '#domain/work/access/sharing.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerWithStream } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing, json } from '#server/requests/request/answers.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { afterAnnouncement } from '../announcement/heard-cohorts.ts';
import { listUnread } from '../conversation/unread.ts';
import { selectNewsRow, type NewsRow } from './news-row.ts';

/** Null if the actor may not see such an attempt now. */
export async function selectAttemptNews(actor: Actor, id: string): Promise<AttemptNews | null> {
  const row = await selectNewsRow(id);
  return row && newsFor(actor, id, row);
}

/** Also null if the session has ended. For a learner's own open attempt, it takes one statement. */
export async function selectSessionNews(
  session: Session,
  id: string,
): Promise<{ row: NewsRow; news: AttemptNews } | null> {
  const row = await selectNewsRow(id, session);
  if (row === null) return null;
  if (isOwnAndOpen(session.accountId, row)) return { row, news: await newsOf(id, row) };
  const actor = await actorOf(session);
  const news = actor && (await newsFor(actor, id, row));
  return news && { row, news };
}

/** A learner has one open attempt of a kata, so no other can hide it. An exam that is due hides only its text. */
const isOwnAndOpen = (accountId: string, row: NewsRow): boolean => row.accountId === accountId && row.endedAt === null;

async function newsFor(actor: Actor, id: string, row: NewsRow): Promise<AttemptNews | null> {
  const viewer = asViewer(actor);
  const isShared = async () => (await selectWorkOwner(viewer, row, null)) !== null && knowsSubject(viewer, row);
  if (row.accountId !== actor.id && !(await isShared())) return null;
  // An exam's page must hear of the end that closes its kata. The news holds none of the work.
  const hidings = isOwnAndOpen(actor.id, row) ? [] : (await listHidings(viewer)).filter((one) => !awaitsOthers(one));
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
    limitSeconds: row.limitSeconds,
    minutesGranted: row.minutesGranted,
    draft: row.draft,
    current: newest !== null && newest.id !== id && takesWork(newest) ? newest.id : null,
  };
}

const known = (id: string): string | null => (isUuid(id) ? id.toLowerCase() : null);

/** Answers GET /api/attempts/:id/events. 401 if signed out; 404 if the actor may see no such attempt. */
export async function attemptEvents(session: Session | null, given: string, request: HotRequest): Promise<Response> {
  const id = known(given);
  if (session === null || id === null) return answerNothing(session);
  let kata = '';
  let isSitting = false;
  return answerWithStream<AttemptNews>(session, request, {
    about: id,
    async read() {
      const found = await selectSessionNews(session, id);
      if (found === null) return null;
      const { row, news } = found;
      kata = row.kata;
      isSitting = row.sitting !== null;
      if (row.accountId !== session.accountId) return news;
      return {
        ...news,
        cohorts: row.cohorts ?? undefined,
        unread: row.hasUnread ? await listUnread(row.accountId) : undefined,
        // A due exam hides an ended attempt, and so closes its stream without a word.
        dueMark: row.endedAt === null ? await readDueMark(asViewer({ id: row.accountId }), row.near) : undefined,
      };
    },
    // An expired attempt continues in overtime, and another may follow it. An instructor may reopen any sitting.
    isDone: ({ state }) => state.kind === 'ended' && state.end !== 'expired' && !isSitting,
    amend: (piece, news) => amended(news, piece, kata),
    // Every cohort's announcements arrive here. One of the learner's own needs a read only if it crosses another read.
    concern: (piece, news) =>
      piece?.announced && news && !news.cohorts?.some((cohort) => cohort.id === piece.id) ? 'no' : 'now',
  });
}

/** Neither a draft's number nor an announcement reveals any work, so the heartbeat's check of the session is enough. */
function amended(news: AttemptNews, { id, draft, announced }: PieceOfNews, kata: string): AttemptNews | undefined {
  if (announced) {
    const cohorts = news.cohorts?.map((one) => (one.id === id ? afterAnnouncement(one, announced, kata) : one));
    return { ...news, cohorts };
  }
  return draft && draft.revision > (news.draft?.revision ?? 0) ? { ...news, draft } : undefined;
}

/** Answers GET /api/attempts/:id with an AttemptNews and `serverNow`. Only programs and earlier releases' tabs ask. */
export async function attemptNow(session: Session | null, given: string): Promise<Response> {
  const id = known(given);
  const found = session && id && (await selectSessionNews(session, id));
  if (!found) return answerNothing(session);
  return json(200, { ...found.news, serverNow: now().getTime() });
}
