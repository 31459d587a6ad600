import { takesDown } from '../../../../../contract/faults.ts';
import { finding } from '../../../../../grader/check/finding.ts';
import { isStart } from '../../../../../grader/sim/world/schedule.ts';
import type { NodeBook, Turn } from '../book-entries.ts';
import type { Books } from '../books.ts';
import { grantsVote } from '../protocol.ts';
import { lastOf, presentLife } from './looking-back.ts';
import { anySent, type LogEnd, logEnd, milliseconds, Name, name, receives, type Rule, size, when } from './rule.ts';

/** Two majorities of one term would share a voter who voted twice. */
export const oneVotePerTerm: Rule = {
  id: 'one-vote-per-term',
  title: 'A node votes for one candidate per term',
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
        message.type === 'RequestVote'
          ? node.id
          : message.type === 'RequestVoteReply' && message.granted
            ? (books.nodes[flight.to] as NodeBook).id
            : -1;
      if (candidate === -1) continue;
      const first = books.vote(message.term, node.index);
      if (first === undefined || first.candidate === candidate) continue;
      const whom = (id: number) => (id === node.id ? 'itself' : `node ${id}`);
      const between = node.crash !== null && node.crash.event > first.event ? node.crash : null;
      if (between)
        return finding`${Name(node)} voted for ${whom(first.candidate)} ${when(first)}, crashed ${when(between)}, and voted for ${whom(candidate)} ${when(turn, flight)}, both in term ${message.term}: after the restart it had forgotten its vote.`;
      return finding`${Name(node)} voted for ${whom(first.candidate)} ${when(first)} and for ${whom(candidate)} ${when(turn, flight)}, both in term ${message.term}.`;
    }
    return null;
  },
};

export const voteKeptWithinTerm: Rule = {
  id: 'vote-kept-within-term',
  title: 'A vote is forgotten only when the term increases',
  explanation:
    'votedFor belongs to a term. Stepping down within the term, or restarting, must leave it unchanged, or the node is free to vote twice.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (persistent state)',
  on: ['start', 'vote-changed'],
  reached: (turn, before) =>
    before.vote !== -1 && turn.term === before.term && (turn.kind === 'restart' || turn.kind === 'receive'),
  check(turn) {
    const { node } = turn;
    if (isStart(turn.kind)) {
      const kept = turn.disk?.vote ?? -1;
      if (turn.term !== (turn.disk?.term ?? 0) || turn.vote === kept) return null;
      return finding`${Name(node)} started ${when(turn)} with ${said(turn.vote)} in term ${turn.term}, but its disk has ${said(kept)}.`;
    }
    if (turn.term !== node.term || node.vote === -1 || turn.vote === node.vote) return null;
    // `oneVotePerTerm` reports a second vote that was sent, not just noted.
    if (grantsVote(turn.sent)) return null;
    return finding`${Name(node)} had voted for ${node.vote === node.id ? 'itself' : `node ${node.vote}`} in term ${node.term}, and ${when(turn, turn)}, still in that term, its votedFor became ${turn.vote === -1 ? 'null' : turn.vote}.`;
  },
};

export const savedVoteIsOfSavedTerm: Rule = {
  id: 'saved-vote-is-of-saved-term',
  title: 'The saved vote belongs to the saved term',
  explanation:
    'Clear the vote when saving a new term. If the previous term’s vote stays on disk, a restarted node believes it has already voted and refuses everyone else.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (votedFor: candidate that received vote in current term)',
  on: [...anySent, 'term-changed', 'start'],
  reached: ({ disk }, { disk: old }) => disk !== null && old !== null && old.vote !== -1 && disk.term > old.term,
  check(turn, books) {
    const { node, disk, term } = turn;
    if (disk === null || disk.term !== term || disk.vote === -1 || disk.vote === turn.vote) return null;
    if (books.vote(term, node.index)?.candidate === disk.vote) return null;
    const whom = disk.vote === node.id ? 'itself' : `node ${disk.vote}`;
    return finding`${Name(node)}’s disk said ${when(turn, disk)} that it had voted for ${whom} in term ${term}. It had not: that vote is from an earlier term.`;
  },
};

