/** What an erasure removes, and what it leaves as it was. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { selectPerson } from '#domain/erasure/person.ts';
import { policiesFor, tableOf } from '#domain/erasure/policies.ts';
import { previewErasure } from '#domain/erasure/preview.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import { readAttemptContexts } from '#domain/work/summary/board.ts';
import { scratchFolder } from '#prisma/testing/scratch.ts';
import { listChanges } from '#server/cohorts/change/queries.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { emailKey } from '#server/requests/limit/limits.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { selectOptionalExport } from '#server/summaries/export/select-export.ts';
import { selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { explain, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { started, startedAt } from '#server/testing/attempt.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { listUnread, selectDiscussion } from '#server/work/conversation/discussion.ts';
import { ownClass } from '#server/work/exam/testing/own-class.ts';
import { listPublications } from '#server/work/publication/queries.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { backUp, erase } from './testing/erasing.ts';
import { recordOf, someScene } from './testing/scene.ts';

withServerDatabase();

type Scene = Awaited<ReturnType<typeof someScene>>;

async function freshBackup(): Promise<string> {
  const file = join(scratchFolder(), 'fresh.dojo.gz');
  await backUp(file);
  return gunzipSync(readFileSync(file)).toString();
}

/** As a backup prints code and prose. */
const hex = (text: string): string => Buffer.from(text).toString('hex');

/** What pages and exports say about the classmate. Each of `named` names the teacher. */
async function classmatesViews({ classmate, colleague, cohortId, kept, operator }: Scene) {
  const theirs = (rows: readonly object[]) => rows.find((row) => JSON.stringify(row).includes('Classmate'));
  const grades = await selectGradebook(colleague, cohortId);
  const attempts = await new Response((await selectOptionalExport(colleague, cohortId, 'attempts.csv'))!.body).text();
  const named = [
    await selectStanding(classmate),
    await selectOptionalWriting(classmate, kept.review.writingId),
    await selectOptionalAttempt(asViewer(classmate), kept.attemptId),
    await selectAttemptNews(asViewer(classmate), kept.attemptId),
    (await readAttemptContexts(asCohort(cohortId), [kept.attemptId])).get(kept.attemptId),
    await selectDiscussion(classmate, kept.submissionId),
    await listUnread(classmate.id),
    await ownLists['conversations']!(asViewer(classmate)),
    await listPublications(operator),
    attempts.split('\n').filter((line) => line.includes('Classmate')),
  ];
  return {
    named: named.map((view) => JSON.stringify(view)),
    board: theirs((await selectOptionalBoard(colleague, cohortId))!.rows),
    grades: grades.kind === 'found' && theirs(grades.gradebook.rows),
  };
}

/** The policies that find no row for any of these people. */
async function idlePolicies(people: readonly { id: string }[]): Promise<string[]> {
  const all = new Set<string>();
  const used = new Set<string>();
  for (const { id } of people)
    for (const policy of policiesFor(await selectPerson(database(), id))) {
      all.add(policy.column);
      if (await database().$executeRaw`select from ${tableOf(policy)} where ${policy.where}`) used.add(policy.column);
    }
  return [...all.difference(used)];
}

