/** Which events only repeat what came before them, so that a reader need not see each one. */
import { counted } from '../../../contract/text/counted.ts';
import type { Trace, TraceEvent } from '../../../contract/trace.ts';
import type { Kata } from './kata.ts';
import { namesOf } from './names.ts';
import { isRequest } from './payments/calls.ts';

export interface Idleness {
  /** Whether an event changes nothing, given the one before it on its lane. */
  isIdle: (event: TraceEvent, earlier: TraceEvent) => boolean;
  /** A shorter run is quicker to read than to open. */
  leastFolded: number;
  /** What a run of them is called. */
  inWords: (run: readonly TraceEvent[], trace: Trace) => string;
}

export const idleness: Readonly<Record<Kata, Idleness>> = {
  election: {
    isIdle: isOnlyHeartbeat,
    leastFolded: 4,
    inWords(run, trace) {
      const senders = run.flatMap(({ message }) => (message?.type === 'AppendEntries' ? [message.from] : []));
      if (senders.length === 0) return counted(run.length, 'timer');
      const [leader] = senders;
      const whose = senders.every((one) => one === leader) ? ` of ${namesOf(trace).inText(leader!)}` : '';
      const answers = run.filter(({ message }) => message?.type === 'AppendEntriesReply').length;
      return `${counted(senders.length, answers >= senders.length ? 'answered heartbeat' : 'heartbeat')}${whose}`;
    },
  },
  payments: {
    isIdle: isSameCall,
    leastFolded: 8,
    inWords: (run, { lanes }) =>
      counted(run.filter(({ node }) => !isRequest(lanes?.[node])).length, 'more call of the same kind', 'more calls of the same kind'), // prettier-ignore
  },
  clocks: {
    // A process that only counts; where it counts wrong, each event may be the one to look at.
    isIdle: ({ kind, ledger }, earlier) => kind === 'local' && earlier.kind === 'local' && ledger === undefined,
    leastFolded: 12,
    inWords: (run) => counted(run.length, 'local event'),
  },
  generic: { isIdle: () => false, leastFolded: Infinity, inWords: () => '' },
  source: { isIdle: () => false, leastFolded: Infinity, inWords: () => '' },
};

/** A heartbeat, its answer, or a timer, after which the node stands as before. */
function isOnlyHeartbeat({ kind, message, sent = [], state }: TraceEvent, earlier: TraceEvent): boolean {
  const beats = kind === 'timer' || (kind === 'receive' && isHeartbeat(message?.type));
  return beats && sent.every(({ type }) => isHeartbeat(type)) && sameState(state, earlier.state);
}

const isHeartbeat = (type: string | undefined): boolean => type === 'AppendEntries' || type === 'AppendEntriesReply';

/** The call or the answer of just before once more, as of a handler that polls. Charges are money, and never fold. */
function isSameCall(event: TraceEvent, earlier: TraceEvent): boolean {
  const [type, asked] = [event.message?.type, event.sent?.[0]?.type];
  if (type === 'create' || asked === 'create' || event.kind !== earlier.kind) return false;
  return type === earlier.message?.type && asked === earlier.sent?.[0]?.type && sameState(event.state, earlier.state);
}

function sameState(one: TraceEvent['state'], other: TraceEvent['state']): boolean {
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => same(one[name], other[name]));
}

/** Submissions may report arrays and objects, too. */
const same = (one: unknown, other: unknown): boolean =>
  one === other || (typeof one === 'object' && JSON.stringify(one) === JSON.stringify(other));
