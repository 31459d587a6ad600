import { expect, test } from 'vitest';
import { catalogue } from '../catalogue.ts';
import { analysis, argument, attempt, explanation, submission } from '../testing/work-items.ts';
import { milestonesOf, milestonesReachedBy } from './milestones.ts';
import { requiredKatas } from './required-katas.ts';
import type { ReviewState, WorkItem } from './work.ts';

const acceptedOn = (at: Date): ReviewState => ({
  kind: 'accepted',
  at,
  by: { kind: 'instructor', name: 'A. Okonkwo' },
});
const review = acceptedOn(new Date(0));
const coded = requiredKatas.slice(0, 3);
const sentences = requiredKatas.map((kata) => explanation(kata, { review }));
const analyses = ['a', 'b'].map((incident) =>
  analysis(attempt('outage-postmortem', 'timed', { incident }), { review }),
);
const passes = coded.map((kata) => submission(attempt(kata, 'timed')));
const remembered = submission(attempt('logical-clocks', 'from-memory'), { part: 'process' });
const inPython = coded.map((kata) => submission(attempt(kata, 'timed'), { language: 'python' }));
const again = submission(attempt('idempotent-payments', 'timed'), { language: 'go' });
const rest = [...analyses, ...passes, argument(passes[2]!.attempt), remembered, ...inPython, again];

const announced = (work: WorkItem[]) =>
  work.flatMap((item) =>
    milestonesReachedBy((one) => one === item, work, catalogue).map((reached) => [reached, item.id]),
  );

test('each milestone belongs to the one piece of work that completed it', () => {
  expect(announced([...sentences, ...rest])).toEqual([
    ['standard', remembered.id],
    ['fluent', inPython[2]!.id],
  ]);
});

test('an early sentence reaches the standard if an instructor accepts it last', () => {
  const late = { ...sentences[0]!, review: acceptedOn(again.at) };
  expect(announced([late, ...sentences.slice(1), ...rest])).toEqual([
    ['standard', late.id],
    ['fluent', inPython[2]!.id],
  ]);
});

test('a learner can be Fluent before they meet the standard', () => {
  expect(milestonesOf(rest, catalogue)).toEqual(['fluent']);
});
