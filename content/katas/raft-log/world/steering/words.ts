/** What a game calls the replicas' messages and events. */
import type { NodeEvent } from '#content/families/cluster/world/steering/history.ts';
import type { GameWords } from '#content/families/cluster/world/steering/words.ts';
import { inLine } from '#content/words/reading.ts';
import type { Entry, Message, Persistent } from '../../api.d.ts';
import { sharedLength } from '../logs.ts';
import type { Memory } from '../turn.ts';

type Event = NodeEvent<Message, Persistent, Memory | null>;

export const statusOf = ({ state, currentTerm }: Memory): string => `${state.toLowerCase()}, term ${currentTerm}`;

const listed = (entries: readonly Entry[]): string =>
  entries.length > 2 ? `${entries.length} entries` : entries.map(({ command }) => `“${inLine(command, 6)}”`).join(' ');

export const words: GameWords<Message, Persistent, Memory | null> = {
  // Wins are stored in these names.
  inMove: ({ from, to, message }) =>
    message.type === 'AppendEntries'
      ? `request ${from}>${to} t${message.term} i${message.prevLogIndex}+${message.entries.length} c${message.leaderCommit}`
      : `${message.success ? 'success' : 'refusal'} ${from}>${to} t${message.term} i${message.index}`,
  nameOf({ message }) {
    if (message.type === 'AppendEntriesReply') return message.success ? 'Success' : 'Refusal';
    return message.entries.length === 0 ? 'Heartbeat' : `Request with ${listed(message.entries)}`;
  },
  contentOf: (message) =>
    message.type === 'AppendEntries'
      ? `term ${message.term}, after index ${message.prevLogIndex}, commit ${message.leaderCommit}`
      : `term ${message.term}, index ${message.index}`,
  answerIn: (message) => ('success' in message ? (message.success ? 'yes' : 'no') : undefined),
  strokeOf: (memory) => (memory ? (memory.state === 'Leader' ? 'settled' : 'plain') : 'down'),
  labelOf: (event, ids) => ({ title: titleOf(event, ids), detail: effectOf(event) }),
  orderOf: ({ call }, id) =>
    `${{ tick: 'Tick', propose: 'Propose to', lead: 'Elect' }[call!.method] ?? 'Ask'} node ${id}`,
};

function titleOf({ kind, call, received, sent }: Event, ids: readonly number[]): string {
  if (call?.method === 'tick') return sent.length > 0 ? 'sends requests' : 'sends nothing';
  if (call) return { follow: 'votes', lead: 'is elected' }[call.method] ?? 'gets a command';
  if (!received) return `${kind}s`;
  if ('success' in received.message)
    return received.message.success ? `hears node ${ids[received.from]}` : 'is refused';
  const reply = sent.map(({ message }) => message).find((message) => 'success' in message);
  return reply ? (reply.success ? 'accepts' : 'refuses') : 'does not reply';
}

/** A label has room for only the gravest change. The logs show the rest. */
function effectOf({ before, after }: Event): string | undefined {
  if (!before || !after) return statusOf(after!);
  const kept = sharedLength(before.log, after.log);
  const committed = after.log.slice(before.commitIndex, after.commitIndex);
  if (kept < before.log.length) return `deletes ${listed(before.log.slice(kept))}`;
  if (committed.length > 0) return `commits ${listed(committed)}`;
  if (kept < after.log.length) return `appends ${listed(after.log.slice(kept))}`;
  return statusOf(before) === statusOf(after) ? undefined : statusOf(after);
}
