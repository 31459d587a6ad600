/**
 * Excuses a learner's lateness in one kata, or takes that back. An excuse may come before the work, or the due date.
 */
import { z } from 'zod';
import { findKata } from '#content/catalogue.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import { roleIn } from '../cohort/roles.ts';
import { database } from '../database.ts';
import { missing, refused } from '../refusal.ts';
import type { Outcome } from '../request/form-action.ts';
import type { Actor } from '../session/actor.ts';

export const excuseSchema = z.object({
  cohort: z.uuid(missing.cohort),
  account: z.uuid('Learner not found.'),
  kata: z.string(missing.kata).refine((slug) => findKata(slug) !== undefined, missing.kata),
  excused: z.enum(['yes', 'no'], 'Choose whether to excuse the lateness.'),
});

/** Refuses unless the actor manages the cohort and the learner is still in it. A repeat changes and logs nothing. */
export async function setExcuse(actor: Actor, given: z.infer<typeof excuseSchema>): Promise<Outcome> {
  const { cohort: cohortId, account: accountId, kata } = given;
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return refused(missing.cohort);
  if (accountId === actor.id) return refused('You can’t excuse your own lateness.');
  if (cohort.archived) return refused('This cohort is archived. Restore it first.');
  if ((await roleIn(cohortId, accountId)) !== 'learner') return refused('They’re no longer a learner in this cohort.');
  const [excuse, excused] = [{ cohortId, accountId, kata }, given.excused === 'yes'];
  await database().$transaction(async (transaction) => {
    const { count } = excused
      ? await transaction.excuse.createMany({ data: { ...excuse, excusedAt: now() }, skipDuplicates: true })
      : await transaction.excuse.deleteMany({ where: excuse });
    if (count === 0) return;
    const kind = excused ? 'lateness-excused' : 'excuse-withdrawn';
    await keepChange(transaction, { kind, detail: { kata }, by: actor.id, cohort: cohortId, about: accountId });
    await tell(transaction, { kind: 'cohort', id: cohortId });
  });
  return { kind: 'done', message: excused ? 'Lateness excused.' : 'Excuse withdrawn.' };
}
