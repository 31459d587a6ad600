/** The benchmark's own use of the database: the class before the lesson, and its rows after it. */
import { randomUUID } from 'node:crypto';
import { graceMs } from '#contract/attempt/attempt.ts';
import { OperatorError } from '#contract/command/failure.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { DraftEntry, Stored } from './people/tally.ts';

/** The ids of a cohort and its people. */
export interface Cohort {
  id: string;
  instructor: string;
  learners: string[];
}

/** Creates a cohort. It uses plain SQL, because an earlier commit's tables lack some of our client's columns. */
export async function enrol(database: PrismaClient, size: number): Promise<Cohort> {
  const id = randomUUID();
  const instructor = randomUUID();
  const learners = Array.from({ length: size }, () => randomUUID());
  const people = [instructor, ...learners];
  await database.$executeRaw`
    insert into "Account" (id, email, name, "passwordHash")
    select id, id || '@example.test', 'Learner ' || n, '' from unnest(${people}::uuid[]) with ordinality as person (id, n)`;
  await database.$executeRaw`insert into "Cohort" (id, name, "joinCode") values (${id}::uuid, 'A full class', ${id})`;
  await database.$executeRaw`
    insert into "Membership" ("cohortId", "accountId", role)
    select ${id}::uuid, id, (case id when ${instructor}::uuid then 'instructor' else 'learner' end)::"CohortRole"
    from unnest(${people}::uuid[]) as id`;
  // An earlier commit's database has fewer terms to agree to.
  const terms = await database.$queryRaw<{ name: string }[]>`
    select column_name::text as name from information_schema.columns
    where table_name = 'Membership' and column_name in ('sharesSince', 'gradesStaySince')`;
  for (const { name } of terms)
    await database.$executeRawUnsafe(`update "Membership" set "${name}" = "joinedAt" where "cohortId" = $1::uuid`, id);
  return { id, instructor, learners };
}

/** A database that acknowledges before it has written would flatter the waits, and void the check. */
export async function requireDurable(database: PrismaClient): Promise<void> {
  const [off] = await database.$queryRaw<{ name: string }[]>`
    select name from pg_settings where name in ('fsync', 'synchronous_commit', 'full_page_writes') and setting = 'off'`;
  if (off) throw new OperatorError(`the benchmark’s PostgreSQL runs with ${off.name} off; switch it on.`);
}

/**
 * A row keeps one result and would hide a second judgement, and a later draft replaces an earlier one and would hide
 * its loss. So triggers record each write, in the transaction that makes it.
 */
export async function recordWrites(database: PrismaClient): Promise<void> {
  const statements = [
    `create table benchmark_step (id uuid not null, state text not null, transaction xid8 default pg_current_xact_id())`,
    `create function benchmark_note_step() returns trigger language plpgsql
     as 'begin insert into benchmark_step values (new.id, new.state::text); return null; end'`,
    ...['Submission', 'Run'].map(
      (table) =>
        `create trigger benchmark_step after update of state on "${table}" for each row execute function benchmark_note_step()`,
    ),
    // Only a replay begins with a report, which holds its schedule.
    `create table benchmark_replay (id uuid primary key)`,
    `create function benchmark_note_replay() returns trigger language plpgsql
     as 'begin insert into benchmark_replay values (new.id); return null; end'`,
    `create trigger benchmark_replay after insert on "Run"
     for each row when (jsonb_typeof(new.report) = 'object') execute function benchmark_note_replay()`,
    // The statement that writes a result also charges its learner for the CPU time.
    `create table benchmark_charge (ms int not null, transaction xid8 default pg_current_xact_id())`,
    `create function benchmark_note_charge() returns trigger language plpgsql
     as 'begin insert into benchmark_charge
       values (new."usedMs" - case when new."minuteFrom" = old."minuteFrom" then old."usedMs" else 0 end);
     return null; end'`,
    `create trigger benchmark_charge after insert or update of "usedMs" on "JudgingShare"
     for each row execute function benchmark_note_charge()`,
    `create table benchmark_draft (attempt uuid not null, revision int not null, digest bytea not null)`,
    `create function benchmark_note_draft() returns trigger language plpgsql
     as 'begin insert into benchmark_draft values (new."attemptId", new.revision, sha256(new.source)); return null; end'`,
    `create trigger benchmark_draft after insert or update of revision, source on "Draft"
     for each row execute function benchmark_note_draft()`,
  ];
  for (const statement of statements) await database.$executeRawUnsafe(statement);
}

