/** The conversations on a submission, as one reader gets them: on a page, or as an event stream. */
import type { Conversation, Discussion } from '#contract/teaching/conversation.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { database } from '#server/database.ts';
import { answerWithStream } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing } from '#server/requests/request/answers.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { examWordsOf } from './policy.ts';
import { selectStandpoint, type Standpoint } from './standpoint.ts';
import { placeOf } from './stored-place.ts';

/** Null if the actor may not see the submission, or sits an exam. `submission` may be any string. */
export async function selectDiscussion(actor: Actor, submission: string): Promise<Discussion | null> {
  const standpoint = actor.seat ? null : await selectStandpoint(actor, submission);
  return standpoint && readDiscussion(standpoint);
}

/** A learner keeps what was said in cohorts that they have left. An instructor sees only their own cohorts'. */
export async function readDiscussion(standpoint: Standpoint): Promise<Discussion> {
  const { side, cohorts } = standpoint;
  const conversations = await listConversations(standpoint);
  if (!standpoint.hiding) return { side, cohorts, conversations, hidden: false };
  const hidden = cohorts.length > 0 || conversations.length > 0;
  return { side, cohorts: [], conversations: [], hidden, examWords: examWordsOf(standpoint) };
}

async function listConversations({ submission, side, cohorts }: Standpoint): Promise<Conversation[]> {
  const own = side === 'learner';
  const rows = await database().conversation.findMany({
    where: { submissionId: submission.id, ...(own ? {} : { cohortId: { in: cohorts.map(({ id }) => id) } }) },
    orderBy: { id: 'asc' },
    include: {
      cohort: { select: { id: true, name: true } },
      comments: { orderBy: oldestFirst, include: { author: { select: { name: true } } } },
    },
  });
  return rows.map((row) => ({
    id: row.id,
    place: placeOf(row),
    cohort: row.cohort,
    waiting: row.waitingSince !== null,
    unread: own && row.unreadSince !== null,
    comments: row.comments.map(({ id, author, authorId, text, createdAt }) => ({
      id,
      by: nameOrErased(author),
      side: authorId === submission.accountId ? 'learner' : 'instructor',
      text,
      at: createdAt.getTime(),
    })),
  }));
}

export const oldestFirst = [{ createdAt: 'asc' as const }, { id: 'asc' as const }];

/**
 * Answers GET /api/submissions/:id/conversations/events. 401 if signed out; 404 if the actor sees no such submission.
 */
export async function discussionEvents(session: Session | null, id: string, request: Request): Promise<Response> {
  if (session === null) return answerNothing(session);
  let last: { version: string; discussion: Discussion } | undefined;
  return answerWithStream<Discussion>(session, request, {
    about: id.toLowerCase(),
    // Checked on every read, because a learner may leave or start an attempt from memory.
    async read() {
      const actor = await actorOf(session);
      const standpoint = actor && (await selectStandpoint(actor, id));
      if (standpoint === null) return null;
      const version = await versionOf(standpoint);
      if (last?.version !== version) last = { version, discussion: await readShared(version, standpoint) };
      return last.discussion;
    },
    isDone: () => false,
    concern: (piece) => (piece === null || piece.kind === 'conversation' ? 'now' : 'no'),
  });
}

/** Changes whenever the reader's discussion does. It reads no comment's text, because nobody can edit one. */
async function versionOf(standpoint: Standpoint): Promise<string> {
  const rows = await database().$queryRaw`
    select sum(hashtextextended((c.id, c."waitingSince", c."unreadSince", cohort.name, m.id, a.name)::text, 0))::text
    from "Conversation" c join "Cohort" cohort on cohort.id = c."cohortId"
      left join "Comment" m on m."conversationId" = c.id left join "Account" a on a.id = m."authorId"
    where c."submissionId" = ${standpoint.submission.id}::uuid`;
  return JSON.stringify([standpoint, rows]);
}

const readsUnderWay = new Map<string, Promise<Discussion>>();

/** All of a submission's streams hear of a change at once, so those with the same standpoint share one read. */
function readShared(version: string, standpoint: Standpoint): Promise<Discussion> {
  const read = readsUnderWay.get(version) ?? readDiscussion(standpoint).finally(() => readsUnderWay.delete(version));
  readsUnderWay.set(version, read);
  return read;
}
