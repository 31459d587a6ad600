import { expect, test } from 'vitest';
import type { Trace } from '#contract/verdict/trace.ts';
import { at, finding } from '#grader/check/finding.ts';
import { pictureOf } from './picture.ts';

const trace: Trace = {
  nodes: 1,
  events: [0, 1, 2, 3].map((tick) => ({ at: tick, node: 0, kind: 'local', state: {} })),
};

test('a rule is broken at the latest event that its message cites, in any order', () => {
  const denial = finding`The event ${at(3)} denies the one ${at(1)}.`;
  const { violatedAt, causes } = pictureOf({ finding: denial, trace, told: [1, 2, 3] }).picture;
  expect({ violatedAt, causes }).toEqual({ violatedAt: 2, causes: [2, 0] });
});
