import { performance } from 'node:perf_hooks';
import { expect, it, vi } from 'vitest';
import { GET as getReady } from '#app/api/ready/route.ts';
import { withTestDatabase } from '#prisma/testing/database.ts';
import { type SilentNetwork, startSilentNetwork } from '#prisma/testing/silent-network.ts';
import { database } from '#server/database.ts';
import { answerHealth } from './monitor-requests.ts';

let network: SilentNetwork;
withTestDatabase({
  async begun(databaseUrl) {
    network = await startSilentNetwork(databaseUrl);
    process.env['DATABASE_URL'] = network.url;
  },
  async ending() {
    vi.useRealTimers();
    network.close();
    await database().$disconnect();
  },
});

it('a monitor learns within 3 s that the database is silent, and that it is back once it answers', async () => {
  vi.spyOn(console, 'error').mockReturnValue();
  vi.spyOn(performance, 'eventLoopUtilization').mockReturnValue({ active: 0, idle: 0, utilization: 0 });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  expect((await answerHealth({ servesPages: () => true })).status).toBe(200);

  const sent = network.silence();
  const asking = answerHealth({ servesPages: () => true });
  await sent;
  await vi.advanceTimersByTimeAsync(3000);
  const answer = await asking;
  expect([answer.status, await answer.json()]).toEqual([503, { status: 'unavailable' }]);

  network.restore();
  expect((await answerHealth({ servesPages: () => true })).status).toBe(200);
});

it('the readiness check gives up on a silent database, and says only which check failed', async () => {
  vi.spyOn(console, 'error').mockReturnValue();
  vi.spyOn(performance, 'eventLoopUtilization').mockReturnValue({ active: 0, idle: 0, utilization: 0 });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const sent = network.silence();
  const asking = getReady();
  await sent;
  await vi.advanceTimersByTimeAsync(3000);
  const answer = await asking;
  const checks = { database: 'failing', migrations: 'unknown', worker: 'unknown', queue: 'unknown', disk: 'unknown' };
  expect([answer.status, await answer.json()]).toEqual([503, { status: 'not-ready', checks }]);
});
