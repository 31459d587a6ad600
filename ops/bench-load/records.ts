/** The benchmark's own use of the database: the class before the lesson, and the records after it. */
import { randomUUID } from 'node:crypto';
import type { PrismaClient } from '../../prisma/generated/client.ts';
import { digestOf } from './ledger.ts';
import type { Stored } from './tally.ts';

/** Creates a cohort of this many learners, and returns their ids. */
export async function enrol(database: PrismaClient, learners: number): Promise<string[]> {
  const ids = Array.from({ length: learners }, () => randomUUID());
  const accounts = ids.map((id, n) => ({ id, email: `${n}@example.test`, name: `Learner ${n}`, passwordHash: '' }));
  await database.account.createMany({ data: accounts });
  const { id: cohortId } = await database.cohort.create({ data: { name: 'A full class', joinCode: randomUUID() } });
  const member = { cohortId, role: 'learner', sharesSince: new Date() } as const;
  await database.membership.createMany({ data: ids.map((accountId) => ({ ...member, accountId })) });
  return ids;
}

/**
 * A row keeps one result and would hide a second judgement, so triggers record each time that a worker sets its state.
 */
export async function countJudgings(database: PrismaClient): Promise<void> {
  await database.$executeRaw`create table bench_step (id uuid not null, state text not null)`;
  await database.$executeRaw`
    create function bench_note_step() returns trigger language plpgsql
    as 'begin insert into bench_step values (new.id, new.state::text); return null; end'`;
  for (const table of ['Submission', 'Run'])
    await database.$executeRawUnsafe(
      `create trigger bench_step after update of state on "${table}" for each row execute function bench_note_step()`,
    );
}

type JobRow = Omit<Stored['jobs'][number], 'digest'> & { source: Uint8Array };

export async function readStored(database: PrismaClient): Promise<Stored> {
  const drafts = await database.draft.findMany({ select: { attemptId: true, revision: true, source: true } });
  const jobs = await database.$queryRaw<JobRow[]>`
    select id, source, outcome, coalesce(taken, 0)::int as taken, coalesce(finished, 0)::int as finished
    from (select id, source, outcome from "Submission" union all select id, source, report ->> 'kind' from "Run") as job
    left join (
      select id, count(*) filter (where state = 'running') as taken, count(*) filter (where state = 'done') as finished
      from bench_step group by id
    ) as steps using (id)`;
  // Without this check, a change to how workers take jobs could blind the triggers and let the benchmark pass.
  if (jobs.some(({ outcome, finished }) => outcome !== null && finished === 0))
    throw new Error('A job has a result that the benchmark did not see being written.');
  return {
    drafts: drafts.map(({ attemptId: attempt, revision, source }) => ({ attempt, revision, digest: digestOf(source) })),
    jobs: jobs.map(({ source, ...job }) => ({ ...job, digest: digestOf(source) })),
  };
}
