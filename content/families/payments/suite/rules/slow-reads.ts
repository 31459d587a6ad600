/** A cause that several rules share: a handler took a slow store for an unavailable one. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { made } from '../../world/phrases.ts';
import type { Run } from '../../world/runs.ts';
import { callMsMax } from '../../world/schedule.ts';
import { answerOf, settledBy } from './facts.ts';

/** Explains a response that came while the handler's own read was merely slow. Null if there was no such read. */
export function gaveUpOnRead(run: Run): Finding | null {
  const read = run.calls.findLast(({ verb, issuedIn }) => verb === 'read' && issuedIn < run.endedIn);
  if (!answerOf(run) || run.storeFailed || !read?.slowed || settledBy(read, run.endedIn)) return null;
  return finding`Its handler had called ${read.name} ${made(read)}, and answered while that call was pending. A store call may take ${callMsMax / 1_000} seconds without having failed, so await it.`;
}
