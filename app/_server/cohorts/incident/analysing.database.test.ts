// @slow
import { expect, it } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { listWaiting } from '#domain/work/writing/queue.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { start } from '#server/work/attempt/requests.ts';
import { isStored, quotedIn, verbatimOf } from '#server/work/publication/queries.ts';
import { recordReview, recordSelfAssessment } from '#server/work/review/record-review.ts';
import { selectLearnerWork, selectStanding } from '#server/work/standing/testing/own-work.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { receiveRevision } from '#server/work/writing/standalone-texts.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { joinCohort, leaveCohort } from '../cohort/members.ts';
import { choose } from './choice.ts';
import { listWithoutPoints, selectOptionalShown } from './for-learner.ts';
import { setWithdrawn } from './own.ts';
import {
  added,
  allMet,
  analysisOf,
  drafted,
  fields,
  received,
  kata,
  quotation,
  reviewed,
  someCohort,
} from './testing/own-incident.ts';
import { selectIncidentTitles } from './titles.ts';

withServerDatabase();

async function setUp(over: object = {}) {
  const learner = await someActor();
  const place = await someCohort(learner);
  return { learner, ...place, ...(await added(place, over)) };
}

it('an analysis is returned, revised and accepted, and only then does its writer see the key', async () => {
  const { learner, instructor, slug } = await setUp();
  const first = await received(learner, await drafted(learner, slug));
  expect(await listWaiting(asViewer(instructor))).toMatchObject([{ id: first }]);
  const desk = (await selectOptionalWriting(instructor, first))!;
  expect(desk.rubric?.instructorsKey).toBe(fields.key);
  expect(desk.rubric?.lines.map(({ id }) => id)).toEqual(Object.keys(allMet));
  expect(await quotedIn(instructor, desk)).toEqual({ state: 'held', report: `/katas/${kata}/${slug}` });
  await reviewed(instructor, first, 'returned');
  expect((await selectOptionalWriting(learner, first))?.rubric).toBeNull();
  const again = await receiveRevision(learner, { writing: first, prose: analysisOf(slug), revision: 0 });
  if (again.kind !== 'accepted') throw new Error(again.kind);
  await reviewed(instructor, again.id, 'accepted');
  expect((await selectOptionalWriting(learner, again.id))?.rubric?.instructorsKey).toBe(fields.key);
  expect((await selectStanding(learner)).requirements[3]).toMatchObject({ have: 1 });
  await drafted(learner, slug);
  expect((await selectOptionalWriting(learner, again.id))?.rubric).toBeNull();
});

it('a quotation is checked against the text, and not checked if there is only a link', async () => {
  const { learner, cohort, instructor, slug } = await setUp({ text: `For nine ho\u200burs, ${quotation}.` });
  expect(await verbatimOf(learner, slug, 'For nine hours, nobody')).toBe('held');
  expect(await verbatimOf(learner, slug, 'For nine ho⟨U+200B⟩urs, nobody')).toBe('held');
  expect(await verbatimOf(learner, slug, 'everybody watched the queue')).toBe('not-found');
  const linked = await added({ cohort, instructor }, { text: '' });
  expect([await isStored(learner, slug), await isStored(learner, linked.slug)]).toEqual([true, false]);
  const writing = await selectOptionalWriting(instructor, await received(learner, await drafted(learner, linked.slug)));
  expect(await quotedIn(instructor, writing!)).toEqual({ state: 'not-checked', report: fields.url });
});

it('a withdrawn incident takes no new attempts, but earns points until it is unticked', async () => {
  const { learner, cohort, instructor, id, slug } = await setUp();
  const [github, ...others] = incidents.map((incident) => incident.slug);
  const attempt = await drafted(learner, slug);
  await setWithdrawn(instructor, id, true);
  expect(await selectOptionalShown(learner, slug)).toMatchObject({ report: { text: fields.text } });
  await reviewed(instructor, await received(learner, attempt), 'accepted');
  expect(await start(learner, { kata, mode: 'timed', incident: slug })).toMatchObject({
    message: expect.stringContaining('withdrawn'),
  });
  await reviewed(instructor, await received(learner, await drafted(learner, github!)), 'accepted');
  const work = async () =>
    (await readGrades(asCohort(cohort))).learners.get(learner.id)!.grades.find((one) => one.kata === kata);
  await choose(instructor, { cohort, tick: [], untick: others.slice(1) });
  expect(await work()).toMatchObject({ missing: ['sentence'] });
  await choose(instructor, { cohort, tick: [], untick: [slug] });
  expect(await work()).toMatchObject({ missing: ['second-analysis', 'sentence'] });
  expect(await listWithoutPoints(learner, slug)).toEqual([cohort]);
  expect((await selectStanding(learner)).requirements[3]).toMatchObject({ have: 2 });
});

