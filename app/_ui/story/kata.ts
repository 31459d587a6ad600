/** Which of the katas' languages a trace speaks. Only nodes of an election have ids of their own. */
import type { Trace, TraceEvent } from '../../../contract/trace.ts';

export type Kata = 'clocks' | 'election' | 'payments' | 'source' | 'generic';

const raftTypes: ReadonlySet<string | undefined> = new Set(['RequestVote', 'RequestVoteReply', 'AppendEntries', 'AppendEntriesReply']); // prettier-ignore

/** Asked for again and again, and for some traces found only by looking at every event. */
const katas = new WeakMap<Trace, Kata>();

export function kataOf(trace: Trace): Kata {
  const known = katas.get(trace);
  if (known) return known;
  const kata = lookedUp(trace);
  katas.set(trace, kata);
  return kata;
}

function lookedUp(trace: Trace): Kata {
  if (trace.lanes) return 'payments';
  if (isOfSource(trace)) return 'source';
  if (trace.ids || trace.events.some(isOfElection)) return 'election';
  return isOfClocks(trace) ? 'clocks' : 'generic';
}

/** If the judge could not read a single clock, the states are empty or say why. */
const isOfClocks = ({ events }: Trace): boolean =>
  events.some(({ state }) => 'lamport' in state || 'vector' in state || 'unreadable' in state) ||
  events.every(({ state }) => Object.keys(state).length === 0);

/** Whether the trace is one of an election: its nodes have terms. */
export const isElection = (trace: Trace): boolean => kataOf(trace) === 'election';

/** A node whose state cannot be read still has a disk, or sends what only elections send. */
const isOfElection = ({ state, ledger, message, sent }: TraceEvent): boolean =>
  'currentTerm' in state || (ledger !== undefined && 'disk' in ledger) || raftTypes.has(message?.type) || (sent ?? []).some(({ type }) => raftTypes.has(type)); // prettier-ignore

/** A rule about the source, and not about what it does, is shown as one event in which nothing happens. */
function isOfSource({ events }: Trace): boolean {
  const [event] = events;
  return events.length === 1 && event?.kind === 'local' && ('lines' in event.state || 'schema' in event.state);
}
