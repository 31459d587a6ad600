import { expect, it } from 'vitest';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { now } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { listWaitingIds } from '#domain/work/writing/queue.ts';
import { received } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalExport } from '#server/summaries/export/select-export.ts';
import { saved, started, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end } from '../attempt/requests.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { receiveRevision } from '../writing/standalone-texts.ts';
import { recordSelfAssessment } from './record-review.ts';
import { listReturnCosts } from './return-costs.ts';
import { cohortOf, decide, learnerIn, writtenBy } from './testing/classroom.ts';

withServerDatabase();

const kata = 'idempotent-payments';
const bananas = 'banana '.repeat(55);
const unchanged = { kind: 'refused', message: expect.stringContaining('another try at this same argument') };

/** Returns an open attempt with a pass, and the bananas in its draft. */
async function passWithBananas(learner: Actor): Promise<string> {
  const attempt = await started(learner, 'timed', now(), { kata });
  await saved(learner, attempt.id, now(), { source: '', prose: { argument: bananas } });
  const { id } = await submitted(learner, now(), { kata });
  const verdict = {
    ...internalErrorVerdict({ id, kata }),
    kind: 'passed',
    bonus: [],
    bonusViolations: [],
    sample: { nodes: 1, events: [] },
  };
  await database().submission.update({ where: { id }, data: { state: 'done', verdict } });
  return attempt.id;
}

/** A learner with all 16 points. */
async function argued(partial = false) {
  const instructor = await someActor();
  const cohortId = await cohortOf(instructor);
  await database().assignment.create({ data: { cohortId, kata, points: 16, partial } });
  const learner = await learnerIn(cohortId);
  await decide(instructor, await writtenBy(learner, { kata }), 'accepted');
  const attempt = await passWithBananas(learner);
  const writing = await received(learner, attempt);
  const revise = (argument: string) => receiveRevision(learner, { writing, prose: { argument } });
  const points = async () =>
    (await readGrades(asCohort(cohortId))).learners.get(learner.id)!.grades.find((one) => one.kata === kata)!.points;
  return { instructor, cohortId, learner, attempt, writing, revise, points };
}

it.for([
  { partial: false, after: 0 },
  { partial: true, after: 14 },
])(
  'a returned argument leaves $after points, as the reviewer was told, until it is revised',
  async ({ partial, after }) => {
    const { instructor, writing, revise, points } = await argued(partial);
    const costs = await listReturnCosts((await selectOptionalWriting(instructor, writing))!);
    expect(costs).toEqual([{ cohort: 'Autumn', before: 16, after, outOf: 16 }]);
    await decide(instructor, writing, 'returned');
    expect(await points()).toBe(after);
    await revise('cherry '.repeat(55));
    expect(await points()).toBe(16);
  },
);

it('a returned argument is refused as a revision, after another version, and at the end of a new attempt', async () => {
  const { instructor, learner, writing, revise, points } = await argued();
  await decide(instructor, writing, 'returned');
  for (const same of [bananas, `\n${bananas.toUpperCase()}.\u200B`]) expect(await revise(same)).toEqual(unchanged);
  await revise('cherry '.repeat(55));
  await decide(instructor, (await listWaitingIds(asViewer(instructor), {}))[0]!, 'returned');
  expect(await revise(bananas)).toEqual(unchanged);
  expect(await end(learner, { attempt: await passWithBananas(learner), as: 'handed-in' })).toEqual(unchanged);
  expect(await points()).toBe(0);
  // The new attempt is still open.
  await revise('damson '.repeat(55));
  expect(await points()).toBe(16);
});

it('a learner loses no points by giving up or restarting once their text is submitted', async () => {
  const { learner, attempt, points } = await argued();
  await end(learner, { attempt, as: 'abandoned' });
  const next = await started(learner, 'timed', now(), { kata });
  await end(learner, { attempt: next.id, as: 'abandoned' });
  expect(await points()).toBe(16);
});

it.for(['met', 'missing'])(
  'an argument still awaits review if its writer marks it %s while the cohort is archived',
  async (mark) => {
    const { instructor, cohortId, learner, writing, points } = await argued();
    await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: now() } });
    const { lines } = (await selectOptionalWriting(learner, writing))!.rubric!;
    const marks = Object.fromEntries(lines.map(({ id }) => [id, mark]));
    expect(await recordSelfAssessment(learner, { writing, marks })).toMatchObject({ kind: 'recorded' });
    await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: null } });
    expect(await listWaitingIds(asViewer(instructor), {})).toEqual([writing]);
    expect(await points()).toBe(16);
  },
);

it('the export of attempts names the cohort’s own return, and not another cohort’s', async () => {
  const { instructor, cohortId, learner, writing } = await argued();
  const other = await someActor();
  await database().membership.create({
    data: { cohortId: await cohortOf(other), accountId: learner.id, role: 'learner' },
  });
  const exported = async () =>
    new Response((await selectOptionalExport(instructor, cohortId, 'attempts.json'))!.body).json();
  await decide(other, writing, 'returned');
  expect(await exported()).toMatchObject([{ text_review: null }]);
  await decide(instructor, writing, 'returned');
  await decide(other, writing, 'accepted');
  expect(await exported()).toMatchObject([{ text_review: 'returned' }]);
});
