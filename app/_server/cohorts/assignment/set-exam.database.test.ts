import { expect, it } from 'vitest';
import { fieldsOf } from '#app/(teach)/cohorts/[id]/dates/_dates/fields.ts';
import { noExam, type Plan } from '#content/course/plan.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, inBrowser, storeSitting } from '#server/testing/exam.ts';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { addLearner, appointInstructor, dismissMember } from '../cohort/members.ts';
import { someCohort } from '../incident/testing/own-incident.ts';
import { planFormSchema } from './plan-form.ts';
import { selectOptionalPlan } from './select-plan.ts';
import { setPlan } from './set-plan.ts';

withServerDatabase();

type Fields = Record<string, string>;

const dates = { 'opens-day': '2026-03-01', 'opens-time': '10:00', 'due-day': '2026-03-01', 'due-time': '11:00' };
const exam = { ...dates, set: 'on', points: '40', exam: 'on', minutes: '30' };
const ended = { endedAt: examMinute(20), end: 'handed_in' } as const;

/** A field that names no kata is the exam's. */
const named = (fields: Fields): Fields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, text]) => [name.includes(':') ? name : `${name}:${kata}`, text]),
  );

async function someCourse() {
  const { cohort, instructor } = await someCohort();
  const read = async () => (await selectOptionalPlan(instructor, cohort))!;
  const post = (seen: object, fields: Fields) =>
    setPlan(instructor, planFormSchema.parse({ cohort, zone: 'UTC', seen: JSON.stringify(seen), ...fields }));
  /** Answers with the message, or confirms a preview and answers with its moves. */
  const save = async (edits: Fields, seen?: Plan) => {
    const plan = seen ?? (await read()).plan;
    const fields = { ...fieldsOf(plan), ...named(edits) };
    const answer = await post(plan, fields);
    if (!('preview' in answer)) return answer.message;
    await post(plan, { ...fields, confirmation: answer.preview.confirmation });
    return answer.preview.moved.map(({ from, to, learners }) => `${learners.length}: ${from} to ${to}`).toSorted();
  };
  const enrol = async () => {
    const learner = await someActor();
    await addLearner(database(), cohort, learner);
    return learner;
  };
  return { cohort, instructor, read, post, save, enrol, terms: async () => (await read()).plan.katas[kata]! };
}

it('an instructor sets, changes and unsets an exam, and the log never shows its room code', async () => {
  const { cohort, save, terms } = await someCourse();
  await save({ ...exam, hints: 'on', code: ' Hall-7 ' });
  expect(await terms()).toMatchObject({ examMinutes: 30, examHints: true, roomCode: 'Hall-7' });
  expect(await save({})).toBe('No changes to save.');
  await save({ mode: 'from-memory', code: '' });
  await save({ exam: 'off', locked: 'on' });
  expect(await terms()).toMatchObject({ ...noExam, locked: true });
  const changes = await database().change.findMany({ where: { cohortId: cohort }, orderBy: { id: 'asc' } });
  expect(changes.slice(-6).map(({ kind, detail }) => [kind, detail])).toEqual([
    ['exam-set', { kata, minutes: 30, fromMemory: false, hints: true }],
    ['room-code-set', { kata }],
    ['exam-set', { kata, minutes: 30, fromMemory: true, hints: false }],
    ['room-code-removed', { kata }],
    ['kata-locked', { kata }],
    ['exam-unset', { kata }],
  ]);
});

it('the course form refuses an invalid exam, and states the limit', async () => {
  const { save, terms } = await someCourse();
  for (const minutes of ['', '0', '481', '1.5', '1e1']) expect(await save({ ...exam, minutes })).toContain('1 to 480');
  for (const code of ['a b c', 'x'.repeat(33), 'hall\0']) expect(await save({ ...exam, code })).toContain('4 to 32');
  expect(await save({ ...exam, 'opens-day': '' })).toContain('Enter when its window opens.');
  expect(await save({ ...exam, 'due-day': '', set: 'off' })).toContain('Enter when its window closes.');
  expect(await save({ ...exam, 'due-time': '10:00' })).toContain('must close after it opens.');
  expect(await save({ 'exam:outage-postmortem': 'on' })).toContain('has no code to judge');
  expect(await terms()).toMatchObject(noExam);
});

