import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { namesKata } from '#content/course/exam-words.ts';
import { faultsOf } from '#content/course/faults.ts';
import { termsSchema } from '#content/course/terms.ts';
import { twelveWeeks } from '#contract/teaching/twelve-weeks.ts';
import { hourMs, minuteMs } from '#contract/time-units.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { database } from '#server/database.ts';
import { pass } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { foundCohort, newCohortSchema } from '../new-cohort/new-cohort.ts';
import { titlesBeside } from './select-course.ts';
import { editorOf, someEditor } from './testing/editor.ts';
import type { Unconfirmed } from './preview.ts';
import { setTwelveWeeks, twelveWeeksSchema } from './twelve-weeks.ts';

withServerDatabase();

const firstDay = '2087-09-01';

async function someFounder() {
  const instructor = await someActor(true);
  const found = (fields: object = {}) =>
    foundCohort(
      instructor,
      newCohortSchema.parse({ name: 'Autumn', source: twelveWeeks, firstDay, timeZone: 'Europe/Berlin', ...fields }),
    );
  const editor = async (fields?: object) => editorOf(((await found(fields)) as { id: string }).id, instructor);
  return { instructor, found, editor };
}

type Editor = ReturnType<typeof editorOf>;

const plan = ({ instructor, cohort }: Editor, over: object = {}) =>
  setTwelveWeeks(instructor, twelveWeeksSchema.parse({ cohort, firstDay, ...over }));

const inDateOrder = async ({ cohort }: Editor) =>
  (await readCourse(database(), cohort)).assignments.toSorted((one, other) => one.opensMs! - other.opensMs!);

it('a new cohort gets twelve weeks of untimed homework, whose times of day survive a clock change', async () => {
  const homework = (await inDateOrder(await (await someFounder()).editor())).filter(({ supervised }) => !supervised);
  expect(homework).toHaveLength(12);
  for (const one of homework) expect(one).toMatchObject({ timed: false, partial: true, beforeReleases: false });
  expect([homework[0], homework[11]]).toMatchObject([
    { opens: '2087-09-01T09:00', due: '2087-09-07T23:59', closes: '2087-09-14T23:59', points: 10, latePercent: 50 },
    { opens: '2087-11-17T09:00', due: '2087-11-23T23:59', closes: '2087-11-30T23:59' },
  ]);
  const hoursApart = homework.slice(1).map(({ dueMs }, week) => (dueMs! - homework[week]!.dueMs!) / hourMs);
  expect(hoursApart).toEqual([168, 168, 168, 168, 168, 168, 169, 168, 168, 168, 168]);
  const katas = homework.map(({ kata }) => kata);
  for (const [week, { definition }] of homework.entries())
    if (definition.sequelOf) expect(katas.slice(0, week)).toContain(definition.sequelOf);
});

it('its exams have their own room codes, keep their katas secret, and close no homework on its due day', async () => {
  const editor = await (await someFounder()).editor();
  const all = await inDateOrder(editor);
  const exams = all.filter(({ supervised }) => supervised);
  expect(exams).toMatchObject([
    { title: 'Midterm', opens: '2087-10-13T10:00', closes: '2087-10-13T11:45', points: 60, examNamed: false },
    { title: 'Final', opens: '2087-12-01T10:00', closes: '2087-12-01T11:45', points: 120, examNamed: false },
  ]);
  const lastDays = all.flatMap(({ due, closes }) => (due ? [due, closes!] : [])).map((wall) => wall.slice(0, 10));
  for (const { id, kata, title, definition, opens, opensMs, closesMs, examMinutes } of exams) {
    expect((await editor.entry(id)).terms.roomCode).toMatch(/^\d{3}-\d{3}$/);
    expect(namesKata(title, definition)).toBe(false);
    expect(all.filter((one) => one.kata === kata)).toHaveLength(1);
    expect(definition.variantOf ?? definition.sequelOf).toBeUndefined();
    expect(lastDays).not.toContain(opens!.slice(0, 10));
    expect(examMinutes).toBeGreaterThan(definition.limitMinutes);
    expect(closesMs! - opensMs!).toBeGreaterThan(examMinutes! * minuteMs);
  }
});

