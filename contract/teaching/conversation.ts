/**
 * What the browser and the site say about conversations: the comments of a learner and a cohort's instructors at one
 * place in a submission. Names and comments are hostile text. Times are ms since 1970.
 */
import { z } from 'zod';

export const commentLengthMax = 2000;
export const commentsMax = 50;
/** Per submission and cohort. */
export const conversationsMax = 20;
/** In all of a submission's conversations and cohorts, because its page and its stream carry them all. */
export const submissionCommentsMax = 100;
/** Per learner and cohort, so that nobody fills the cohort's page. */
export const waitingMax = 10;

export const hiddenWords = 'Comments are hidden until your from-memory attempt ends.';
export const unsharedWords = 'You can ask only in an open cohort with which you share your work.';

/** A line of the source, from 1, or an event of one of the verdict's executions, from 0. */
export const placeSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('line'), line: z.int32().min(1) }),
  z.object({ kind: z.literal('step'), execution: z.string().regex(/^[\w-]{1,200}$/), step: z.int32().min(0) }),
]);
export type ConversationPlace = z.infer<typeof placeSchema>;

/** The page that opens at a place, with its conversation or an empty field. `submission` is an id. */
export const placePath = (submission: string, place: ConversationPlace): string =>
  place.kind === 'line'
    ? `/submissions/${submission}?line=${place.line}`
    : `/submissions/${submission}/executions/${encodeURIComponent(place.execution)}?at=${place.step}&comments`;

/** The submission's author is the learner, even if they teach elsewhere. An operator counts as an instructor. */
const sideSchema = z.enum(['learner', 'instructor']);
export type Side = z.infer<typeof sideSchema>;

const cohortSchema = z.object({ id: z.uuid(), name: z.string() });

const commentSchema = z.object({ id: z.uuid(), by: z.string(), side: sideSchema, text: z.string(), at: z.number() });
export type Comment = z.infer<typeof commentSchema>;

const conversationSchema = z.object({
  id: z.uuid(),
  place: placeSchema,
  cohort: cohortSchema,
  /** Whether the learner waits for an answer. */
  waiting: z.boolean(),
  /** Whether the learner has yet to see an instructor's comment. Instructors always get false. */
  unread: z.boolean(),
  /** Oldest first, and never empty. */
  comments: z.array(commentSchema),
});
export type Conversation = z.infer<typeof conversationSchema>;

/** One message of GET /api/submissions/[id]/conversations/events: all that one reader gets of a submission's. */
export const discussionSchema = z.object({
  /** The reader's. */
  side: sideSchema,
  /** The cohorts in which the reader may write, the likeliest first. */
  cohorts: z.array(cohortSchema),
  /** Oldest first. */
  conversations: z.array(conversationSchema),
  /** Whether the reader's from-memory attempt or exam has emptied both lists. */
  hidden: z.boolean(),
  /** Replaces `hiddenWords` if it is an exam. */
  examWords: z.string().optional(),
});
export type Discussion = z.infer<typeof discussionSchema>;

/** The answer to every change. */
export type Discussed = { kind: 'done'; discussion: Discussion } | { kind: 'refused'; message: string };

/** An instructor's latest comment in a conversation, which its learner has not seen. */
export const unreadCommentSchema = z.object({
  id: z.uuid(),
  submission: z.uuid(),
  kata: z.string(),
  kataTitle: z.string(),
  place: placeSchema,
  by: z.string(),
  /** Whether the learner wrote in the conversation. */
  asked: z.boolean(),
  /** Its start, in one line. */
  opening: z.string(),
});
export type UnreadComment = z.infer<typeof unreadCommentSchema>;
