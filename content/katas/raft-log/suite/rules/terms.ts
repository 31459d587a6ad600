import { finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { type Memory, type Turn, when } from '../../world/turn.ts';
import type { Books } from './books.ts';
import { answerRule, turnRule } from './rule.ts';

const standing = ({ state, currentTerm }: Memory): string => `a ${state.toLowerCase()} in term ${currentTerm}`;

const meetsHigherTerm = ({ received, before }: Turn): boolean =>
  received !== null && received.message.term > before.currentTerm;

export const stateWellFormed = defineRule<Books>({
  id: 'state-well-formed',
  title: 'A replica’s four fields have the contract’s types',
  headline: 'A node’s state broke the contract',
  explanation: 'The judge reads these fields after every event, to see who leads and what is committed.',
  source: 'Contract',
  check({ turns }) {
    const last = turns.at(-1);
    return last?.malformed
      ? finding`Node ${last.id} broke the contract ${when(last, last)}: its ${last.malformed}`
      : null;
  },
});

export const electionsObeyed = turnRule({
  id: 'elections-obeyed',
  title: 'A node takes the term and role that an election gives it, and keeps them',
  headline: 'A node had the wrong term or role',
  explanation:
    'Replication relies on one leader per term. Only an election, a higher term or a crash changes who leads.',
  source: 'Contract',
  check(turn) {
    const { id, kind, call, before, after } = turn;
    if (call?.method === 'lead' || call?.method === 'follow') {
      const wins = call.method === 'lead';
      if (after.currentTerm === call.given[0] && wins === (after.state === 'Leader')) return null;
      return finding`Node ${id} ${wins ? 'won' : 'voted for another node in'} term ${call.given[0]!} ${when(turn, turn)}, but was then ${standing(after)}.`;
    }
    if (after.state === before.state && after.currentTerm === before.currentTerm) return null;
    if (isStart(kind) || meetsHigherTerm(turn)) return null;
    return finding`Node ${id} turned from ${standing(before)} into ${standing(after)} ${when(turn, turn)}, with no election and no higher term.`;
  },
});

export const higherTermAdopted = turnRule({
  id: 'higher-term-adopted',
  title: 'A node that meets a higher term adopts it, as a follower',
  headline: 'A node ignored a higher term',
  explanation: 'A replaced leader learns of its successor only from the term in a request or a reply.',
  source: 'Raft, Figure 2 and §5.1',
  reached: meetsHigherTerm,
  check(turn) {
    if (!meetsHigherTerm(turn)) return null;
    const { type, term } = turn.received!.message;
    if (turn.after.currentTerm === term && turn.after.state === 'Follower') return null;
    return finding`Node ${turn.id} received an ${type} of term ${term} ${when(turn, turn)}, but was then ${standing(turn.after)}.`;
  },
});

export const olderTermRefused = answerRule({
  id: 'older-term-refused',
  title: 'A node refuses a request from an older term, and changes nothing',
  headline: 'A node obeyed a replaced leader',
  explanation: 'An old leader goes on until it learns better. If nodes obey it, it overwrites its successor’s entries.',
  source: 'Raft, Figure 2 and §5.1',
  reached: ({ turn, request }) => request.term < turn.before.currentTerm,
  check({ turn, request, reply }) {
    const { id, before, after } = turn;
    const { success } = reply.message;
    if (request.term >= before.currentTerm) return null;
    if (!success && after.log === before.log && after.commitIndex === before.commitIndex) return null;
    const did = success ? 'accepted' : `changed its ${after.log === before.log ? 'commitIndex' : 'log'} for`;
    return finding`Node ${id} was in term ${before.currentTerm}, but ${did} a request of term ${request.term} ${when(turn, turn)}.`;
  },
});
