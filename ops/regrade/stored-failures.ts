/** The submissions that an older suite failed: those left to judge again, and those that today's suite passes. */
import { graceMs } from '../../contract/attempt.ts';
import { Prisma } from '../../prisma/generated/client.ts';
import type { PrismaClient } from '../../prisma/generated/client.ts';

/** What a pass would change: it is against the clock and in time, as the standard asks; it is kept, like any in practice or overtime; or its attempt has a pass and gets an earlier one. */
export type Worth = 'counts' | 'is-kept' | 'is-earlier';

export interface StoredFailure {
  id: string;
  name: string;
  email: string;
  kata: string;
  /** When it was handed in. */
  at: Date;
  /** The stored verdict's kind. */
  outcome: string;
  /** What that verdict names: the broken rules, worst first, or what went wrong. */
  said: string;
  worth: Worth;
}

/** Which submissions are asked for. */
export interface Scope {
  /** Today's suite of each kata, by slug. */
  suites: ReadonlyMap<string, string>;
  /** Handed in at this moment or later. */
  since: Date | null;
}

/** Those that no run of today's suite has judged. Where a pass counts comes first, and the learner who has waited longest for it. */
export const listLeft = (database: PrismaClient, scope: Scope): Promise<StoredFailure[]> =>
  read(
    database,
    scope,
    Prisma.sql`s.verdict->>'suite' is distinct from today.suite and r.suite is distinct from today.suite`,
    Prisma.sql`array_position(array['counts', 'is-kept', 'is-earlier'], worth), at, id`,
  );

/** Those that today's suite passes and that still have the old verdict, learner by learner. */
export const listGains = (database: PrismaClient, scope: Scope): Promise<StoredFailure[]> =>
  read(database, scope, Prisma.sql`r.suite = today.suite and r.pass is not null`, Prisma.sql`name, email, at, id`);

function read(
  database: PrismaClient,
  { suites, since }: Scope,
  which: Prisma.Sql,
  order: Prisma.Sql,
): Promise<StoredFailure[]> {
  return database.$queryRaw<StoredFailure[]>`
    select * from (
      select s.id, account.name, account.email, s.kata, s."createdAt" as at, s.outcome,
        coalesce(nullif(replace(s."brokenRules", ',', ', '), ''), s.verdict->>'error', s.verdict->>'message', s.verdict->>'resource', '') as said,
        case
          when exists (select from "Submission" other where other."attemptId" = s."attemptId" and other.outcome = 'passed') then 'is-earlier'
          when attempt.mode = 'practice' or s."createdAt" > attempt."deadlineAt" + ${graceMs} * interval '1 ms' then 'is-kept'
          else 'counts'
        end as worth
      from "Submission" s
      join unnest(${[...suites.keys()]}::text[], ${[...suites.values()]}::text[]) as today (kata, suite) on today.kata = s.kata
      join "Account" account on account.id = s."accountId"
      join "Attempt" attempt on attempt.id = s."attemptId"
      left join "Regrade" r on r."submissionId" = s.id
      where s.outcome in ('failed', 'crashed', 'rejected', 'exhausted')
        and (${since}::timestamptz is null or s."createdAt" >= ${since}) and ${which}
    ) as failure
    order by ${order}`;
}
