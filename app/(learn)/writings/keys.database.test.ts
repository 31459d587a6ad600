// @slow
/** When homework's key opens, and what a text that was written after it earns. */
import { expect, it, vi } from 'vitest';
import ReviewPage from '#app/(teach)/reviews/[id]/page.tsx';
import { ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { someAnalysis } from '#content/katas/outage-postmortem/testing/some-analysis.ts';
import { now, withClock } from '#domain/clock.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { listWaitingIds } from '#domain/work/writing/queue.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { editorOf } from '#server/cohorts/assignment/testing/editor.ts';
import { joinCohort } from '#server/cohorts/cohort/members.ts';
import { selectOptionalCohortIncidents } from '#server/cohorts/incident/choice.ts';
import { added, allMet, fields, kata, received } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { copyOf } from '#server/summaries/gradebook/testing/random-term.ts';
import { saved, started } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { recordReview, recordSelfAssessment } from '#server/work/review/record-review.ts';
import { cohortOf, decide, learnerIn } from '#server/work/review/testing/classroom.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import { giveFeedback, isArgumentForfeit } from '#server/work/writing/keys.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { openKey } from '#server/work/writing/show-key.ts';
import { receiveRevision } from '#server/work/writing/standalone-texts.ts';
import AnalysisPage from '../katas/outage-postmortem/[incident]/page.tsx';
import RevisePage from './[id]/again/page.tsx';
import WritingPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const payments = 'idempotent-payments';
const github = 'github-2018-10-21';
const good = someAnalysis(github);
const closes = '2090-03-10T23:59';
const inMarch = <T>(time: string, work: () => T): T => withClock(new Date(`2090-03-${time}Z`), work);

/** Homework against the clock, for 20 points with partial credit. */
async function someHomework(terms: Partial<Prisma.AssignmentCreateManyInput> = {}) {
  const instructor = await someActor();
  const cohortId = await cohortOf(instructor);
  const usual = { cohortId, kata, title: 'Homework', points: 20, partial: true, timed: true };
  await database().assignment.create({ data: { ...usual, ...terms } });
  const learner = await learnerIn(cohortId);
  const points = async () =>
    (await readGrades(asCohort(cohortId))).learners.get(learner.id)!.grades.find((one) => one.kata === kata)!.points;
  return { instructor, cohortId, learner, points };
}

async function analysed(learner: Actor, mode = 'timed', incident = github): Promise<string> {
  const { id } = await started(learner, mode, now(), { kata, incident });
  await saved(learner, id, now(), { language: null, source: '', prose: someAnalysis(incident) });
  return received(learner, id);
}

async function argued(learner: Actor, word = 'banana'): Promise<string> {
  const { id } = await started(learner, 'practice', now(), { kata: payments });
  await saved(learner, id, now(), { source: '', prose: { argument: `${word} `.repeat(55) } });
  return received(learner, id);
}

async function revised(learner: Actor, writing: string, prose: object = good): Promise<string> {
  const answer = await receiveRevision(learner, { writing, prose });
  if (answer.kind !== 'accepted') throw new Error(JSON.stringify(answer));
  return answer.id;
}

const mark = (instructor: Actor, writing: string, marks: object) =>
  recordReview(instructor, { writing, marks, remarks: [], reasons: 'See the marks.', seen: null });
const each = (given: string) => Object.fromEntries(Object.keys(allMet).map((line) => [line, given]));
const seesKey = async (learner: Actor, id: string) => (await selectOptionalWriting(learner, id))!.rubric !== null;
const writersText = async (reader: Actor, id: string) => (await readPage(WritingPage, reader, { params: { id } })).text;
const markersText = async (reader: Actor, id: string) => (await readPage(ReviewPage, reader, { params: { id } })).text;
const readIncident = (reader: Actor) => readPage(AnalysisPage, reader, { params: { incident: github } });

it('six missing lines return an analysis with 0 of 20, and its writer gets no model answer to hand in', async () => {
  const { instructor, learner, points } = await someHomework({ closes });
  const id = await analysed(learner);
  expect(await mark(instructor, id, each('missing'))).toEqual({ kind: 'recorded', outcome: 'returned' });
  expect(await points()).toBe(0);
  expect(await seesKey(learner, id)).toBe(false);
  expect(await openKey(learner, { writing: id })).toMatchObject({ kind: 'refused' });
  expect(await writersText(learner, id)).toContain('once the assignment has closed for the whole class');
});

it('a model answer that is handed in adds nothing, and its writer and its marker are told why', async () => {
  const { instructor, learner, points } = await someHomework();
  const first = await analysed(learner);
  await mark(instructor, first, { ...allMet, q1: 'partly', q2: 'partly' });
  expect(await seesKey(learner, first)).toBe(true);
  expect((await readIncident(learner)).text).toMatch(/a new analysis of it earns no points in .your course/);

  const copy = await analysed(learner);
  expect(await markersText(instructor, copy)).toContain('wrote this after seeing the key, so it earns no points');
  await mark(instructor, copy, allMet);
  expect(await points()).toBe(8.33);
  expect(await writersText(learner, copy)).toContain('You wrote this after seeing the model answer, so it earns no');
});

it('an assignment from before the rule keeps its keys and points, until an edit’s preview shows the loss', async () => {
  const { instructor, cohortId, learner, points } = await someHomework({ closes, beforeReleases: true });
  const first = await analysed(learner);
  await mark(instructor, first, each('missing'));
  await database().review.updateMany({ where: { writingId: first }, data: { outcome: 'accepted' } });
  expect(await seesKey(learner, first)).toBe(true);
  const copy = await analysed(learner);
  await mark(instructor, copy, allMet);
  expect(await points()).toBe(10);
  expect(await markersText(instructor, copy)).toContain('The author has seen the key, through other work');

  expect(await editorOf(cohortId, instructor).change(kata, { title: 'Outages' })).toMatchObject({
    preview: { moved: [{ from: 10, to: 0, learners: [{ id: learner.id }] }] },
  });
});

it('an accepted analysis’s key opens only after the last classmate’s close, in every cohort', async () => {
  const { instructor, cohortId, learner } = await someHomework({ closes });
  const id = await analysed(learner);
  await decide(instructor, id, 'accepted');
  const seesOn = (time: string) => inMarch(time, () => seesKey(learner, id));
  expect([await seesKey(learner, id), await seesOn('10T23:59:30'), await seesOn('11T00:00')]).toEqual([
    false,
    false,
    true,
  ]);

  const ill = await learnerIn(cohortId);
  await database().otherWindow.create({
    data: { cohortId, assignment: kata, accountId: ill.id, due: '2090-03-15T12:00' },
  });
  expect([await seesOn('15T12:00'), await seesOn('15T12:01')]).toEqual([false, true]);

  const other = await someHomework({ closes: '2090-03-20T12:00' });
  await database().membership.create({ data: { cohortId: other.cohortId, accountId: learner.id, role: 'learner' } });
  expect([await seesOn('20T12:00'), await seesOn('20T12:01')]).toEqual([false, true]);
});

it('practice gives no feedback from the key until the close, even after an acceptance', async () => {
  const { instructor, learner } = await someHomework({ closes });
  await decide(instructor, await analysed(learner), 'accepted');
  const { id: attempt } = await started(learner, 'practice', now(), { kata, incident: github });
  const ask = () => giveFeedback(learner, { attempt, question: 0, analysis: good });
  expect(await ask()).toMatchObject({ message: expect.stringContaining('once the assignment has closed') });
  expect(await inMarch('11T00:00', ask)).toMatchObject({ kind: 'done' });
});

it.for([
  { asks: false, after: 10 },
  { asks: true, after: 5 },
])('a revision after the close earns $after of 20 if its writer asks for the key: $asks', async ({ asks, after }) => {
  const { instructor, learner, points } = await someHomework({ closes });
  const id = await analysed(learner);
  await inMarch('09T00:00', () => mark(instructor, id, each('partly')));
  await inMarch('11T00:00', async () => {
    expect(await selectOptionalWriting(learner, id)).toMatchObject({ rubric: null, claims: null, offersKey: true });
    expect(await openKey(instructor, { writing: id })).toMatchObject({ kind: 'refused' });
    if (asks) expect(await openKey(learner, { writing: id })).toEqual({ kind: 'done' });
    expect(await seesKey(learner, id)).toBe(asks);
  });
  const desk = await readPage(RevisePage, learner, { params: { id } });
  expect(desk.text.includes('so a new version earns no points')).toBe(asks);
  await inMarch('12T00:00', async () => mark(instructor, await revised(learner, id), allMet));
  expect(await points()).toBe(after);
  expect((await selectStanding(learner)).requirements[3]).toMatchObject({ have: 1 });
});

it('an own incident’s key opens at the close, and then costs a new analysis its points', async () => {
  const { instructor, cohortId, learner } = await someHomework({ closes });
  const { slug } = await added({ cohort: cohortId, instructor });
  const id = await analysed(learner, 'timed', slug);
  await decide(instructor, id, 'returned');
  expect(await seesKey(learner, id)).toBe(false);
  await inMarch('11T00:00', async () => {
    await openKey(learner, { writing: id });
    expect(await selectOptionalWriting(learner, id)).toMatchObject({
      rubric: { instructorsKey: fields.key },
      forfeit: { of: 'next' },
    });
  });
});

it('a repeater who has seen an own incident’s key earns nothing for it in the cohort’s copy', async () => {
  const { instructor, cohortId, learner } = await someHomework({ opens: '2090-03-01T09:00', closes });
  const { slug } = await added({ cohort: cohortId, instructor });
  const id = await inMarch('01T10:00', () => analysed(learner, 'timed', slug));
  await inMarch('02T10:00', () => decide(instructor, id, 'accepted'));
  expect((await inMarch('12T10:00', () => selectOptionalWriting(learner, id)))!.rubric).not.toBeNull();

  const copy = await copyOf({ id: cohortId, instructor: { ...instructor, operator: true } }, 'Next term', '2090-03-20');
  await joinCohort(learner, copy.joinCode);
  const twin = await database().ownIncident.findFirstOrThrow({ where: { cohortId: copy.id } });
  const again = await inMarch('20T10:00', () => analysed(learner, 'timed', ownSlug(twin.id)));
  await inMarch('21T10:00', () => decide(instructor, again, 'accepted'));
  const { grades } = (await readGrades(asCohort(copy.id))).learners.get(learner.id)!;
  expect(grades.find((one) => one.kata === kata)!.points).toBe(0);
});

it('a learner who assessed an analysis before joining has seen its key, even if no note says so', async () => {
  const { instructor, cohortId, learner, points } = await someHomework();
  const where = { accountId: learner.id };
  await database().membership.deleteMany({ where });
  await recordSelfAssessment(learner, { writing: await analysed(learner), marks: allMet });
  await database().membership.create({ data: { ...where, cohortId, role: 'learner', sharesSince: now() } });
  await mark(instructor, await analysed(learner), allMet);
  expect(await points()).toBe(0);
});

it('homework without a clock takes an analysis from practice through a return and a revision', async () => {
  const { instructor, cohortId, learner } = await someHomework({ closes, timed: false });
  const start = await readIncident(learner);
  expect(start.checked()).toEqual(['practice']);
  expect(start.text).toMatch(/A good analysis earns points.*once the assignment has closed for the whole class/);
  expect(start.text).not.toContain('no points');

  const id = await analysed(learner, 'practice');
  expect(await listWaitingIds(asViewer(instructor), {})).toEqual([id]);
  expect(await markersText(instructor, id)).toContain('each line is a share of its points');
  const { choices } = (await selectOptionalCohortIncidents(instructor, cohortId))!;
  expect(choices.find(({ slug }) => slug === github)).toMatchObject({ analysedBy: 1 });
  await decide(instructor, id, 'returned');
  expect(await writersText(learner, id)).toContain('earns only its marks, until a new one is marked');
  const second = await revised(learner, id);
  await decide(instructor, second, 'accepted');
  expect(await writersText(learner, second)).toContain('in practice, which is enough for your homework');
  expect(await seesKey(learner, second)).toBe(false);
});

it('an argument from practice is reviewed, and its key opens after the close and only on request', async () => {
  const { instructor, learner } = await someHomework({ kata: payments, closes, timed: false });
  const isWarned = () => isArgumentForfeit(learner, publicKatas.find(payments)!);
  const id = await argued(learner);
  expect(await listWaitingIds(asViewer(instructor), {})).toEqual([id]);
  await decide(instructor, id, 'returned');
  const second = await revised(learner, id, { argument: 'cherry '.repeat(55) });
  await decide(instructor, second, 'accepted');
  expect(await selectOptionalWriting(learner, second)).toMatchObject({ rubric: null, offersKey: false });
  await inMarch('11T00:00', async () => {
    expect([await seesKey(learner, second), await isWarned()]).toEqual([false, false]);
    await openKey(learner, { writing: second });
    expect([await seesKey(learner, second), await isWarned()]).toEqual([true, true]);
  });
  const third = await inMarch('12T00:00', () => argued(learner, 'damson'));
  expect(await selectOptionalWriting(instructor, third)).toMatchObject({ forfeit: { of: 'this' }, markedIn: [] });
});
