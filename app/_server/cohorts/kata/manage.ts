/** What instructors do with an own kata once it is uploaded. Each change is safe to repeat. */
import { z } from 'zod';
import type { Listing } from '#content/kata-definition/own-kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { removeUnlistedPictures } from '#domain/kata/stored-pictures.ts';
import { readKataUse } from '#domain/work/own-kata/use.ts';
import type { OwnKata, Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { refusalToLead } from '../cohort/managed.ts';

export const ownKataSchema = z.object({
  cohort: z.uuid(missing.cohort),
  kata: z.string().refine(isOwnKata, missing.kata),
});
export type NamedKata = z.output<typeof ownKataSchema>;

export type Managed = { kind: 'done'; message: string } | Refused;

const done = (message: string): Managed => ({ kind: 'done', message });
export const isArchived = refused('This cohort is archived. Restore it first.');

type Row = Omit<OwnKata, 'listing'> & { listing: Listing };

interface Managing {
  transaction: Prisma.TransactionClient;
  row: Row;
  /** How the log names it. */
  about: { kata: string; title: string };
  log(change: ChangeOf): Promise<void>;
}

/** Runs `change` if the actor leads the kata's open cohort. New attempts, assignments and versions wait meanwhile. */
async function manageKata<Answer>(
  actor: Actor,
  { cohort, kata }: NamedKata,
  change: (managing: Managing) => Promise<Answer>,
): Promise<Answer | Refused> {
  const refusal = await refusalToLead(actor, cohort);
  if (refusal) return refusal;
  return holdCohort<Answer | Refused>(cohort, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return isArchived;
    const [row] = await transaction.$queryRaw<Row[]>`
      select * from "OwnKata" where slug = ${kata} and "cohortId" = ${cohort}::uuid for update`;
    if (row === undefined) return refused(missing.kata);
    const log = (entry: ChangeOf) => keepChange(transaction, { ...entry, by: actor.id, cohort });
    return change({ transaction, row, about: { kata, title: row.listing.title }, log });
  });
}

export const withdrawKata = (actor: Actor, { withdrawn, ...named }: NamedKata & { withdrawn: boolean }) =>
  manageKata(actor, named, async ({ transaction, row, about, log }) => {
    if (withdrawn !== (row.withdrawnAt !== null)) {
      await transaction.ownKata.update({ where: { slug: row.slug }, data: { withdrawnAt: withdrawn ? now() : null } });
      await log({ kind: withdrawn ? 'kata-withdrawn' : 'kata-restored', detail: about });
    }
    return done(withdrawn ? 'Withdrew the kata.' : 'Restored the kata.');
  });

export const showSolutions = (actor: Actor, { shown, ...named }: NamedKata & { shown: boolean }) =>
  manageKata(actor, named, async ({ transaction, row, about, log }) => {
    if (shown !== row.showsSolutions) {
      await transaction.ownKata.update({ where: { slug: row.slug }, data: { showsSolutions: shown } });
      await log({ kind: 'kata-solutions-set', detail: { ...about, shown } });
    }
    return done('Saved.');
  });

/** Its removed assignments go too, with their other dates. */
export const deleteKata = (actor: Actor, named: NamedKata) =>
  manageKata(actor, named, async ({ transaction, row: { slug: kata, cohortId }, about, log }) => {
    const { isSet, hasWork } = await readKataUse(asCohort(cohortId, transaction), kata);
    if (hasWork)
      return refused('This kata has attempts or adjusted grades, so it can’t be deleted. Withdraw it instead.');
    if (isSet)
      return refused(
        'The course still sets this kata. Remove its assignments, and any other dates that ask it, first.',
      );

    await transaction.otherWindow.deleteMany({ where: { cohortId, assignment: { startsWith: kata } } });
    await transaction.assignment.deleteMany({ where: { cohortId, kata } });
    await transaction.assignmentRegrade.deleteMany({ where: { cohortId, kata } });
    await transaction.ruleNote.deleteMany({ where: { kata } });
    await transaction.ownKata.delete({ where: { slug: kata } });
    await removeUnlistedPictures(transaction, cohortId);
    await log({ kind: 'kata-deleted', detail: about });
    return done('Deleted the kata.');
  });
