import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Terms } from '#content/course/terms.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import type { ChangeGroup, Preview } from '#contract/teaching/point-changes.ts';
import { hourMs } from '#contract/time-units.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { newlyAffected } from '#ui/grade/newly-affected.ts';
import { addLearner, leaveCohort } from '../cohort/members.ts';
import { choose } from '../incident/choice.ts';
import { saveOwn, setWithdrawn } from '../incident/own.ts';
import { added, drafted, fields, received, reviewed, someCohort } from '../incident/testing/own-incident.ts';
import type { Unconfirmed } from './preview.ts';
import { someEditor } from './testing/editor.ts';

withServerDatabase();

const kata = 'payments-on-redis';
const done = { kind: 'done', message: 'Saved.' };
const twoStages: Verdict = {
  ...failure,
  stages: findKata(kata)!.stages!.map((id, index) => ({ id, title: id, outcome: index < 2 ? 'held' : 'broken' })),
};

const previewOf = (answer: object): Preview => (answer as Unconfirmed).preview;
const linesOf = (groups: readonly ChangeGroup[]): string[] =>
  groups.map(({ from, to, learners }) => `${from} to ${to}: ${learners.map(({ name }) => name).join(', ')}`);

/** The variant is worth 40 points. */
async function someCourse() {
  const editor = await someEditor();
  const { cohort, read } = editor;
  const save = (edits: Partial<Terms>, confirmed?: Preview) => editor.change(kata, edits, confirmed);
  const enrol = async (name: string, verdict: Verdict, language = 'typescript') => {
    const learner = await someActor();
    await database().account.update({ where: { id: learner.id }, data: { name } });
    await addLearner(database(), cohort, learner);
    await judged(await pastAttempt(learner, { kata }), 5, verdict, { language });
    return learner;
  };
  const stored = async () => [(await read()).entries, await database().change.count({ where: { cohortId: cohort } })];
  await editor.add(kata, { title: 'Redis', points: 40 });
  return { ...editor, save, enrol, stored };
}

it('each change that moves points lists them, losses first, and stores nothing until it is confirmed', async () => {
  const { save, place, settle, enrol, stored } = await someCourse();
  await enrol('Cy', pass);
  await enrol('Bo', pass, 'javascript');
  await enrol('Ada', twoStages);
  const { startedAt } = await database().attempt.findFirstOrThrow({ orderBy: { id: 'desc' } });
  const anHourEarlier = wallAt(startedAt.getTime() - hourMs, 'UTC');
  const steps: [(confirmed?: Preview) => Promise<object>, string[]][] = [
    [(seen) => save({ points: 30 }, seen), ['40 to 30: Bo, Cy']],
    [(seen) => save({ languages: ['typescript'], partial: true }, seen), ['30 to 0: Bo', '0 to 12: Ada']],
    [(seen) => place(kata, false, seen), ['30 to 0: Cy', '12 to 0: Ada']],
    [(seen) => place(kata, true, seen), ['0 to 12: Ada', '0 to 30: Cy']],
    [(seen) => save({ partial: false }, seen), ['12 to 0: Ada']],
    [(seen) => save({ closes: anHourEarlier }, seen), ['30 to 0: Cy']],
    [(seen) => settle({ zone: { from: 'UTC', to: 'America/New_York' } }, seen), ['0 to 30: Cy']],
  ];
  for (const [step, lines] of steps) {
    const before = await stored();
    const preview = previewOf(await step());
    expect(linesOf(preview.moved)).toEqual(lines);
    expect(await stored()).toEqual(before);
    expect(await step(preview)).toMatchObject({ kind: 'done' });
  }
});

it('a change that moves no points saves at once, and a new title reads nobody’s work', async () => {
  const { save, enrol } = await someCourse();
  await enrol('Ada', pass);
  expect(await save({ languages: ['typescript'], partial: true, due: '2001-01-01T23:59' })).toEqual(done);
  const statements = await statementsOf(async () => {
    expect(await save({ title: 'Week 3' })).toEqual(done);
  });
  expect(statements.filter((text) => text.includes('"Writing"'))).toEqual([]);
});

it('the list names a former member whose grade stays, but nobody whose work is hidden', async () => {
  const { cohort, save, enrol } = await someCourse();
  await leaveCohort(await enrol('Ada', pass), cohort);
  for (const hidden of [{ sharesSince: null }, { leftAt: new Date() }]) {
    const { id: accountId } = await enrol('Hidden', pass);
    await database().membership.updateMany({ where: { accountId }, data: { ...hidden, gradesStaySince: null } });
  }
  const { id } = await enrol('Removed', pass);
  await database().account.update({ where: { id }, data: { removedAt: new Date() } });
  expect(previewOf(await save({ points: 5 })).moved).toMatchObject([
    { title: 'Redis', learners: [{ name: 'Ada', left: true }] },
  ]);
});

it('a new worth scales adjusted points, and the list shows that', async () => {
  const { cohort: cohortId, save, enrol } = await someCourse();
  const { id: accountId } = await enrol('Ada', failure);
  const given = { points: 36, outOf: 40, fraction: 0, reason: 'Appeal', createdAt: new Date() };
  await database().adjustment.create({ data: { cohortId, accountId, assignment: kata, ...given } });
  expect(linesOf(previewOf(await save({ points: 20 })).moved)).toEqual(['36 to 18: Ada']);
});

