import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { UnreadBar } from './unread-note.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

const answer = {
  id: 'c',
  submission: 's',
  kata: 'raft-election',
  kataTitle: 'Raft leader election',
  place: { kind: 'line', line: 7 },
  by: 'Ada',
  asked: true,
  opening: 'Count again.',
} as const;
const comment = { ...answer, asked: false };

it('the bar leads to the first unread answer, and counts the others', () => {
  const bar = read(<UnreadBar unread={[answer, comment]} />);
  expect(bar.text).toContain('Ada answered you on line 7 of Raft leader election (1 of 2)');
  expect(bar.targetsOf('Read answer')).toEqual(['/submissions/s?line=7']);
});

it('the bar doesn’t call a comment an answer if the learner asked nothing', () => {
  expect(read(<UnreadBar unread={[comment]} />).text).toMatch(/^Ada commented on [^(]* Read comment$/);
});
