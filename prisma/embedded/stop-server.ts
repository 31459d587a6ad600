import type { ChildProcess } from 'node:child_process';

const graceMs = 10_000;

/**
 * Stops a server that server.ts started, and resolves when it has `ended`. On a full disk a clean shutdown can wait for
 * ever, so SIGQUIT follows, and then SIGKILL. Neither loses a committed transaction: the next start replays the log.
 */
export async function stopServer(
  server: Pick<ChildProcess, 'stdin' | 'kill'>,
  ended: Promise<unknown>,
  how: 'cleanly' | 'at once',
): Promise<void> {
  if (how === 'at once') server.kill('SIGQUIT');
  server.stdin!.destroy(); // The watcher then asks for a clean shutdown.
  const signals: NodeJS.Signals[] = how === 'cleanly' ? ['SIGQUIT', 'SIGKILL'] : ['SIGKILL'];
  const timers = signals.map((signal, step) => setTimeout(() => server.kill(signal), (step + 1) * graceMs));
  await ended;
  timers.forEach(clearTimeout);
}
