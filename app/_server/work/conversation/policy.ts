/** Who may write where, and how much. Pure functions. */
import {
  commentsMax,
  conversationsMax,
  hiddenWords,
  type ConversationPlace,
  type Side,
  submissionCommentsMax,
  unsharedWords,
  waitingMax,
} from '#contract/teaching/conversation.ts';
import { executionOf, traceOf } from '#contract/verdict/execution.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { allowed, type Decision, denied } from '#domain/decision.ts';
import type { ConversationAccess } from '#domain/work/access/conversations.ts';
import { hiddenByExamWords } from '#domain/work/conversation/discussion.ts';

export const missingSubmission = 'Submission not found.';
export const missingConversation = 'Conversation not found.';

export const mayRead = (access: ConversationAccess): Decision =>
  access.hiding ? denied(hiddenByExamWords(access) ?? hiddenWords) : allowed;

export function mayWrite(access: ConversationAccess, cohort: string): Decision {
  if (access.hiding) return mayRead(access);
  if (access.cohorts.some(({ id }) => id === cohort)) return allowed;
  return denied(access.side === 'learner' ? unsharedWords : missingConversation);
}

/** What is there before a new comment. */
export interface Room {
  /** In the comment's conversation. */
  comments: number;
  /** Whether that conversation waits for an answer. */
  isAsked: boolean;
  /** On its submission, in every cohort. */
  allComments: number;
  /** On its submission, in its cohort. */
  conversations: number;
  /** The learner's other requests in its cohort. */
  waiting: number;
}

export function mayAdd(side: Side, { comments, isAsked, allComments, conversations, waiting }: Room): Decision {
  const isAnswer = side === 'instructor' && isAsked;
  if (allComments >= submissionCommentsMax && !isAnswer)
    return denied(`A submission holds up to ${submissionCommentsMax} comments. Continue on another submission.`);
  if (comments === 0 && conversations >= conversationsMax)
    return denied(`This submission has ${conversationsMax} conversations. Write in one of them.`);
  // The last comment is an instructor's, so that every request can be answered.
  if (comments >= (side === 'learner' ? commentsMax - 1 : commentsMax))
    return denied('This conversation is full. Continue at another line or event.');
  return side === 'learner' && waiting >= waitingMax
    ? denied(`${waitingMax} of your questions are waiting. Withdraw one, or wait for an answer.`)
    : allowed;
}

/** `verdict` is null while there is none. */
export function mayStartAt(place: ConversationPlace, source: string, verdict: Verdict | null): Decision {
  if (place.kind === 'line')
    return place.line <= source.split(/\r\n|\r|\n/).length ? allowed : denied('This submission has no such line.');
  const execution = verdict && executionOf(verdict, place.execution);
  return execution && place.step < traceOf(execution).events.length
    ? allowed
    : denied('This submission’s verdict has no such event.');
}
