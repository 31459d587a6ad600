import { finding, omission } from '#grader/check/finding.ts';
import type { Entry } from '../../api.d.ts';
import { sameLog, sharedLength, startsWith, termAt } from '../../world/logs.ts';
import { named, when } from '../../world/turn.ts';
import { type AnsweredRequest, isReply, type Request } from './books.ts';
import { answerRule, differenceOf, turnRule } from './rule.ts';

/** The log after a request that fits it: the same object, if the request brings nothing new. */
export function merged(log: Entry[], { prevLogIndex, entries }: Request): Entry[] {
  const isKnown = entries.every(({ term }, offset) => log[prevLogIndex + offset]?.term === term);
  return isKnown ? log : log.slice(0, prevLogIndex).concat(entries);
}

const isCurrent = ({ turn, request }: AnsweredRequest): boolean => request.term >= turn.before.currentTerm;
const fits = ({ turn, request }: AnsweredRequest): boolean =>
  termAt(turn.before.log, request.prevLogIndex) === request.prevLogTerm;

/** The log that the node should have, and how much of its old one that keeps. Null if another rule judges the answer. */
function outcomeOf(answer: AnsweredRequest): { expected: Entry[]; kept: number } | null {
  const { turn, request, reply } = answer;
  if (!isCurrent(answer) || fits(answer) !== reply.message.success) return null;
  const { log } = turn.before;
  // A refused entry conflicts with the leader's too, so a follower may drop it at once.
  const onRefusal = () => (turn.after.log === log ? log : log.slice(0, request.prevLogIndex - 1));
  const expected = reply.message.success ? merged(log, request) : onRefusal();
  return { expected, kept: sharedLength(log, expected) };
}

const hasConflict = (answer: AnsweredRequest): boolean =>
  (outcomeOf(answer)?.kept ?? Infinity) < answer.turn.before.log.length;

export const everyRequestAnswered = turnRule({
  id: 'every-request-answered',
  title: 'Every request gets one reply, with the receiver’s term',
  headline: 'A request did not get its reply',
  explanation: 'Replies tell a leader what is stored, where to back up, and that it has been replaced.',
  source: 'Contract',
  reached: ({ received }) => received?.message.type === 'AppendEntries',
  check(turn) {
    const { id, received, sent, after } = turn;
    const asker = received?.message.type === 'AppendEntries' ? received.from : -1;
    const reply = sent.find((one) => isReply(one) && one.to === asker);
    const extra = sent.find((one) => isReply(one) && one !== reply);
    if (extra)
      return finding`Node ${id} sent ${extra.to === asker ? 'a second reply to one request' : 'a reply to a node that had not asked'} ${when(turn, extra)}.`;
    if (asker === -1 || reply?.message.term === after.currentTerm) return null;
    if (!reply) return omission(finding`Node ${id} received an AppendEntries ${when(turn, turn)}, and sent no reply.`);
    return finding`Node ${id} was in term ${after.currentTerm}, but replied with term ${reply.message.term} ${when(turn, reply)}.`;
  },
});

export const previousEntryChecked = answerRule({
  id: 'previous-entry-checked',
  title: 'A follower accepts a request exactly if its log has the previous entry',
  headline: 'A follower misjudged whether a request fits',
  explanation:
    'If two logs agree on one entry’s index and term, they agree on all before it. This check keeps that true.',
  source: 'Raft, Figure 2 and §5.3',
  reached: (answer) => isCurrent(answer) && !fits(answer),
  check(answer) {
    const { turn, request, reply } = answer;
    const { success } = reply.message;
    if (!isCurrent(answer) || success === fits(answer)) return null;
    const { prevLogIndex, prevLogTerm } = request;
    const has =
      prevLogIndex === 0 ? 'that fits every log' : `its log had ${named(turn.before.log[prevLogIndex - 1])} there`;
    return finding`Node ${turn.id} ${success ? 'accepted' : 'refused'} a request with prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm} ${when(turn, reply)}, though ${has}.`;
  },
});

export const replyNamesMatch = answerRule({
  id: 'reply-names-match',
  title: 'A reply names the index that the request matched, or the one that was refused',
  headline: 'A reply named the wrong index',
  explanation:
    'Beyond a request’s last entry, a follower’s log may differ from the leader’s. The leader must not count that part.',
  source: 'Contract',
  check({ turn, request, reply }) {
    const { success, index } = reply.message;
    const expected = request.prevLogIndex + (success ? request.entries.length : 0);
    if (index === expected) return null;
    const did = success ? 'accepted a request that ended at index' : 'refused a request with prevLogIndex';
    return finding`Node ${turn.id} ${did} ${expected}, but replied with index ${index} ${when(turn, reply)}.`;
  },
});

export const truncateOnlyAtConflict = answerRule({
  id: 'truncate-only-at-conflict',
  title: 'A follower drops entries only from a conflict onwards',
  headline: 'A follower dropped an entry without a conflict',
  explanation:
    'A request may be late, and shorter than one that the follower has acknowledged. Those entries may be committed by now.',
  source: 'Raft, Figure 2 and §5.3',
  reached: ({ turn, request }) => turn.before.log.length > request.prevLogIndex + request.entries.length,
  check(answer) {
    const { id, before, after } = answer.turn;
    const left = sharedLength(before.log, after.log);
    if (left === before.log.length || left >= (outcomeOf(answer)?.kept ?? 0)) return null;
    return finding`Node ${id} dropped entry ${left + 1}, ${named(before.log[left])}, ${when(answer.turn, answer.turn)}. The request did not conflict with that entry, or with any before it.`;
  },
});

/** Judges a log that has kept all that it should, but is still not the expected one. */
function wrongLog(answer: AnsweredRequest): string | null {
  const outcome = outcomeOf(answer);
  const { log } = answer.turn.after;
  if (!outcome || sameLog(log, outcome.expected) || !startsWith(log, outcome.expected.slice(0, outcome.kept)))
    return null;
  // Behind a refused entry, dropping less than the whole tail is as safe as dropping none of it.
  return !answer.reply.message.success && startsWith(answer.turn.before.log, log)
    ? null
    : differenceOf(log, outcome.expected);
}

export const conflictDropsTail = answerRule({
  id: 'conflict-drops-tail',
  title: 'At a conflict, a follower replaces that entry and drops all after it',
  headline: 'A conflict left the wrong log',
  explanation:
    'The entries after a conflict continue another leader’s log. Left in place, they make a log that no leader ever had.',
  source: 'Raft, Figure 2 and §5.3',
  reached: hasConflict,
  check(answer) {
    const wrong = hasConflict(answer) ? wrongLog(answer) : null;
    if (wrong === null) return null;
    const { turn } = answer;
    return finding`Node ${turn.id} received a request that conflicted with its entry ${outcomeOf(answer)!.kept + 1} ${when(turn, turn)}. Its log then had ${wrong}.`;
  },
});

export const entriesStored = answerRule({
  id: 'entries-stored',
  title: 'A follower stores each entry that it accepts once, at its index',
  headline: 'A follower stored the wrong entries',
  explanation:
    'A request says where its entries belong. It may repeat some that the follower has, beside some that are new.',
  source: 'Raft, Figure 2',
  reached: ({ request }) => request.entries.length > 0,
  check(answer) {
    const wrong = wrongLog(answer);
    if (wrong === null || hasConflict(answer)) return null;
    const { turn, request, reply } = answer;
    return finding`Node ${turn.id} ${reply.message.success ? 'accepted' : 'refused'} a request with prevLogIndex ${request.prevLogIndex} ${when(turn, turn)}. Its log then had ${wrong}.`;
  },
});
