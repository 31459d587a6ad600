/** Keeps an open page's conversations up to date, for both sides. */
import type { Discussion } from '#contract/teaching/conversation.ts';
import { actorOf } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { answerNothing, answerWithStream } from '../event-stream/answer-with-stream.ts';
import { selectDiscussion } from './discussion.ts';

/** Answers GET /api/submissions/:id/conversations/events. 401 if signed out; 404 if the actor sees no such submission. */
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
