import { expect, it } from 'vitest';
import { findAssignment } from '#content/course/course.ts';
import { ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { browserOf } from '#server/work/exam/testing/candidate.ts';
import { added, fields, someCohort } from '../incident/testing/own-incident.ts';
import { makeCohort } from './cohorts.ts';
import { copyCohort, listCopySources } from './copy-course.ts';

withServerDatabase();

const raft = 'raft-election';
const refused = (message: string) => ({ kind: 'refused', message: expect.stringContaining(message) as string });

/** An upgraded cohort: its rows without a title have the earlier rules, and its other required katas no row. */
async function someSource(data: Prisma.CohortUpdateInput = {}) {
  const { cohort, instructor } = await someCohort(await someActor());
  await database().cohort.update({ where: { id: cohort }, data });
  async function copy(firstDay?: string) {
    const made = await copyCohort(instructor, { source: cohort, name: 'Spring', firstDay });
    if (made.kind === 'refused') throw new Error(made.message);
    return database().cohort.findUniqueOrThrow({
      where: { id: made.id },
      include: { memberships: true, changes: true, ruleNotes: true, ownIncidents: { orderBy: { id: 'asc' } } },
    });
  }
  return { cohort, instructor, copy };
}

const exam = { title: 'Final', opens: '2086-12-13T10:00', due: '2086-12-13T11:00', examMinutes: 30, roomCode: 'HALL' };
const assignments = {
  create: [
    { kata: raft, locked: true, points: 20, opens: '2086-09-02T09:00', due: '2086-09-13T23:59' },
    { kata: raft, number: 2, title: 'Dropped', isSet: false, due: '2001-01-01T09:00' },
    { kata: raft, number: 3, ...exam },
    { kata: 'logical-clocks', isSet: false },
  ],
};

it('a copy has the same assignments under today’s rules, at the same times on later days', async () => {
  const { cohort, copy } = await someSource({ timeZone: 'Europe/Lisbon', languages: ['python'], assignments });
  const { id } = await copy('2087-02-03');
  const before = await readCourse(database(), cohort);
  const after = await readCourse(database(), id);
  const names = ({ assignments }: typeof before) => assignments.map(({ id, title }) => [id, title]);
  expect(names(after)).toEqual(names(before));
  expect(after.zone).toBe('Europe/Lisbon');
  expect(after.assignments.filter(({ earlier }) => earlier !== null)).toEqual([]);
  expect(after.assignments.filter(({ kata }) => kata === raft)).toMatchObject([
    { id: raft, points: 20, languages: ['python'], opens: '2087-02-03T09:00', due: '2087-02-14T23:59' },
    { id: `${raft}--3`, examMinutes: 30, opens: '2087-05-16T10:00', closes: '2087-05-16T11:00' },
  ]);
  const kept = { cohortId: id, OR: [{ roomCode: 'HALL' }, { locked: true }, { title: 'Dropped' }] };
  expect(await database().assignment.count({ where: kept })).toBe(0);
});

it('a copied exam needs a new room code, if it had one', async () => {
  const { copy } = await someSource({
    assignments: {
      create: [
        { kata: raft, ...exam },
        { kata: 'raft-log', ...exam, title: 'Quiz', roomCode: null },
      ],
    },
  });
  const { id: cohortId } = await copy('2026-03-01');
  const codeOf = async (title: string) =>
    (await database().assignment.findFirstOrThrow({ where: { cohortId, title } })).roomCode;
  expect([await codeOf('Final'), await codeOf('Quiz')]).toEqual([expect.stringMatching(/^\d{3}-\d{3}$/), null]);

  const learner = await someActor();
  await database().membership.create({ data: { cohortId, accountId: learner.id, role: 'learner' } });
  const ada = browserOf(learner, cohortId, raft, 'Final');
  for (const code of ['', 'HALL']) expect(await ada.start(0, { code })).toEqual(refused('room code'));
  expect(await ada.start(0, { code: await codeOf('Final') })).toMatchObject({ kind: 'started' });
});

it('a copy keeps each homework’s clock, and releases nothing', async () => {
  const released = { releases: { 'own-1': 'practice' }, beforeReleases: true };
  const create = [
    { kata: raft },
    { kata: 'raft-log', title: 'Log', timed: false },
    { kata: 'paxos', ...exam, ...released },
  ];
  const { id } = await (await someSource({ assignments: { create } })).copy('2087-02-03');
  const course = await readCourse(database(), id);
  expect(create.map(({ kata }) => findAssignment(course, kata))).toMatchObject([
    { timed: true },
    { timed: false },
    { beforeReleases: false },
  ]);
  const rows = await database().assignment.findMany({ where: { cohortId: id } });
  expect(rows.flatMap(({ releases }) => Object.keys(releases!))).toEqual([]);
});

it('the suggested day keeps the weekdays, and a copy needs a day that keeps its dates valid', async () => {
  const { cohort: source, instructor } = await someSource({ assignments });
  expect(await listCopySources([source])).toMatchObject([{ dates: { suggested: '2086-12-16', days: 102 } }]);
  expect(await copyCohort(instructor, { source, name: 'Spring' })).toEqual(refused('Choose the day'));
  for (const firstDay of ['1999-12-31', '2099-12-01', '9999-12-31'])
    expect(await copyCohort(instructor, { source, name: 'Spring', firstDay })).toEqual(refused('2000 and 2099'));
});

it('a copy of an archived cohort has its incidents, notes and settings, but no people, notice or log', async () => {
  const note = { kata: raft, rule: 'term-never-falls', text: 'Compare terms.', savedAt: new Date(0) };
  const settings = { closedUntilPass: false, personalIncidents: true };
  const place = await someSource({ ...settings, notice: 'Hello', ruleNotes: { create: note } });
  const ticked = await added(place);
  const withdrawn = await added(place, { title: 'Withdrawn' });
  await added(place, { title: 'Unticked' });
  await database().ownIncident.update({ where: { id: withdrawn.id }, data: { withdrawnAt: new Date() } });
  const data = { archivedAt: new Date(), incidents: [ticked.slug, withdrawn.slug, 'github-2018-10-21'] };
  await database().cohort.update({ where: { id: place.cohort }, data });
  const copy = await place.copy();
  expect(copy).toMatchObject({
    ...settings,
    archivedAt: null,
    notice: null,
    ruleNotes: [note],
    ownIncidents: [fields, { title: 'Unticked' }],
    incidents: [ownSlug(copy.ownIncidents[0]!.id), 'github-2018-10-21'],
    memberships: [{ accountId: place.instructor.id, role: 'instructor', assistant: false }],
    changes: [{ kind: 'cohort-made', detail: { name: 'Spring', from: 'Platform team' } }],
  });
});

it('an instructor gets one cohort for a double click, and at most 20 a day', async () => {
  const { instructor, copy } = await someSource();
  const [one, again] = await Promise.all([copy(), copy()]);
  expect(again.id).toBe(one.id);
  const made = { kind: 'cohort-made', byId: instructor.id, at: new Date(), detail: { name: 'Earlier' } };
  await database().change.createMany({ data: Array.from({ length: 17 }, () => made) });
  expect(await makeCohort(instructor, 'Twentieth')).toMatchObject({ kind: 'done' });
  expect(await makeCohort(instructor, 'One more')).toEqual(refused('20 cohorts a day'));
  expect(await makeCohort({ ...instructor, operator: true }, 'One more')).toMatchObject({ kind: 'done' });
});
