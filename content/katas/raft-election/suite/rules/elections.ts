import { finding, type Finding, omission } from '#grader/check/finding.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { logEnd } from '../../world/node-state.ts';
import type { NodeBook, Turn, Wait } from '../books/book-entries.ts';
import { electionMaxMs, electionMinMs } from '../books/election-timers.ts';
import { early, late } from './mistimed.ts';
import { aboutLogs, electing, headed, milliseconds, name, Name, type Rule, when } from './rule.ts';

/** Floating-point sums of delays may miss by less than this. */
const epsilon = 1e-6;

export const candidacyStartsNewTerm: Rule = {
  id: 'candidacy-starts-new-term',
  title: 'A candidate starts a new term, votes for itself and asks every peer',
  headline: 'A node stood for election the wrong way',
  explanation:
    'Each election needs a term of its own, because nodes vote once per term. Voters decide by the request alone, so it must come from a candidate and give its true term and log.',
  source: 'Ongaro & Ousterhout 2014, §5.2 and Figure 2 (candidates)',
  on: ['start', 'election', 'request-vote-sent', 'role-changed'],
  reached: ({ election }) => election,
  check(turn, books) {
    const { node } = turn;
    const asks = turn.sent.filter((flight) => flight.message.type === 'RequestVote' && !asksOnceMore(turn, flight));
    for (const flight of asks) {
      const { message } = flight;
      if (message.term !== turn.term)
        return finding`${Name(node)}, in term ${turn.term}, asked ${name(books.nodes[flight.to] as NodeBook)} for a vote in term ${message.term} ${when(turn, flight)}.`;
    }
    if (!turn.election) {
      if (asks.length > 0 && turn.role !== 'Candidate')
        return finding`${Name(node)} asked for votes in term ${turn.term} ${when(turn, asks[0])} as a ${turn.role.toLowerCase()}. Only a candidate may ask.`;
      if (turn.role === 'Candidate' && node.role !== 'Candidate')
        return finding`${Name(node)} became a candidate ${when(turn, turn)} without a new term: it stayed in term ${turn.term}.`;
      return comesUpOtherwise(turn) ?? misstatedLog(turn, asks);
    }
    if (turn.term !== node.term + 1)
      return finding`${Name(node)} started an election ${when(turn, turn)} that took it from term ${node.term} to term ${turn.term}.`;
    if (turn.vote !== node.id)
      return finding`${Name(node)} started an election for term ${turn.term} ${when(turn, turn)} without voting for itself.`;
    if (turn.role === 'Follower')
      return finding`${Name(node)} went from term ${node.term} to term ${turn.term} ${when(turn, turn)} and was a follower afterwards. A node that raises its own term must become a candidate.`;
    for (const peer of books.nodes) {
      if (peer === node || asks.some((flight) => flight.to === peer.index)) continue;
      return omission(
        finding`${Name(node)} started an election for term ${turn.term} ${when(turn, turn)} and did not ask ${name(peer)} for its vote.`,
      );
    }
    return misstatedLog(turn, asks);
  },
};

function misstatedLog(turn: Turn, asks: Turn['sent']): Finding | null {
  const { node } = turn;
  for (const flight of asks) {
    const { message } = flight;
    if (message.lastLogIndex === node.lastLogIndex && message.lastLogTerm === node.lastLogTerm) continue;
    const found = finding`${Name(node)} asked for votes ${when(turn, flight)} and claimed that its log ${logEnd(message)}, but it ${logEnd(node)}.`;
    return aboutLogs(headed('A candidate misstated its log', found));
  }
  return null;
}

/** A candidate may ask again, and time out later in the same tick. */
function asksOnceMore({ election, node, term, sent }: Turn, { message }: Turn['sent'][number]): boolean {
  if (!election || node.role !== 'Candidate' || message.term !== node.term) return false;
  return sent.some((flight) => flight.message.term === term);
}

/** Starting is not an election: a node must come up as a follower, in its previous term. */
function comesUpOtherwise(turn: Turn): Finding | null {
  const { node } = turn;
  if (!isStart(turn.kind)) return null;
  if (turn.term > node.term)
    return headed(
      'A node started up in the wrong term',
      finding`${Name(node)} came up ${when(turn)} in term ${turn.term} instead of term ${node.term}; only an election or a message may raise the term.`,
    );
  return null;
}

