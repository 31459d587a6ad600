/** Plays a schedule and records what each node reported next to what it should have reported. */
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { createReplica, type State } from '../world/replica.ts';
import type { Schedule } from './schedules.ts';

type Message = TraceMessage & { body: number[] };

export interface Observed extends Trace {
  /** `ledger` is the correct state, present only if `state` differs from it. */
  events: (TraceEvent & { state: State; ledger?: State; message?: Message })[];
}

export const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
export const same = (a: readonly number[], b: readonly number[]): boolean =>
  a.every((count, node) => count === b[node]);

export function play({ nodes, steps }: Schedule, subject: Subject, log: Log): Observed {
  const replicas = Array.from({ length: nodes }, (_, id) => createReplica(subject, id, nodes));
  const expected = replicas.map(() => replicas.map(() => 0));
  const messages = new Map<number, Message>();
  const events: Observed['events'] = [];

  function record(kind: TraceEvent['kind'], node: number, message?: Message): void {
    const state = replicas[node]!.read();
    const ledger = { counts: expected[node]!, value: sum(expected[node]!) };
    const wrong = state.value !== ledger.value || !same(state.counts, ledger.counts);
    // Counts the event and feeds the trace hash.
    log.event(node, state.value);
    events.push({ at: events.length, node, kind, state, ...(message && { message }), ...(wrong && { ledger }) });
  }

  for (const step of steps) {
    switch (step.kind) {
      case 'increment': {
        const { node, amount } = step;
        replicas[node]!.increment(amount);
        expected[node] = expected[node]!.map((count, id) => (id === node ? count + amount : count));
        record('local', node);
        break;
      }
      case 'send': {
        const { id, from, to } = step;
        messages.set(id, { id, from, to, body: expected[from]! });
        record('send', from, messages.get(id));
        break;
      }
      case 'deliver': {
        const message = messages.get(step.id);
        // Shrinking may have removed the send.
        if (!message) break;
        const { to, body } = message;
        replicas[to]!.merge(body);
        expected[to] = expected[to]!.map((count, id) => Math.max(count, body[id]!));
        log.reached('Messages delivered');
        record('receive', to, message);
        break;
      }
    }
  }
  return { nodes, events };
}
