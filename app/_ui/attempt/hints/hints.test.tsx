import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { Hints } from './hints.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

const withOpened = (...opened: number[]) =>
  read(<Hints hints={['Vague.', 'Closer.', 'Exact.']} note={{ opened, open: () => undefined }} />);

it('a learner sees only the hints that they opened, and is offered the first closed one', () => {
  expect(withOpened().each('li')).toEqual([]);
  expect(withOpened(2).text).toMatch(/^Hint 2 of 3 Closer\. Show hint 1 of 3 .* Used so far: 1\.$/);
  expect(withOpened(1, 2, 3).text).toContain('Exact. No more hints.');
});
