/**
 * News for an attempt's open page, by stream or on request: granted time, the end, and drafts saved by other tabs. The
 * stream adds what the learner's instructors announce, their unread comments, and the exams that are due. An editor
 * therefore needs no second connection.
 */
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { PieceOfNews } from '#contract/job/queue.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import type { Announcement, HeardCohort } from '#contract/teaching/announcements.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { readDueMark } from '#domain/work/access/read-hidings.ts';
import { selectAttemptNews, type FollowedAttempt } from '#domain/work/summary/attempt-news.ts';
import { asViewer } from '#server/readers.ts';
import { answerWithStream } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing, json } from '#server/requests/request/answers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { listUnread } from '../conversation/discussion.ts';

/** Null if the session has ended, or its account may not see such an attempt now. `id` may be any string. */
export async function selectSessionNews(session: Session, id: string): Promise<FollowedAttempt | null> {
  if (!isUuid(id)) return null;
  const found = await selectAttemptNews(asViewer({ id: session.accountId }), id.toLowerCase(), session);
  // An operator sees more, but to read the account first would cost every heartbeat a statement.
  const actor = found ? null : await actorOf(session);
  return actor?.operator ? selectAttemptNews(asViewer(actor), id.toLowerCase(), session) : found;
}

/** Answers GET /api/attempts/:id/events. 401 if signed out; 404 if the actor may see no such attempt. */
export async function attemptEvents(session: Session | null, id: string, request: HotRequest): Promise<Response> {
  if (session === null || !isUuid(id)) return answerNothing(session);
  let kata = '';
  let isSitting = false;
  return answerWithStream<AttemptNews>(session, request, {
    about: id.toLowerCase(),
    async read() {
      const found = await selectSessionNews(session, id);
      if (found === null) return null;
      const { news, own } = found;
      kata = found.kata;
      isSitting = found.sitting !== null;
      if (own === null) return news;
      return {
        ...news,
        cohorts: own.cohorts ?? undefined,
        unread: own.hasUnread ? await listUnread(session.accountId) : undefined,
        // A due exam hides an ended attempt, and so closes its stream without a word.
        dueMark:
          news.state.kind !== 'ended' ? await readDueMark(asViewer({ id: session.accountId }), own.near) : undefined,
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

/** The cohort after its announcement, for an attempt at `kata`. */
function afterAnnouncement(cohort: HeardCohort, announced: Announcement, kata: string): HeardCohort {
  if (announced.kind === 'notice') return { ...cohort, notice: announced.notice };
  return announced.kata === kata && cohort.notesMark !== null ? { ...cohort, notesMark: announced.notesMark } : cohort;
}

/** Answers GET /api/attempts/:id with an AttemptNews and `serverNow`. Only programs and earlier releases' tabs ask. */
export async function attemptNow(session: Session | null, id: string): Promise<Response> {
  const found = session && (await selectSessionNews(session, id));
  if (!found) return answerNothing(session);
  return json(200, { ...found.news, serverNow: now().getTime() });
}