it('the cohort still reviews what a learner submitted before leaving', async () => {
  const { learner, cohort, instructor, slug } = await setUp();
  const writing = await received(learner, await drafted(learner, slug));
  await leaveCohort(learner, cohort);
  expect(await selectOptionalWriting(learner, writing)).toMatchObject({ may: { selfAssess: false }, rubric: null });
  expect(await reviewed(instructor, writing, 'accepted')).toMatchObject({ kind: 'recorded' });
  expect((await selectOptionalWriting(learner, writing))?.rubric).not.toHaveProperty('instructorsKey');
});

it.each(['leaves the cohort', 'sees the cohort archived'])(
  'a learner who %s during an attempt finishes it and assesses it without the key, even in another cohort',
  async (what) => {
    const { learner, cohort, instructor, slug } = await setUp();
    await someCohort(learner);
    const attempt = await drafted(learner, slug);
    await (what === 'leaves the cohort' ? leaveCohort(learner, cohort) : archiveCohort(instructor, cohort, true));
    expect(await selectOptionalShown(learner, slug)).toEqual({ kind: 'out-of-reach' });
    const writing = await received(learner, attempt);
    const page = (await selectOptionalWriting(learner, writing))!;
    expect(page).toMatchObject({ may: { selfAssess: true }, text: { analysis: { quotation } } });
    expect(page.rubric).not.toHaveProperty('instructorsKey');
    expect(await quotedIn(learner, page)).toEqual({ state: 'not-checked', report: null });
    expect((await selectLearnerWork(learner)).work).toMatchObject([{ review: { kind: 'waiting', for: 'writer' } }]);
    await recordSelfAssessment(learner, { writing, marks: allMet });
    expect((await selectStanding(learner)).requirements[3]).toMatchObject({ have: 1 });
    expect(await start(learner, { kata, mode: 'timed', incident: slug })).toMatchObject({ kind: 'refused' });
  },
);

it.each(['leaves and rejoins', 'sees the cohort archived and restored'])(
  'a learner who %s gets the key from an instructor’s acceptance, but not from their own',
  async (what) => {
    const { learner, cohort, instructor, slug } = await setUp();
    const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: cohort } });
    const leaves = what === 'leaves and rejoins';
    const attempt = await drafted(learner, slug);
    await (leaves ? leaveCohort(learner, cohort) : archiveCohort(instructor, cohort, true));
    const writing = await received(learner, attempt);
    await recordSelfAssessment(learner, { writing, marks: allMet });
    await (leaves ? joinCohort(learner, joinCode) : archiveCohort(instructor, cohort, false));
    expect((await selectOptionalWriting(learner, writing))?.rubric).not.toHaveProperty('instructorsKey');
    const desk = (await selectOptionalWriting(instructor, writing))!;
    expect(desk.writerSawKey).toBe(false);
    const seen = desk.reviews.at(-1)!.id;
    await recordReview(instructor, { writing, marks: allMet, remarks: [], reasons: '', seen });
    expect((await selectOptionalWriting(learner, writing))?.rubric?.instructorsKey).toBe(fields.key);
  },
);

it('an instructor who tries their own incident assesses it against the key', async () => {
  const { instructor, slug } = await setUp();
  const writing = await received(instructor, await drafted(instructor, slug));
  expect((await selectOptionalWriting(instructor, writing))?.rubric?.instructorsKey).toBe(fields.key);
});

it('the title of a withdrawn incident reaches only its instructors, and the learners who started it', async () => {
  const starter = await someActor();
  const classmate = await someActor();
  const place = await someCohort(starter, classmate);
  const { id, slug } = await added(place);
  await drafted(starter, slug);
  await setWithdrawn(place.instructor, id, true);
  const titles = await Promise.all([place.instructor, starter, classmate].map((one) => selectIncidentTitles(one)));
  expect(titles).toEqual([{ [slug]: fields.title }, { [slug]: fields.title }, {}]);
});
