/**
 * Reads a counterexample's schedule back, for a replay. The data comes from a user's file, so each field has a range.
 */
import { atMost, type Entry, type Range } from '#grader/kit/world/schedule-data.ts';
import type { Schedule, Step } from './schedule.ts';

const stepsMax = 1_000;

/** The inverse of the scenario's `asData`. Null if the data is not this scenario's. */
export function fromData([head, ...entries]: readonly Entry[]): Schedule | null {
  if (head?.kind !== 'cluster') return null;
  const nodes = head.integer('nodes', [2, 16]);
  return { nodes, steps: atMost(stepsMax, 'steps', entries).map((entry) => readStep(entry, [0, nodes - 1])) };
}

function readStep(entry: Entry, node: Range): Step {
  const { kind } = entry;
  const id = () => entry.integer('id', [0, stepsMax]);
  switch (kind) {
    case 'increment':
      return { kind, node: entry.integer('node', node), amount: entry.integer('amount', [1, 1_000]) };
    case 'send':
      return { kind, id: id(), from: entry.integer('from', node), to: entry.integer('to', node) };
    case 'deliver':
      return { kind, id: id() };
    default:
      return entry.unexpected();
  }
}
