import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Caveats } from '#server/summaries/gradebook/caveats.ts';
import { pageTextOf } from '#server/testing/page-text.ts';
import { GradebookCaveats } from './gradebook-caveats.tsx';

function wordsFor(some: Partial<Caveats>): string {
  const caveats = {
    awaitingVerdict: [],
    hitByError: [],
    stillExamined: [],
    examsOnly: [],
    absent: [],
    awaitingReview: [],
    lackingWriting: [],
    overtaken: [],
    lateInFull: [],
    exempt: [],
    left: [],
    ungraded: 0,
    withoutId: [],
    offRoster: [],
    formulaLike: [],
    clashes: [],
    ...some,
  };
  return pageTextOf(renderToStaticMarkup(<GradebookCaveats checked={{ kind: 'found', caveats }} />)).text;
}

it('the export warns of each gap in the grades, even if it affects one learner', () => {
  expect(wordsFor({})).toBe('');
  const ada = [{ name: 'Ada', titles: ['Clocks', 'Raft'] }];
  expect(wordsFor({ awaitingReview: ada })).toBe('They lack only a review for more points: Ada: Clocks, Raft');
  for (const gap of ['awaitingVerdict', 'hitByError', 'stillExamined', 'examsOnly'])
    expect(wordsFor({ [gap]: ada })).toMatch(/are empty.* Ada/);
  expect(wordsFor({ absent: ada })).toContain('get 0 for it: Ada');
  expect(wordsFor({ lackingWriting: ada })).toContain('only a sentence or a revision: Ada');
  expect(wordsFor({ overtaken: ada })).toContain('more than their adjusted points: Ada');
  expect(wordsFor({ lateInFull: ada })).toMatch(/late, and lost nothing.* Ada/);
  expect(wordsFor({ exempt: ada })).toMatch(/exempt, and get no score.* Ada/);
  expect(wordsFor({ left: [{ name: 'Ada', titles: [] }] })).toMatch(/keep their grades: Ada$/);
  expect(wordsFor({ ungraded: 1 })).toContain('1 learner has no grades');
  expect(wordsFor({ withoutId: ada })).toMatch(/no student ID.* Ada/);
  for (const gap of ['offRoster', 'formulaLike']) expect(wordsFor({ [gap]: ada })).toMatch(/leave them out.* Ada/);
  expect(wordsFor({ clashes: [{ name: 'Ada', identifier: '12', rival: 'Ben' }] })).toMatch(
    /leave them out.* Ada: shares 12 with Ben$/,
  );
});

it('the export names everyone, and folds a long list', () => {
  const left = ['Ada', 'Ben', 'Cy', 'Di', 'Ed'].map((name) => ({ name, titles: [] }));
  expect(wordsFor({ left })).toMatch(/Ada Ben Cy 2 more Di Ed$/);
});
