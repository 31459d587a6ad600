// @slow
import { expect, it, onTestFinished, vi } from 'vitest';
import { keepRunning, type Running } from './keep-running.ts';

/** Fake servers whose starts succeed or fail in the given order. */
function servers(starts: (boolean | Promise<boolean>)[], restarts: Partial<Parameters<typeof keepRunning>[1]> = {}) {
  const made: { die(): void; stopped: boolean }[] = [];
  const make = (): Running => {
    const ended = Promise.withResolvers<string>();
    const one = { die: () => ended.resolve('PostgreSQL exited (SIGKILL)'), stopped: false };
    made.push(one);
    return {
      ended: ended.promise,
      stop: async () => void ((one.stopped = true) && one.die()),
      startAgain: async () => ((await starts.shift()) ? make() : Promise.reject(new Error('the disk is full'))),
    };
  };
  const lines: string[] = [];
  const kept = keepRunning(make(), {
    log: (line) => lines.push(line),
    onRestart: () => lines.push('PostgreSQL is running again.'),
    pauseMs: () => 0,
    ...restarts,
  });
  return { made, lines, kept };
}

it('a dead process comes back even if the first try fails', async () => {
  const { made, lines, kept } = servers([false, true]);
  made[0]!.die();
  await vi.waitFor(() => expect(lines).toHaveLength(3), 60_000);
  await kept.stop();
  expect(lines).toEqual([
    'PostgreSQL exited (SIGKILL); restarting in 0 s.',
    'the disk is full; restarting in 0 s.',
    'PostgreSQL is running again.',
  ]);
  expect(made.map(({ stopped }) => stopped)).toEqual([false, true]);
});

it('restarting a process stops with the last error once its tries are used up', async () => {
  const { made, kept } = servers([], { triesMax: 9 });
  made[0]!.die();
  expect(await kept.failed).toBe('the disk is full');
});

it('a process that was told to stop stays stopped', async () => {
  const { made, lines, kept } = servers([true]);
  await kept.stop();
  expect([made.length, lines]).toEqual([1, []]);
});

it('a stop cuts the pause before a restart short', async () => {
  const { made, lines, kept } = servers([true], { pauseMs: () => 3_600_000 });
  made[0]!.die();
  await vi.waitUntil(() => lines.length === 1, 60_000);
  await kept.stop();
  expect(made).toHaveLength(1);
});

it('a stop during a restart stops the new process', async () => {
  const start = Promise.withResolvers<boolean>();
  const starts = [start.promise];
  const { made, kept } = servers(starts);
  made[0]!.die();
  await vi.waitUntil(() => starts.length === 0, 60_000);
  await Promise.all([kept.stop(), Promise.resolve(true).then(start.resolve)]);
  expect(made[1]!.stopped).toBe(true);
});

it('the pause before a restart doubles after a quick crash, and resets after a long run', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const { made, lines } = servers([true, true, true], { pauseMs: undefined });
  for (const [life, lifeMs] of [1, 1, 61_000].entries()) {
    nowMs += lifeMs;
    made[life]!.die();
    await vi.waitUntil(() => made[life + 1], 60_000);
  }
  expect(lines.join().match(/[\d.]+ s/g)).toEqual(['0.25 s', '0.5 s', '0.25 s']);
});
