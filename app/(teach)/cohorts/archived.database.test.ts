import { expect, test, vi } from 'vitest';
import { database } from '#server/database.ts';
import { someEndOfTerm } from '#server/summaries/gradebook/testing/end-of-term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import SettingsPage from '../../(account)/settings/page.tsx';
import CohortPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

test('an archived cohort’s page shows its final grades, and offers the gradebook but no work', async () => {
  const { cohortId: id, instructor, member, archive } = await someEndOfTerm();
  await member('Di', { gradesStaySince: null });
  await archive();
  const page = await readPage(CohortPage, instructor, { params: { id } });
  expect(page.each('tr')).toEqual([
    'Learner Total out of 25 Raft leader election out of 20 Leader election on etcd out of 5',
    'Ada 0 0 lacks only a review 0',
    'Ben 2.5 0 personal due time, not yet due 2.5 points adjusted',
    'Cy left 5 0 overdue 5',
    'Di Grades not kept',
  ]);
  expect(page.each('a').filter((words) => words.startsWith('Gradebook'))).toHaveLength(5);
  expect(['Ada', 'Attempts as CSV'].flatMap(page.targetsOf)).toEqual([]);
});

test('a cohort that an earlier version archived shows no grades', async () => {
  const { cohortId: id, instructor } = await someEndOfTerm();
  await database().cohort.update({ where: { id }, data: { archivedAt: new Date() } });
  const { text } = await readPage(CohortPage, instructor, { params: { id } });
  expect(text).toContain('This cohort is archived. Restore it to see learners’ work.');
  expect(text).not.toMatch(/Final grades|Export/);
});

test('members and former members find their final grade in the settings', async () => {
  const { ben, cy, archive } = await someEndOfTerm();
  expect((await readPage(SettingsPage, ben)).text).not.toContain('Your final grade is');
  await archive();
  expect((await readPage(SettingsPage, ben)).text).toContain(
    'Your final grade is 2.5 out of 25: 0 for Raft leader election 2.5 for Leader election on etcd, set by an instructor: “Ben was ill.”',
  );
  expect((await readPage(SettingsPage, cy)).text).toContain('Your final grade is 5 out of 25');
});
