/** All that happened in one execution, and its trace. */
import type { Recording } from '#content/families/cluster/world/recording.ts';
import { recordedTrace } from '#content/families/cluster/world/trace.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Message, Persistent } from '../api.d.ts';
import type { Caller } from './caller.ts';
import type { Harm } from './harms.ts';
import { copied, replication } from './protocol.ts';
import type { LogSchedule } from './schedule.ts';
import type { Memory } from './turn.ts';

export interface Execution extends Recording<Message, Persistent, Memory>, Pick<Caller, 'taken' | 'probe'> {
  schedule: LogSchedule;
  harm: Harm | null;
}

export function traceOf(execution: Execution): Trace {
  const { schedule, harm } = execution;
  return recordedTrace(replication, schedule, execution, ({ event, after, disk, call }) => ({
    state: { ...after, log: copied(after.log) },
    ledger: {
      disk: { currentTerm: disk.currentTerm, log: copied(disk.log) },
      ...(call && { call: call.method }),
      ...(call && call.method !== 'tick' && { given: call.given[0]! }),
      ...(harm?.lost.event === event && { lost: { index: harm.index, ...harm.entry } }),
    },
  }));
}
