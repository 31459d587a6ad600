import { finding, type Finding, omission } from '#grader/check/finding.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { sameEntry, sameLog, termAt } from '../../world/logs.ts';
import { type Memory, named, type Turn, when } from '../../world/turn.ts';
import { isReply, type Request } from './books.ts';
import { differenceOf, turnRule } from './rule.ts';

export const leaderOnlyAppends = turnRule({
  id: 'leader-only-appends',
  title: 'A proposal appends one entry, and only a leader’s request changes a log otherwise',
  headline: 'A log did not follow the proposals',
  explanation:
    'An index and a term name one entry for good, because its leader writes it once and never takes it back.',
  source: 'Raft, Figure 3 and §5.3',
  reached: ({ call }) => call?.method === 'propose',
  check(turn) {
    const { id, kind, call, received, before, after } = turn;
    if (call?.method === 'propose') {
      const expected = before.log.concat({ term: before.currentTerm, command: call.given[0] as string });
      if (sameLog(after.log, expected)) return null;
      return finding`Node ${id} got a proposal ${when(turn, turn)}. Its log then had ${differenceOf(after.log, expected)}.`;
    }
    if (after.log === before.log || isStart(kind) || received?.message.type === 'AppendEntries') return null;
    return finding`Node ${id} changed its log ${when(turn, turn)}, with no proposal and no request. It then had ${differenceOf(after.log, before.log)}.`;
  },
});

export const tickReachesEveryPeer = turnRule({
  id: 'tick-reaches-every-peer',
  title: 'On every tick, a leader sends every peer a request',
  headline: 'A tick left out a peer',
  explanation: 'Any message may be lost, and even a follower with the whole log must learn how much is committed.',
  source: 'Contract',
  reached: ({ call }) => call?.method === 'tick',
  check(turn, { schedule }) {
    if (turn.call?.method !== 'tick') return null;
    const missed = schedule.world.ids.find((_, peer) => peer !== turn.node && !turn.sent.some(({ to }) => to === peer));
    if (missed === undefined) return null;
    return omission(finding`Node ${turn.id} had a tick ${when(turn, turn)}, but sent nothing to node ${missed}.`);
  },
});

/** Completes "sent an AppendEntries …". Null if there is nothing wrong. */
type Flaw = (request: Request, sender: Memory) => string | null;

const outsideLog: Flaw = ({ prevLogIndex }, { log, state }) =>
  state !== 'Leader' || termAt(log, prevLogIndex) !== undefined
    ? null
    : `with prevLogIndex ${prevLogIndex}, which is not between 0 and its last index, ${log.length}`;

const unlikeLog: Flaw = ({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }, sender) => {
  const { state, currentTerm, log, commitIndex } = sender;
  if (state !== 'Leader') return 'as a follower';
  if (term !== currentTerm) return `with term ${term}, though it led term ${currentTerm}`;
  const previous = termAt(log, prevLogIndex);
  if (previous === undefined) return null;
  if (prevLogTerm !== previous)
    return `with prevLogTerm ${prevLogTerm}, though index ${prevLogIndex} has term ${previous}`;
  if (entries.length > 2) return `with ${entries.length} entries, but two is the limit`;
  const odd = entries.findIndex((entry, offset) => !sameEntry(entry, log[prevLogIndex + offset]));
  if (odd !== -1)
    return `that puts ${named(entries[odd])} at index ${prevLogIndex + odd + 1}, where its log has ${named(log[prevLogIndex + odd])}`;
  return leaderCommit > commitIndex
    ? `with leaderCommit ${leaderCommit}, though its commitIndex was ${commitIndex}`
    : null;
};

function flawed(turn: Turn, flawOf: Flaw): Finding | null {
  for (const sent of turn.sent) {
    const flaw = sent.message.type === 'AppendEntries' ? flawOf(sent.message, turn.after) : null;
    if (flaw !== null) return finding`Node ${turn.id} sent an AppendEntries ${when(turn, sent)} ${flaw}.`;
  }
  return null;
}

/** No follower could be blamed for what it does with such a request. */
export const sendsNonsense = (turn: Turn): boolean => (flawed(turn, outsideLog) ?? flawed(turn, unlikeLog)) !== null;

export const indexStaysInLog = turnRule({
  id: 'index-stays-in-log',
  title: 'A leader’s place in its log stays between 0 and the last entry',
  headline: 'A request pointed outside the log',
  explanation:
    'A refusal may come late or twice, or answer a request from an earlier term. It must not push an index out of the log.',
  source: 'Raft, §5.3',
  reached: ({ sent }) => !sent.every(isReply),
  check: (turn) => flawed(turn, outsideLog),
});

export const requestMatchesLog = turnRule({
  id: 'request-matches-log',
  title: 'Only a leader sends requests, and each quotes its term, log and commit index truly',
  headline: 'A request misstated the leader’s log',
  explanation: 'A follower sees only this slice of the leader’s log, and trusts every field of it.',
  source: 'Raft, Figure 2, and the contract',
  reached: ({ sent }) => !sent.every(isReply),
  check: (turn) => flawed(turn, unlikeLog),
});