export const voteNeedsUpToDateLog: Rule = {
  id: 'vote-needs-up-to-date-log',
  title: 'No vote for a candidate whose log is behind',
  explanation:
    'The last term decides, then the last index. A leader whose log is behind would overwrite entries that a majority holds.',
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
  title: 'An unused vote goes to an up-to-date candidate, and is repeated on request',
  explanation:
    'A node that has not voted in the term grants the first request from a candidate whose log is at least as up to date, equal logs included, and repeats the grant when the candidate asks again: its first reply may have been lost.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (RequestVote receiver, 2)',
  on: ['request-vote-received'],
  reached: (turn, before) => freeVoteAsked(turn, before) === 'up-to-date',
  check(turn, books) {
    const asked = askedForVote(turn);
    if (asked === null || asked.message.term < turn.node.term || voteFor(turn, asked.from)) return null;
    const candidate = books.nodes[asked.from] as NodeBook;
    const vote = books.vote(asked.message.term, turn.node.index);
    if (!upToDate(turn.node, asked.message)) return null;
    if (vote !== undefined && vote.candidate === candidate.id)
      return finding`${Name(turn.node)} had voted for ${name(candidate)} in term ${asked.message.term} ${when(vote)}; ${name(candidate)} asked again, and ${when(turn, replyTo(turn, asked.from))} it was refused.`;
    if (vote !== undefined) return null;
    const refused = finding`${Name(turn.node)} refused to vote for ${name(candidate)} in term ${asked.message.term} ${when(turn, replyTo(turn, asked.from))}, though it had not voted in that term`;
    const why = sameLogs(turn.node, asked.message)
      ? ' and the candidate’s log is equal to its own, which counts as up to date.'
      : `. Its log ${logEnd(turn.node)} and the candidate’s ${logEnd(asked.message)}, so the candidate’s is more up to date. ${comparison(turn.node, asked.message)}`;
    return { ...refused, message: refused.message + why };
  },
};

export const leaderHasMajority: Rule = {
  id: 'leader-has-majority',
  title: 'A leader holds the votes of a majority, its own included',
  explanation:
    'A vote counts once per node, and only if it is for the current term and arrives while the node is a candidate in that term. A majority is three of four nodes, or two of two.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['win'],
  reached: ({ wins }) => wins,
  check(turn, books) {
    const { node, term } = turn;
    // A leader that only adopted a term has won nothing: `higherTermAdopted` reports that.
    if (!turn.wins || (node.role === 'Leader' && !turn.election)) return null;
    const own = turn.election || books.vote(term, node.index)?.candidate === node.id;
    const votes = size(books.grantsWith(turn)) + Number(own);
    if (votes >= books.majority) return null;
    const whose = `${votes} of ${books.nodes.length} votes, its own ${own ? 'included' : 'not included'}; a majority is ${books.majority}`;
    const counted = countedWrongly(turn, books);
    if (counted === null)
      return finding`${Name(node)} became leader of term ${term} ${when(turn, turn)} with ${whose}.`;
    const { what, reply, but } = counted;
    return finding`${what} ${when(reply)}, ${but}. ${Name(node)} became leader of term ${term} ${when(turn, turn)} with ${whose}.`;
  },
};

/** The last reply that a candidate seems to have counted wrongly, and why it does not count. */
function countedWrongly(turn: Turn, { happened, nodes }: Books): { what: string; reply: Turn; but: string } | null {
  const replies = [turn, ...presentLife(turn.node, happened)].filter((one) => receives(one, 'RequestVoteReply'));
  for (const [index, reply] of replies.entries()) {
    const { from, message } = reply.received as NonNullable<Turn['received']>;
    const sender = Name(nodes[from] as NodeBook);
    if (!message.granted)
      return { what: `${sender} refused ${name(turn.node)} its vote`, reply, but: 'which does not count as a vote' };
    const what = `${sender}’s vote for term ${message.term} reached ${name(turn.node)}`;
    if (message.term < turn.term) return { what, reply, but: `but does not count in term ${turn.term}` };
    const sameGrant = ({ received }: Turn) =>
      received?.from === from && received.message.granted && received.message.term === message.term;
    const before = replies.slice(index + 1).some(sameGrant);
    if (before) return { what: `${what} again`, reply, but: 'but counts only once' };
  }
  return null;
}

