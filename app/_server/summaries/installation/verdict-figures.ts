/** How many verdicts the judge has given. */
import { ownPrefix } from '#contract/folder/own-slug.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface Verdicts {
  /** Counts all submissions ever made. */
  byKind: Record<Verdict['kind'], number>;
  /** One count for each of the last sixty minutes, oldest first. */
  perMinute: number[];
  /** How many jobs the judge gave up on in the last hour. An own kata's failing suite is its instructors' concern. */
  internalErrors: number;
}

type Row = { kind: Verdict['kind']; minutesAgo: number | null; count: number; ours: number };

/** Whether the internal error in this column is the operator's concern. */
const isOurs = (column: 'verdict' | 'report'): Prisma.Sql =>
  Prisma.sql`(${Prisma.raw(column)} -> 'kataError' is null or not starts_with(kata, ${ownPrefix}))`;

/** Counts submissions by outcome. Runs contribute only to `internalErrors`. */
export async function readVerdicts(): Promise<Verdicts> {
  const rows = await database().$queryRaw<Row[]>`
    select outcome as kind, count(*)::int as count,
      count(*) filter (where case when outcome = 'internal-error' then ${isOurs('verdict')} end)::int as ours,
      case when "judgedAt" > now() - interval '1 hour'
        then greatest(floor(extract(epoch from now() - "judgedAt") / 60), 0)::int end as "minutesAgo"
    from "Submission" where outcome is not null group by 1, 4`;
  // Only a small report can be an internal error, and a large one is slow to unpack.
  const [runs] = await database().$queryRaw<{ count: number }[]>`
    select count(*)::int as count from "Run"
    where "createdAt" > now() - interval '1 hour'
      and case when pg_column_size(report) < 1000 then report ->> 'kind' = 'internal-error' and ${isOurs('report')} end`;
  const verdicts: Verdicts = {
    byKind: { passed: 0, failed: 0, crashed: 0, exhausted: 0, rejected: 0, 'internal-error': 0 },
    perMinute: Array.from({ length: 60 }, () => 0),
    internalErrors: runs!.count,
  };
  for (const { kind, minutesAgo, count, ours } of rows) {
    if (kind in verdicts.byKind) verdicts.byKind[kind] += count;
    if (minutesAgo === null) continue;
    verdicts.perMinute[59 - minutesAgo]! += count;
    verdicts.internalErrors += ours;
  }
  return verdicts;
}
