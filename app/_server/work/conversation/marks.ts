/** What a reader does to a conversation without a word: ends its wait, or has seen it. */
import { z } from 'zod';
import type { Discussed } from '#contract/teaching/conversation.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { allowed, denied } from '#domain/decision.ts';
import { selectConversationAccess } from '#domain/work/access/conversations.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeDiscussion, type Transaction } from './change.ts';
import { oldestFirst } from './discussion.ts';
import { mayRead, mayWrite, missingConversation } from './policy.ts';

/** `seen` is the last comment on the reader's page, so that a mark never covers one that crossed it. */
const schema = z.object({ conversation: z.uuid(), seen: z.uuid() });
type Mark = z.infer<typeof schema>;

async function findConversation(actor: Actor, { conversation: id }: Mark) {
  const row = await database().conversation.findUnique({ where: { id } });
  const access = row && (await selectConversationAccess(asViewer(actor), row.submissionId));
  return access && { ...access, cohort: row.cohortId };
}

const shared = {
  schema,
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
      ...shared,
      may: (_actor, _mark, found) => mayWrite(found, found.cohort),
      limit: 'conversationMarks',
      act: (actor, mark, found) =>
        changeDiscussion(found, async (transaction) => {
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
      ...shared,
      may: (_actor, _mark, found) => (found.side === 'learner' ? mayRead(found) : denied(missingConversation)),
      limit: 'conversationMarks',
      act: (_actor, mark, found) =>
        changeDiscussion(found, async (transaction) => {
          if (await isUpToDate(transaction, mark))
            await transaction.conversation.update({ where: { id: mark.conversation }, data: { unreadSince: null } });
          return allowed;
        }),
    },
    caller,
    given,
  );
