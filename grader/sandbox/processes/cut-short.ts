/** Keeps a settled verdict although a step's check then ended its job. A check plays what the verdict may never have. */
import type { LocatedShortfall } from '#contract/judge/judge-session.ts';
import type { ChildReply } from '../child-protocol.ts';
import type { Exhausted, Outcome } from '../outcome.ts';

/** All that a job's `settled` replies have said. */
export type Settled = Extract<ChildReply, { kind: 'settled' }>;

const excesses: Record<Exhausted['resource'], string> = {
  time: 'Your code ran too long when the judge tried this step. Check for an infinite loop.',
  memory: 'Your code used too much memory when the judge tried this step. Check for a list that keeps growing.',
  output: 'Your code’s messages and state grew too large when the judge tried this step.',
};

/** Undefined if the checks came to their own end. */
export function cutShort({ outcome, steps }: Settled, ended: Outcome): Outcome | undefined {
  if ('traceHash' in ended || (outcome?.kind !== 'explored' && outcome?.kind !== 'crashed')) return undefined;
  const shortfall = shortfallOf(ended);
  return { ...outcome, steps: { ...steps, within: { ...steps.within!, ...(shortfall && { shortfall }) } } };
}

/** A failure of the kata's own suite is none of the learner's. */
function shortfallOf(ended: Outcome): LocatedShortfall | undefined {
  if (ended.kind === 'exhausted') return { kind: 'crash', error: excesses[ended.resource] };
  return ended.kind === 'crashed'
    ? { kind: 'crash', error: ended.error, line: ended.line, column: ended.column }
    : undefined;
}
