import { finding } from '../../../../../grader/check/finding.ts';
import { Name, type Rule, when } from './rule.ts';

export const stateWellFormed: Rule = {
  id: 'state-well-formed',
  title: 'A node’s id, term, vote, role and log match the contract’s types',
  explanation:
    'The judge reads them after every event. The log holds what was on disk: nothing in this kata appends to it.',
  source: 'Contract',
  on: ['malformed'],
  reached: () => true,
  check(turn) {
    if (turn.malformed === null) return null;
    return finding`${Name(turn.node)}’s ${turn.malformed}, ${when(turn, turn)}.`;
  },
};
