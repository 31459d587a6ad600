/** The remarks that a reviewer keeps for further reviews. Nobody else sees them, so they are not in the change log. */
import { z } from 'zod';
import { remarkLengthMax, savedRemarksMax } from '#contract/teaching/review-limits.ts';
import { plainText } from '#contract/text/plain-text.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';

export type SavedRemark = { id: string; text: string };

/** Both actions answer with the whole list, which another tab may have changed too. */
export type RemarksKept = { kind: 'done'; remarks: SavedRemark[] } | Refused;

/** Newest first. */
export const listSavedRemarks = (actor: Actor, from: Prisma.TransactionClient = database()): Promise<SavedRemark[]> =>
  from.savedRemark.findMany({
    where: { accountId: actor.id },
    orderBy: [{ savedAt: 'desc' }, { id: 'desc' }],
    select: { id: true, text: true },
  });

const mayKeepRemarks = async (actor: Actor): Promise<Decision> =>
  (await listOwnMemberships(actor.id)).some(({ role }) => role === 'instructor')
    ? allowed
    : denied('Only instructors can save remarks.');

const saveSchema = z.object({ text: plainText('a remark', remarkLengthMax) });

/** Saving a remark again moves it to the top. */
export const keepRemark = (actor: Caller, given: unknown): Promise<RemarksKept> =>
  answerJson({ schema: saveSchema, may: mayKeepRemarks, act: keep }, actor, given);

const keep = (actor: Actor, { text }: z.infer<typeof saveSchema>): Promise<RemarksKept> =>
  database().$transaction(async (transaction) => {
    const accountId = actor.id;
    // Without the lock, two tabs could both take the last place, or save the same text.
    await transaction.$queryRaw`select id from "Account" where id = ${accountId}::uuid for no key update`;
    const again = await transaction.savedRemark.updateMany({ where: { accountId, text }, data: { savedAt: now() } });
    if (again.count === 0) {
      if ((await transaction.savedRemark.count({ where: { accountId } })) >= savedRemarksMax)
        return refused(`You can save up to ${savedRemarksMax} remarks. Remove one first.`);
      await transaction.savedRemark.create({ data: { accountId, text, savedAt: now() } });
    }
    return { kind: 'done', remarks: await listSavedRemarks(actor, transaction) };
  });

const removeSchema = z.object({ id: z.uuid('Saved remark not found.') });

/** A remark that is already gone is no error. */
export const dropRemark = (actor: Caller, given: unknown): Promise<RemarksKept> =>
  answerJson({ schema: removeSchema, may: mayKeepRemarks, act: drop }, actor, given);

async function drop(actor: Actor, { id }: z.infer<typeof removeSchema>): Promise<RemarksKept> {
  await database().savedRemark.deleteMany({ where: { id, accountId: actor.id } });
  return { kind: 'done', remarks: await listSavedRemarks(actor) };
}
