/** Which texts reviewers have open, so that two colleagues do not mark the same one. */
import { z } from 'zod';
import { holdMs } from '#contract/teaching/review-limits.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { relationshipOf } from '../writing/relationship.ts';

/** Takes or renews the hold unless a colleague has it, and lets go of the actor's others. Checks no policy. */
export async function takeHold(actor: Actor, id: string): Promise<boolean> {
  const at = now();
  // In one statement with the insert, two colleagues who swap texts could deadlock.
  await database().reviewHold.deleteMany({ where: { accountId: actor.id, writingId: { not: id } } });
  const taken = await database().$executeRaw`
    insert into "ReviewHold" as held ("writingId", "accountId", "endsAt")
    select id, ${actor.id}::uuid, ${new Date(at.getTime() + holdMs)} from "Writing" where id = ${id}::uuid
    on conflict ("writingId") do update set "accountId" = excluded."accountId", "endsAt" = excluded."endsAt"
    where held."accountId" = excluded."accountId" or held."endsAt" <= ${at}`;
  return taken > 0;
}

/** Those of the texts that a colleague has open. */
export async function listHeld(actor: Actor, ids: readonly string[]): Promise<string[]> {
  const rows = await database().$queryRaw<{ id: string }[]>`
    select "writingId" as id from "ReviewHold"
    where "writingId" = any(${uuids(ids)}) and "accountId" <> ${actor.id}::uuid and "endsAt" > ${now()}`;
  return rows.map(({ id }) => id);
}

export type HoldRenewed = { kind: 'done'; heldElsewhere: boolean } | Refused;

export const renewHold = (caller: Caller, given: unknown): Promise<HoldRenewed> =>
  answerJson({ schema: z.object({ writing: z.uuid(missing.writing) }), act: renew }, caller, given);

async function renew(actor: Actor, { writing: id }: { writing: string }): Promise<HoldRenewed> {
  const writing = await database().writing.findUnique({ where: { id }, omit: { text: true } });
  if (writing === null || !(await relationshipOf(actor, writing)).instructs) return refused(missing.writing);
  return { kind: 'done', heldElsewhere: !(await takeHold(actor, id)) };
}
