import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { NeedsYou } from './needs-you.tsx';
import type { Needs } from './needs.ts';

const nobody: Needs = { asking: [], now: [], thisWeek: [], earlier: [], behind: [], notStarted: [] };
const learners = (...names: string[]) => names.map((name) => ({ id: name, name, why: 'Stuck.', seenMs: 0 }));
const read = (needs: Partial<Needs>, unjoined = 0) =>
  pageTextOf(
    renderToStaticMarkup(<NeedsYou cohort="c" needs={{ ...nobody, ...needs }} unjoined={unjoined} nowMs={0} />),
  );

it('an instructor reads that no one needs help only if everyone has also joined', () => {
  expect(read({}).text).toBe('No one needs help.');
  expect(read({}, 2).targetsOf('See who has not joined')).toEqual(['/cohorts/c/people']);
});

it.each([
  ['now', 'Stuck now', 4, '?show=stuck&sort=seen'],
  ['thisWeek', 'Stuck this week', 3, '?show=stuck&sort=seen'],
  ['behind', 'Far behind', 3, '?show=stuck&sort=-met'],
  ['earlier', 'Away for a week or more', 3, '?show=stuck&sort=-seen'],
  ['notStarted', 'Not started', 3, '?show=not-started'],
])('the group %s names its first learners, and leads to the table for the rest', (group, title, shown, query) => {
  const names = ['Ada', 'Ben', 'Cy', 'Di', 'Ed'];
  const page = read({ [group]: learners(...names) });
  expect(page.each('h3')).toEqual([`${title} 5`]);
  expect(page.each('bdi')).toEqual(names.slice(0, shown));
  expect(page.targetsOf('Ada')).toEqual([`/cohorts/c/learners/Ada${query}`]);
  expect(page.targetsOf('Show in table')).toEqual([`/cohorts/c${query}`]);
  expect(read({ [group]: learners(...names.slice(0, shown)) }).targetsOf('Show in table')).toEqual([]);
});
