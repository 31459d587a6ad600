import { finding } from '#grader/check/finding.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { type LogEnd, logEnd } from '../../world/node-state.ts';
import { grantsVote } from '../../world/protocol.ts';
import { asksAsCandidate } from '../../world/votes-cast.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import { lastOf } from './looking-back.ts';
import { aboutLogs, article, halfSaved, anySent, name, Name, upToDate, when, type Rule } from './rule.ts';

/** Two majorities of one term would share a voter who voted twice. */
export const oneVotePerTerm: Rule = {
  id: 'one-vote-per-term',
  title: 'A node votes for one candidate per term',
  headline: 'A node voted twice in one term',
  explanation:
    'Any two majorities share a voter. If no voter votes twice in a term, two candidates cannot both win it. A candidate’s vote for itself counts, and so does a vote cast before a crash.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['request-vote-sent', 'vote-reply-sent'],
  reached: (turn, before) => {
    const asked = askedForVote(turn)?.message;
    return asked?.term === before.term && before.vote !== -1 && before.vote !== asked.sender;
  },
  check(turn, books) {
    const { node } = turn;
    for (const flight of turn.sent) {
      const { message } = flight;
      const candidate =
        message.type === 'RequestVote' && asksAsCandidate(turn, message)
          ? node.id
          : message.type === 'RequestVoteReply' && message.granted
            ? (books.nodes[flight.to] as NodeBook).id
            : -1;
      if (candidate === -1) continue;
      const first = books.vote(message.term, node.index);
      if (first === undefined || first.candidate === candidate) continue;
      const once = whom(first.candidate, books.happened[first.event]);
      const again = whom(candidate, turn);
      const between = node.crash !== null && node.crash.event > first.event ? node.crash : null;
      const restart = between && lastOf(node, books.happened, ({ kind }) => isStart(kind));
      // A node that restarts in a later term is right to have dropped that vote.
      if (between && restart && restart.term <= message.term && restart.vote !== first.candidate)
        return finding`${Name(node)} voted for ${once} ${when(first)}, crashed ${when(between)}, and voted for ${again} ${when(turn, flight)}, both in term ${message.term}: after the restart it had forgotten its vote.`;
      const remembered =
        node.term === message.term
          ? ` Just before the second vote, its votedFor was ${node.vote === -1 ? 'null' : node.vote}.`
          : '';
      return finding`${Name(node)} voted for ${once} ${when(first)} and for ${again} ${when(turn, flight)}, both in term ${message.term}.${remembered}`;
    }
    return null;
  },
};

export const voteKeptWithinTerm: Rule = {
  id: 'vote-kept-within-term',
  title: 'A vote is forgotten only when the term increases',
  headline: 'A node’s vote changed within a term',
  explanation:
    'A node that forgets its vote, by stepping down or by restarting, is free to vote again in the same term. Two candidates can then both reach a majority.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (persistent state)',
  on: ['start', 'vote-changed'],
  reached: (turn, before) =>
    before.vote !== -1 && turn.term === before.term && (turn.kind === 'restart' || turn.kind === 'receive'),
  check(turn) {
    const { node } = turn;
    if (isStart(turn.kind)) {
      const kept = turn.disk?.vote ?? -1;
      if (turn.term !== (turn.disk?.term ?? 0) || turn.vote === kept) return halfSaved(turn, 'lost-vote');
      return finding`${Name(node)} started ${when(turn)} with ${said(turn.vote)} in term ${turn.term}, but its disk has ${said(kept)}.`;
    }
    if (turn.term !== node.term || node.vote === -1 || turn.vote === node.vote) return null;
    // `oneVotePerTerm` reports a second vote that was sent, not just noted.
    if (grantsVote(turn.sent)) return null;
    const prompted = turn.received ? `, on receiving ${article(turn.received.message.type)}` : '';
    return finding`${Name(node)} had voted for ${node.vote === node.id ? 'itself' : `node ${node.vote}`} in term ${node.term}, and ${when(turn, turn)}, still in that term, its votedFor became ${turn.vote === -1 ? 'null' : turn.vote}${prompted}.`;
  },
};

export const savedVoteIsOfSavedTerm: Rule = {
  id: 'saved-vote-is-of-saved-term',
  title: 'The saved vote belongs to the saved term',
  headline: 'The disk held the wrong vote',
  explanation:
    'A restarted node believes its disk. If the disk pairs a term with another term’s vote, the node refuses candidates that it should vote for, and elections stall.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (votedFor: candidate that received vote in current term)',
  on: [...anySent, 'term-changed', 'start'],
  reached: ({ disk }, { disk: old }) => disk !== null && old !== null && old.vote !== -1 && disk.term > old.term,
  check(turn, books) {
    const { node, disk, term } = turn;
    if (node.tear !== null) return halfSaved(turn, 'stray-vote');
    if (disk === null || disk.term !== term || disk.vote === -1 || disk.vote === turn.vote) return null;
    // After two votes in a term, no saved vote is right. Another rule has reported the second.
    if (books.vote(term, node.index)?.candidate === disk.vote || books.twice(term, node.index)) return null;
    const voted = books.nodes.find(({ id }) => id === disk.vote);
    const but = (voted === node ? turn.election : voted && voteFor(turn, voted.index))
      ? `But its votedFor was ${turn.vote === -1 ? 'null' : turn.vote}.`
      : 'It had not cast that vote in that term.';
    return finding`${Name(node)}’s disk said ${when(turn, disk)} that it had voted for ${disk.vote === node.id ? 'itself' : `node ${disk.vote}`} in term ${term}. ${but}`;
  },
};

