/** All that happened in one execution, and its trace. */
import type { Recording } from '#content/families/cluster/world/recording.ts';
import { clusterTrace } from '#content/families/cluster/world/trace.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Message, Persistent } from '../api.d.ts';
import type { Caller } from './caller.ts';
import type { Harm } from './harms.ts';
import { copied, replication } from './protocol.ts';
import type { LogSchedule } from './schedule.ts';
import type { Memory, Turn } from './turn.ts';

export interface Execution extends Recording<Message, Persistent, Memory>, Pick<Caller, 'taken' | 'probe'> {
  schedule: LogSchedule;
  harm: Harm | null;
}

export function traceOf(execution: Execution): Trace {
  const { schedule, turns, fates, crash } = execution;
  const steps = turns.concat(crash?.turn ?? []).map((turn) => {
    const { at, node, kind, received, sent, after, printed } = turn;
    const state = { ...after, log: copied(after.log) };
    return {
      at,
      node,
      kind,
      received,
      sent,
      state,
      ledger: ledgerOf(turn, execution),
      ...(printed && { console: printed }),
    };
  });
  return clusterTrace(replication, { ...schedule.world, fates }, steps);
}

/** If the fields are `malformed` or the event is `unfinished`, its state is still the one from before. */
function ledgerOf(turn: Turn, { schedule, harm, crash }: Execution): TraceEvent['ledger'] {
  const { disk, call, malformed } = turn;
  return {
    disk: { currentTerm: disk.currentTerm, log: copied(disk.log) },
    ...(call && { call: call.method }),
    ...(call && call.method !== 'tick' && { given: call.given[0]! }),
    ...(schedule.standIns.includes(turn.node) && { standIn: true }),
    ...(harm?.lost === turn && { lost: { index: harm.index, ...harm.entry } }),
    ...(malformed !== null && { malformed: true }),
    ...(crash?.turn === turn && { unfinished: true }),
  };
}
