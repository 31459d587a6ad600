/** The worked analysis's story as an execution, for the map. We wrote it from that story: no program played it. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

const primary = 0;
const replicas = [1, 2, 3];

const update = (to: number) => ({ id: to, from: primary, to, arrives: [] });
const askForCopy = (from: number) => ({ id: 10 + from, from, to: primary });

/** The replicas lose the primary, all ask it for a full copy at once, and it restarts. */
const events: Omit<TraceEvent, 'at' | 'state'>[] = [
  ...replicas.map((replica) => ({ node: primary, kind: 'local' as const, sent: [update(replica)] })),
  ...replicas.map((replica) => ({ node: replica, kind: 'timer' as const, sent: [askForCopy(replica)] })),
  ...replicas.map((replica) => ({ node: primary, kind: 'receive' as const, message: askForCopy(replica) })),
  { node: primary, kind: 'crash' },
  { node: primary, kind: 'restart' },
];

export const workedTrace: Trace = {
  nodes: 1 + replicas.length,
  events: events.map((event, at) => ({ ...event, at, state: {} })),
};
