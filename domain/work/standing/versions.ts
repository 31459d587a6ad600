/**
 * Reads each learner's rows only if their work has changed since this process last did. Every request asks PostgreSQL
 * for the versions, so the answer is never stale. An unchanged learner keeps the same array, by which `remembered`
 * knows its earlier results.
 */
import { uuids } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { hasGrades } from '../access/enrolments.ts';
import type { CohortReader, Seen, Viewer } from '../access/reader.ts';

/** Learners whose work a reader may see. Every read of many learners takes these, in place of ids. */
export type Versions = Seen<{
  reader: Viewer | CohortReader;
  /** By account id: a text that changes with any of the learner's attempts, submissions, texts, reviews or memberships. */
  byLearner: ReadonlyMap<string, string>;
}>;

/**
 * Covers a viewer's own work, or that of a cohort's learners who have grades. `among` narrows those to some accounts.
 *
 * `xmin` names the transaction that last wrote a row, so no writer has to remember to raise a version. Submissions are
 * too many for that, but a judged one changes only with its `Regrade`, so their number and the unjudged ones will do.
 * An internal error counts as unjudged while it has a try left. A late verdict may replace it even after that, so internal
 * errors have a count of their own.
 */
export async function readVersions(reader: Viewer | CohortReader, among?: readonly string[]): Promise<Versions> {
  const learners =
    reader.kind === 'viewer'
      ? Prisma.sql`select ${reader.id}::uuid as id`
      : Prisma.sql`select m."accountId" as id from "Membership" m where ${hasGrades(reader, among)}`;
  const [{ versions }] = await reader.select<[{ versions: string | null }]>`
    with learner as materialized (${learners})
    select json_object_agg(id, concat((
      select concat(count(*), '/', count(*) filter (where outcome = 'internal-error'))
      from "Submission" where "accountId" = learner.id), written))::text as versions
    from learner left join (
      select "accountId", concat('/', count(*), '/', sum(writer::text::bigint)) as written from (
        select "accountId", xmin as writer from "Attempt"
        union all select "accountId", xmin from "Writing"
        union all select "accountId", xmin from "Membership"
        union all select "accountId", r.xmin from "Review" r join "Writing" w on w.id = r."writingId"
        union all select "accountId", r.xmin from "Regrade" r join "Submission" s on s.id = r."submissionId"
        union all select "accountId", xmin from "Submission" where state in ('queued', 'running') or "rejudgeAt" is not null) as work
      where "accountId" in (select id from learner) group by 1) as rows on "accountId" = learner.id`;
  const found = JSON.parse(versions ?? '{}') as Record<string, string>;
  return { reader, byLearner: new Map(Object.entries(found)) as Versions['byLearner'] } as Versions;
}

interface Held<Row> {
  version: string;
  rows: readonly Row[];
}

/** A learner takes about 20 kB over all readers. */
const learnersMax = 4000;

/**
 * `query` selects an "accountId" among its columns, for the account ids in a `uuid[]`, and may read only the tables
 * that `readVersions` covers. Each list is in no particular order. Rows that differ between readers
 * must be held `perReader`.
 */
export function rowsByLearner<Row>(
  query: (ids: Prisma.Sql, reader: Versions['reader']) => Prisma.Sql,
  { perReader = false } = {},
) {
  const held = new Map<string, Held<Row>>();
  return async ({ reader, byLearner: versions }: Versions): Promise<Map<string, readonly Row[]>> => {
    const key = (id: string): string => (perReader ? reader.id + id : id);
    // Another request may replace an entry while this one waits.
    const own = new Map([...versions.keys()].map((id) => [id, held.get(key(id))?.rows ?? []]));
    const changed = [...versions].filter(([id, version]) => held.get(key(id))?.version !== version);
    if (changed.length === 0) return own;
    const found = await reader.select<{ id: string; rows: string }[]>`
      select "accountId" as id, json_agg(found)::text as rows
      from (${query(uuids(changed.map(([id]) => id)), reader)}) as found group by 1`;
    const texts = new Map(found.map(({ id, rows }) => [id, rows]));
    if (held.size > learnersMax) held.clear();
    // These rows may be newer than their version. Then the next request just reads them again.
    for (const [id, version] of changed) {
      const entry = { version, rows: JSON.parse(texts.get(id) ?? '[]') as Row[] };
      own.set(id, entry.rows);
      held.set(key(id), entry);
    }
    return own;
  };
}
