import type { Finding } from '#grader/check/finding.ts';

/** Adds sentences around a finding's own. Each must bring the space that separates it. */
export const framed = (before: string, found: Finding | null, after = ''): Finding | null =>
  found && {
    ...found,
    message: before + found.message + after,
    cited: found.cited.map((end) => end + before.length),
  };
