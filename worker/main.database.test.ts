// @slow
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { timed } from './testing/timed-attempts.ts';

withServerDatabase();

const coldJudge = `export * from './judge.ts?real';
  export const createJudge = () => ({ warm: () => new Promise(() => {}) });`;
const withColdJudge = `
  import { registerHooks } from 'node:module';
  registerHooks({
    load: (url, context, next) => url.endsWith('/grader/judge.ts')
      ? { format: 'module', source: ${JSON.stringify(coldJudge)}, shortCircuit: true }
      : next(url, context),
  });`;

it('a worker ends attempts and reports that it is alive, although its sandbox never warms up', async ({
  onTestFinished,
}) => {
  const { id } = await timed();
  const execArgv = ['--import', `data:text/javascript,${encodeURIComponent(withColdJudge)}`];
  const worker = fork(new URL('main.ts', import.meta.url), { execArgv });
  const exited = once(worker, 'exit');
  onTestFinished(async () => {
    worker.kill('SIGKILL');
    await exited;
  });
  await eventually(async () => {
    const workers = await database().worker.findMany();
    expect(workers).toMatchObject([{ warm: false }]);
    expect(workers[0]!.seenAt.getTime()).toBeGreaterThan(workers[0]!.startedAt.getTime());
    expect(await database().attempt.findUnique({ where: { id } })).toMatchObject({ end: 'expired' });
  });
});
