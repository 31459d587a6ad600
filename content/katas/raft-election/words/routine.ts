/** Keeps an election's routine out of the reader's way: folded in a story, and left out of a pass's sample. */
import type { Folding } from '#content/words/kata-words.ts';
import { previousOnLane } from '#content/words/lanes.ts';
import { sameState } from '#content/words/reading.ts';
import { counted } from '#contract/text/counted.ts';
import { bringsBack, takesDown } from '#contract/verdict/faults.ts';
import type { TraceEvent, Trace, TraceMessage } from '#contract/verdict/trace.ts';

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

/**
 * Keeps only the events that changed a node, the messages that caused them, and their replies. Routine heartbeats and
 * lost votes would leave no room for the labels that tell the story.
 */
export function outlineOf(trace: Trace): Trace {
  const previous = previousOnLane(trace);
  const received = new Set(trace.events.map(({ message }) => message?.id));
  const votesInVain = ({ sent }: TraceEvent) =>
    sent?.some(({ id, type }) => type === 'RequestVoteReply' && !received.has(id));
  const changed = trace.events.filter(
    (event, index) => changes(event, trace.events[previous[index]!]) && !votesInVain(event),
  );
  // Without its reply, a node would be described as one that gave no answer.
  const replies = changed.flatMap(({ sent = [] }) => sent.filter(({ type }) => type?.endsWith('Reply')));
  const drawn = new Set([...changed.flatMap(({ message }) => message ?? []), ...replies].map(({ id }) => id));
  const isDrawn = ({ id }: TraceMessage): boolean => drawn.has(id);
  const events = trace.events
    .filter(
      (event) => changed.includes(event) || (event.message && isDrawn(event.message)) || event.sent?.some(isDrawn),
    )
    .map(({ sent, ...event }) => ({ ...event, ...(sent && { sent: sent.filter(isDrawn) }) }));
  return { ...trace, events };
}

function changes({ kind, state }: TraceEvent, before: TraceEvent | undefined): boolean {
  if (takesDown(kind) || bringsBack(kind)) return true;
  return (
    before !== undefined && ['state', 'currentTerm', 'votedFor'].some((field) => state[field] !== before.state[field])
  );
}
