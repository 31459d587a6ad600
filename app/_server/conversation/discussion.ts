/** The conversations on a submission, as one reader gets them: on a page, or as an event stream. */
import type { Conversation, Discussion } from '#contract/teaching/conversation.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { database } from '../database.ts';
import { answerWithStream } from '../event-stream/answer-with-stream.ts';
import { answerNothing } from '../request/answers.ts';
import { actorOf, type Actor } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { selectStandpoint, type Standpoint } from './standpoint.ts';
import { placeOf } from './stored-place.ts';

/** Null if the actor may not see the submission. `submission` may be any string. */
export async function selectDiscussion(actor: Actor, submission: string): Promise<Discussion | null> {
  const standpoint = await selectStandpoint(actor, submission);
  return standpoint && readDiscussion(standpoint);
}

/** A learner keeps what was said in cohorts that they have left. An instructor sees only their own cohorts'. */
export async function readDiscussion(standpoint: Standpoint): Promise<Discussion> {
  const { side, cohorts } = standpoint;
  const conversations = await listConversations(standpoint);
  if (!standpoint.hidden) return { side, cohorts, conversations, hidden: false };
  return { side, cohorts: [], conversations: [], hidden: cohorts.length > 0 || conversations.length > 0 };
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
  return answerWithStream<Discussion>(session, request, {
    about: id.toLowerCase(),
    // Checked on every read, because a learner may leave or start an attempt from memory.
    async read() {
      const actor = await actorOf(session);
      return actor && selectDiscussion(actor, id);
    },
    isDone: () => false,
    concern: (piece) => (piece === null || piece.kind === 'conversation' ? 'now' : 'no'),
  });
}
