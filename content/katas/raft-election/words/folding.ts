/** Folds heartbeats that change nothing. */
import { counted } from '#contract/text/counted.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Folding } from '#content/words/kata-words.ts';
import { sameState } from '#content/words/reading.ts';

export const heartbeatFolding: Folding = {
  isIdle: isOnlyHeartbeat,
  leastFolded: 4,
  inWords(run, { names }) {
    const senders = run.flatMap(({ message }) => (message?.type === 'AppendEntries' ? [message.from] : []));
    if (senders.length === 0) return counted(run.length, 'timer');
    const [leader] = senders;
    const whose = senders.every((one) => one === leader) ? ` of ${names.inText(leader!)}` : '';
    const answers = run.filter(({ message }) => message?.type === 'AppendEntriesReply').length;
    return `${counted(senders.length, answers >= senders.length ? 'answered heartbeat' : 'heartbeat')}${whose}`;
  },
};

/** A heartbeat, its answer or a timer that leaves the node's state unchanged. */
function isOnlyHeartbeat({ kind, message, sent = [], state }: TraceEvent, earlier: TraceEvent): boolean {
  const beats = kind === 'timer' || (kind === 'receive' && isHeartbeat(message?.type));
  return beats && sent.every(({ type }) => isHeartbeat(type)) && sameState(state, earlier.state);
}

const isHeartbeat = (type: string | undefined): boolean => type === 'AppendEntries' || type === 'AppendEntriesReply';
