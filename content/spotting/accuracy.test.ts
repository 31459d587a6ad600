import { expect, test } from 'vitest';
import { conceptIds } from '../concepts/concept.ts';
import { accuracyByConcept, type PickedAnswer } from './accuracy.ts';
import { findStory } from './stories/stories.ts';

/** Shows quorums. */
const single = 'room-b';
/** Shows quorums and replication. */
const pair = 'any-two-of-five';

const answers = (...given: [string, ...string[]][]): PickedAnswer[] =>
  given.map(([story, ...picked], index) => ({ story, picked, answeredAt: index }));
const of = (id: string, given: PickedAnswer[]) => accuracyByConcept(given).find(({ concept }) => concept === id);

test('the stories in these tests show the expected concepts', () => {
  expect(findStory(single)?.concepts).toEqual(['quorums']);
  expect(findStory(pair)?.concepts).toEqual(['quorums', 'replication']);
});

test('all fifteen concepts are listed before the first answer', () => {
  const none = accuracyByConcept([]);
  expect(none.map(({ concept }) => concept)).toEqual(conceptIds);
  for (const { asked, right, lastTenRight } of none) expect([asked, right, lastTenRight]).toEqual([0, 0, 0]);
});

test('an answer counts towards the story’s concept, not the picked one', () => {
  const given = answers([single, 'partitions']);
  expect(of('quorums', given)).toMatchObject({ asked: 1, right: 0 });
  expect(of('partitions', given)).toMatchObject({ asked: 0, right: 0 });
});

test('a story’s two concepts are counted separately', () => {
  const given = answers([pair, 'quorums', 'overload']);
  expect(of('quorums', given)).toMatchObject({ asked: 1, right: 1 });
  expect(of('replication', given)).toMatchObject({ asked: 1, right: 0 });
});

test('an answer with too many picks counts as wrong, even if it includes the right concept', () => {
  expect(of('quorums', answers([single, 'quorums', 'partitions']))).toMatchObject({ asked: 1, right: 0 });
  expect(of('quorums', answers([single, ...conceptIds]))).toMatchObject({ asked: 1, right: 0 });
});

test('recent accuracy uses the latest ten answers, in any order of input', () => {
  const misses = Array.from({ length: 4 }, () => [single, 'overload'] as [string, string]);
  const hits = Array.from({ length: 8 }, () => [single, 'quorums'] as [string, string]);
  const given = answers(...misses, ...hits);
  expect(of('quorums', given)).toEqual({ concept: 'quorums', asked: 12, right: 8, lastTenRight: 8 });
  expect(of('quorums', [...given].reverse())).toEqual(of('quorums', given));
  expect(of('quorums', answers(...hits, ...misses))).toMatchObject({ right: 8, lastTenRight: 6 });
});

test('an answer to a removed story does not count', () => {
  expect(accuracyByConcept(answers(['withdrawn', 'quorums']))).toEqual(accuracyByConcept([]));
});
