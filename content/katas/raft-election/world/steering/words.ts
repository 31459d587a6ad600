/** What a game calls an election's messages and events. */
import type { GameWords, Ids, Label } from '#content/families/cluster/world/steering/words.ts';
import type { Stroke } from '#contract/game/steering.ts';
import { isIdle, isVote, type Memory, type NodeEvent, type NodeState, type Sent, wins } from '../history.ts';
import type { MessageType, RaftDisk, RaftMessage } from '../protocol.ts';

/** Wins are stored in these names. */
const nouns: Record<MessageType, string> = {
  RequestVote: 'request',
  RequestVoteReply: 'answer',
  AppendEntries: 'heartbeat',
  AppendEntriesReply: 'reply',
};

const strokes: Record<Memory['role'], Stroke> = { Follower: 'plain', Candidate: 'pending', Leader: 'settled' };

const nameOf = (sent: Sent): string =>
  ({
    RequestVote: 'Vote request',
    RequestVoteReply: isVote(sent) ? 'Vote' : 'Refusal',
    AppendEntries: 'Heartbeat',
    AppendEntriesReply: 'Heartbeat reply',
  })[sent.message.type];

export const words: GameWords<RaftMessage, RaftDisk, NodeState> = {
  inMove: ({ from, to, message }) => `${nouns[message.type]} ${from}>${to} t${message.term}`,
  nameOf,
  contentOf: ({ term }) => `term ${term}`,
  answerIn: ({ type, granted }) => (type.endsWith('Reply') ? (granted ? 'yes' : 'no') : undefined),
  strokeOf: ({ memory }) => (memory ? strokes[memory.role] : 'down'),
  labelOf,
  orderOf: (_, id) => `Fire node ${id}’s timer`,
};

const standing = ({ role, term }: Memory): string =>
  role === 'Leader' ? `leader of term ${term}` : `${role.toLowerCase()}, term ${term}`;

function labelOf(event: NodeEvent, ids: Ids): Label {
  const was = event.before.memory;
  const is = event.after.memory!;
  if (event.kind === 'start') return { title: 'starts', detail: standing(is) };
  if (event.kind === 'restart')
    return { title: 'restarts', detail: `term ${is.term}, ${is.vote === -1 ? 'no vote' : `voted for ${is.vote}`}` };
  if (event.kind === 'timer') {
    const beats = !wins(event) && event.sent[0]?.message.type === 'AppendEntries';
    const effect = beats ? 'sends heartbeats' : standing(is);
    return { title: 'timer fires', detail: isIdle(event) ? 'sends nothing' : effect };
  }
  const title = reactionOf(event, ids);
  if (was?.term === is.term && was.vote !== -1 && is.vote === -1) return { title, detail: 'forgets its vote' };
  const hasChanged = was?.role !== is.role || was.term !== is.term;
  return { title, ...(hasChanged && { detail: standing(is) }) };
}

function reactionOf({ received, sent, before, after }: NodeEvent, ids: Ids): string {
  const { from, message } = received!;
  const answer = sent.find((one) => one.message.type === `${message.type}Reply`)?.message;
  switch (message.type) {
    case 'RequestVote':
    case 'AppendEntries': {
      const agrees = message.type === 'RequestVote' ? 'votes for' : 'follows';
      return `${answer ? (answer.granted ? agrees : 'refuses') : 'ignores'} node ${ids[from]}`;
    }
    case 'RequestVoteReply':
      if (!message.granted) return 'is refused';
      if (message.term !== before.memory?.term) return `a vote of term ${message.term}`;
      if (before.memory.role !== 'Candidate') return 'a late vote';
      return before.voters.includes(from) ? 'the same vote again' : `${after.voters.length} of ${ids.length} votes`;
    case 'AppendEntriesReply':
      return message.granted ? `hears node ${ids[from]}` : 'is refused';
  }
}
