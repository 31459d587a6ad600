import { expect, it, vi } from 'vitest';
import { someEditor } from '#server/cohorts/assignment/testing/editor.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import CoursePage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('the course lists its assignments by date, and opens the form for an instructor but not for an assistant', async () => {
  const { cohort, instructor, add, change, place } = await someEditor();
  const window = { opens: '2027-03-01T10:00', closes: '2027-03-01T11:00' };
  await add('raft-election', { title: 'Midterm', points: 40, supervised: true, examMinutes: 30, ...window });
  await change('outage-postmortem', { due: '2027-02-12T23:59' });
  await place('logical-clocks', false);
  const read = () => readPage(CoursePage, instructor, { params: { id: cohort }, href: '/?edit=raft-election--2' });

  const page = await read();
  expect(page.each('h2')).toEqual(['4 assignments, 43 points', 'Edit assignment', 'Own katas', 'Settings']);
  expect(page.each('h3').slice(0, 3)).toEqual(['Outage postmortem', 'Midterm', 'Raft leader election']);
  expect(page.targetsOf('Try it')).toEqual([`/katas/raft-election?exam=${cohort}&assignment=raft-election--2`]);
  expect(page.each('label')).toEqual(expect.arrayContaining(['Title', 'Opens', 'Closes', 'Minutes', 'Room code']));
  expect(page.each('label')).not.toContain('Due');
  expect(page.each('button')).toContain('Restore');

  await database().membership.updateMany({ where: { cohortId: cohort }, data: { assistant: true } });
  expect(new Set((await read()).each('button'))).not.toContain('Edit');
  expect((await read()).text).not.toMatch(/Add assignment|Save|Restore/);
});