it('the assignment’s form accepts each of its assignments as it is', async () => {
  const editor = await (await someFounder()).editor();
  const { entries } = await editor.read();
  for (const { id, kata, terms } of entries)
    expect(faultsOf(termsSchema.parse(terms), findKata(kata)!, titlesBeside(entries, id))).toEqual([]);
  expect(await editor.change('raft-log', { points: 20 })).toEqual({ kind: 'done', message: 'Saved.' });
});

it('a double click makes one cohort, logs each assignment once, and logs no room code', async () => {
  const { editor } = await someFounder();
  const [one, again] = await Promise.all([editor(), editor()]);
  expect(again.cohort).toBe(one.cohort);
  const { entries } = await one.read();
  expect(await plan(one)).toMatchObject({ kind: 'done' });
  expect((await one.read()).entries).toEqual(entries);
  const logged = await database().change.findMany({ where: { cohortId: one.cohort, kind: 'assignment-saved' } });
  expect(logged).toHaveLength(14);
  const details = JSON.stringify(logged.map(({ detail }) => detail));
  for (const code of entries.flatMap(({ terms }) => terms.roomCode ?? [])) expect(details).not.toContain(code);
});

it('a bad first day leaves no cohort behind', async () => {
  const { instructor, found } = await someFounder();
  expect(await found({ firstDay: undefined })).toMatchObject({ message: 'Choose the course’s first day.' });
  for (const firstDay of ['1999-12-31', '2099-10-02', '9999-12-31'])
    expect(await found({ firstDay })).toMatchObject({ message: expect.stringContaining('2000 and 2099') as string });
  expect(await database().membership.count({ where: { accountId: instructor.id } })).toBe(0);
  for (const firstDay of ['2087-02-30', '', 'Monday'])
    expect(twelveWeeksSchema.shape.firstDay.safeParse(firstDay).success).toBe(false);
});

it('the standard course is untimed, and a new assignment still takes the place of a removed one', async () => {
  const editor = await (await someFounder()).editor({ source: '' });
  expect((await editor.read()).entries.map(({ terms }) => terms.timed)).toEqual([false, false, false, false]);
  await editor.place('raft-election', false);
  await editor.add('raft-election', { title: 'Elections' });
  expect(await editor.entry('raft-election')).toMatchObject({ isSet: true, terms: { title: 'Elections' } });
});

it('an instructor sees whose points move before it replaces the standard course', async () => {
  const editor = await (await someFounder()).editor({ source: '' });
  const ada = await someActor();
  const since = { joinedAt: new Date(0), sharesSince: new Date(0) };
  await database().membership.create({
    data: { cohortId: editor.cohort, accountId: ada.id, role: 'learner', ...since },
  });
  await pass(ada, 'raft-election', '2020-10-20T10:00Z');
  const { preview } = (await plan(editor)) as Unconfirmed;
  expect(preview.moved).toMatchObject([{ title: 'Raft leader election', from: 1, to: 0, learners: [{ id: ada.id }] }]);
  expect(await inDateOrder(editor)).toHaveLength(4);
  expect(await plan(editor, { confirmation: preview.confirmation })).toMatchObject({ kind: 'done' });
  expect(await inDateOrder(editor)).toHaveLength(14);
});

it('it replaces an earlier version’s standard course, but none that an instructor has changed', async () => {
  const upgraded = await someEditor();
  expect(await plan(upgraded)).toMatchObject({ kind: 'done' });
  expect(await upgraded.entry('raft-election')).toMatchObject({ earlier: null, terms: { timed: false, points: 10 } });

  const timed = await (await someFounder()).editor({ source: '' });
  const used = await someEditor();
  await timed.change('raft-election', { timed: true });
  await used.add('lease-lock', { title: 'Leases' });
  await used.place('lease-lock', false);
  for (const editor of [timed, used]) expect((await plan(editor)).message).toContain('no longer the standard course');
  expect((await plan(upgraded, { firstDay: '2087-09-08' })).message).toContain('no longer the standard course');
});
