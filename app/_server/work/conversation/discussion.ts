/** The conversations on a submission, as one reader gets them on a page or in an event stream, and their unread ones. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import type { Discussion, UnreadComment } from '#contract/teaching/conversation.ts';
import { selectConversationAccess, type ConversationAccess } from '#domain/work/access/conversations.ts';
import type { Seen, Viewer } from '#domain/work/access/reader.ts';
import { listUnreadComments } from '#domain/work/conversation/conversations.ts';
import { readDiscussion, readDiscussionVersion } from '#domain/work/conversation/discussion.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { answerWithStream } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing } from '#server/requests/request/answers.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';

/** Null if the actor may not see the submission, or sits an exam. `submission` may be any string. */
export async function selectDiscussion(actor: Actor, submission: string): Promise<Discussion | null> {
  const viewer = asViewer(actor);
  const access = actor.seat ? null : await selectConversationAccess(viewer, submission);
  return access && readDiscussion(viewer, access);
}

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
      if (actor === null) return null;
      const viewer = asViewer(actor);
      const access = await selectConversationAccess(viewer, id);
      if (access === null) return null;
      const version = await readDiscussionVersion(viewer, access);
      if (last?.version !== version) last = { version, discussion: await readShared(version, viewer, access) };
      return last.discussion;
    },
    isDone: () => false,
    concern: (piece) => (piece === null || piece.kind === 'conversation' ? 'now' : 'no'),
  });
}

const readsUnderWay = new Map<string, Promise<Discussion>>();

/** All of a submission's streams hear of a change at once, so those with the same access share one read. */
function readShared(version: string, viewer: Viewer, access: Seen<ConversationAccess>): Promise<Discussion> {
  const read =
    readsUnderWay.get(version) ?? readDiscussion(viewer, access).finally(() => readsUnderWay.delete(version));
  readsUnderWay.set(version, read);
  return read;
}

/** The comments that a learner has yet to read, with their katas' titles. */
export async function listUnread(id: string): Promise<UnreadComment[]> {
  const rows = await listUnreadComments(asViewer({ id }));
  const katas = await selectKatas({ id, operator: false, siteHasOwnKatas: rows.some(({ kata }) => isOwnKata(kata)) });
  return rows.map((row) => ({ ...row, kataTitle: katas.titleOf(row.kata) }));
}
