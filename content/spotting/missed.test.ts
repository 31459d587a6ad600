import { expect, it } from 'vitest';
import { accuracyByConcept } from './accuracy.ts';
import { missedConcepts } from './missed.ts';
import { stories } from './stories/stories.ts';

const one = stories.find(({ concepts }) => concepts.length === 1)!;
const two = stories.find(({ concepts }) => concepts.length === 2)!;
const [shown] = one.concepts;
const other = one.tempting[0]!.id;

it('a missed concept shows its answers, its learners and its most common mix-up', () => {
  const missed = missedConcepts([
    { story: one.id, picked: [shown], answers: 3, learners: ['a', 'b'] },
    { story: one.id, picked: [other], answers: 2, learners: ['b', 'c'] },
  ]);
  expect(missed).toEqual([
    { concept: shown, answers: 5, missed: 2, learners: 2, takenFor: { concept: other, answers: 2 } },
  ]);
});

it('a story’s two concepts are counted separately', () => {
  const [named, left] = two.concepts as [string, string];
  const missed = missedConcepts([{ story: two.id, picked: [named], answers: 1, learners: ['a'] }]);
  expect(missed.map(({ concept, missed }) => [concept, missed])).toEqual([
    [left, 1],
    [named, 0],
  ]);
});

it('a cohort’s misses agree with its learners’ own accuracy', () => {
  const answers = stories.flatMap((story, index) => [
    { story: story.id, picked: [...story.concepts], answeredAt: index },
    { story: story.id, picked: [story.tempting[index % story.tempting.length]!.id], answeredAt: index },
  ]);
  const accuracy = accuracyByConcept(answers);
  for (const { concept, answers: asked, missed } of missedConcepts(
    answers.map((answer) => ({ ...answer, answers: 1, learners: ['a'] })),
  ))
    expect(accuracy).toContainEqual(expect.objectContaining({ concept, asked, right: asked - missed }));
});
