import { describe, expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { started } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { asksForRoomCode } from './room-code.ts';
import { startExamByForm } from './start-exam.ts';
import { browserOf, dueExam, overtaken, refusal } from './testing/candidate.ts';

withServerDatabase();

const rowOf = (id: string) => database().attempt.findUniqueOrThrow({ where: { id } });

it('a learner starts an exam once and only in its window, until they are allowed a resit', async () => {
  const { ada, actor, cohort } = await dueExam();
  expect(await ada.start(-0.001)).toEqual(refusal('doesn’t open until'));
  expect(await ada.start(60)).toEqual(refusal('has closed'));
  const { id, exam } = await ada.sit(0);
  expect(exam).toMatchObject({ cohort, isTrial: false, hintsOff: true });
  await ada.finish(1, id);
  expect(await ada.start(2)).toEqual(refusal('already sat'));
  const window = { opens: '2026-03-01T12:00', closes: '2026-03-01T13:00', sitting: 2 };
  await database().otherWindow.create({ data: { cohortId: cohort, accountId: actor.id, assignment: kata, ...window } });
  expect(await rowOf((await ada.sit(120)).id)).toMatchObject({ sitting: 2 });
});

it('a start takes 14 statements, with the session’s', async () => {
  const { ada } = await dueExam({ roomCode: 'fox' });
  expect(await statementsOf(() => ada.start(0, { code: 'fox' }))).toHaveLength(14);
});

it('a learner may press Start 30 times a minute', async () => {
  const { ada } = await dueExam();
  for (let press = 0; press < 30; press += 1) expect(await ada.start(-1)).toEqual(refusal('doesn’t open until'));
  expect(await ada.start(0)).toEqual(refusal('Too many attempts started.'));
});

it('nobody starts the exam of a cohort that they are not in, or a kata that is no exam', async () => {
  const { ada, cohort } = await dueExam();
  expect(await browserOf(await someActor(), cohort).start(0)).toEqual(refusal('Cohort not found.'));
  expect(await ada.start(0, { title: findKata('logical-clocks')!.title })).toEqual(refusal('no such exam'));
});

it.each([
  { examMinutes: 20, extraPercent: 0, start: 5, ends: 25, standard: 25 },
  { examMinutes: 30, extraPercent: 0, start: 50, ends: 60, standard: 60 },
  { examMinutes: 30, extraPercent: 50, start: 65, ends: 75, standard: 75 },
  { examMinutes: 40, extraPercent: 50, start: 0, ends: 60, standard: 45 },
])('an exam of $examMinutes minutes plus $extraPercent% that starts at $start ends at $ends', async (one) => {
  const { ada } = await dueExam({ examMinutes: one.examMinutes }, { extraPercent: one.extraPercent });
  expect(await rowOf((await ada.sit(one.start)).id)).toMatchObject({
    limitSeconds: one.examMinutes * 60,
    deadlineAt: examMinute(one.ends),
    standardDeadlineAt: examMinute(one.standard),
  });
});

it('another cohort’s lock stops no exam, and its extra time counts only towards the standard', async () => {
  const { ada, actor } = await dueExam({ examMinutes: 50 });
  await dueExam({ examMinutes: null, locked: true, opens: '2027-01-01T00:00', due: null }, { extraMinutes: 10 }, actor);
  const { id } = await ada.sit(0);
  expect(await rowOf(id)).toMatchObject({ deadlineAt: examMinute(50), standardDeadlineAt: examMinute(40) });
});

it('an exam begins from the starter, and practice afterwards continues from the earlier practice', async () => {
  const over = { kata: 'idempotent-payments' };
  const { ada, actor } = await dueExam(over);
  const { attempt: practice } = await ada.save(-9, 'practice', 0, 'mine', { prose: { argument: 'Because.' } });
  await ada.submit(-10, practice, 'in Python', { language: 'python' });
  const { id, work } = await ada.sit(0);
  const { typescript, javascript } = (await readKataTexts(over.kata)).starters;
  expect(work).toEqual({ language: 'typescript', sources: { typescript, javascript }, prose: null });
  await ada.save(1, id, 0, 'hurried');
  await ada.save(2, id, 1, 'only here', { language: 'javascript' });
  await ada.finish(3, id);
  expect((await started(actor, 'practice', examMinute(4), over)).work).toEqual({
    language: 'typescript',
    sources: { typescript: 'mine', python: 'in Python', javascript: 'only here' },
    prose: { argument: 'Because.' },
  });
});

it.each([
  [0, 'handed_in', 0],
  [25, 'expired', 20],
])('a start at minute %i ends a timed attempt as %s, so that its code and argument count', async (at, end, ended) => {
  const over = { kata: 'idempotent-payments' };
  const { ada, actor } = await dueExam(over);
  const { id } = await started(actor, 'timed', examMinute(-10), over);
  await ada.save(-5, id, 0, 'code', { prose: { argument: 'word '.repeat(80) } });
  await ada.sit(at);
  const endedAt = examMinute(ended);
  const row = await database().attempt.findUnique({ where: { id }, include: { submissions: true, writings: true } });
  expect(row).toMatchObject({ end, endedAt, submissions: [{ createdAt: endedAt }], writings: [{ complete: true }] });
});

it('a form without scripts leads to the exam, and leads a second browser to the waiting page', async () => {
  const { ada, spare, cohort } = await dueExam();
  const form = new FormData();
  for (const [name, value] of Object.entries({ cohort, title: findKata(kata)!.title, language: 'javascript' }))
    form.set(name, value);
  const path = `/katas/${kata}?language=javascript#begun`;
  expect(await ada.at(0, (who) => startExamByForm(who, form))).toEqual({ kind: 'open', path });
  expect(await spare.at(0, (who) => startExamByForm(who, form))).toEqual({ kind: 'open', path: '/exam' });
});

describe('races', () => {
  it.each([
    ['one browser', 'already-open'],
    ['two browsers', 'elsewhere'],
    ['two exams', 'refused'],
  ] as const)('two starts at once in %s make one attempt', async (where, loser) => {
    const { ada, spare, actor } = await dueExam();
    const other = await dueExam({ kata: 'logical-clocks' }, {}, actor);
    const rival = { 'one browser': ada, 'two browsers': spare, 'two exams': other.ada }[where];
    const answers = await Promise.all([ada.start(0), rival.start(0)]);
    expect(answers.map(({ kind }) => kind).toSorted()).toEqual([loser, 'started']);
    expect(await database().attempt.count({ where: { accountId: actor.id } })).toBe(1);
  });

  it('the database allows one attempt per sitting, and one running exam', async () => {
    const { actor, cohort } = await dueExam();
    await storeSitting(actor, cohort, { endedAt: examMinute(1), end: 'handed_in' });
    await expect(storeSitting(actor, cohort)).rejects.toThrow('Unique constraint');
    await storeSitting(actor, cohort, { sitting: 2 });
    await expect(storeSitting(actor, cohort, { kata: 'logical-clocks' })).rejects.toThrow('Unique constraint');
  });

  it.each([
    ['archiving', { archivedAt: examMinute(0) }, 'Cohort not found.'],
    ['a change of course', { datesOnly: false, assignments: { deleteMany: {} } }, 'no such exam'],
  ])('a start waits for %s, and is then refused', async (_what, data, words) => {
    const { ada, cohort: id } = await dueExam();
    const answer = await overtaken(
      () => ada.start(0),
      ({ cohort }) => cohort.update({ where: { id }, data }),
    );
    expect(answer).toEqual(refusal(words));
  });
});

describe('room codes', () => {
  it('a learner needs the room code, in any case and spacing', async () => {
    const { ada, cohort } = await dueExam({ roomCode: 'Blue Fox' });
    expect(await asksForRoomCode(cohort, kata)).toBe(true);
    expect(await asksForRoomCode(cohort, 'logical-clocks')).toBe(false);
    expect(await ada.start(0)).toEqual(refusal('Enter the room code.'));
    expect(await ada.start(0, { code: 'blue' })).toEqual(refusal('isn’t right'));
    expect(JSON.stringify(await ada.sit(0, { code: ' b lueFOX\u00a0' }))).not.toMatch(/fox/i);
  });

  it('an account gets five wrong room codes, even in parallel, and locks no neighbour out', async () => {
    const { ada, spare, cohort } = await dueExam({ roomCode: 'fox' });
    expect(await ada.start(-1, { code: 'fox' })).toEqual(refusal('doesn’t open'));
    const answers = await Promise.all(Array.from({ length: 8 }, () => ada.start(0, { code: 'owl' })));
    expect(answers.filter((one) => one.kind === 'refused' && one.message.includes('isn’t right'))).toHaveLength(5);
    expect(await spare.start(0, { code: 'fox' })).toEqual(refusal('Too many wrong room codes.'));
    const neighbour = await someActor();
    await database().membership.create({ data: { cohortId: cohort, accountId: neighbour.id, role: 'learner' } });
    expect(await browserOf(neighbour, cohort).start(0, { code: 'fox' })).toMatchObject({ kind: 'started' });
  });
});

describe('trials', () => {
  it('an instructor tries an exam at any time, in any browser, and as often as they like', async () => {
    const { ada, spare, cohort } = await dueExam({ examFromMemory: true, roomCode: 'fox' }, { role: 'instructor' });
    const code = { code: 'fox' };
    expect(await ada.start(-100)).toEqual(refusal('Enter the room code.'));
    const trial = await ada.sit(-100, code);
    expect(trial).toMatchObject({ mode: 'from-memory', deadlineAt: examMinute(-70), exam: { isTrial: true } });
    expect(await ada.at(-99, async ({ seat }) => seat)).toBeNull();
    expect(await spare.submit(-99, trial.id)).toMatchObject({ status: 202, attempt: trial.id });
    expect(await ada.start(-99, code)).toMatchObject({ kind: 'already-open' });
    await storeExam(cohort, { examMinutes: 10 });
    expect(await ada.sit(-98, code)).toMatchObject({ deadlineAt: examMinute(-88) });
    expect(await ada.sit(100, code)).toMatchObject({ number: 3 });
  });

  it('an operator who learns in a cohort sits its exam, and cannot rehearse it in another', async () => {
    const { ada, actor } = await dueExam({}, {}, await someActor(true));
    const elsewhere = browserOf(actor, (await dueExam()).cohort);
    expect(await elsewhere.sit(-1)).toMatchObject({ exam: { isTrial: true } });
    expect(await elsewhere.start(0)).toEqual(refusal('until you’ve sat your exam'));
    expect(await ada.sit(0)).toMatchObject({ exam: { isTrial: false } });
  });
});
