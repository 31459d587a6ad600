/** Sorts an execution's turns for the rules, and works out what each node knew when it committed. */
import { isStart } from '#grader/sim/world/schedule.ts';
import type { Message } from '../../api.d.ts';
import type { Execution } from '../../world/execution.ts';
import { sharedLength } from '../../world/logs.ts';
import { emptyDisk, type Sent, type Turn } from '../../world/turn.ts';

export type Request = Extract<Message, { type: 'AppendEntries' }>;
type Reply = Sent & { message: Extract<Message, { type: 'AppendEntriesReply' }> };

/** A request, with the first reply to it. */
export interface AnsweredRequest {
  turn: Turn;
  request: Request;
  reply: Reply;
}

/** A turn that raised `commitIndex` beyond what leaders had vouched for. Only a leader may do that. */
export interface Commit {
  turn: Turn;
  /** The last entry that the node knew to be a leader's too, and the highest `leaderCommit` that it had heard. */
  matched: number;
  heard: number;
  /** By node: how far a leader knew each disk to hold its log. */
  stored: number[];
}

export interface Books extends Execution {
  /** The submission's turns whose state is readable. */
  own: Turn[];
  answers: AnsweredRequest[];
  commits: Commit[];
  /** Whether too many messages were in flight. */
  hasFlooded: boolean;
}

export const isReply = (sent: Sent): sent is Reply => sent.message.type === 'AppendEntriesReply';

export function booksOf(execution: Execution, hasFlooded: boolean): Books {
  const { turns, schedule } = execution;
  const own = turns.filter(({ node, malformed }) => malformed === null && !schedule.standIns.includes(node));
  const books: Books = { ...execution, own, answers: [], commits: [], hasFlooded };
  const { ids } = schedule.world;
  const known = ids.map(() => ({ matched: 0, heard: 0, vouched: 0, stored: ids.map(() => 0) }));
  for (const turn of own) {
    const { node, received, before, after } = turn;
    const knows = known[node]!;
    if (isStart(turn.kind)) knows.heard = knows.vouched = 0;
    if (isStart(turn.kind) || after.currentTerm !== before.currentTerm) {
      knows.matched = 0;
      knows.stored.fill(0);
    }
    const message = received?.message;
    if (message?.type === 'AppendEntries') {
      const reply = turn.sent.find(isReply);
      if (reply) books.answers.push({ turn, request: message, reply });
      knows.heard = Math.max(knows.heard, message.leaderCommit);
      if (reply?.message.success)
        knows.matched = Math.max(knows.matched, message.prevLogIndex + message.entries.length);
      // An entry of this term can only have come from this leader.
      if (after.log.at(-1)?.term === message.term && message.term === after.currentTerm)
        knows.matched = after.log.length;
      knows.vouched = Math.max(knows.vouched, Math.min(knows.heard, knows.matched));
    } else if (received && message?.success && message.term === after.currentTerm)
      knows.stored[received.from] = Math.max(knows.stored[received.from]!, message.index);
    if (isStart(turn.kind) || after.commitIndex <= Math.max(before.commitIndex, knows.vouched)) continue;
    books.commits.push({
      turn,
      matched: knows.matched,
      heard: knows.heard,
      stored: knows.stored.with(node, savedBy(turn)),
    });
  }
  return books;
}

/** How much of its log a leader had saved when it told its peers of a commit, or else after the turn. */
function savedBy(turn: Turn): number {
  const { commitIndex, log } = turn.after;
  const told = turn.sent.find(({ message }) => message.type === 'AppendEntries' && message.leaderCommit >= commitIndex);
  return sharedLength(((told ?? turn).disk ?? emptyDisk).log, log);
}
