/** An election as a trace: one event for each of its history's, so that a finding's indices hold for both. */
import type { Trace, TraceEvent } from '../../../../contract/trace.ts';
import type { Election } from './play.ts';
import { letterOf } from './schedule.ts';

export function traceOf({ events, schedule, on }: Election): Trace {
  const service = schedule.starts.length;
  const lanes = [...schedule.starts.map((_, node) => `Node ${letterOf(node)}`), on.words.service, 'Resource'];
  const drawn = events.map((event): TraceEvent => {
    const node = 'life' in event ? event.life.client : event.kind === 'aside' ? service + 1 : service;
    return { at: event.at, node, kind: 'local', state: { event: event.kind } };
  });
  return { nodes: lanes.length, lanes, events: drawn };
}
