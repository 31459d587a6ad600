/** What all changes to a submission's conversations share. */
import type { Discussed } from '#contract/teaching/conversation.ts';
import { allowed, type Decision } from '#domain/decision.ts';
import { tell } from '#domain/queue.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { readDiscussion } from './discussion.ts';
import type { ConversationAccess } from './access.ts';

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
    // An attempt in overtime has ended, so its page hears of this at its next heartbeat.
    const open = await transaction.attempt.findMany({ where: { accountId, endedAt: null }, select: { id: true } });
    for (const attempt of open) await tell(transaction, { kind: 'attempt', id: attempt.id });
    return allowed;
  });
  if (decision.kind === 'denied') return refused(decision.message);
  return { kind: 'done', discussion: await readDiscussion(access) };
}
