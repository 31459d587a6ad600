/**
 * Keeps a verdict although its job then ended abruptly. After the first failure the judge explores further, shrinks,
 * replays and checks steps, and the program or a folder kata's suite may exceed a limit in any of those executions.
 */
import type { LocatedRemark, LocatedShortfall } from '#contract/judge/judge-session.ts';
import type { ChildReply } from '../child-protocol.ts';
import type { Exhausted, Outcome } from '../outcome.ts';

/** All that a job's `settled` replies have said. */
export type Settled = Extract<ChildReply, { kind: 'settled' }>;

const excesses: Record<Exhausted['resource'], (when: string) => string> = {
  time: (when) => `Your code ran too long ${when}. Check for an infinite loop.`,
  memory: (when) => `Your code used too much memory ${when}. Check for a list that keeps growing.`,
  output: (when) => `Your code’s messages and state grew too large ${when}.`,
};

const excessIn = ({ resource, records, limit }: Exhausted, when: string): string =>
  records
    ? `Your nodes’ messages and timers outgrew the judge’s ${limit / 1_024} MiB ${when}.`
    : excesses[resource](when);

/** Undefined if the job came to its own end, or had no verdict yet. */
export function cutShort({ outcome, steps, isWhole }: Settled, ended: Outcome): Outcome | undefined {
  if ('traceHash' in ended || (outcome?.kind !== 'explored' && outcome?.kind !== 'crashed')) return undefined;
  if (isWhole) return outcome;
  const kept = ended.kind === 'kata-error' ? { ...outcome, suiteUse: { share: 0, failure: ended } } : outcome;
  if (!steps) return { ...kept, remarks: [...(outcome.remarks ?? []), stoppedEarly(ended)] };
  const shortfall = shortfallOf(ended);
  return { ...kept, steps: { ...steps, within: { ...steps.within!, ...(shortfall && { shortfall }) } } };
}

/** A failure of the kata's own suite is none of the learner's. */
function shortfallOf(ended: Outcome): LocatedShortfall | undefined {
  if (ended.kind === 'exhausted') return { kind: 'crash', error: excessIn(ended, 'when the judge tried this step') };
  return ended.kind === 'crashed'
    ? { kind: 'crash', error: ended.error, line: ended.line, column: ended.column }
    : undefined;
}

function stoppedEarly(ended: Outcome): LocatedRemark {
  const opening = 'The judge stopped early, so it could not shorten this counterexample.';
  if (ended.kind === 'exhausted') return { message: `${opening} ${excessIn(ended, 'in a later execution')}` };
  if (ended.kind !== 'crashed') return { message: `${opening} This kata’s own suite failed in a later execution.` };
  return {
    message: `${opening} A later execution ended in an error. ${ended.error}`,
    line: ended.line,
    column: ended.column,
  };
}