test('a fresh backup holds nothing of an erased learner or instructor, and a classmate loses only the name', () =>
  withClock(startedAt, async () => {
    const scene = await someScene();
    const { learner, teacher, classmate, operator } = scene;
    expect(await idlePolicies([learner, teacher])).toEqual(['Invitation.email']);
    const work = await database().submission.findMany({ where: { accountId: learner.id } });
    const traces = [
      'Zofia',
      'Quill',
      'S4711',
      learner.email,
      emailKey(learner.email),
      'zq@uni',
      'zq@typo',
      'zq@old',
      'Maidenname',
      'Marriedname',
      teacher.email,
      ...['zofias-marker', 'teachers-marker'].flatMap((marker) => [marker, hex(marker)]),
      // For their jobs in the queue. The change log may keep such ids.
      ...work.flatMap(({ id, attemptId }) => [id, attemptId]),
    ];
    const older = await freshBackup();
    const before = await classmatesViews(scene);
    expect(traces.filter((trace) => !older.includes(trace))).toEqual([]);
    for (const view of before.named) expect(view).toContain('Ines Marriedname');
    expect(before).toMatchObject({ board: expect.any(Object), grades: expect.any(Object) });

    expect((await previewErasure(database(), learner.id)).deleted).toContainEqual({
      label: 'Roster entries',
      count: 2,
    });
    expect(await erase(learner)).toEqual({ kind: 'erased' });
    expect(await classmatesViews(scene)).toEqual(before);
    expect(await erase(teacher)).toEqual({ kind: 'erased' });
    const named = before.named.map((view) => view.replaceAll('Ines Marriedname', erasedName));
    expect(await classmatesViews(scene)).toEqual({ ...before, named });
    expect((await selectOptionalBoard(scene.colleague, scene.cohortId))!.rows).toHaveLength(1);

    const fresh = await freshBackup();
    expect(traces.filter((trace) => fresh.includes(trace))).toEqual([]);
    for (const { id } of [learner, teacher]) expect(fresh.match(new RegExp(id, 'g'))).toHaveLength(1);
    for (const trace of [hex('classmates-marker'), 'stranger@uni.test']) expect(fresh.includes(trace)).toBe(true);
    const { changes } = await listChanges(operator);
    expect(changes.filter(({ kind, by }) => kind !== 'invitation-removed' || by === erasedName)).toMatchObject([
      ...Array(2).fill({ kind: 'account-erased', by: 'Somebody', about: { name: erasedName, email: null } }),
      ...Array(7).fill({ by: erasedName }),
    ]);
    const next = await started(classmate, 'timed', startedAt, { kata: raft });
    expect(next.minutesGranted).toMatchObject([{ minutes: 5, by: erasedName }]);
  }));

test('erasure finds a reviewer in a record although a time zone has shifted the review', async () => {
  const { instructor, member } = await someTerm();
  const learner = await member('Learner');
  await explain(learner, '2020-10-02', instructor);
  const { id } = await recordOf(learner);
  await database().$executeRaw`
    update "Review" set "createdAt" = "createdAt" + interval '5 hours' where "reviewerId" = ${instructor.id}::uuid`;
  await erase(instructor);
  const { evidence } = await database().completionRecord.findUniqueOrThrow({ where: { id } });
  expect(JSON.stringify(evidence)).toContain(erasedName);
});

test('erasure spares a namesake in a record, and a roster entry that another account accepted', async () => {
  const { cohortId, instructor, member, invite } = await someTerm();
  const learner = await member('Learner');
  const namesake = await member(instructor.name, { role: 'instructor' });
  for (const reviewer of [instructor, namesake]) await explain(learner, '2020-10-02', reviewer);
  const { id, evidence } = await recordOf(learner);
  await invite('Learner', '1', { email: instructor.email, accountId: learner.id });
  expect(await previewErasure(database(), instructor.id)).toMatchObject({ untouched: [{ count: 1 }], untaught: [] });
  await erase(instructor);
  const record = await database().completionRecord.findUniqueOrThrow({ where: { id } });
  expect(JSON.stringify(record.evidence)).toBe(JSON.stringify(evidence).replace(instructor.name, erasedName));
  expect(await database().invitation.count({ where: { cohortId } })).toBe(1);
  expect((await previewErasure(database(), namesake.id)).untaught).toEqual([{ id: cohortId, name: 'Autumn' }]);
});

test('erasing a learner who sat an own kata’s exam removes the message of its failure, and of no other', async () => {
  const { learner, ada, slug } = await ownClass();
  const other = await ownClass();
  await ada.sit(1);
  const failure = { message: 'Unexpected reply: Zofia', line: 12 };
  await database().kataVersion.updateMany({ where: { kata: { in: [slug, other.slug] } }, data: { failure } });
  const failureOf = async (kata: string) =>
    (await database().kataVersion.findFirstOrThrow({ where: { kata } })).failure;
  expect(await erase(learner)).toEqual({ kind: 'erased' });
  expect(await failureOf(slug)).toEqual({ message: expect.stringMatching(/^The message was removed/), line: 12 });
  expect(await failureOf(other.slug)).toEqual(failure);
  expect(await database().attempt.count({ where: { kata: slug } })).toBe(0);
});
