/** The log of changes, as its pages read it. */
import { z } from 'zod';
import { notFound } from 'next/navigation';
import type { Prisma } from '../../../prisma/generated/client.ts';
import { mayManageAccounts } from '../account/policy.ts';
import type { Actor } from '../account/actor.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import type { ManagedCohort } from '../cohort/managed.ts';
import { database } from '../database.ts';
import { changeDetails } from '../../../records/change/changes.ts';
import type { ChangeKind, ChangeOf } from '../../../records/change/changes.ts';

export type ChangeRow = ChangeOf & {
  id: string;
  at: Date;
  /** The name that they had then. Null: a command at the terminal. */
  by: string | null;
  /** The name that they had then, and the address that they have now. */
  about: { name: string; email: string } | null;
  cohort: { id: string; name: string } | null;
};

export interface ChangePage {
  /** Newest first. */
  changes: ChangeRow[];
  /** The id after which the next page begins; null on the last one. */
  next: string | null;
}

const pageLength = 100;

/** Everything that operators and instructors changed. Does not exist for anyone but an operator. */
export async function listChanges(actor: Actor, after?: string): Promise<ChangePage> {
  if (mayManageAccounts(actor).kind === 'denied') notFound();
  return read({}, after);
}

/** What was changed in a cohort, for those who manage it; null for anybody else. */
export async function selectOptionalCohortChanges(
  actor: Actor,
  cohortId: string,
  after?: string,
): Promise<{ cohort: ManagedCohort; page: ChangePage } | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  return cohort && { cohort, page: await read({ cohortId }, after) };
}

/** Ids are made in the order of time, so that a page begins where the one before it ended, whatever was added since. */
async function read(where: Prisma.ChangeWhereInput, after: string | undefined): Promise<ChangePage> {
  const before = z.uuid().safeParse(after).data;
  const rows = await database().change.findMany({
    where: { ...where, ...(before !== undefined && { id: { lt: before } }) },
    include: { about: { select: { email: true } }, cohort: { select: { id: true, name: true } } },
    orderBy: { id: 'desc' },
    take: pageLength + 1,
  });
  const changes = rows.slice(0, pageLength).map(({ id, at, byName, about, aboutName, cohort, kind, detail }) => ({
    ...changeOf(kind, detail),
    ...{ id, at, cohort, by: byName, about: about && { name: aboutName ?? '', email: about.email } },
  }));
  return { changes, next: rows.length > pageLength ? changes.at(-1)!.id : null };
}

/** Throws where a row does not fit its kind: only keep-change.ts writes them. */
const changeOf = (kind: string, detail: unknown): ChangeOf =>
  ({ kind, detail: changeDetails[kind as ChangeKind].parse(detail) }) as ChangeOf;
