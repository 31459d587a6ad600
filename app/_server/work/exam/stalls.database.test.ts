/** Requests that wait for a stalled process leave connections for everybody else. */
import { expect, it } from 'vitest';
import { keepingRun } from '#domain/work/attempt/spare-drafts.ts';
import { withConnection } from '#prisma/connect.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database, databaseUrl } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { dueExam } from './testing/candidate.ts';

withServerDatabase();

it.each(['submit', 'runHere', 'start'] as const)(
  'a stranger sits an exam while twelve requests to %s wait',
  async (how) => {
    const { ada, cohort } = await dueExam();
    const { id } = await ada.sit(0);
    await withConnection(databaseUrl(), async (holder) => {
      await holder.query(
        `begin; select from "Attempt", "Cohort" where "Attempt".id = '${id}' and "Cohort".id = '${cohort}' for update`,
      );
      const waiting = Promise.all(
        Array.from({ length: 12 }, () => (how === 'start' ? ada.start(1) : ada[how](1, id, 'code'))),
      );
      const blocked = 'select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))';
      await eventually(async () => expect((await holder.query(blocked)).rowCount).toBeGreaterThan(0));
      const { ada: ben } = await dueExam();
      expect(await ben.save(1, (await ben.sit(0)).id, 0, 'code')).toMatchObject({ status: 200 });
      await holder.query('commit');
      const answer = { submit: { status: 202 }, runHere: { status: 200 }, start: { kind: 'already-open' } }[how];
      for (const one of await waiting) expect(one).toMatchObject(answer);
    });
  },
);

it('a browser’s run waits for a run on the server without a deadlock', async () => {
  const { ada } = await dueExam();
  const { id, startedAt: createdAt } = await ada.sit(0);
  const race = async (transaction: Prisma.TransactionClient) => {
    const locked = Prisma.sql`select id from "Attempt" where id = ${id}::uuid for update`;
    await transaction.$executeRaw(locked);
    const answer = ada.runHere(1, id, 'later');
    const blocked = Prisma.sql`select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))`;
    await eventually(async () => expect(await transaction.$queryRaw(blocked)).toHaveLength(1));
    await transaction.$executeRaw(keepingRun(locked, { language: 'typescript', source: 'earlier', createdAt }));
    return { answer };
  };
  expect(await (await database().$transaction(race)).answer).toMatchObject({ status: 200 });
});
