import { expect, test } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { clientOf } from '../api/testing/client.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { leaveCohort } from '../cohort/members.ts';
import { database } from '../database.ts';
import { withServerDatabase } from '../testing/database.ts';
import { archived, selectGradebook, selectGradebookFile } from './select-gradebook.ts';
import { etcd, explain, pass, raft, someTerm } from './testing/term.ts';

withServerDatabase();

const newTerms = { gradesStaySince: new Date('2020-01-01') };
const october = '2020-10-01T10:00:00.000Z';

/** Ada awaits a review. Ben has adjusted points, and until 2098 for Raft. Cy left after a pass. */
async function someEndOfTerm() {
  const term = await someTerm();
  const { cohortId, instructor } = term;
  const ada = await term.member('Ada', newTerms);
  const ben = await term.member('Ben', newTerms);
  const cy = await term.member('Cy', { ...newTerms, leftAt: new Date('2020-11-01') });
  await pass(ada, raft, october);
  await explain(ada, october);
  await pass(cy, etcd, october);
  const adjustment = { cohortId, accountId: ben.id, reason: 'Ben was ill.', earned: 0, createdAt: new Date(october) };
  await database().adjustment.createMany({
    data: [
      { ...adjustment, kata: etcd, points: 2.5 },
      { ...adjustment, kata: raft, due: '2098-01-01T12:00' },
    ],
  });
  const api = await clientOf(instructor, 'read');
  return {
    ...term,
    ada,
    ben,
    cy,
    api,
    archive: () => archiveCohort(instructor, cohortId, true),
    restore: () => archiveCohort(instructor, cohortId, false),
    rows: async () =>
      (await api.all(`/cohorts/${cohortId}/gradebook`)).toSorted((one, other) => one.name.localeCompare(other.name)),
    files: () =>
      Promise.all(
        (['', '-canvas', '-moodle', '-brightspace'] as const).map(async (layout) => {
          const file = await selectGradebookFile(instructor, cohortId, `gradebook${layout}.csv`);
          if ('message' in file) throw new Error(file.message);
          return new Response(file.body).text();
        }),
      ),
  };
}

const storedIn = async (cohortId: string) =>
  (await database().membership.findMany({ where: { cohortId } })).flatMap(({ finalGrades }) => finalGrades ?? []);

test('the API says what points rest on, how they were adjusted and who left', async () => {
  const term = await someEndOfTerm();
  const adjustments = [{ points: 2.5, dueAt: null, reason: 'Ben was ill.', at: october }];
  expect(await term.rows()).toMatchObject([
    { account: term.ada.id, left: false, grades: [{ missing: ['review'], shares: null }, { missing: ['pass'] }] },
    { total: 2.5, grades: [{ dueAt: '2098-01-01T11:00:00.000Z' }, { earned: 0, adjusted: 'yes', adjustments }] },
    { account: null, left: true, ungraded: null, total: 5 },
  ]);
});

test('archiving changes no file and no answer, and nor does anything else until the cohort is restored', async () => {
  const { cohortId, ada, ...term } = await someEndOfTerm();
  const files = await term.files();
  const rows = await term.rows();
  await term.archive();
  await pass(ada, etcd, '2020-12-01');
  await explain(ada, '2020-12-01', term.instructor);
  await leaveCohort(ada, cohortId);
  await database().assignment.updateMany({ where: { cohortId }, data: { points: 3 } });
  await database().cohort.update({ where: { id: cohortId }, data: { timeZone: 'Asia/Tokyo' } });
  await term.archive();
  expect(await withClock(new Date('2099-01-01'), term.files)).toEqual(files);
  expect(await term.rows()).toEqual(rows);
  expect(JSON.stringify(await storedIn(cohortId))).not.toMatch(/Ada|Ben|Cy|@/);

  await term.restore();
  expect(await storedIn(cohortId)).toEqual([]);
  expect(await term.rows()).toMatchObject([{ total: 6, left: true }, { total: 2.5 }, { total: 3 }]);
});

test('an archive keeps no grades of members on the earlier terms, and shows nobody’s work', async () => {
  const { cohortId, api, ...term } = await someEndOfTerm();
  await pass(await term.member('Di'), etcd, october);
  await term.archive();
  expect(await storedIn(cohortId)).toHaveLength(3);
  expect((await term.rows())[3]).toMatchObject({ name: 'Di', ungraded: 'not shared', total: null });
  for (const { id } of [term.ada, term.cy]) expect(await api.said(`/submissions?account=${id}`)).toBe('404 not-found');
  const { body } = await api.ask(`/cohorts/${cohortId}/export/submissions.json`);
  expect(body).not.toContainEqual(expect.objectContaining({ submission_id: expect.any(String) }));
});

test('an archive in which nobody’s grades stay has no gradebook', async () => {
  const { cohortId, instructor, member } = await someTerm();
  await member('Di');
  await archiveCohort(instructor, cohortId, true);
  expect(await selectGradebook(instructor, cohortId)).toBe(archived);
});