/** The jobs are those of these accounts. */
export async function readStored(database: PrismaClient, accounts: readonly string[]): Promise<Stored> {
  const drafts = await database.$queryRaw<DraftEntry[]>`
    select "attemptId" as attempt, revision, encode(sha256(source), 'base64') as digest from "Draft"`;
  const draftWrites = await database.$queryRaw<DraftEntry[]>`
    select attempt, revision, encode(digest, 'base64') as digest from benchmark_draft`;
  const jobs = await database.$queryRaw<Stored['jobs']>`
    select id, encode(sha256(source), 'base64') as digest, outcome,
      case when id in (select id from benchmark_replay) then 'replay' else kind end as kind,
      coalesce(taken, 0)::int as taken, coalesce(finished, 0)::int as finished, coalesce(ms, 0)::int as "cpuMs"
    from (
      select id, "accountId", source, outcome, 'submission' as kind from "Submission"
      union all select id, "accountId", source, report ->> 'kind', 'run' from "Run"
    ) as job
    left join (
      select id, count(*) filter (where state = 'running') as taken, count(*) filter (where state = 'done') as finished,
        sum(ms) filter (where state = 'done') as ms
      from benchmark_step left join benchmark_charge using (transaction) group by id
    ) as steps using (id)
    where "accountId" = any(${accounts}::uuid[])`;
  // Without this check, a change to how workers take jobs could blind the triggers and let the benchmark pass.
  if (jobs.some(({ outcome, finished }) => outcome !== null && finished === 0))
    throw new Error('A job has a result that the benchmark did not see being written.');
  return { drafts, draftWrites, jobs };
}

export const countJudgingWorkers = async (database: PrismaClient): Promise<number> =>
  (await database.submission.groupBy({ by: ['workerId'], where: { state: 'running' } })).length;

export interface ExamFigures {
  /** Learners who started it. */
  sittings: number;
  submittedByDeadline: number;
  /** From the deadline until the database had the last verdict. Null if one never came, or there is none. */
  lastVerdictMs: number | null;
}

/** Ends the sittings at once, and submits nothing. */
export const endExam = (database: PrismaClient, { id }: Cohort): Promise<unknown> =>
  database.attempt.updateMany({ where: { examCohortId: id }, data: { endedAt: new Date(), end: 'expired' } });

export async function readExam(database: PrismaClient, { id }: Cohort, deadlineMs: number): Promise<ExamFigures> {
  const sitting = { examCohortId: id, deadlineAt: new Date(deadlineMs) };
  const submissions = await database.submission.findMany({
    where: { attempt: sitting },
    select: { by: true, judgedAt: true },
  });
  const lastMs = Math.max(...submissions.map(({ judgedAt }) => judgedAt?.getTime() ?? Infinity));
  return {
    sittings: await database.attempt.count({ where: sitting }),
    submittedByDeadline: submissions.filter(({ by }) => by === 'deadline').length,
    lastVerdictMs: Number.isFinite(lastMs) ? lastMs - deadlineMs : null,
  };
}

/** Counts the sittings whose last timely draft is in none of their submissions. */
export async function countUnsubmitted(database: PrismaClient, { id }: Cohort): Promise<number> {
  const rows = await database.$queryRaw<unknown[]>`
    select sitting.id from "Attempt" as sitting,
      lateral (
        select source from "Draft"
        where "attemptId" = sitting.id and "savedAt" <= sitting."deadlineAt" + ${graceMs}::int * interval '1 ms'
        order by revision desc limit 1) as draft
    where "examCohortId" = ${id}::uuid
      and not exists (select from "Submission" where "attemptId" = sitting.id and source = draft.source)`;
  return rows.length;
}