export const electionNotEarly: Rule = {
  id: 'election-not-early',
  title: 'No election sooner than 150 ms after the timer was reset',
  headline: 'An election started too soon',
  explanation:
    'A heartbeat or a vote means that a leader exists, or soon will. A node that stands too soon afterwards deposes that leader for no reason.',
  source: 'Ongaro & Ousterhout 2014, §5.2; contract',
  on: ['election'],
  reached: ({ election }) => election,
  check(turn, books) {
    const { node } = turn;
    if (!turn.election) return null;
    if (isStart(turn.kind))
      return finding`${Name(node)} started an election ${when(turn, electing(turn))}, in the same event in which it ${turn.kind}ed. It must wait at least ${electionMinMs} ms, even in a single-node cluster.`;
    if (node.role === 'Leader' || turn.at >= node.electableFrom - epsilon) return null;
    return early(turn, books);
  },
};

export const electionNotLate: Rule = {
  id: 'election-not-late',
  title: 'An election starts within 320 ms of the last timer reset',
  headline: 'An election came late, or never',
  explanation:
    'The cluster has no leader until some node stands, so every node but the leader needs a running timer. If refusals, stale messages or higher terms postponed the timer, one candidate that cannot win could block every election.',
  source: 'Ongaro & Ousterhout 2014, §5.2 and §9.3; contract',
  on: ['overdue'],
  reached: ({ election }) => election,
  check(turn, books) {
    const { node } = turn;
    if (!node.up || node.paused || turn.kind === 'resume' || turn.at <= node.electableBy + epsilon) return null;
    return late(node, turn, books);
  },
  // A wrongly reset timer runs out within one more timeout, and `check` sees that event. A node that is silent for
  // longer has no timer.
  due: (node, { at, books }) => (at > node.electableBy + electionMaxMs + epsilon ? late(node, { at }, books) : null),
};

/** This many consecutive rounds with delays this close together are not chance, because the draws are well spread. */
const roundsMin = 8;
/** This many are not chance with any draws. They expose a back-off that sticks at its cap. */
const roundsMax = 100;
const spreadMinMs = 5;
/** A follower's waits are compared for each cause of a reset. That gives chance more tries, so it takes more waits. */
const waitsMin = 11;

export const timeoutDrawnAnew: Rule = {
  id: 'election-timeout-drawn-anew',
  title: 'Each election timeout is a fresh random value',
  headline: 'The election timeout was predictable',
  explanation:
    'Nodes that wait equally long stand at the same time and split the vote. Only a new random timeout keeps that from happening again and again.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['election'],
  // The node ended with enough rounds for its last election to be checked.
  reached: ({ node }) => node.waits !== null && node.rounds.length > roundsMin,
  check(turn) {
    const { node } = turn;
    if (!turn.election) return null;
    if (node.role === 'Follower') return node.waits && sameWaits(turn, node.waits);
    if (node.rounds.length < (node.waits === null ? roundsMax : roundsMin)) return null;
    const rounds = node.rounds.slice(-roundsMax);
    const low = Math.min(...rounds);
    const high = Math.max(...rounds);
    if (high - low >= spreadMinMs) return null;
    // A timeout that never varied has a far shorter counterexample where the draws are well spread: see `highTerms`.
    if (node.waits === null && Math.max(...node.rounds) - Math.min(...node.rounds) < spreadMinMs) return null;
    return finding`${Name(node)} started ${rounds.length + 1} elections in a row, the last ${when(turn, electing(turn))}, always ${between(low, high)} after the previous one. Timeouts must be random, and spread over more than ${spreadMinMs} ms.`;
  },
};

/** Followers that always wait equally long all stand at once, because one heartbeat resets all their timers. */
function sameWaits(turn: Turn, before: readonly Wait[]): Finding | null {
  const { node } = turn;
  const earlier = before.filter(({ cause }) => cause === node.resetCause).map(({ ms }) => ms);
  const waits = [...earlier, turn.at - node.reset.at];
  const low = Math.min(...waits);
  const high = Math.max(...waits);
  if (waits.length < waitsMin || high - low >= spreadMinMs) return null;
  return finding`${Name(node)} ${node.resetCause} ${when(node.reset)}, and started an election ${when(turn, electing(turn))}. It has waited ${between(low, high)} after all ${waits.length} such events. A follower’s timeouts must also be random, and spread over more than ${spreadMinMs} ms.`;
}

const between = (low: number, high: number): string =>
  high - low < 0.1 ? milliseconds(low) : `${milliseconds(low)} to ${milliseconds(high)}`;
