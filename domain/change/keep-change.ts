/** Writes the change log, for the site and for terminal commands. */
import type { Prisma } from '#prisma/generated/client.ts';
import { now } from '../clock.ts';
import { tellAll } from '../queue.ts';
import type { ChangeOf } from './changes.ts';

export type NewChange = ChangeOf & {
  /** Who made the change. Null for a terminal command. */
  by: string | null;
  /** The cohort whose instructors also see the entry. */
  cohort?: string;
  /** Whose account, place or work it changed. */
  about?: string | null;
};

type Transaction = Prisma.TransactionClient;

/** Logs a change. Pass the transaction that makes it, if there is one, so that neither commits without the other. */
export const keepChange = (transaction: Transaction, change: NewChange): Promise<void> =>
  keepChanges(transaction, [change]);

/** Logs any number of changes in three statements, and tells their cohorts' open pages. */
export async function keepChanges(transaction: Transaction, changes: readonly NewChange[]): Promise<void> {
  const people = await transaction.account.findMany({
    where: { id: { in: changes.flatMap(({ by, about }) => [by, about]).filter((id) => typeof id === 'string') } },
    select: { id: true, name: true },
  });
  const nameOf = (id: string | null | undefined) => people.find((person) => person.id === id)?.name ?? null;
  const data = changes.map(({ kind, detail, by, cohort, about }) => {
    const names = { byName: nameOf(by), aboutName: nameOf(about) };
    return { at: now(), byId: by, cohortId: cohort ?? null, aboutId: about ?? null, ...names, kind, detail };
  });
  await transaction.change.createMany({ data });
  const cohorts = [...new Set(changes.flatMap(({ cohort }) => cohort ?? []))];
  if (cohorts.length > 0)
    await tellAll(
      transaction,
      cohorts.map((id) => ({ kind: 'cohort', id })),
    );
}
