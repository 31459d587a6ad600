import { finding } from '#grader/check/finding.ts';
import { aboutLogs, halfSaved, headed, Name, when, type Rule } from './rule.ts';

export const stateWellFormed: Rule = {
  id: 'state-well-formed',
  title: 'A node reports its id, term, vote, role and log as the contract says',
  headline: 'A node’s state broke the contract',
  explanation:
    'The judge reads these fields to follow the election. The log must be the one from disk, because votes depend on where it ends.',
  source: 'Contract',
  on: ['malformed', 'start'],
  reached: () => true,
  check(turn) {
    const half = halfSaved(turn, 'lost-log');
    if (half !== null || turn.malformed === null) return half;
    const found = finding`${Name(turn.node)} broke the contract ${when(turn, turn)}: its ${turn.malformed}.`;
    const lostItsLog = turn.node.lastLogIndex > 0 && turn.malformed.startsWith('log ');
    return lostItsLog ? aboutLogs(headed('A node started without its log', found)) : found;
  },
};
