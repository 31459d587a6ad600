import { describe, expect, test } from 'vitest';
import { conceptIds } from '../concepts/concept.ts';
import { judgeSpotting } from './judge-spotting.ts';
import { stories } from './stories/stories.ts';
import type { SpottingStory } from './stories/story.ts';

const one: SpottingStory = {
  id: 'one',
  text: '',
  concepts: ['quorums'],
  tempting: [{ id: 'partitions', why: 'Every link was up.' }],
  why: '',
};
const two: SpottingStory = { ...one, id: 'two', concepts: ['quorums', 'replication'] };

describe('stories with one concept', () => {
  test('an answer is right if it picks only the story’s concept', () => {
    expect(judgeSpotting(one, ['quorums'])).toEqual({ right: true, met: ['quorums'], missed: [], wrong: [] });
  });

  test('an empty answer is wrong', () => {
    expect(judgeSpotting(one, [])).toEqual({ right: false, met: [], missed: ['quorums'], wrong: [] });
  });

  test('another concept is wrong, and a tempting one gets the author’s reason', () => {
    expect(judgeSpotting(one, ['partitions'])).toEqual({
      right: false,
      met: [],
      missed: ['quorums'],
      wrong: [{ id: 'partitions', why: 'Every link was up.' }],
    });
  });

  test('an answer with an extra pick is wrong, but gets credit for the concept that it found', () => {
    expect(judgeSpotting(one, ['quorums', 'partitions'])).toMatchObject({ right: false, met: ['quorums'], missed: [] });
  });
});

describe('stories with two concepts', () => {
  test('an answer is right if it picks both concepts, in either order', () => {
    expect(judgeSpotting(two, ['quorums', 'replication'])).toMatchObject({ right: true, missed: [], wrong: [] });
    expect(judgeSpotting(two, ['replication', 'quorums'])).toMatchObject({ right: true, missed: [], wrong: [] });
  });

  test('an answer is wrong if it misses one of two concepts', () => {
    expect(judgeSpotting(two, ['replication'])).toEqual({
      right: false,
      met: ['replication'],
      missed: ['quorums'],
      wrong: [],
    });
  });
});

test('a wrong pick without an author’s reason gets a note on when that concept applies', () => {
  const { wrong } = judgeSpotting(one, ['physical-clocks']);
  expect(wrong).toEqual([
    {
      id: 'physical-clocks',
      why: 'It applies when the time of day, a clock that moved or disagreed, or an expiry date decides the outcome. That isn’t the main issue in this story.',
    },
  ]);
});

test('a repeated pick counts once, and an unknown id is wrong', () => {
  expect(judgeSpotting(one, ['quorums', 'quorums'])).toMatchObject({ right: true });
  const { right, wrong } = judgeSpotting(one, ['quorums', '__proto__', '<script>']);
  expect(right).toBe(false);
  expect(wrong.map(({ id }) => id)).toEqual(['__proto__', '<script>']);
});

test('every pick in every story is judged with a reason', () => {
  for (const story of stories) {
    expect(judgeSpotting(story, story.concepts).right).toBe(true);
    for (const { why } of judgeSpotting(story, conceptIds).wrong) expect(why).toMatch(/^[A-Z“].*[.?]$/);
  }
});
