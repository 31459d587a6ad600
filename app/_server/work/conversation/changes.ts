/** Changes a submission's conversations: adds a comment, ends a wait, or notes that the learner has seen one. */
import { z } from 'zod';
import { commentLengthMax, placeSchema, type Discussed } from '#contract/teaching/conversation.ts';
import { plainText } from '#contract/text/plain-text.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { queueAnswerNotice } from '#domain/mail/outbox.ts';
import { tell } from '#domain/queue.ts';
import { selectConversationAccess, type ConversationAccess } from '#domain/work/access/conversations.ts';
import type { Seen, Viewer } from '#domain/work/access/reader.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { countWaitingRequests, storedPlace, tellOpenAttempts } from '#domain/work/conversation/conversations.ts';
import { oldestFirst, readDiscussion } from '#domain/work/conversation/discussion.ts';
import { readSourceAndVerdict } from '#domain/work/submission/submission.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { mayAdd, mayRead, mayStartAt, mayWrite, missingConversation, missingSubmission } from './policy.ts';

type Transaction = Prisma.TransactionClient;

/**
 * Applies `change` under a lock on the learner, so that limits hold and a double submit finds its first half. Unless
 * `change` denies, this tells the open pages and answers with the conversations as they now are.
 */
async function changeDiscussion(
  actor: Actor,
  access: Seen<ConversationAccess>,
  change: (transaction: Transaction) => Promise<Decision>,
): Promise<Discussed> {
  const { id, accountId } = access.submission;
  const decision = await database().$transaction(async (transaction) => {
    await transaction.$queryRaw`select id from "Account" where id = ${accountId}::uuid for no key update`;
    const decided = await change(transaction);
    if (decided.kind === 'denied') return decided;
    await tell(transaction, { kind: 'conversation', id });
    await tellOpenAttempts(transaction, accountId);
    return allowed;
  });
  if (decision.kind === 'denied') return refused(decision.message);
  return { kind: 'done', discussion: await readDiscussion(asViewer(actor), access) };
}

const writtenSchema = z.object({
  submission: z.uuid(missingSubmission),
  cohort: z.uuid('Choose a cohort.'),
  place: z
    .unknown()
    .refine((place) => placeSchema.safeParse(place).success, 'Choose a line or an event.')
    .pipe(placeSchema),
  text: plainText('a comment', commentLengthMax),
});
type Written = z.infer<typeof writtenSchema>;

/** A learner's comment makes the conversation wait, and an instructor's answers it. `given` may be anything. */
export const writeComment = (caller: Caller, given: unknown): Promise<Discussed> =>
  answerJson(
    {
      schema: writtenSchema,
      find: {
        subject: (actor, { submission }) => selectConversationAccess(asViewer(actor), submission),
        orSay: missingSubmission,
      },
      may: (_actor, { cohort }, access) => mayWrite(access, cohort),
      limit: 'comments',
      act: (actor, written, access) =>
        changeDiscussion(actor, access, (transaction) => add(transaction, actor, written, access)),
    },
    caller,
    given,
  );

