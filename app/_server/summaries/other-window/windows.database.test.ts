import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { holdersOf } from '#app/(teach)/cohorts/_windows/holders.ts';
import { suggestedDates } from '#app/(teach)/cohorts/_windows/suggested-dates.ts';
import { newWindowSchema, type NewWindow } from '#contract/teaching/other-window.ts';
import { withClock } from '#domain/clock.ts';
import { listMemberships, ownCourses, ownExams } from '#domain/work/access/own-courses.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import type { Unconfirmed } from '#server/cohorts/assignment/preview.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { addLearner } from '#server/cohorts/cohort/members.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata as assignment, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { pass, raft, someTerm } from '../gradebook/testing/term.ts';
import { removeWindow, selectWindows, setWindow, type Windows } from './windows.ts';

withServerDatabase();

const noon = examMinute(120);
const span = { opens: '2026-03-01T12:00', closes: '2026-03-01T12:45' };
const evening = { opens: '2026-03-01T18:00', closes: '2026-03-01T19:00' };
const ended = { endedAt: examMinute(20), end: 'handed_in' } as const;
const section = { section: 'Lab 2' };

/** At noon, an hour after the usual window has closed. `cell` is the learner's on the roster, and a classmate is in Lab 2. */
async function someExam(cell = 'Lab 2') {
  const { cohort, instructor } = await someCohort();
  const learner = await someActor();
  const { id: accountId, name, email } = learner;
  await addLearner(database(), cohort, learner);
  const entry = { cohortId: cohort, name, invitedAt: noon };
  await database().invitation.createMany({
    data: [
      { ...entry, section: cell, accountId, email, code: randomUUID(), joinedAt: noon },
      { ...entry, ...section, email: 'classmate@example.test', code: randomUUID() },
    ],
  });
  await storeExam(cohort);
  const key = { cohort, assignment, for: { account: accountId } };
  return {
    cohort,
    instructor,
    learner,
    async set(over: Partial<NewWindow> = {}, by = instructor) {
      const answer = await withClock(noon, () => setWindow(by, newWindowSchema.parse({ ...key, ...span, ...over })));
      return answer.kind === 'done' ? (answer.moved ?? 'done') : answer.message;
    },
    remove: (whom: NewWindow['for'] = key.for) => removeWindow(instructor, { ...key, for: whom }),
    state: async () => ownExams(ownCourses(await listMemberships(asViewer({ id: accountId }))), +noon)[0]!.state,
    async logged() {
      const where = { cohortId: cohort, aboutId: accountId };
      return (await database().change.findMany({ where, orderBy: { id: 'asc' } })).map(({ kind }) => kind);
    },
  };
}

it('a learner’s own window comes before their section’s, and removing each restores the one before', async () => {
  const { set, remove, state, logged } = await someExam();
  await set({ for: section, ...evening });
  await Promise.all([set(), set()]);
  expect(await state()).toEqual({ kind: 'due', number: 1 });
  await Promise.all([remove(), remove()]);
  expect(await state()).toEqual({ kind: 'upcoming', number: 1 });
  await remove(section);
  expect(await state()).toEqual({ kind: 'missed' });
  expect(await logged()).toEqual(['window-set', 'window-removed']);
});

it.for([
  ['Project team 1, Lab 2', 'upcoming'],
  ['Lab 1, Lab 2, and Lecture', 'upcoming'],
  ['Lecture and Lab 2', 'upcoming'],
  ['Lab 20, Old Lab 2', 'missed'],
] as const)('with a later window for Lab 2, a learner in “%s” finds the exam %s', async ([cell, kind]) => {
  const { set, state } = await someExam(cell);
  expect(await set({ for: section, ...evening })).toBe('done');
  expect(await state()).toMatchObject({ kind });
});

it('a learner in two sections waits for the later window, unless their whole cell has one', async () => {
  const { cohort, instructor, set, state } = await someExam('Design and Lab 2');
  const holders = async () => holdersOf((await selectWindows(instructor, { cohort, assignment })) as Windows);
  await set({ for: { section: 'Design' } });
  expect(await state()).toMatchObject({ kind: 'due' });
  await set({ for: section, ...evening });
  expect(await state()).toMatchObject({ kind: 'upcoming' });
  expect((await holders()).slice(-2)).toMatchObject([
    { for: section, detail: '1 learner', notes: [expect.stringContaining('Design and Lab 2')] },
    { inherited: evening },
  ]);
  await set({ for: { section: 'Design and Lab 2' } });
  expect(await state()).toMatchObject({ kind: 'due' });
  expect((await holders()).at(-1)).toMatchObject({ inherited: span });
});

