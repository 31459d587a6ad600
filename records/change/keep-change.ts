/** How a change is kept. Nothing of Next may be imported here: commands at the terminal keep theirs, too. */
import type { Prisma } from '../../prisma/generated/client.ts';
import { now } from '../clock.ts';
import type { ChangeOf } from './changes.ts';

export type NewChange = ChangeOf & {
  /** Whose doing it is; null for a command at the terminal. */
  by: string | null;
  /** The cohort whose instructors read of it, too. */
  cohort?: string;
  /** Whose account, place or work it changed. */
  about?: string;
};

/** Keeps a change, in the transaction that makes it where there is one, so that neither stands without the other. */
export async function keepChange(
  transaction: Pick<Prisma.TransactionClient, 'account' | 'change'>,
  { kind, detail, by, cohort, about }: NewChange,
): Promise<void> {
  const people = await transaction.account.findMany({
    where: { id: { in: [by, about].filter((id) => typeof id === 'string') } },
    select: { id: true, name: true },
  });
  const nameOf = (id: string | null | undefined) => people.find((person) => person.id === id)?.name ?? null;
  const names = { byName: nameOf(by), aboutName: nameOf(about) };
  await transaction.change.create({
    data: { at: now(), byId: by, cohortId: cohort ?? null, aboutId: about ?? null, ...names, kind, detail },
  });
}