async function add(
  transaction: Transaction,
  actor: Actor,
  written: Written,
  from: ConversationAccess,
): Promise<Decision> {
  const { submission, side } = from;
  const { cohort: cohortId, place, text } = written;
  const key = { submissionId: submission.id, cohortId, ...storedPlace(place) };
  const before = await transaction.conversation.findFirst({
    where: key,
    include: { comments: { orderBy: oldestFirst } },
  });
  const last = before?.comments.at(-1);
  // A second click, or another try after a lost answer. A learner who withdrew a question may ask it again.
  const repeats = last?.authorId === actor.id && last.text === text;
  if (repeats && (side === 'instructor' || before?.waitingSince)) return allowed;

  const placed = before ? allowed : await checkPlace(asViewer(actor, transaction), written);
  if (placed.kind === 'denied') return placed;
  const fits = mayAdd(side, {
    comments: before?.comments.length ?? 0,
    isAsked: Boolean(before?.waitingSince),
    allComments: await transaction.comment.count({ where: { conversation: { submissionId: submission.id } } }),
    conversations: await transaction.conversation.count({ where: { cohortId, submissionId: submission.id } }),
    waiting: await countWaitingRequests(transaction, { cohortId, accountId: submission.accountId, except: before?.id }),
  });
  if (fits.kind === 'denied') return fits;

  const at = now();
  const state =
    side === 'learner'
      ? { waitingSince: before?.waitingSince ?? at }
      : { waitingSince: null, unreadSince: before?.unreadSince ?? at };
  const data = { ...state, comments: { create: { authorId: actor.id, text, createdAt: at } } };
  if (before) await transaction.conversation.update({ where: { id: before.id }, data });
  else await transaction.conversation.create({ data: { ...key, ...data } });
  if (side === 'instructor') {
    const whose = { by: actor.id, cohort: cohortId, about: submission.accountId };
    const detail = { kata: submission.kata, submission: submission.id };
    await keepChange(transaction, { kind: 'comment-written', detail, ...whose });
    await queueAnswerNotice(transaction, actor.id, submission);
  }
  return allowed;
}

async function checkPlace(viewer: Viewer, { submission, place }: Written): Promise<Decision> {
  const visibility = await visibilityOfSubmission(viewer, submission);
  if (visibility.kind !== 'shown') return denied(missingSubmission);
  const { source, verdict } = await readSourceAndVerdict(viewer, visibility.work);
  return mayStartAt(place, source, verdict);
}

/** `seen` is the last comment on the reader's page, so that a mark never covers one that crossed it. */
const markSchema = z.object({ conversation: z.uuid(), seen: z.uuid() });
type Mark = z.infer<typeof markSchema>;

async function findConversation(actor: Actor, { conversation: id }: Mark) {
  const row = await database().conversation.findUnique({ where: { id } });
  const access = row && (await selectConversationAccess(asViewer(actor), row.submissionId));
  return access && { ...access, cohort: row.cohortId };
}

const markRequest = {
  schema: markSchema,
  invalid: missingConversation,
  find: { subject: findConversation, orSay: missingConversation },
};

async function isUpToDate(transaction: Transaction, { conversation: conversationId, seen }: Mark): Promise<boolean> {
  const ids = await transaction.comment.findMany({
    where: { conversationId },
    orderBy: oldestFirst,
    select: { id: true },
  });
  return ids.at(-1)?.id === seen;
}

/** A learner withdraws their request, or an instructor marks it as answered. Its comments stay. */
export const closeRequest = (caller: Caller, given: unknown): Promise<Discussed> =>
  answerJson(
    {
      ...markRequest,
      may: (_actor, _mark, found) => mayWrite(found, found.cohort),
      limit: 'conversationMarks',
      act: (actor, mark, found) =>
        changeDiscussion(actor, found, async (transaction) => {
          if (!(await isUpToDate(transaction, mark))) return denied('A new comment has arrived. Read it first.');
          const { count } = await transaction.conversation.updateMany({
            where: { id: mark.conversation, waitingSince: { not: null } },
            data: { waitingSince: null },
          });
          if (count === 0 || found.side === 'learner') return allowed;
          const { id: submission, kata, accountId } = found.submission;
          const whose = { by: actor.id, cohort: found.cohort, about: accountId };
          await keepChange(transaction, { kind: 'request-closed', detail: { kata, submission }, ...whose });
          return allowed;
        }),
    },
    caller,
    given,
  );

/** A learner has seen a conversation, so their pages stop pointing to it. */
export const markRead = (caller: Caller, given: unknown): Promise<Discussed> =>
  answerJson(
    {
      ...markRequest,
      may: (_actor, _mark, found) => (found.side === 'learner' ? mayRead(found) : denied(missingConversation)),
      limit: 'conversationMarks',
      act: (actor, mark, found) =>
        changeDiscussion(actor, found, async (transaction) => {
          if (await isUpToDate(transaction, mark))
            await transaction.conversation.update({ where: { id: mark.conversation }, data: { unreadSince: null } });
          return allowed;
        }),
    },
    caller,
    given,
  );
