import type { Steps } from '../../check/steps.ts';

/** Drives `steps` to the end, and lets the guest's microtasks run in between, as the sandbox does. */
export async function inTime<Result>(steps: Steps<Result>): Promise<Result> {
  // A tick that a microtask asks for waits until no microtask is left, and costs less than a turn of the event loop.
  await Promise.resolve();
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    await new Promise((resolve) => process.nextTick(resolve));
  }
}
