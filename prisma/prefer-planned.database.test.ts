import { expect, it, onTestFinished } from 'vitest';
import { createPrisma } from './client.ts';
import { scratchDatabase } from './testing/scratch.ts';

it('a statement returns to its connection in any order, but never waits for it', async () => {
  const database = createPrisma(await scratchDatabase('migrated'), 'site', 3);
  onTestFinished(() => database.$disconnect());
  const connectionOf = async (statement: number) =>
    (await database.$send<{ pid: number }>({ text: `select pg_backend_pid() as pid, ${statement}` })).rows[0]!.pid;
  const together = (...statements: number[]) => Promise.all(statements.map(connectionOf));
  await together(0, 0, 0);

  const [first, second, third] = await together(1, 2, 3);
  expect(await together(2, 3, 1)).toEqual([second, third, first]);
  expect([await connectionOf(1), await connectionOf(2), await connectionOf(3)]).toEqual([first, second, third]);
  expect(new Set(await together(1, 1, 1)).size).toBe(3);
});
