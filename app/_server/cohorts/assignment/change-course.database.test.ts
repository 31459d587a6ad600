import { expect, it } from 'vitest';
import { fieldsOf } from '#app/(teach)/cohorts/[id]/dates/_dates/fields.ts';
import { findKata } from '#content/catalogue.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import type { ChangeGroup, Preview } from '#contract/teaching/point-changes.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { newlyAffected } from '#ui/grade/newly-affected.ts';
import { addLearner, leaveCohort } from '../cohort/members.ts';
import { choose } from '../incident/choose.ts';
import { saveOwn } from '../incident/save-own.ts';
import { added, drafted, fields, received, reviewed, someCohort } from '../incident/testing/own-incident.ts';
import { setWithdrawn } from '../incident/withdraw.ts';
import type { Unconfirmed } from './change-course.ts';
import { planFormSchema } from './plan-form.ts';
import { selectOptionalPlan } from './select-plan.ts';
import { setPlan } from './set-plan.ts';

withServerDatabase();

const kata = 'payments-on-redis';
const worth = `points:${kata}`;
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
  const { cohort, instructor } = await someCohort();
  const read = async () => (await selectOptionalPlan(instructor, cohort))!;
  const save = async (edits: Record<string, string>, confirmed?: Preview) => {
    const { plan } = await read();
    const form = { cohort, seen: JSON.stringify(plan), ...fieldsOf(plan), ...edits };
    return setPlan(
      instructor,
      planFormSchema.parse(confirmed ? { ...form, confirmation: confirmed.confirmation } : form),
    );
  };
  const enrol = async (name: string, verdict: Verdict, language = 'typescript') => {
    const learner = await someActor();
    await database().account.update({ where: { id: learner.id }, data: { name } });
    await addLearner(database(), cohort, learner);
    await judged(await pastAttempt(learner, { kata }), 5, verdict, { language });
    return learner;
  };
  const stored = async () => [(await read()).plan, await database().change.count({ where: { cohortId: cohort } })];
  await save({ [`set:${kata}`]: 'on', [worth]: '40' });
  return { cohort, instructor, read, save, enrol, stored };
}

it('each change that moves points lists them, losses first, and stores nothing until it is confirmed', async () => {
  const { save, enrol, stored } = await someCourse();
  await enrol('Cy', pass);
  await enrol('Bo', pass, 'javascript');
  await enrol('Ada', twoStages);
  const steps: [Record<string, string>, string[]][] = [
    [{ [worth]: '30' }, ['40 to 30: Bo, Cy']],
    [{ 'language:javascript': 'off', [`partial:${kata}`]: 'on' }, ['30 to 0: Bo', '0 to 12: Ada']],
    [{ [`set:${kata}`]: 'off' }, ['30 to 0: Cy', '12 to 0: Ada']],
    [{ [`set:${kata}`]: 'on' }, ['0 to 12: Ada', '0 to 30: Cy']],
    [{ [`partial:${kata}`]: 'off' }, ['12 to 0: Ada']],
  ];
  for (const [edits, lines] of steps) {
    const before = await stored();
    const preview = previewOf(await save(edits));
    expect(linesOf(preview.moved)).toEqual(lines);
    expect(await stored()).toEqual(before);
    expect(await save(edits, preview)).toEqual(done);
  }
});

it('a change that moves no points saves at once, and new dates read nobody’s work', async () => {
  const { save, enrol } = await someCourse();
  await enrol('Ada', pass);
  expect(await save({ 'language:python': 'off', [`partial:${kata}`]: 'on' })).toEqual(done);
  const statements = await statementsOf(async () => {
    expect(await save({ [`due-day:${kata}`]: '2001-01-01' })).toEqual(done);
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
  expect(previewOf(await save({ [worth]: '5' })).moved).toMatchObject([
    { title: 'Idempotent payments on Redis', learners: [{ name: 'Ada', left: true }] },
  ]);
});

it('a new worth names the adjusted points that stay as they are', async () => {
  const { cohort, save, enrol } = await someCourse();
  const { id: accountId } = await enrol('Ada', failure);
  await database().adjustment.create({
    data: { cohortId: cohort, accountId, kata, points: 37.5, fraction: 0, reason: 'Appeal', createdAt: new Date() },
  });
  expect(await save({ 'points:raft-election': '10' })).toEqual(done);
  const preview = previewOf(await save({ [worth]: '10' }));
  expect([preview.moved, linesOf(preview.kept)]).toEqual([[], ['37.5 to 37.5: Ada']]);
  expect(await save({ [worth]: '10' }, preview)).toEqual(done);
  expect(linesOf(previewOf(await save({ [`set:${kata}`]: 'off' })).moved)).toEqual(['37.5 to 0: Ada']);
});

it('new work asks again, but a busy class cannot keep an instructor from saving', async () => {
  const { save, enrol } = await someCourse();
  const saveAt = (seconds: number, confirmed?: Preview, points = '30') =>
    withClock(new Date(Date.UTC(2090, 0, 1, 0, 0, seconds)), () => save({ [worth]: points }, confirmed));
  await enrol('Ada', pass);
  const first = previewOf(await saveAt(0));
  await enrol('Bo', pass);
  const second = previewOf(await saveAt(1, first));
  expect([second.outdatedBy, newlyAffected(first.moved, second.moved)]).toEqual(['grades', ['Bo']]);
  await enrol('Cy', pass);
  expect(linesOf(previewOf(await saveAt(61, second)).moved)).toEqual(['40 to 30: Ada, Bo, Cy']);
  expect(previewOf(await saveAt(2, second, '3')).outdatedBy).toBe('course');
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
  const points = async () => (await readGrades(database(), cohort)).learners.get(learner.id)!.grades.at(-1)!.points;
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
    await save({ [worth]: '5' }),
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
