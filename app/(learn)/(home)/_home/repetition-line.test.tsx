import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { variantsOf } from '#content/kata-definition/variants.ts';
import { dueWords, RepetitionLine } from './repetition-line.tsx';

const kata = findKata('raft-election')!;
const variants = variantsOf(kata, catalogue);
const inPython = '/katas/raft-election?start=timed&amp;language=python';

test.each([
  ['from memory today.', null, ['/katas/raft-election?start=from-memory']],
  ['in Python today. A second language counts towards Fluent.', { language: 'python', variants: [] }, [inPython]],
  [
    'in Python, on etcd or on ZooKeeper today. A timed pass of any of these counts towards Fluent.',
    { language: 'python', variants },
    [inPython, '/katas/election-on-etcd', '/katas/election-on-zookeeper'],
  ],
] as const)('home offers to repeat Raft %s', (words, second, links) => {
  const html = renderToStaticMarkup(<RepetitionLine {...{ kata, second }} dueAt={0} now={new Date(0)} />);
  expect(html.replaceAll(/<.*?>/g, '')).toBe(`To make it stick, repeat Raft leader election ${words}`);
  expect([...html.matchAll(/href="(.*?)"/g)].map(([, href]) => href)).toEqual(links);
});

const dayMs = 86_400_000;
const inDays = (days: number) => dueWords(1e12 + days * dayMs, 1e12);

test('home says in how many days a kata is due, and never calls it overdue', () => {
  expect([6, 5.5, 1, 0.01].map(inDays)).toEqual(['in 6 days', 'in 6 days', 'in 1 day', 'in 1 day']);
  expect([0, -3.5].map(inDays)).toEqual(['today', 'today']);
});
