/** What Run needs. Browsers download it, so it knows no rule and computes no correct answer. */
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { defineWorld } from '#grader/kit/world/world.ts';
import { createReplica } from './replica.ts';

export default defineWorld({
  exports: { Counter: 'class' },

  // The prompt's worked example: one message arrives twice.
  visible(subject) {
    const replicas = [createReplica(subject, 0, 2), createReplica(subject, 1, 2)] as const;
    const events: TraceEvent[] = [];
    const record = (kind: TraceEvent['kind'], node: 0 | 1, message?: TraceMessage) =>
      events.push({ at: events.length, node, kind, state: replicas[node].read(), ...(message && { message }) });

    const message = { id: 0, from: 0, to: 1, body: [2, 0] };
    replicas[0].increment(2);
    record('local', 0);
    record('send', 0, message);
    replicas[1].increment(3);
    record('local', 1);
    for (const copy of [message, message]) {
      replicas[1].merge(copy.body);
      record('receive', 1, copy);
    }
    // `complaints` can list results of the wrong shape.
    return { kind: 'ran', trace: { nodes: 2, events }, complaints: [] };
  },
});
