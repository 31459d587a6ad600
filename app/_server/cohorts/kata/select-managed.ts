/** Reads a cohort's own katas as its managers see them, including those that have passed no check yet. */
import { z } from 'zod';
import type { Kata } from '#content/kata-definition/kata.ts';
import { ownKata, type OwnKataRow } from '#content/kata-definition/own-kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { reportLineSchema, taskOutcomeSchema } from '#contract/folder/task.ts';
import { ownKataColumns } from '#domain/kata/own-rows.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort, type ManagedCohort } from '../cohort/managed.ts';

const taskSchema = z.object({
  id: z.uuid(),
  state: z.enum(['queued', 'running', 'done']),
  stepsDone: z.int(),
  steps: z.int(),
  lines: z.array(reportLineSchema),
  outcome: taskOutcomeSchema.nullable(),
});
export type Task = z.infer<typeof taskSchema>;

/** An own kata in a list. Its texts are safe to read. */
export interface OwnKataEntry {
  slug: string;
  /** The slug in its kata.json. */
  name: string;
  title: string;
  /** Null until an upload has passed its check, as is `definition`. */
  version: number | null;
  definition: Kata | null;
  withdrawn: boolean;
  /** Of its latest upload. */
  check: Pick<Task, 'state' | 'outcome'> | null;
}

export interface ManagedKata extends OwnKataEntry {
  cohort: ManagedCohort;
  summary: string;
  versionAt: Date | null;
  showsSolutions: boolean;
  check: Task | null;
}

type Row = Omit<OwnKataRow, 'version'> & { version: number | null };

const entryOf = ({ version, ...row }: Row): Omit<OwnKataEntry, 'check'> => ({
  slug: row.slug,
  name: row.name,
  title: row.listing.title,
  version,
  definition: version === null ? null : ownKata({ ...row, version }),
  withdrawn: row.withdrawn,
});

const checkColumn = Prisma.sql`(
  select json_build_object('id', id, 'state', state, 'stepsDone', "stepsDone", 'steps', steps,
    'lines', lines, 'outcome', outcome)
  from "KataTask" where kata = k.slug and kind = 'check')`;

/** Null unless the actor manages the cohort, and the kata is that cohort's. Both ids may be any string. */
export async function selectOptionalManagedKata(
  actor: Actor,
  cohortId: string,
  slug: string,
): Promise<ManagedKata | null> {
  const cohort = isOwnKata(slug) ? await selectManagedCohort(actor, cohortId) : null;
  if (cohort === null) return null;
  const [row] = await database().$queryRaw<(Row & { versionAt: Date | null; check: unknown })[]>`
    select ${ownKataColumns()}, ${checkColumn} as "check",
      (select "createdAt" from "KataVersion" where kata = k.slug and number = k.version) as "versionAt"
    from "OwnKata" k where slug = ${slug} and "cohortId" = ${cohortId}::uuid`;
  if (row === undefined) return null;
  return {
    ...entryOf(row),
    cohort,
    summary: row.listing.summary,
    versionAt: row.versionAt,
    showsSolutions: row.showsSolutions,
    check: taskSchema.nullable().parse(row.check),
  };
}

/** By title. */
export async function listOwnKatas(actor: Actor, cohort: ManagedCohort): Promise<OwnKataEntry[]> {
  if (actor.siteHasOwnKatas === false) return [];
  const rows = await database().$queryRaw<(Row & Pick<OwnKataEntry, 'check'>)[]>`
    select ${ownKataColumns()}, (select json_build_object('state', state, 'outcome', outcome)
      from "KataTask" where kata = k.slug and kind = 'check') as "check"
    from "OwnKata" k where "cohortId" = ${cohort.id}::uuid order by name`;
  return rows
    .map((row) => ({ ...entryOf(row), check: row.check }))
    .toSorted((one, other) => one.title.localeCompare(other.title));
}
