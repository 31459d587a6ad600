/** Adds a comment at a place. A learner's makes the conversation wait, and an instructor's answers it. */
import { z } from 'zod';
import { commentLengthMax, type Discussed, placeSchema } from '#contract/teaching/conversation.ts';
import { plainText } from '#contract/text/plain-text.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { queueAnswerNotice } from '#domain/mail/outbox.ts';
import { selectConversationAccess, type ConversationAccess } from '#domain/work/access/conversations.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { countWaitingRequests, storedPlace } from '#domain/work/conversation/conversations.ts';
import { readSourceAndVerdict } from '#domain/work/submission/submission.ts';
import { asViewer } from '#server/readers.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeDiscussion, type Transaction } from './change.ts';
import { oldestFirst } from './discussion.ts';
import { mayAdd, mayStartAt, mayWrite, missingSubmission } from './policy.ts';

const writtenSchema = z.object({
  submission: z.uuid(missingSubmission),
  cohort: z.uuid('Choose a cohort.'),
  place: z
    .unknown()
    .refine((place) => placeSchema.safeParse(place).success, 'Choose a line or a step.')
    .pipe(placeSchema),
  text: plainText('a comment', commentLengthMax),
});
type Written = z.infer<typeof writtenSchema>;

/** `given` may be anything. */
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
        changeDiscussion(access, (transaction) => add(transaction, actor, written, access)),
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
