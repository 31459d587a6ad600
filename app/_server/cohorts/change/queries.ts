/** Queries for the pages that show the change log. */
import { z } from 'zod';
import { notFound } from 'next/navigation';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { changeDetails, type ChangeKind, type ChangeOf } from '#domain/change/changes.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { mayManageAccounts } from '#server/people/account/policy.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort, type ManagedCohort } from '../cohort/managed.ts';
import { selectKatas } from '../kata/select-katas.ts';

type ChangeRow = ChangeOf & {
  id: string;
  at: Date;
  /** The author's name at the time, or null for a terminal command. */
  by: string | null;
  /** The affected person's name at the time, and their current email unless they were erased. */
  about: { name: string; email: string | null } | null;
  cohort: { id: string; name: string } | null;
};

export interface ChangePage {
  /** Newest first. */
  changes: ChangeRow[];
  /** The id after which the next page begins, or null on the last page. */
  next: string | null;
  /** Of the katas that its entries name, by slug. */
  kataTitles: ReadonlyMap<string, string>;
}

const pageLength = 100;

/** Lists all changes by operators and instructors. Anyone but an operator gets a 404. */
export async function listChanges(actor: Actor, after?: string): Promise<ChangePage> {
  if (mayManageAccounts(actor).kind === 'denied') notFound();
  return read(actor, {}, after);
}

/** Lists a cohort's changes. Returns null unless the actor manages the cohort. */
export async function selectOptionalCohortChanges(
  actor: Actor,
  cohortId: string,
  after?: string,
): Promise<{ cohort: ManagedCohort; page: ChangePage } | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  return cohort && { cohort, page: await read(actor, { cohortId }, after) };
}

/** Ids are ordered by time, so a page begins where the previous one ended, even if rows were added since. */
async function read(actor: Actor, where: Prisma.ChangeWhereInput, after: string | undefined): Promise<ChangePage> {
  const before = z.uuid().safeParse(after).data;
  const rows = await database().change.findMany({
    where: { ...where, ...(before !== undefined && { id: { lt: before } }) },
    include: { about: { select: { email: true } }, cohort: { select: { id: true, name: true } } },
    orderBy: { id: 'desc' },
    take: pageLength + 1,
  });
  const changes = rows.slice(0, pageLength).map(({ id, at, byName, about, aboutName, cohort, kind, detail }) => ({
    ...changeOf(kind, detail),
    id,
    at,
    cohort,
    by: byName,
    about: aboutName === null ? null : { name: aboutName, email: about?.email ?? null },
  }));
  const slugs = new Set(changes.flatMap(({ detail }) => ('kata' in detail ? detail.kata : [])));
  const kataTitles = await readKataTitles(actor, where, [...slugs]);
  return { changes, next: rows.length > pageLength ? changes.at(-1)!.id : null, kataTitles };
}

/** A deleted kata has the title under which the same log saw it go. */
async function readKataTitles(
  actor: Actor,
  where: Prisma.ChangeWhereInput,
  slugs: string[],
): Promise<Map<string, string>> {
  const katas = await selectKatas(actor);
  const mayBeDeleted = slugs.some((slug) => isOwnKata(slug) && !katas.find(slug));
  const deletions = mayBeDeleted ? await database().change.findMany({ where: { ...where, kind: 'kata-deleted' } }) : [];
  const deleted = deletions.map(({ detail }) => changeDetails['kata-deleted'].parse(detail));
  return new Map(slugs.map((slug) => [slug, deleted.find(({ kata }) => kata === slug)?.title ?? katas.titleOf(slug)]));
}

/** Throws if a row does not match its kind, since only keep-change.ts writes rows. */
const changeOf = (kind: string, detail: unknown): ChangeOf =>
  ({ kind, detail: changeDetails[kind as ChangeKind].parse(detail) }) as ChangeOf;
