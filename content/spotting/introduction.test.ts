import { expect, test } from 'vitest';
import { conceptIds } from '../concepts/concept.ts';
import { introduction, introductionOf } from './introduction.ts';
import { findStory, stories } from './stories/stories.ts';

const shown = (id: string): readonly string[] => findStory(id)?.concepts ?? [];

test('every story is introduced once', () => {
  expect([...introduction].sort()).toEqual(stories.map(({ id }) => id).sort());
});

test('stories are introduced in a shuffled order that does not depend on their listing', () => {
  expect(introduction).not.toEqual(stories.map(({ id }) => id));
  expect(introductionOf([...stories].reverse())).toEqual(introduction);
});

test('a learner meets every concept within the first 24 stories', () => {
  expect(new Set(introduction.slice(0, 24).flatMap(shown))).toEqual(new Set(conceptIds));
});

test('no concept repeats within seven stories among the first forty', () => {
  const first = introduction.slice(0, 40);
  for (const [index, id] of first.entries())
    for (const earlier of first.slice(Math.max(0, index - 6), index))
      expect(
        shown(id).filter((concept) => shown(earlier).includes(concept)),
        `${earlier}, ${id}`,
      ).toEqual([]);
});

test('the first fifteen stories omit a concept, so a learner cannot answer by elimination', () => {
  expect(new Set(introduction.slice(0, 15).flatMap(shown)).size).toBeLessThan(15);
});
