/** A happening in words: beside its mark, and in the list of moves. */
import type { Mark, Stroke } from '#contract/game/steering.ts';
import { type Happening, isIdle, isVote, type Memory, type NodeEvent, type Sent, wins } from '../history.ts';

type Ids = readonly number[];
type Words = Pick<Mark, 'title' | 'detail'>;

const strokes: Record<Memory['role'], Stroke> = { Follower: 'plain', Candidate: 'pending', Leader: 'settled' };

export const nameOf = (sent: Sent): string =>
  ({
    RequestVote: 'Vote request',
    RequestVoteReply: isVote(sent) ? 'Vote' : 'Refusal',
    AppendEntries: 'Heartbeat',
    AppendEntriesReply: 'Heartbeat reply',
  })[sent.message.type];

export const linkOf = ({ from, to }: Sent, ids: Ids): string => `${ids[from]} → ${ids[to]}`;

const named = (sent: Sent, ids: Ids): string => `${nameOf(sent).toLowerCase()} ${linkOf(sent, ids)}`;

export function markOf(happening: Happening, ids: Ids): Mark {
  const { move } = happening;
  if ('message' in happening) {
    if (happening.kind === 'drop') return { move, lane: null, sign: 'drop', title: move === 0 ? 'lost' : 'dropped' };
    return { move, lane: null, sign: 'copy', title: 'duplicated', detail: named(happening.message, ids) };
  }
  const { kind, node, after } = happening;
  const sign = kind === 'crash' || kind === 'restart' ? kind : 'event';
  const stroke = after.memory ? strokes[after.memory.role] : 'down';
  return { move, lane: node, sign, ...wordsOf(happening, ids), stroke };
}

export function toldOf(happening: Happening, ids: Ids): string {
  if ('message' in happening)
    return `${happening.kind === 'copy' ? 'Duplicate' : 'Drop'} ${named(happening.message, ids)}`;
  const { kind, node, received } = happening;
  const { title, detail } = wordsOf(happening, ids);
  if (received) return `Deliver ${named(received, ids)}: ${title}${detail ? `; ${detail}` : ''}`;
  if (kind === 'crash') return `Crash node ${ids[node]}`;
  return `${kind === 'timer' ? `Fire node ${ids[node]}’s timer` : `Restart node ${ids[node]}`}: ${detail ?? title}`;
}

const standing = ({ role, term }: Memory): string =>
  role === 'Leader' ? `leader of term ${term}` : `${role.toLowerCase()}, term ${term}`;

function wordsOf(event: NodeEvent, ids: Ids): Words {
  if (event.cut) return { title: event.cut === 'threw' ? 'fails' : 'saves half a change' };
  const [was, is] = [event.before.memory, event.after.memory!];
  switch (event.kind) {
    case 'crash':
      return { title: 'crashes', detail: 'memory lost' };
    case 'pause':
    case 'resume':
      return { title: `${event.kind}s` };
    case 'start':
      return { title: 'starts', detail: standing(is) };
    case 'restart':
      return { title: 'restarts', detail: `term ${is.term}, ${is.vote === -1 ? 'no vote' : `voted for ${is.vote}`}` };
    case 'local':
    case 'timer': {
      const beats = !wins(event) && event.sent[0]?.message.type === 'AppendEntries';
      const effect = beats ? 'sends heartbeats' : standing(is);
      return { title: 'timer fires', detail: isIdle(event) ? 'nothing changes' : effect };
    }
    case 'receive': {
      if (was?.term === is.term && was.vote !== -1 && is.vote === -1)
        return { title: reactionOf(event, ids), detail: 'forgets its vote' };
      const hasChanged = was?.role !== is.role || was.term !== is.term;
      return { title: reactionOf(event, ids), ...(hasChanged && { detail: standing(is) }) };
    }
  }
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
