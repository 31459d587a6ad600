import { finding } from '#grader/check/finding.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { sharedLength, startsWith } from '../../world/logs.ts';
import { emptyDisk, when } from '../../world/turn.ts';
import { answerRule, differenceOf, turnRule } from './rule.ts';

export const startsFromDisk = turnRule({
  id: 'starts-from-disk',
  title: 'A node starts as a follower with its saved term and log, and nothing committed',
  headline: 'A node started in the wrong state',
  explanation: 'Leaders count on what a node has saved. Its disk does not say which of those entries are committed.',
  source: 'Raft, Figure 2',
  reached: ({ kind, found }) => isStart(kind) && found.log.length > 0,
  check(turn) {
    const { id, kind, before, after } = turn;
    if (!isStart(kind)) return null;
    const started = (how: string) => finding`Node ${id} ${kind}ed ${when(turn)} ${how}.`;
    if (after.currentTerm !== before.currentTerm)
      return started(`in term ${after.currentTerm}, though its disk had term ${before.currentTerm}`);
    if (after.log !== before.log)
      return started(`with another log than it had saved: ${differenceOf(after.log, before.log)}`);
    if (after.state === 'Leader') return started('as a leader');
    return after.commitIndex === 0 ? null : started(`with commitIndex ${after.commitIndex}, not 0`);
  },
});

export const termSaved = turnRule({
  id: 'term-saved',
  title: 'A term is on disk after an election, and before any message carries it',
  headline: 'A term was not saved in time',
  explanation: 'A node that forgets its term in a crash obeys a leader that it has helped to replace.',
  source: 'Raft, Figure 2',
  reached: ({ before, after }) => after.currentTerm > before.currentTerm,
  check(turn) {
    const { id, call, sent, before, after, disk } = turn;
    const term = after.currentTerm;
    for (const one of sent) {
      const saved = (one.disk ?? emptyDisk).currentTerm;
      if (one.message.term === term && saved < term)
        return finding`Node ${id} sent an ${one.message.type} of term ${term} ${when(turn, one)}, while its disk had term ${saved}.`;
    }
    if (call === null || term === before.currentTerm || disk.currentTerm >= term) return null;
    return finding`Node ${id} entered term ${term} ${when(turn, turn)}, but left term ${disk.currentTerm} on its disk.`;
  },
});

export const savedBeforeAcknowledging = answerRule({
  id: 'saved-before-acknowledging',
  title: 'A follower saves entries before it acknowledges them',
  headline: 'An acknowledged entry was not on disk',
  explanation: 'The leader counts each acknowledgement as a copy that survives a crash.',
  source: 'Raft, Figure 2',
  reached: ({ request, reply }) => reply.message.success && request.entries.length > 0,
  check({ turn, request, reply }) {
    const { log } = turn.after;
    const saved = sharedLength((reply.disk ?? emptyDisk).log, log);
    if (!reply.message.success || saved >= Math.min(log.length, request.prevLogIndex + request.entries.length))
      return null;
    return finding`Node ${turn.id} acknowledged entry ${saved + 1} ${when(turn, reply)}, before that entry was on its disk.`;
  },
});

export const everySaveSafe = turnRule({
  id: 'every-save-safe',
  title: 'A node could restart from every state that it saves',
  headline: 'A save left the wrong state on disk',
  explanation: 'A node may crash right after any save, even in the middle of an event, and then has nothing else.',
  source: 'Contract',
  reached: ({ saves }) => saves.length > 0,
  check(turn) {
    const { id, saves, before, after } = turn;
    let last = turn.found;
    for (const state of saves) {
      const { currentTerm, log } = state;
      const saved = (what: string) =>
        finding`Node ${id} saved a state ${when(turn, state)} that had ${what}. If it crashed before another save, it would restart with that.`;
      if (currentTerm < Math.min(last.currentTerm, after.currentTerm) || currentTerm > after.currentTerm)
        return saved(`term ${currentTerm} instead of term ${after.currentTerm}`);
      const isKnown = startsWith(after.log, log) || startsWith(before.log, log) || startsWith(last.log, log);
      if (!isKnown || sharedLength(log, after.log) < sharedLength(last.log, after.log))
        return saved(differenceOf(log, after.log));
      last = state;
    }
    return null;
  },
});
