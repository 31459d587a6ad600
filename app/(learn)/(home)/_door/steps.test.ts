import { expect, test } from 'vitest';
import { example } from '#content/front-door/example.ts';
import { type FigureStep, stepsOf } from './steps.ts';

const wrong = stepsOf(example.wrong.trace, example.wrong);
const fixed = stepsOf(example.fixed.trace, { causes: example.wrong.causes });
const leaders = (steps: FigureStep[]) => steps.filter(({ role }) => role === 'Leader').map(({ node }) => node);

// The page's explanation and the figure's frame rely on these facts, so new data must keep them.
test('the programs differ only in line 3, and their executions only in the last step', () => {
  expect(example.wrong.lines.map((line, index) => line === example.fixed.lines[index])).toEqual([
    true,
    true,
    false,
    true,
    true,
  ]);
  expect(wrong.slice(0, -1)).toEqual(fixed.slice(0, -1));
  expect([wrong.length, wrong[0]!.at, wrong.at(-1)!.at]).toEqual([9, 162, 186]);
});

test('a copy of node 3’s vote makes node 4 a second leader, unless the line is fixed', () => {
  const last = wrong.at(-1)!;
  expect(last).toMatchObject({ node: 4, broken: true, number: 2, message: { isVote: true, isCopy: true } });
  expect(wrong[last.message!.sentIn]!.node).toBe(3);
  expect([leaders(wrong), leaders(fixed)]).toEqual([[1, 4], [1]]);
});

test('labels are shorter on a phone', () => {
  expect(wrong.at(-1)).toMatchObject({ label: ['2 of 5 votes', 'second leader'], brief: ['2 votes', 'leader'] });
});