it('a section’s later close extends its running clocks, and an earlier one shortens none', async () => {
  const { cohort, learner, set } = await someExam();
  const closeAt = (time: string) => set({ for: section, opens: '2026-03-01T11:00', closes: `2026-03-01T${time}` });
  await closeAt('12:10');
  const { id } = await storeSitting(learner, cohort, { startedAt: noon, deadlineAt: examMinute(130) });
  expect(await closeAt('12:20')).toMatch(/^1 running clock was extended\. The close still cuts 1 learner short/);
  expect(await closeAt('13:00')).toBe('1 running clock was extended.');
  expect([await closeAt('12:05'), await closeAt('13:00')]).toEqual(['done', 'done']);
  expect(await database().attempt.findUnique({ where: { id } })).toMatchObject({ deadlineAt: examMinute(150) });
});

it('an assistant sets a learner’s dates, but neither sees nor changes a section’s', async () => {
  const { cohort, set } = await someExam();
  const assistant = await someActor();
  await database().membership.create({
    data: { cohortId: cohort, accountId: assistant.id, role: 'instructor', assistant: true },
  });
  await set({ for: section });
  expect(await set({}, assistant)).toBe('done');
  expect(await set({ for: section, ...evening }, assistant)).toMatch(/assistant|instructor/i);
  expect(await removeWindow(assistant, { cohort, assignment, for: section })).toMatchObject({ kind: 'refused' });
  expect(await selectWindows(assistant, { cohort, assignment })).toMatchObject({ sections: null });
});

it('only a resit lets a learner sit again, and an instructor can move or withdraw it', async () => {
  const { cohort, learner, set, remove, state, logged } = await someExam();
  await storeSitting(learner, cohort, ended);
  expect(await set()).toContain('has already sat this exam');
  expect(await set({ for: section })).toBe('done');
  expect(await state()).toMatchObject({ kind: 'sat' });
  await set({ resit: 2, ...evening });
  await set({ resit: 2 });
  expect(await state()).toEqual({ kind: 'due', number: 2 });
  await remove();
  expect(await state()).toMatchObject({ kind: 'sat' });
  expect(await logged()).toEqual(['resit-allowed', 'window-set', 'window-removed']);
});

it('neither an outdated page nor a click during a resit allows a further one', async () => {
  const { cohort, learner, set, remove, state } = await someExam();
  await storeSitting(learner, cohort, ended);
  await set({ resit: 2 });
  const { id } = await storeSitting(learner, cohort, { sitting: 2 });
  expect(await set({ resit: 3 })).toContain('is sitting this exam now');
  await database().attempt.update({ where: { id }, data: ended });
  expect(await set({ resit: 2, ...evening })).toContain('has already sat this exam');
  expect(await remove()).toMatchObject({ message: expect.stringContaining('already used') });
  await set({ resit: 3 });
  expect(await state()).toEqual({ kind: 'due', number: 3 });
});

it('only a manager gives a window, to somebody else in the cohort, for an exam’s time to come', async () => {
  const { cohort, instructor, learner, set } = await someExam();
  expect(await set({}, learner)).toBe('Cohort not found.');
  expect(await set({}, { ...learner, operator: true })).toBe('You can’t change your own dates.');
  expect(await set({ for: { account: instructor.id } })).toBe('This learner isn’t in the cohort.');
  expect(await set({ for: { section: 'Lab\0' } })).toBe('This section isn’t in the cohort.');
  expect(await set({ assignment: 'raft-election--2' })).toContain('no longer in the course');
  expect(await set({ resit: 2 })).toContain('Only a learner who has sat');
  expect(await set({ opens: '2026-03-01T11:00', closes: '2026-03-01T11:59' })).toContain('already over');
  for (const opens of ['', '2026-02-30T10:00', '1999-03-01T10:00', '2026-03-01T10:00Z'])
    await expect(set({ opens })).rejects.toThrow('between 2000 and 2099');
  expect(await set({ opens: span.closes })).toContain('must close after it opens');
  await archiveCohort(instructor, cohort, true);
  expect(await set()).toContain('is archived');
  expect(await database().otherWindow.count({ where: { cohortId: cohort } })).toBe(0);
});

