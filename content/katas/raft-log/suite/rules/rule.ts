/** Each rule judges a node by what that node knew, so it stays true however wrong the other nodes are. */
import { ruleOver } from '#content/families/cluster/suite/rule-over.ts';
import type { Entry } from '../../api.d.ts';
import { sharedLength } from '../../world/logs.ts';
import { named } from '../../world/turn.ts';
import type { Books } from './books.ts';

export const turnRule = ruleOver(({ own }: Books) => own);
export const answerRule = ruleOver(({ answers }: Books) => answers);
export const commitRule = ruleOver(({ commits }: Books) => commits);

/** Names the first difference, and completes "its log has …". */
export function differenceOf(log: readonly Entry[], expected: readonly Entry[]): string {
  const shared = sharedLength(log, expected);
  const instead = shared < expected.length ? `not ${named(expected[shared])}` : 'where it should have ended';
  return `${named(log[shared])} at index ${shared + 1}, ${instead}`;
}
