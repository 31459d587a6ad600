import { expect, it, vi } from 'vitest';
import { keepPostgres } from './keep-postgres.ts';

/** Fake servers whose starts succeed or fail in the given order. */
function servers(...starts: boolean[]) {
  const made: { die(): void; stopped: boolean }[] = [];
  const make = (): Parameters<typeof keepPostgres>[0] => {
    const ended = Promise.withResolvers<string>();
    const one = { die: () => ended.resolve('PostgreSQL exited (SIGKILL)'), stopped: false };
    made.push(one);
    return {
      ended: ended.promise,
      stop: async () => void ((one.stopped = true) && one.die()),
      startAgain: async () => (starts.shift() ? make() : Promise.reject(new Error('the disk is full'))),
    };
  };
  const lines: string[] = [];
  const kept = keepPostgres(
    make(),
    (line) => lines.push(line),
    () => 0,
  );
  return { made, lines, kept };
}

it('starts a dead server again, though the first try fails, and stops the new one in the end', async () => {
  const { made, lines, kept } = servers(false, true);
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

it('gives up with the last reason if the server will not start', async () => {
  const { made, kept } = servers();
  made[0]!.die();
  expect(await kept.failed).toBe('the disk is full');
});

it('does not restart a server that it was told to stop', async () => {
  const { made, lines, kept } = servers(true);
  await kept.stop();
  expect([made.length, lines]).toEqual([1, []]);
});
