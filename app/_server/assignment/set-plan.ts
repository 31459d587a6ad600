/** Saves an instructor's changes to a cohort's dates, and logs them. */
import { findKata } from '../../../content/catalogue.ts';
import type { Prisma } from '../../../prisma/generated/client.ts';
import type { Actor } from '../account/actor.ts';
import { keepChange } from '../../../records/change/keep-change.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import { database } from '../database.ts';
import type { Outcome } from '../form-action.ts';
import { refused, missing } from '../refusal.ts';
import { isOutOfOrder, mergePlans } from './plan.ts';
import type { Conflict, Plan } from './plan.ts';
import type { PlanChange } from './plan-form.ts';
import { readPlan } from './select-plan.ts';
import { placeOf } from './zones.ts';

/**
 * Saves all changes or none. Other people's changes since `seen` are kept. If both changed the same value, it refuses
 * and asks the instructor first.
 */
export async function setPlan(actor: Actor, { cohort: id, seen, mine }: PlanChange): Promise<Outcome> {
  if ((await selectManagedCohort(actor, id)) === null) return refused(missing.cohort);
  return database().$transaction(async (transaction) => {
    // The lock serialises saves, so the second sees the first one's changes.
    await transaction.$queryRaw`select id from "Cohort" where id = ${id}::uuid for update`;
    const current = await readPlan(transaction, id);
    const { plan, conflicts } = mergePlans(seen, mine, current);
    if (conflicts.length > 0) return refused(conflictWords(conflicts));
    const wrong = Object.keys(plan.katas).find((kata) => isOutOfOrder(plan.katas[kata]!));
    if (wrong !== undefined)
      return refused(
        `Someone else just changed the dates, so ${titleOf(wrong)} would be due before it opens. Change one of the two dates.`,
      );
    const changed = await write(transaction, { actor, id, current, plan });
    if (!changed) return { kind: 'done', message: 'No changes to save.' };
    const moved = plan.zone !== current.zone;
    return {
      kind: 'done',
      message: moved ? `Saved. All dates keep the same day and time, now ${placeOf(plan.zone)}.` : 'Saved.',
    };
  });
}

const titleOf = (kata: string): string => findKata(kata)?.title ?? kata;

function conflictWords(conflicts: readonly Conflict[]): string {
  const things = conflicts.map((one) =>
    one === 'zone' ? 'the time zone' : `when ${titleOf(one.kata)} ${one.role === 'due' ? 'is due' : 'opens'}`,
  );
  const listed = new Intl.ListFormat('en-GB').format(new Set(things));
  return `Someone else just changed ${listed}. Your changes weren’t saved. Save again to overwrite theirs.`;
}

interface Writing {
  actor: Actor;
  id: string;
  current: Plan;
  plan: Plan;
}

/** Returns whether anything changed. */
async function write(transaction: Prisma.TransactionClient, { actor, id, current, plan }: Writing): Promise<boolean> {
  const common = { by: actor.id, cohort: id };
  const moved = plan.zone !== current.zone;
  if (moved) {
    await transaction.cohort.update({ where: { id }, data: { timeZone: plan.zone } });
    await keepChange(transaction, { kind: 'zone-set', detail: { from: current.zone, to: plan.zone }, ...common });
  }
  const changed = Object.entries(plan.katas).filter(([kata, { opens, due }]) => {
    const before = current.katas[kata]!;
    return opens !== before.opens || due !== before.due;
  });
  for (const [kata, dates] of changed) {
    const where = { cohortId_kata: { cohortId: id, kata } };
    if (dates.opens === null && dates.due === null) {
      await transaction.assignment.delete({ where });
      await keepChange(transaction, { kind: 'dates-removed', detail: { kata }, ...common });
    } else {
      await transaction.assignment.upsert({ where, create: { cohortId: id, kata, ...dates }, update: dates });
      await keepChange(transaction, { kind: 'dates-set', detail: { kata, ...dates }, ...common });
    }
  }
  return moved || changed.length > 0;
}
