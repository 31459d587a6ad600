/** Node 1 votes for node 0, forgets it in a crash, and votes for node 2: both lead term 1. */
import { messageWith } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

type Kind = TraceEvent['kind'];
type Rest = Partial<TraceEvent>;
type Vote = number | null;
interface Held {
  term: number;
  vote: Vote;
  /** The vote on disk, if it differs. */
  saved?: Vote;
}

const message = (id: number, from: number, to: number, type: string, body: object) =>
  messageWith(id, from, to, type, { term: 1, ...body });
const asks = (id: number, from: number, to: number) => message(id, from, to, 'RequestVote', { candidateId: from });
const answers = (id: number, from: number, to: number, voteGranted: boolean) =>
  message(id, from, to, 'RequestVoteReply', { voteGranted });
const beats = (id: number, from: number, to: number) => message(id, from, to, 'AppendEntries', { leaderId: from });

function event(at: number, node: number, kind: Kind, state: string, held: Held, rest: Rest = {}): TraceEvent {
  const { term: currentTerm, vote, saved = vote } = held;
  const ledger = { disk: { currentTerm, votedFor: saved } };
  return { at, node, kind, state: { currentTerm, votedFor: vote, state }, ledger, ...rest };
}

const fresh: Held = { term: 0, vote: null };
const none: Held = { term: 1, vote: null };
const unsavedVote = (vote: number): Held => ({ term: 1, vote, saved: null });
const self = (vote: number): Held => ({ term: 1, vote });

const fromZero = [asks(1, 0, 1), asks(2, 0, 2)] as const;
const fromTwo = [asks(3, 2, 0), asks(4, 2, 1)] as const;
const granted = [answers(5, 1, 0, true), answers(6, 1, 2, true)] as const;
const refused = [answers(7, 2, 0, false), answers(8, 0, 2, false)] as const;

export const twoLeaders: Trace = {
  nodes: 3,
  events: [
    event(0, 0, 'start', 'Follower', fresh),
    event(0, 1, 'start', 'Follower', fresh),
    event(0, 2, 'start', 'Follower', fresh),
    event(162, 0, 'timer', 'Candidate', self(0), { sent: [...fromZero] }),
    event(167, 2, 'timer', 'Candidate', self(2), { sent: [...fromTwo] }),
    event(168, 1, 'receive', 'Follower', unsavedVote(0), { message: fromZero[0], sent: [granted[0]] }),
    event(171, 2, 'receive', 'Candidate', self(2), { message: fromZero[1], sent: [refused[0]] }),
    event(172, 1, 'crash', 'Follower', unsavedVote(0)),
    event(173, 0, 'receive', 'Leader', self(0), { message: granted[0], sent: [beats(9, 0, 1), beats(10, 0, 2)] }),
    event(175, 0, 'receive', 'Leader', self(0), { message: fromTwo[0], sent: [refused[1]] }),
    event(181, 1, 'restart', 'Follower', none),
    event(183, 0, 'receive', 'Leader', self(0), { message: refused[0] }),
    event(186, 1, 'receive', 'Follower', unsavedVote(2), { message: fromTwo[1], sent: [granted[1]] }),
    event(191, 2, 'receive', 'Leader', self(2), { message: granted[1], sent: [beats(11, 2, 0), beats(12, 2, 1)] }),
  ],
};

export const twoLeadersCited = { violatedAt: 13, causes: [5, 7, 8, 12, 13], rule: 'single-leader-per-term' };
