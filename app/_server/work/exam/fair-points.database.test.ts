/**
 * A 30-minute exam for 40 points, whose window is just as long. Each learner takes a way that an ordinary timed kata
 * grades unfairly. Only a browser can refuse a paste, so e2e/exam.spec.ts plays that.
 */
import Papa from 'papaparse';
import { beforeAll, expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { addLearner, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holding, someExamTerm } from '#server/summaries/gradebook/testing/exam-term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, storeExam } from '#server/testing/exam.ts';
import { judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { expireAt } from '#worker/testing/timed-attempts.ts';
import { start } from '../attempt/requests.ts';
import { selectSolutions } from '../solution/queries.ts';
import { browserOf, refusal } from './testing/candidate.ts';

withServerDatabase();

const sibling = 'payments-on-dynamodb';
let term: Awaited<ReturnType<typeof someExamTerm>>;

beforeAll(async () => {
  term = await someExamTerm();
  await storeExam(term.cohortId, { partial: true, due: '2026-03-01T10:30' });
});

async function judge({ id }: { id: string }, verdict: Verdict): Promise<void> {
  await database().submission.update({ where: { id }, data: { state: 'done', verdict: { ...verdict, kata } } });
}

function learnerOf(actor: Actor) {
  const browser = browserOf(actor, term.cohortId);
  const begin = (minute: number, mode: string) => browser.at(minute, (who) => start(who, { kata, mode }));
  const rowIn = async (file: string) => {
    const text = await withClock(examMinute(120), async () => (await term.file(file)).text());
    const { data } = Papa.parse<Record<string, string>>(text, { header: true });
    return data.find((row) => Object.values(row).includes(actor.email))!;
  };
  return {
    ...browser,
    actor,
    begin,
    /** Passes in an ordinary attempt, which stays open, and returns the submission's id. */
    async passOutside(minute: number, mode: string) {
      expect(await begin(minute, mode)).toMatchObject({ kind: 'started' });
      const sent = await browser.submit(minute + 0.5, undefined, 'the solution');
      await judge(sent, pass);
      return sent.id;
    },
    solutions: async (minute: number, slug = kata) =>
      (await browser.at(minute, (who) => selectSolutions(who, findKata(slug)!))).kind,
    join: (minute: number) => browser.at(minute, () => addLearner(database(), term.cohortId, actor)),
    /** As Canvas gets them. */
    points: async () => (await rowIn('gradebook-canvas.csv'))[findKata(kata)!.title],
    gradebookRow: () => rowIn('gradebook.csv'),
  };
}

const learner = async (place = {}) => learnerOf(await term.member('Ada', { gradesStaySince: new Date(0), ...place }));

test('a learner who lacks one stage at the deadline earns the other four, and no late pass adds to that', async () => {
  const ada = await learner();
  const { id } = await ada.sit(0);
  await ada.save(29, id, 0, 'all but KEEPTTL');
  await expireAt(examMinute(31), id);
  expect(await ada.points()).toBe('');
  await judge(await database().submission.findFirstOrThrow({ where: { attemptId: id } }), holding(4));
  expect(await ada.submit(32, id, 'with KEEPTTL')).toMatchObject(refusal('Your exam has ended'));
  expect(await ada.points()).toBe('32');
});

test('a learner cannot start practice by mistake, and a pass after five minutes earns all points', async () => {
  const ada = await learner();
  expect(await ada.begin(0, 'practice')).toMatchObject(refusal('closed until you’ve sat your exam'));
  const { id } = await ada.sit(0);
  await judge(await ada.submit(5, id), pass);
  await ada.finish(6, id);
  expect(await ada.points()).toBe('40');
});

test('a learner who stays away and passes afterwards is absent', async () => {
  const ada = await learner();
  expect(await ada.start(37)).toMatchObject(refusal('This exam has closed'));
  await ada.passOutside(37, 'timed');
  expect(await ada.points()).toBe('0');
  expect((await ada.gradebookRow())['note']).toContain('absent');
});

test('a learner with half as much time again passes after the close, and is not late', async () => {
  const ada = await learner({ extraPercent: 50 });
  const { id, deadlineAt } = await ada.sit(0);
  expect(deadlineAt).toEqual(examMinute(45));
  await judge(await ada.submit(32.6, id), pass);
  await ada.finish(33, id);
  expect(await ada.points()).toBe('40');
  expect((await ada.gradebookRow())['payments_on_redis_late']).toBe('no');
});

test('a learner who leaves, passes and rejoins earns nothing by that, and cannot leave during the window', async () => {
  const ada = await learner();
  const leave = (minute: number) => ada.at(minute, (who) => leaveCohort(who, term.cohortId));
  expect(await leave(-5)).toEqual({ kind: 'done' });
  await ada.passOutside(-3, 'timed');
  await ada.join(-1);
  expect(await leave(0)).toMatchObject(refusal('You can leave once you have sat it'));
  expect(await leave(30)).toEqual({ kind: 'done' });
  expect(await ada.points()).toBe('0');
});

test('a learner who practised beforehand can reuse neither that code nor the solutions', async () => {
  const ada = await learner();
  const earlier = await ada.passOutside(-20, 'practice');
  const reads = async (minute: number) => [
    await ada.solutions(minute),
    (await ada.at(minute, (who) => selectOptionalSubmission(asViewer(who), earlier)))?.source,
  ];
  expect(await reads(-1)).toEqual(['shown', 'the solution']);
  expect(await reads(0)).toEqual(['exam', undefined]);
  const attempt = await ada.sit(1);
  expect(JSON.stringify(attempt)).not.toContain('the solution');
  expect(await reads(2)).toEqual(['exam', undefined]);
  await expireAt(examMinute(31), attempt.id);
  expect(await reads(31)).toEqual(['shown', 'the solution']);
  expect(await ada.points()).toBe('0');
});

test('a learner who stops after ten minutes gets no fresh clock', async () => {
  const ada = await learner();
  const { id } = await ada.sit(0);
  await judge(await ada.submit(9, id), holding(1));
  expect(await ada.finish(10, id, 'abandoned')).toMatchObject(refusal('exam'));
  await ada.finish(10, id);
  expect(await ada.start(11)).toMatchObject(refusal('You’ve already sat this exam'));
  await ada.passOutside(11, 'timed');
  expect(await ada.points()).toBe('8');
});

test('a learner cannot read a passed sibling’s solutions while the clock runs', async () => {
  const ada = await learner();
  await judged(await pastAttempt(ada.actor, { kata: sibling, ...untimed }), 1, pass);
  expect(await ada.solutions(-1, sibling)).toBe('shown');
  const { id } = await ada.sit(0);
  expect(await ada.solutions(5, sibling)).toBe('exam');
  await judge(await ada.submit(20, id), holding(0));
  await ada.finish(21, id);
  expect(await ada.points()).toBe('0');
});

test('a timed pass from before a learner joined earns nothing, and nor does a second browser', async () => {
  const ada = learnerOf(await someActor());
  const elsewhere = learnerOf(ada.actor);
  const practised = await ada.passOutside(-60, 'practice');
  await elsewhere.passOutside(-50, 'timed');
  await ada.join(-40);
  expect(await ada.points()).toBe('0');

  const { id } = await ada.sit(0);
  expect(await ada.at(1, (who) => selectOptionalSubmission(asViewer(who), practised))).toBeNull();
  expect(await elsewhere.start(1)).toEqual({ kind: 'elsewhere' });
  expect(await elsewhere.submit(1.5, id, 'the solution')).toMatchObject(refusal('running in another browser'));
  await expireAt(examMinute(31), id);
  expect(await ada.points()).toBe('0');
});
