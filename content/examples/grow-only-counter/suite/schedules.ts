/** A schedule is plain data: everything the judge decides in one execution. */
import { withoutChunks } from '#grader/check/shrink.ts';
import { atMost, type Entry, type Range } from '#grader/kit/world/schedule-data.ts';
import type { Random } from '#grader/sim/random.ts';

type Step =
  | { kind: 'increment'; node: number; amount: number }
  | { kind: 'send'; id: number; from: number; to: number }
  | { kind: 'deliver'; id: number };

export interface Schedule {
  nodes: number;
  steps: readonly Step[];
}

/** The prompt's worked example: one message arrives twice. */
export const duplicated: Schedule = {
  nodes: 2,
  steps: [
    { kind: 'increment', node: 0, amount: 2 },
    { kind: 'send', id: 0, from: 0, to: 1 },
    { kind: 'increment', node: 1, amount: 3 },
    { kind: 'deliver', id: 0 },
    { kind: 'deliver', id: 0 },
  ],
};

/** Each delivery picks any message sent so far, which covers delay, loss, reordering and duplication. */
export function seeded(random: Random): Schedule {
  const nodes = random.between(2, 4);
  let sent = 0;
  const steps = Array.from({ length: random.between(5, 25) }, (): Step => {
    if (sent > 0 && random.chance(0.4)) return { kind: 'deliver', id: random.below(sent) };
    const node = random.below(nodes);
    if (random.chance(0.5)) return { kind: 'increment', node, amount: random.between(1, 9) };
    return { kind: 'send', id: sent++, from: node, to: (node + random.between(1, nodes - 1)) % nodes };
  });
  return { nodes, steps };
}

/** Candidates for a shorter counterexample. The kit keeps those that still break the rule. */
export function* smaller({ nodes, steps }: Schedule): Iterable<Schedule> {
  for (const fewer of withoutChunks(steps)) yield { nodes, steps: fewer };
}

const stepsMax = 1_000;

/**
 * The inverse of the scenario's `asData`, for a replay. Null if the data is not this scenario's. It comes from a user's
 * file, so each field has a range.
 */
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