it('the dialog suggests a window from now, but never one that opens the exam early', async () => {
  const { cohort, instructor, learner, set } = await someExam();
  const shown = async (key: string) => {
    const windows = (await withClock(noon, () => selectWindows(instructor, { cohort, assignment }))) as Windows;
    const holder = holdersOf(windows).find((one) => one.key === key)!;
    return { ...holder, ...suggestedDates(holder, windows) };
  };
  expect(await shown(learner.id)).toMatchObject({ ...span, next: 1 });
  await set({ for: section, ...evening });
  expect(await shown(learner.id)).toMatchObject(evening);
  await storeSitting(learner, cohort, ended);
  expect(await shown(learner.id)).toMatchObject({ ...span, next: 2 });
  expect((await shown('section:Lab 2')).notes).toEqual([expect.stringContaining('1 learner who already started')]);
});

it('a midterm’s sitting and resit leave a final on the same kata alone', async () => {
  const { cohort, learner, set } = await someExam();
  await storeExam(cohort, { number: 2, title: 'Final' });
  await storeSitting(learner, cohort, ended);
  expect(await set({ resit: 2 })).toBe('done');
  expect(await set({ assignment: `${assignment}--2` })).toBe('done');
  expect(await database().otherWindow.count({ where: { cohortId: cohort } })).toBe(2);
});

it('other dates forgive late homework, and need a confirmation only to lower points', async () => {
  const { cohortId: cohort, instructor, member, invite } = await someTerm();
  const terms = { title: 'Raft', closes: '2020-10-26T23:59' };
  await database().assignment.updateMany({ where: { cohortId: cohort, id: raft }, data: terms });
  const ada = await member('Ada');
  await invite('Ada', '1', { accountId: ada.id });
  await pass(ada, raft, '2020-10-30T10:00Z');
  const own = { cohort, assignment: raft, for: { account: ada.id } };
  const later = { opens: null, due: '2020-11-01T12:00', closes: null };
  expect(await setWindow(instructor, { ...own, ...later })).toEqual({
    kind: 'done',
    moved: 'This changed their points from 0 to 20.',
  });
  const all = { ...own, for: { section: 'A' } };
  expect(await setWindow(instructor, { ...all, ...later })).toEqual({ kind: 'done' });
  expect(await removeWindow(instructor, own)).toEqual({ kind: 'done' });
  const points = async () => (await readGrades(asCohort(cohort))).learners.get(ada.id)!.grades[0]!.points;
  const { moved, confirmation } = ((await removeWindow(instructor, all)) as Unconfirmed).preview;
  expect(moved).toMatchObject([{ from: 20, to: 0, learners: [{ name: 'Ada' }] }]);
  const sooner = { ...all, ...later, due: '2020-10-27T12:00', confirmation };
  expect(await setWindow(instructor, sooner)).toMatchObject({ preview: { outdatedBy: 'course' } });
  expect(await points()).toBe(20);
  expect(await removeWindow(instructor, { ...all, confirmation })).toEqual({ kind: 'done' });
  expect(await points()).toBe(0);
});

it('an earlier version’s personal due time is the learner’s window, and goes without its points', async () => {
  const { cohortId: cohort, instructor, member } = await someTerm();
  const { id } = await member('Ada');
  const due = '2020-11-01T12:00';
  const row = { cohortId: cohort, accountId: id, assignment: raft, due, reason: 'Ill.', fraction: 0, createdAt: noon };
  await database().adjustment.createMany({ data: [row, { ...row, points: 5, outOf: 20 }] });
  const key = { cohort, assignment: raft };
  expect(await selectWindows(instructor, key)).toMatchObject({ names: ['due'], learners: [{ window: { due } }] });
  await removeWindow(instructor, { ...key, for: { account: id } });
  expect((await readGrades(asCohort(cohort))).learners.get(id)!.grades[0]).toMatchObject({
    isPersonal: false,
    adjustments: [{ points: 5, dueMs: null }],
  });
});
