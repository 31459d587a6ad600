import type { Suite } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';

/** What promises were rejected with that nobody handled, while `inTime` listened for them. */
export const unhandled: unknown[] = [];

/**
 * Drives `steps` to the end, and lets the program's microtasks run in between, as the sandbox does. If they are a
 * suite's that hears rejections, it takes all of this process's unhandled ones meanwhile.
 */
export async function inTime<Result>(steps: Steps<Result>, suite?: Pick<Suite, 'hearsRejections'>): Promise<Result> {
  // A tick that a microtask asks for waits until no microtask is left, and costs less than a turn of the event loop.
  // But Node.js reports rejections only when no tick is left either.
  if (!suite?.hearsRejections) return drive(steps, (go) => process.nextTick(go));
  const others = process.listeners('unhandledRejection');
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', (thrown) => unhandled.push(thrown));
  try {
    return await drive(steps, setImmediate);
  } finally {
    process.removeAllListeners('unhandledRejection');
    for (const listener of others) process.on('unhandledRejection', listener);
  }
}

async function drive<Result>(steps: Steps<Result>, later: (go: () => void) => unknown): Promise<Result> {
  await Promise.resolve();
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    await new Promise<void>((resolve) => later(resolve));
  }
}