export const wonElectionTaken: Rule = {
  id: 'won-election-taken',
  title: 'A candidate with a majority becomes leader immediately',
  explanation:
    'The event that brings the deciding vote makes the candidate leader. A cluster of one has its majority when its election starts.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['vote-reply-received', 'election'],
  reached: ({ wins }) => wins,
  check(turn, books) {
    const candidacy =
      turn.election ||
      (turn.node.role === 'Candidate' &&
        turn.term === turn.node.term &&
        !takesDown(turn.kind) &&
        turn.received?.message.type === 'RequestVoteReply');
    if (!candidacy || turn.role === 'Leader') return null;
    const votes = size(books.grantsWith(turn)) + 1;
    if (votes < books.majority) return null;
    return finding`${Name(turn.node)} held ${votes} of ${books.nodes.length} votes in term ${turn.term} ${when(turn, turn)}, a majority, but was not leader after that event.${secondThoughts(turn, books)}${beyondIndexes(books.nodes)}`;
  },
};

/**
 * A peer may refuse an older request and then grant its vote. A node that keeps only each peer's first answer misses
 * that vote.
 */
function secondThoughts(turn: Turn, books: Books): string {
  const refusal = lastOf(turn.node, books.happened, ({ received }) => {
    if (received === null || received.message.type !== 'RequestVoteReply' || received.message.granted) return false;
    return received.message.term === turn.term && ((books.grantsWith(turn) >> received.from) & 1) === 1;
  });
  if (!refusal?.received) return '';
  const voter = name(books.nodes[refusal.received.from] as NodeBook);
  return ` A refusal from ${voter} had arrived at ${milliseconds(refusal.at)}; it answered an older request, and the vote that followed counts.`;
}

/** A node that uses ids as indexes loses votes only if an id is not a valid index. */
function beyondIndexes(nodes: readonly NodeBook[]): string {
  const far = nodes.find(({ id }) => id >= nodes.length);
  return far ? ` Node ids are not indices: this cluster of ${nodes.length} has a node with id ${far.id}.` : '';
}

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
/** The reply to a candidate, granted or not, or the turn if there was none. */
const replyTo = (turn: Turn, candidate: number) =>
  turn.sent.find((flight) => flight.to === candidate && flight.message.type === 'RequestVoteReply') ?? turn;

function upToDate(voter: NodeBook, request: { lastLogIndex: number; lastLogTerm: number }): boolean {
  return (
    request.lastLogTerm > voter.lastLogTerm ||
    (request.lastLogTerm === voter.lastLogTerm && request.lastLogIndex >= voter.lastLogIndex)
  );
}

const sameLogs = (one: LogEnd, other: LogEnd): boolean =>
  one.lastLogIndex === other.lastLogIndex && one.lastLogTerm === other.lastLogTerm;

/** Explains what decides between two logs, and warns if comparing them as text gives the opposite order. */
function comparison(one: LogEnd, other: LogEnd): string {
  const terms = one.lastLogTerm !== other.lastLogTerm;
  const [mine, its] = terms ? [one.lastLogTerm, other.lastLogTerm] : [one.lastLogIndex, other.lastLogIndex];
  const asText = mine < its !== String(mine) < String(its) ? ', compared as numbers, not as text' : '';
  return `${terms ? 'The last term decides, regardless of the index' : 'With equal last terms, the last index decides'}${asText}.`;
}

const said = (vote: number): string => (vote === -1 ? 'no vote' : `a vote for node ${vote}`);