it('an older version’s course form can neither unset nor lock an exam', async () => {
  const { post, save, terms } = await someCourse();
  await save({ ...exam, code: 'HALL' });
  const before = await terms();
  const seen = { zone: 'UTC', katas: { [kata]: { opens: before.opens, due: before.due, isSet: true, locked: false } } };
  const older = async (fields: Fields) => (await post(seen, named(fields))).message;
  expect(await older({})).toContain('is an exam');
  expect(await older({ ...dates, set: 'off' })).toContain('has become an exam');
  expect(await older({ ...dates, locked: 'on' })).toContain('both locked and an exam');
  expect(await older({ ...dates, set: 'on', locked: 'off', points: '50' })).toBe('Saved.');
  expect(await terms()).toEqual({ ...before, points: 50 });
});

it('two instructors’ changes to an exam are merged, unless they contradict each other', async () => {
  const { read, save, terms } = await someCourse();
  await save(exam);
  const { plan: seen } = await read();
  await save({ minutes: '45' });
  await save({ code: 'HALL' }, seen);
  expect(await terms()).toMatchObject({ examMinutes: 45, roomCode: 'HALL' });
  expect(await save({ exam: 'off' }, seen)).toContain('Someone else just changed the exam');
  await save({ exam: 'off' });
  expect(await save({ hints: 'on' }, seen)).toMatch(/^Someone else.*but no exam/);
});

it('an instructor sees whose points move before a kata becomes an exam, or stops being one', async () => {
  const { cohort, save, enrol } = await someCourse();
  await save({ set: 'on', points: '40' });
  await judged(await pastAttempt(await enrol(), { kata }), 5, pass);
  expect(await save(exam)).toEqual(['1: 40 to 0']);
  await judged(await storeSitting(await enrol(), cohort, ended), 10, pass);
  expect(await save({ minutes: '5', mode: 'from-memory', 'due-time': '10:05' })).toBe('Saved.');
  expect(await save({ set: 'off' })).toEqual(['1: 40 to 0']);
  expect(await save({ set: 'on' })).toEqual(['1: 0 to 40']);
  expect(await save({ exam: 'off' })).toEqual(['1: 0 to 40']);
});

it('no change to the course or the cohort cuts a running sitting short', async () => {
  const { cohort, instructor, read, save, enrol } = await someCourse();
  await save(exam);
  const learner = await enrol();
  const sitting = await storeSitting(learner, cohort);
  const where = { id: sitting.id };
  await storeSitting(instructor, cohort, { sitting: null, sessionId: null });
  expect((await read()).uses.get(kata)).toEqual({ writing: 1, started: 1, otherWindows: 0 });

  for (const tick of ['exam', 'set', 'language:javascript', 'language:python'])
    expect(await save({ [tick]: 'off' })).toContain('because 1 learner is sitting');
  expect(await archiveCohort(instructor, cohort, true)).toMatchObject({ message: expect.stringContaining('running') });
  expect(await appointInstructor(instructor, cohort, learner.email)).toMatchObject({
    message: expect.stringContaining('is sitting an exam'),
  });
  expect(await save({ minutes: '5', hints: 'on' })).toBe('Saved.');
  expect(await dismissMember(instructor, cohort, learner.id)).toEqual({ kind: 'done' });
  expect(await database().attempt.findUnique({ where })).toEqual(sitting);
  expect((await inBrowser(learner)).seat).toMatchObject({ attempt: sitting.id });

  // The instructor's trial still runs, and holds nothing up.
  await database().attempt.update({ where, data: ended });
  expect(await save({ exam: 'off' })).toBe('Saved.');
  expect(await archiveCohort(instructor, cohort, true)).toEqual({ kind: 'done' });
});
