/** The conversations on a submission, as one reader gets them on a page or in an event stream, and their unread ones. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import type { Conversation, Discussion, UnreadComment } from '#contract/teaching/conversation.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { selectConversationAccess, type ConversationAccess } from '#domain/work/access/conversations.ts';
import { conversationPlace, listUnreadComments } from '#domain/work/conversation/conversations.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerWithStream } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing } from '#server/requests/request/answers.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { hiddenByExamWords } from './policy.ts';

/** Null if the actor may not see the submission, or sits an exam. `submission` may be any string. */
export async function selectDiscussion(actor: Actor, submission: string): Promise<Discussion | null> {
  const access = actor.seat ? null : await selectConversationAccess(asViewer(actor), submission);
  return access && readDiscussion(access);
}

/** A learner keeps what was said in cohorts that they have left. An instructor sees only their own cohorts'. */
export async function readDiscussion(access: ConversationAccess): Promise<Discussion> {
  const { side, cohorts } = access;
  const conversations = await listConversations(access);
  if (!access.hiding) return { side, cohorts, conversations, hidden: false };
  const hidden = cohorts.length > 0 || conversations.length > 0;
  return { side, cohorts: [], conversations: [], hidden, examWords: hiddenByExamWords(access) };
}

async function listConversations({ submission, side, cohorts }: ConversationAccess): Promise<Conversation[]> {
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
    place: conversationPlace(row),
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
export async function discussionEvents(session: Session | null, id: string, request: HotRequest): Promise<Response> {
  if (session === null) return answerNothing(session);
  let last: { version: string; discussion: Discussion } | undefined;
  return answerWithStream<Discussion>(session, request, {
    about: id.toLowerCase(),
    // Checked on every read, because a learner may leave or start an attempt from memory.
    async read() {
      const actor = await actorOf(session);
      const access = actor && (await selectConversationAccess(asViewer(actor), id));
      if (access === null) return null;
      const version = await readVersion(access);
      if (last?.version !== version) last = { version, discussion: await readShared(version, access) };
      return last.discussion;
    },
    isDone: () => false,
    concern: (piece) => (piece === null || piece.kind === 'conversation' ? 'now' : 'no'),
  });
}

/** Changes whenever the reader's discussion does. It reads no comment's text, because nobody can edit one. */
async function readVersion(access: ConversationAccess): Promise<string> {
  const rows = await database().$queryRaw`
    select sum(hashtextextended((c.id, c."waitingSince", c."unreadSince", cohort.name, m.id, a.name)::text, 0))::text
    from "Conversation" c join "Cohort" cohort on cohort.id = c."cohortId"
      left join "Comment" m on m."conversationId" = c.id left join "Account" a on a.id = m."authorId"
    where c."submissionId" = ${access.submission.id}::uuid`;
  return JSON.stringify([access, rows]);
}

const readsUnderWay = new Map<string, Promise<Discussion>>();

/** All of a submission's streams hear of a change at once, so those with the same access share one read. */
function readShared(version: string, access: ConversationAccess): Promise<Discussion> {
  const read = readsUnderWay.get(version) ?? readDiscussion(access).finally(() => readsUnderWay.delete(version));
  readsUnderWay.set(version, read);
  return read;
}

/** The comments that a learner has yet to read, with their katas' titles. */
export async function listUnread(id: string): Promise<UnreadComment[]> {
  const rows = await listUnreadComments(asViewer({ id }));
  const katas = await selectKatas({ id, operator: false, siteHasOwnKatas: rows.some(({ kata }) => isOwnKata(kata)) });
  return rows.map((row) => ({ ...row, kataTitle: katas.titleOf(row.kata) }));
}
