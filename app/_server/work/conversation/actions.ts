'use server';
/** The server actions for conversations. Each answers with all of the submission's conversations. */
import type { Discussed } from '#contract/teaching/conversation.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { closeRequest, markRead, writeComment } from './changes.ts';

/** Asks, answers, follows up or comments unasked. */
export async function sendComment(given: unknown): Promise<Discussed> {
  return writeComment(await currentCaller(), given);
}

/** Withdraws a request, or marks it as answered. */
export async function endWait(given: unknown): Promise<Discussed> {
  return closeRequest(await currentCaller(), given);
}

/** Records that the learner has seen a conversation. */
export async function noteSeen(given: unknown): Promise<Discussed> {
  return markRead(await currentCaller(), given);
}
