/** Traces of large clusters, in which nodes pass each value on to their neighbours once. */
import type { Cut, Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

interface Flood {
  nodes: number;
  neighbours: (node: number) => number[];
  /** The nodes that are asked to broadcast, one every 150 ms. */
  origins: readonly number[];
  cuts?: Cut[];
}

function flood({ nodes, neighbours, origins, cuts = [] }: Flood): Trace {
  const events = Array.from({ length: nodes }, (_, node): TraceEvent => ({ at: 0, node, kind: 'start', state: {} }));
  const due = origins.map((node, n): { at: number; node: number; value: string; message?: TraceMessage } => ({
    at: 10 + 150 * n,
    node,
    value: `v${n + 1}`,
  }));
  const known = new Set<string>();
  let id = 0;
  while (due.length > 0) {
    const { at, node, value, message } = due.sort((one, other) => one.at - other.at).shift()!;
    const isNew = !known.has(`${node} ${value}`);
    known.add(`${node} ${value}`);
    const sent = (isNew ? neighbours(node) : [])
      .filter((to) => to !== message?.from)
      .map((to): TraceMessage => {
        const isCut = cuts.some((cut) => cut.from === node && cut.to === to && cut.since <= at && at < cut.until!);
        return { id: id++, from: node, to, type: 'gossip', body: { value }, arrives: isCut ? [] : [at + 4 + (id % 6)] };
      });
    for (const one of sent) for (const at of one.arrives!) due.push({ at, node: one.to, value, message: one });
    const ledger = {
      ...(!message && { request: { name: 'broadcast', arguments: [value] } }),
      outputs: [{ name: 'deliver', arguments: [value] }],
    };
    events.push({ at, node, kind: message ? 'receive' : 'local', message, sent, state: {}, ...(isNew && { ledger }) });
  }
  return { nodes, clients: true, events, cuts };
}

const upTo = (nodes: number): number[] => [...Array(nodes).keys()];

const cutOff = (side: readonly number[], nodes: number, since: number, until: number): Cut[] =>
  side.flatMap((one) =>
    upTo(nodes)
      .filter((other) => !side.includes(other))
      .flatMap((other) => [
        { from: one, to: other, since, until },
        { from: other, to: one, since, until },
      ]),
  );

/** Ends with a deadline on `node`, and cites that and the last request. */
function missedBy(node: number, trace: Trace) {
  const deadline: TraceEvent = {
    at: trace.events.at(-1)!.at + 3000,
    node,
    kind: 'local',
    state: {},
    ledger: { deadline: true },
  };
  const violatedAt = trace.events.length;
  const request = trace.events.findLastIndex(({ ledger }) => ledger?.request);
  return { trace: { ...trace, events: [...trace.events, deadline] }, violatedAt, causes: [request, violatedAt] };
}

/** About 1,000 events on a grid of 5 by 5. Node 17 is cut off while node 3 broadcasts the last value. */
export const missedOnGrid = missedBy(17, {
  ...flood({
    nodes: 25,
    neighbours: (node) =>
      upTo(25).filter((to) => Math.hypot((to % 5) - (node % 5), Math.floor(to / 5) - Math.floor(node / 5)) === 1),
    origins: [...upTo(16).map((n) => (n * 7) % 25), 3],
    cuts: cutOff([17], 25, 2400, 2600),
  }),
  scene: 'One of 25 nodes is cut off during a broadcast',
});

/** Node 2 tells all others at once, while the cluster is split in two. */
export const missedAcrossSplit = missedBy(
  20,
  flood({
    nodes: 25,
    neighbours: (node) => (node === 2 ? upTo(25).filter((to) => to !== 2) : []),
    origins: [2, 2],
    cuts: cutOff(upTo(12), 25, 100, 300),
  }),
);

const groups = [
  { name: 'controller', nodes: [0] },
  { name: 'shardA', nodes: [1, 2, 3] },
  { name: 'shardB', nodes: [4, 5, 6] },
  { name: 'shardC', nodes: [7, 8, 9] },
];

/** A controller tells each shard's first node, which tells its peers. Node 3 is cut off, and most clocks are wrong. */
export const missedInShard = (shards: number) => {
  const nodes = 1 + 3 * shards;
  return missedBy(3, {
    ...flood({
      nodes,
      neighbours: (node) => (node === 0 ? [1, 4, 7].slice(0, shards) : node % 3 === 1 ? [node + 1, node + 2] : []),
      origins: [0, 0],
      cuts: cutOff([3], nodes, 100, 300),
    }),
    groups: groups.slice(0, shards + 1),
    clocks: upTo(nodes).map((node) => ({ offsetMs: node * 240_000, rate: [1, 1.08, 0.95][node % 3]! })),
  });
};