export const voteNeedsUpToDateLog: Rule = {
  id: 'vote-needs-up-to-date-log',
  title: 'No vote for a candidate whose log is behind',
  headline: 'A node voted for a candidate whose log was behind',
  explanation:
    'In full Raft, a leader makes every log match its own. A leader whose log is behind would overwrite entries that a majority has already stored.',
  source: 'Ongaro & Ousterhout 2014, §5.4.1',
  on: ['request-vote-received'],
  reached: (turn, before) => freeVoteAsked(turn, before) === 'behind',
  check(turn, books) {
    const asked = askedForVote(turn);
    if (asked === null || !voteFor(turn, asked.from)) return null;
    if (upToDate(turn.node, asked.message)) return null;
    const candidate = books.nodes[asked.from] as NodeBook;
    return finding`${Name(turn.node)}, whose log ${logEnd(turn.node)}, voted ${when(turn, voteFor(turn, asked.from))} for ${name(candidate)}, whose log ${logEnd(asked.message)}: that log is behind. ${comparison(turn.node, asked.message)}`;
  },
};

export const voteGrantedWhenFree: Rule = {
  id: 'vote-granted-when-free',
  title: 'A node that has not voted for another grants its vote to an up-to-date candidate',
  headline: 'A node refused a vote that it should have granted',
  explanation:
    'Every needless refusal can cost the cluster an election. If equal logs are refused, nobody ever wins; and a candidate may ask again because the first reply was lost.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (RequestVote receiver, 2)',
  on: ['request-vote-received'],
  reached: (turn, before) => freeVoteAsked(turn, before) === 'up-to-date',
  check(turn, books) {
    const asked = askedForVote(turn);
    if (asked === null || asked.message.term < turn.node.term || voteFor(turn, asked.from)) return null;
    const refusal = replyTo(turn, asked.from);
    // Silence is no refusal: `everyRequestAnswered` reports it.
    if (refusal === undefined) return null;
    const candidate = books.nodes[asked.from] as NodeBook;
    const vote = books.vote(asked.message.term, turn.node.index);
    if (!upToDate(turn.node, asked.message)) return null;
    if (vote !== undefined && vote.candidate === candidate.id)
      return finding`${Name(turn.node)} had voted for ${name(candidate)} in term ${asked.message.term} ${when(vote)}; ${name(candidate)} asked again, and ${when(turn, refusal)} it was refused.`;
    if (vote !== undefined) return null;
    const refused = finding`${Name(turn.node)}, a ${turn.node.role.toLowerCase()} in term ${turn.node.term}, refused to vote for ${name(candidate)} in term ${asked.message.term} ${when(turn, refusal)}, though it had not voted in that term`;
    const why = sameLogs(turn.node, asked.message)
      ? ' and the candidate’s log is equal to its own, which counts as up to date.'
      : `. Its log ${logEnd(turn.node)} and the candidate’s ${logEnd(asked.message)}, so the candidate’s is more up to date. ${comparison(turn.node, asked.message)}`;
    if (turn.vote !== -1) return { ...refused, message: `${refused.message}. Yet its votedFor was ${turn.vote}.` };
    const found = { ...refused, message: refused.message + why };
    return turn.node.lastLogIndex + asked.message.lastLogIndex > 0 ? aboutLogs(found) : found;
  },
};

function askedForVote(turn: Turn) {
  const { received } = turn;
  return received !== null && received.message.type === 'RequestVote' ? received : null;
}

/** The log of a candidate that asks for a vote which the node is free to give. Null in any other turn. */
function freeVoteAsked(turn: Turn, before: Turn): 'up-to-date' | 'behind' | null {
  const asked = askedForVote(turn)?.message;
  if (!asked || asked.term < before.term || (asked.term === before.term && before.vote !== -1)) return null;
  return upToDate(turn.node, asked) ? 'up-to-date' : 'behind';
}

/** The reply that grants a candidate the vote. */
const voteFor = (turn: Turn, candidate: number) =>
  turn.sent.find(
    (flight) => flight.to === candidate && flight.message.type === 'RequestVoteReply' && flight.message.granted,
  );
/** The reply to a candidate, granted or not. */
const replyTo = (turn: Turn, candidate: number) =>
  turn.sent.find((flight) => flight.to === candidate && flight.message.type === 'RequestVoteReply');

const sameLogs = (one: LogEnd, other: LogEnd): boolean =>
  one.lastLogIndex === other.lastLogIndex && one.lastLogTerm === other.lastLogTerm;

/** Explains what decides between two logs, and warns if comparing them as text gives the opposite order. */
function comparison(one: LogEnd, other: LogEnd): string {
  const terms = one.lastLogTerm !== other.lastLogTerm;
  const [mine, its] = terms ? [one.lastLogTerm, other.lastLogTerm] : [one.lastLogIndex, other.lastLogIndex];
  const asText = mine < its !== String(mine) < String(its) ? ', compared as numbers, not as text' : '';
  return `${terms ? 'The last term decides, regardless of the index' : 'With equal last terms, the last index decides'}${asText}.`;
}

/** Whom a node voted for in a turn. Standing for election is a vote for itself, even if its votedFor disagrees. */
function whom(candidate: number, turn: Turn | undefined): string {
  if (candidate !== turn?.node.id) return `node ${candidate}`;
  return turn.vote === candidate ? 'itself' : 'itself, by standing for election,';
}

const said = (vote: number): string => (vote === -1 ? 'no vote' : `a vote for node ${vote}`);
