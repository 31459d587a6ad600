import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { restoreBackup } from '#prisma/backup/restore.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { query } from '#prisma/testing/tables.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { leaveCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { backUp, erase } from '#server/people/erasure/testing/erasing.ts';
import { asCohort } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { exportOwnData } from '../own-data/download.ts';
import { previewArchiving } from './caveats.ts';
import { archived, selectGradebook } from './select-gradebook.ts';
import { october, someEndOfTerm } from './testing/end-of-term.ts';
import { etcd, explain, pass, raft, someTerm } from './testing/term.ts';

withServerDatabase();

const earlierTerms = { gradesStaySince: null };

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
  expect(await term.rows()).toMatchObject([{ total: 6, left: true }, { total: 1.5 }, { total: 3 }]);
});

test('an archive keeps no grades of members on the earlier terms, and shows nobody’s work', async () => {
  const { cohortId, api, ...term } = await someEndOfTerm();
  await pass(await term.member('Di', earlierTerms), etcd, october);
  await term.archive();
  expect(await storedIn(cohortId)).toHaveLength(3);
  expect((await term.rows())[3]).toMatchObject({ name: 'Di', ungraded: 'not shared', total: null });
  for (const { id } of [term.ada, term.cy]) expect(await api.said(`/submissions?account=${id}`)).toBe('404 not-found');
  const { body } = await api.ask(`/cohorts/${cohortId}/export/submissions.json`);
  expect(body).not.toContainEqual(expect.objectContaining({ submission_id: expect.any(String) }));
});

test('an archive in which nobody’s grades stay has no gradebook', async () => {
  const { cohortId, instructor, member } = await someTerm();
  await member('Di', earlierTerms);
  await archiveCohort(instructor, cohortId, true);
  expect(await selectGradebook(instructor, cohortId)).toBe(archived);
  expect(await previewArchiving(instructor, cohortId, false)).toEqual({ kind: 'restore', changes: null });
});

test('before archiving, the instructor hears whose grades it hides, and whose are unfinished', async () => {
  const { cohortId, instructor, ada, ben, cy, member } = await someEndOfTerm();
  const di = await member('Di', earlierTerms);
  const clock = { mode: 'timed', limitSeconds: 600, deadlineAt: new Date('2098-01-01') } as const;
  await someAttempt(database(), ada.id, { kata: etcd, ...clock });
  // Neither practice nor work after leaving can earn points.
  await someAttempt(database(), ben.id, { kata: raft });
  await someAttempt(database(), cy.id, { kata: raft, ...clock });
  for (const { id: accountId } of [cy, di]) {
    const ended = await someAttempt(database(), accountId, {
      kata: raft,
      ...clock,
      number: 2,
      end: 'handed_in',
      endedAt: new Date(),
    });
    await database().submission.create({
      data: { accountId, kata: raft, attemptId: ended.id, language: 'typescript', source: Buffer.from('') },
    });
  }
  const titles = ['Raft leader election'];
  expect(await previewArchiving(instructor, cohortId, true)).toEqual({
    kind: 'archive',
    kept: 3,
    pending: [],
    unsent: [],
    hidden: [{ name: 'Di', titles: [] }],
    awaitingReview: [{ name: 'Ada', titles }],
    awaitingVerdict: [
      { name: 'Ada', titles: ['Leader election on etcd'] },
      { name: 'Di', titles },
    ],
    notYetDue: [{ name: 'Ben', titles }],
  });
});

test('before restoring, the instructor hears whose points it changes', async () => {
  const { cohortId, instructor, ada, cy, ...term } = await someEndOfTerm();
  const preview = () => previewArchiving(instructor, cohortId, false);
  expect(await preview()).toMatchObject({ kind: 'refused', message: expect.stringContaining('already been restored') });
  await term.archive();
  expect(await preview()).toEqual({ kind: 'restore', changes: [] });
  await pass(ada, etcd, '2020-12-01');
  await database().submission.deleteMany({ where: { accountId: cy.id } });
  expect(await preview()).toMatchObject({
    changes: [
      { from: 5, to: 0, learners: [{ name: 'Cy', left: true }] },
      { from: 0, to: 5, learners: [{ name: 'Ada' }] },
    ],
  });
});

test('a learner downloads their final grades, and erasure removes theirs alone', async () => {
  const { cohortId, ben, cy, ...term } = await someEndOfTerm();
  await term.archive();
  const [adasRow] = await term.rows();
  const data = await exportOwnData(ben);
  expect('body' in data && (await new Response(data.body).json())).toMatchObject({
    cohorts: [{ finalGrades: { grades: [{ points: 0 }, { kata: etcd, points: 2.5 }] } }],
  });
  for (const learner of [ben, cy]) expect(await erase(learner)).toEqual({ kind: 'erased' });
  expect(await term.rows()).toEqual([adasRow]);
  expect(await storedIn(cohortId)).toHaveLength(1);
  expect(await database().adjustment.count({ where: { cohortId } })).toBe(0);
});

test('a restored backup has the final grades and the adjustments @slow', async () => {
  const { cohortId, ben, archive } = await someEndOfTerm();
  await archive();
  const file = join(scratchFolder(), 'backup');
  await backUp(file);
  const copy = await scratchDatabase('empty');
  await restoreBackup(copy, file);
  const bens = `select "finalGrades", a.* from "Membership" join "Adjustment" a using ("cohortId", "accountId")
    where "cohortId" = '${cohortId}' and "accountId" = '${ben.id}' order by kata`;
  const restored = await query(copy, bens);
  expect(restored).toMatchObject([{ points: 2.5, finalGrades: { version: 1 } }, { due: '2098-01-01T12:00' }]);
  expect(restored).toEqual(await query(process.env['DATABASE_URL']!, bens));
});

test('final grades in the first stored format still open', async () => {
  // Never edit this: archives hold it.
  const finalGrades = JSON.parse(`{"version": 1, "atMs": 9, "zone": "UTC", "leftMs": null, "grades": [{
    "kata": "raft-election", "points": 10, "outOf": 20, "earned": 10, "adjusted": "no", "state": "open",
    "missing": ["pass", "sentence"], "shares": {"held": 3, "stages": 5, "rest": "open", "submission": null},
    "metMs": null, "submittedMs": null, "dueMs": 5, "movedMinutes": 0, "excused": false, "lateness": "overdue"}]}`);
  const { cohortId, member } = await someTerm();
  const ada = await member('Ada', { finalGrades });
  const final = (await readFinalGrades(asCohort(cohortId)))!;
  expect(final.course).toEqual({
    assignments: [{ id: raft, kata: raft, title: 'Raft leader election', points: 20 }],
    zone: 'UTC',
  });
  expect(final.learners.get(ada.id)!.grades).toMatchObject(finalGrades.grades);
});
