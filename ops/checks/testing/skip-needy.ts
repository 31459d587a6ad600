/** Vitest runs this before each test file. It skips a test whose title names a tool that cannot be had. */
import { beforeEach } from 'vitest';
import { whySkipped } from '../test-needs.ts';

// The first such test may have to fetch Go and build its toolchain.
beforeEach(async ({ task, skip }) => {
  const why = await whySkipped(task.fullName);
  if (why !== undefined) skip(why);
}, 1_200_000);
