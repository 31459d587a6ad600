/** Who has a row on a cohort's page: sections, and former members. */
import { expect, it, vi } from 'vitest';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { listStudents } from '#server/summaries/gradebook/select-gradebook.ts';
import { etcd, pass, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { atWork, fail, readThen } from '../testing/work.ts';
import LearnerPage from './[id]/learners/[account]/page.tsx';
import CohortPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const leftAt = new Date('2020-10-21');
const former = { leftAt, gradesStaySince: new Date('2020-01-01') };

it('a former member keeps their points on the page, and their later work changes nothing there', async () => {
  const term = await someTerm();
  const read = () => readThen(CohortPage, term.instructor, { params: { id: term.cohortId } });
  const ada = await term.member('Ada', former);
  await term.member('Ben', { leftAt });
  await pass(ada, etcd, '2020-10-20T10:00Z');
  const before = await read();
  expect(before.each('tr').slice(1)).toEqual([
    'Ada left 0 overdue not met, 0 of 20 points, overdue 5 met, 5 of 5 points 5of 25',
  ]);
  expect(before.text).toContain('No one needs help.');
  expect(before.text).not.toContain('All sections');
  await pass(ada, raft, '2020-10-22T10:00Z');
  await fail(ada, await atWork(ada, 3), 4);
  expect((await read()).text).toBe(before.text);
});

it('an instructor chooses a section, and stays in it from one learner to the next', async () => {
  const term = await someTerm();
  const { instructor, cohortId: id } = term;
  const hostile = '<b>A&B</b>\u202e';
  const ada = await term.member('Ada');
  const ben = await term.member('Ben');
  const cy = await term.member('Cy', former);
  await term.member('Di');
  await term.invite('Ada', '1', { accountId: ada.id, section: hostile });
  await term.invite('Ben', '2', { accountId: ben.id, section: 'B' });
  await term.invite('Ben', '3', { accountId: ben.id, section: hostile, invitedAt: leftAt, unlistedAt: leftAt });
  await term.invite('Cy', '4', { accountId: cy.id, section: `B, ${hostile}`, invitedAt: leftAt });
  await term.invite('Cy', '5', { accountId: cy.id, section: 'B' });
  const students = await listStudents((await selectOptionalCohort(instructor, id))!);
  for (const rows of [students, (await selectOptionalBoard(instructor, id))!.rows])
    expect(rows.map(({ section }) => section)).toEqual([hostile, 'B', `B, ${hostile}`, null]);

  const query = `?section=${encodeURIComponent(hostile)}`;
  const page = await readThen(CohortPage, instructor, { params: { id }, href: `/${query}` });
  expect(page.each('option')).toEqual(expect.arrayContaining(['All sections', '<b>A&B</b>⟨U+202E⟩', 'B']));
  expect(page.each('tr').map((row) => row.split(' ')[0])).toEqual(['Learner', 'Ada', 'Cy']);
  expect(page.text).toContain('All 2 Need help 0 Late 2');
  for (const view of [query, `${query}&sort=met`]) {
    const own = await readThen(LearnerPage, instructor, { params: { id, account: ada.id }, href: `/${view}` });
    expect(own.targetsOf('Cy J')).toEqual([`/cohorts/${id}/learners/${cy.id}${view}`]);
  }
});