it('an earlier assignment keeps its rules until an edit, whose list shows what today’s do', async () => {
  const { cohort: cohortId, save, place, settle, enrol, entry } = await someCourse();
  await enrol('Ada', pass);
  const earlier = { title: null, opens: '2090-01-01T09:00', locked: true };
  await database().assignment.updateMany({ where: { cohortId }, data: earlier });
  expect((await save({})).message).toBe('No changes to save.');
  await settle({ zone: { from: 'UTC', to: 'Lisbon' }, closedUntilPass: false });
  for (const isSet of [false, true]) await place(kata, isSet, previewOf(await place(kata, isSet)));
  expect(await entry(kata)).toMatchObject({ isSet: true, earlier: { locked: true } });

  const preview = previewOf(await save({ title: 'Week 3' }));
  expect(linesOf(preview.moved)).toEqual(['40 to 0: Ada']);
  await save({ title: 'Week 3' }, preview);
  expect((await entry(kata)).earlier).toBeNull();
});

it('new work asks again, but a busy class cannot keep an instructor from saving', async () => {
  const { save, enrol } = await someCourse();
  const saveAt = (seconds: number, confirmed?: Preview, points = 30) =>
    withClock(new Date(Date.UTC(2090, 0, 1, 0, 0, seconds)), () => save({ points }, confirmed));
  await enrol('Ada', pass);
  const first = previewOf(await saveAt(0));
  await enrol('Bo', pass);
  const second = previewOf(await saveAt(1, first));
  expect([second.outdatedBy, newlyAffected(first.moved, second.moved)]).toEqual(['grades', ['Bo']]);
  await enrol('Cy', pass);
  expect(linesOf(previewOf(await saveAt(61, second)).moved)).toEqual(['40 to 30: Ada, Bo, Cy']);
  expect(previewOf(await saveAt(2, second, 3)).outdatedBy).toBe('course');
  expect(await saveAt(60, second)).toEqual(done);
});

it('unticking an incident asks first, and so does ticking it again', async () => {
  const learner = await someActor();
  const { cohort, instructor } = await someCohort(learner);
  const slugs = incidents.slice(0, 2).map(({ slug }) => slug);
  for (const slug of slugs)
    await reviewed(instructor, await received(learner, await drafted(learner, slug)), 'accepted');
  const text = Buffer.from(JSON.stringify({ sentence: 'Timeouts only suspect.' }));
  const { id } = await database().writing.create({
    data: {
      accountId: learner.id,
      kind: 'explanation',
      kata: 'outage-postmortem',
      text,
      words: 3,
      complete: true,
      createdAt: new Date(),
    },
  });
  await database().review.create({
    data: {
      writingId: id,
      reviewerId: instructor.id,
      selfAssessed: false,
      outcome: 'accepted',
      marks: {},
      remarks: [],
      reasons: '',
      createdAt: new Date(),
    },
  });
  const points = async () => (await readGrades(asCohort(cohort))).learners.get(learner.id)!.grades.at(-1)!.points;
  for (const { from, to, ...ticks } of [
    { tick: [], untick: slugs, from: 1, to: 0 },
    { tick: slugs, untick: [], from: 0, to: 1 },
  ]) {
    const { moved, confirmation } = previewOf(await choose(instructor, { cohort, ...ticks }));
    expect(moved).toMatchObject([{ title: 'Outage postmortem', from, to }]);
    expect(await points()).toBe(from);
    await choose(instructor, { cohort, ...ticks, confirmation });
    expect(await points()).toBe(to);
  }
});

it('nobody changes an archived cohort’s course or incidents', async () => {
  const { cohort, instructor, save, stored } = await someCourse();
  const { id, slug } = await added({ cohort, instructor });
  await database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } });
  const before = await stored();
  expect([
    await save({ points: 5 }),
    await choose(instructor, { cohort, tick: [], untick: [slug] }),
    await saveOwn(instructor, { cohort, edited: null, fields: { ...fields, title: 'Another' } }),
    await setWithdrawn(instructor, id, true),
  ]).toEqual(Array(4).fill({ kind: 'refused', message: 'This cohort is archived. Restore it first.' }));
  expect(await stored()).toEqual(before);
});

it('the form counts the learners whose timed failures lack today’s stages', async () => {
  const { read, enrol } = await someCourse();
  const ada = await enrol('Ada', twoStages);
  await judged(await pastAttempt(ada, { kata, ...untimed }), 5, failure);
  await judged(await pastAttempt(ada, { kata }), 25, failure);
  const submissionId = await judged(await pastAttempt(ada, { kata }), 5, failure);
  await database().regrade.create({
    data: { submissionId, suite: 'today', at: new Date(), outcome: 'rejected', stagesCompared: true },
  });
  await enrol('Bo', pass);
  expect([...(await read()).unstaged]).toEqual([]);
  await enrol('Cy', failure);
  await enrol('Di', { ...twoStages, stages: twoStages.stages!.slice(1) });
  expect([...(await read()).unstaged]).toEqual([[kata, 2]]);
});
