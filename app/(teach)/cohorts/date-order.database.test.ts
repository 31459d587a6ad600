/** A course whose own order is Final, Week 1, Midterm, Extra. Pages list it by date, and exports as it is stored. */
import { readSheet } from 'read-excel-file/node';
import { expect, it, vi } from 'vitest';
import { readCourse } from '#domain/course/read-course.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { linksOf } from '#domain/platform/links.ts';
import { listPlaces } from '#server/cohorts/cohort/agreement.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectChoices } from '#server/summaries/adjustment/select-choices.ts';
import { exportCaveats } from '#server/summaries/gradebook/caveats.ts';
import { selectGradebookFile, type GradebookFile } from '#server/summaries/gradebook/files.ts';
import { selectLearnerGrades } from '#server/summaries/gradebook/learner-grades.ts';
import { selectGradebookByDate } from '#server/summaries/gradebook/select-gradebook.ts';
import { etcd, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { listRoomSummaries } from '#server/summaries/room/select-room.ts';
import { listLeftOut } from '#server/summaries/sent-grades/queries.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import CoursePage from './[id]/course/page.tsx';
import CohortPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const byDate = ['Week 1', 'Midterm', 'Final', 'Extra'];
const asStored = ['Final', 'Week 1', 'Midterm', 'Extra'];

const titlesIn = (text: string): string[] => [...new Set(text.match(/Week 1|Midterm|Final(?! grades)|Extra\b/g))];
const titlesOf = (all: readonly { title: string }[]): string[] => all.map(({ title }) => title);
const examOn = (day: string) => ({ opens: `${day}T10:00`, due: `${day}T12:00`, examMinutes: 90 });

/** Ada has 1 point in Week 1, 2 in the midterm, 3 in the final and 4 in Extra. Ben has missed both exams. */
async function someCourse() {
  const term = await someTerm();
  const { cohortId, instructor } = term;
  await database().assignment.deleteMany({ where: { cohortId, kata: { not: 'outage-postmortem' } } });
  const course = [
    { kata: raft, title: 'Week 1', points: 10, due: '2020-09-10T23:59' },
    { kata: 'idempotent-payments', title: 'Midterm', points: 20, ...examOn('2020-10-20') },
    { kata: 'logical-clocks', title: 'Final', points: 30, ...examOn('2020-12-15') },
    { kata: raft, number: 2, title: 'Extra', points: 40 },
  ];
  await database().assignment.createMany({ data: course.map((one) => ({ cohortId, ...one })) });
  const stays = { gradesStaySince: new Date('2020-01-01') };
  const ada = await term.member('Ada', stays);
  await term.member('Ben', stays);
  const ids = course.map(({ kata, number }) => (number ? `${kata}--${number}` : kata));
  const adjustment = { cohortId, accountId: ada.id, reason: 'On paper.', fraction: 0, createdAt: new Date() };
  await database().adjustment.createMany({
    data: ids.map((assignment, index) => ({
      ...adjustment,
      assignment,
      points: index + 1,
      outOf: course[index]!.points,
    })),
  });
  return {
    ...term,
    ada,
    ids,
    read: (page: typeof CoursePage) => readPage(page, instructor, { params: { id: cohortId } }),
  };
}

async function sheetTitles(reader: Actor, cohortId: string, learner: Actor): Promise<string[]> {
  const place = await selectOptionalPlace(reader, cohortId, learner.id);
  return titlesOf((await selectLearnerGrades(place!))!.grades);
}

async function linkTitles(id: string): Promise<string[]> {
  const cohort = await database().cohort.findUniqueOrThrow({ where: { id } });
  return titlesOf(linksOf(await readCourse(database(), id), cohort));
}

it('the board and the final grades go by date, with each learner’s points under the right heading', async () => {
  const { cohortId, instructor, ada, read } = await someCourse();
  const [head, row] = (await read(CohortPage)).each('tr');
  expect(titlesIn(head!)).toEqual(byDate);
  expect(row!.match(/\d of \d+ points/g)).toEqual([1, 2, 3, 4].map((points) => `${points} of ${points}0 points`));

  await archiveCohort(instructor, cohortId, true);
  const [finalHead, finalRow] = (await read(CohortPage)).each('tr');
  expect(titlesIn(finalHead!)).toEqual(byDate);
  expect(finalRow!.match(/\d+/g)).toEqual(['10', '1', '2', '3', '4']);
  expect(titlesOf((await listPlaces(ada))[0]!.finalGrades)).toEqual(byDate);
});

it('the other pages, menus, warnings and previews go by date', async () => {
  const { cohortId, instructor, ada, ids, read } = await someCourse();
  expect(titlesIn((await read(CoursePage)).text)).toEqual(byDate);
  expect(await sheetTitles(instructor, cohortId, ada)).toEqual(byDate);
  expect(await sheetTitles(ada, cohortId, ada)).toEqual(byDate);
  expect(await selectChoices(instructor, { cohort: cohortId })).toMatchObject({
    assignments: byDate.map((title) => ({ title })),
  });
  expect(await linkTitles(cohortId)).toEqual(byDate);
  expect((await listLeftOut(cohortId)).unlinked).toEqual(byDate);
  const rooms = await listRoomSummaries(cohortId, await readCourse(database(), cohortId));
  expect(titlesOf(rooms)).toEqual(['Midterm', 'Final']);
  const found = await selectGradebookByDate(instructor, cohortId);
  expect(found.kind === 'found' && exportCaveats(found.gradebook).absent).toEqual([
    { name: 'Ben', titles: ['Midterm', 'Final'] },
  ]);
  const losses = ids.map((assignment, index) => ({
    accountId: ada.id,
    assignment,
    kata: '',
    title: byDate[index]!,
    from: index + 1,
    to: 0,
  }));
  expect(titlesOf(await nameChanges(database(), cohortId, losses.toReversed()))).toEqual(byDate);
});

it.each(['open', 'archived'])('an %s cohort’s files and API keep the course’s own order', async (state) => {
  const { cohortId, instructor } = await someCourse();
  if (state === 'archived') await archiveCohort(instructor, cohortId, true);
  async function bytesOf(name: GradebookFile): Promise<Buffer> {
    const file = await selectGradebookFile(instructor, cohortId, name);
    if ('message' in file) throw new Error(file.message);
    return Buffer.from(await new Response(file.body).arrayBuffer());
  }
  for (const platform of ['canvas', 'moodle', 'brightspace'] as const)
    expect(titlesIn(String(await bytesOf(`gradebook-${platform}.csv`)))).toEqual(asStored);
  expect(titlesIn((await readSheet(await bytesOf('gradebook.xlsx')))[0]!.join())).toEqual(asStored);
  expect(String(await bytesOf('gradebook.csv')).match(/\w+(?=_points)/g)).toEqual([
    'logical_clocks',
    'raft_election',
    'idempotent_payments',
    'raft_election__2',
  ]);

  const api = await clientOf(instructor, 'read');
  const { body } = await api.ask(`/cohorts/${cohortId}/gradebook`);
  expect(titlesOf(body.assignments)).toEqual(asStored);
  expect(body.items.find(({ name }: { name: string }) => name === 'Ada')).toMatchObject({
    grades: [{ points: 3 }, { points: 1 }, { points: 2 }],
    furtherGrades: [{ points: 4 }],
  });
});

it('a learner cannot tell from the order that an exam is on their homework’s kata', async () => {
  const { cohortId, ada } = await someCourse();
  const due = '2020-09-10T23:59';
  await database().assignment.createMany({
    data: [
      { cohortId, kata: 'logical-clocks', number: 2, title: 'Clocks', due },
      { cohortId, kata: etcd, title: 'etcd', due },
    ],
  });
  const expected = ['Clocks', 'Week 1', 'etcd', 'Midterm', 'Final', 'Extra'];
  expect(await sheetTitles(ada, cohortId, ada)).toEqual(expected);
  expect(await linkTitles(cohortId)).toEqual(expected);
});
