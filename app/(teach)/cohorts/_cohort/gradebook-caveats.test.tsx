import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Caveats } from '#server/gradebook/gradebook.ts';
import { pageTextOf } from '#server/testing/page-text.ts';
import { GradebookCaveats } from './gradebook-caveats.tsx';

function wordsFor(some: Partial<Caveats>): string {
  const caveats = { awaitingReview: 0, ungraded: 0, withoutId: 0, clashes: [], ...some };
  return pageTextOf(renderToStaticMarkup(<GradebookCaveats checked={{ kind: 'found', caveats }} />)).text;
}

it('the export warns of each gap in the grades, even if it affects one learner', () => {
  expect(wordsFor({})).toBe('');
  expect(wordsFor({ awaitingReview: 1 })).toContain('1 learner has 0 points for a kata until you review');
  expect(wordsFor({ ungraded: 1 })).toContain('1 learner has no grades');
  expect(wordsFor({ withoutId: 1 })).toBe('1 learner has no student ID.');
  expect(wordsFor({ clashes: [{ name: 'Ada', identifier: '12', rival: 'Ben' }] })).toMatch(
    /leave out 1 learner\..* Ada shares 12 with Ben\.$/,
  );
});
