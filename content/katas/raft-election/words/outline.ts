/** A pass's sample as the pane draws it. The viewer still steps through all of it. */
import { bringsBack, takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { previousOnLane } from '#content/words/on-lane.ts';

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
