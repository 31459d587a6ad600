import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { AccuracyTable } from './accuracy-table.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

const accuracy = [
  { concept: 'happens-before', asked: 14, right: 9, lastTenRight: 7 },
  { concept: 'vector-clocks', asked: 3, right: 2, lastTenRight: 2 },
] as const;

it('the table counts each concept’s answers, and its last ten at most', () => {
  expect(read(<AccuracyTable accuracy={accuracy} linked />).each('td')).toEqual([
    '14',
    '9',
    '7of 10',
    '3',
    '2',
    '2of 3',
  ]);
});

it('the table links to the glossary only if its page allows that', () => {
  expect(read(<AccuracyTable accuracy={accuracy} linked />).targetsOf('Vector clocks')).toEqual([
    '/concepts/vector-clocks',
  ]);
  expect(read(<AccuracyTable accuracy={accuracy} linked={false} />).each('a')).toEqual([]);
});
