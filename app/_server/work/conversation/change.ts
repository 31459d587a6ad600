/** What all changes to a submission's conversations share. */
import type { Discussed } from '#contract/teaching/conversation.ts';
import { allowed, type Decision } from '#domain/decision.ts';
import { tell } from '#domain/queue.ts';
import type { ConversationAccess } from '#domain/work/access/conversations.ts';
import { tellOpenAttempts } from '#domain/work/conversation/conversations.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { readDiscussion } from './discussion.ts';

export type Transaction = Prisma.TransactionClient;

/**
 * Applies `change` under a lock on the learner, so that limits hold and a double submit finds its first half. Unless
 * `change` denies, this tells the open pages and answers with the conversations as they now are.
 */
export async function changeDiscussion(
  access: ConversationAccess,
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
  return { kind: 'done', discussion: await readDiscussion(access) };
}
