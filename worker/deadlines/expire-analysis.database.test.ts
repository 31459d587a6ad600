import { expect, it } from 'vitest';
import { shortcomingsOf } from '#content/katas/outage-postmortem/shortcomings.ts';
import { now, withClock } from '#domain/clock.ts';
import { listWaiting } from '#domain/work/writing/queue.ts';
import { makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { joinCohort } from '#server/cohorts/cohort/members.ts';
import * as own from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { saved } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end } from '#server/work/attempt/requests.ts';
import { recordReview } from '#server/work/review/record-review.ts';
import { writtenBy } from '#server/work/review/testing/classroom.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { after, expireAt, startedAt, timed } from '../testing/timed-attempts.ts';

withServerDatabase();

const incident = 'github-2018-10-21';
const words = (count: number): string => 'word '.repeat(count);

/** A timed attempt whose draft has these answers, and the right claims. */
async function drafted(begun: string[], quotation = '') {
  const { actor, id } = await timed({ kata: 'outage-postmortem', incident });
  const answers = Array.from({ length: 6 }, (_, index) => begun[index] ?? '');
  const prose = { incident, answers, quotation, claims: own.analysisOf(incident).claims };
  await saved(actor, id, after(startedAt, 1000), { language: null, source: '', prose });
  return {
    actor,
    submit: () => withClock(after(startedAt, 2000), () => end(actor, { attempt: id, as: 'handed-in' })),
    async runOut() {
      const expiry = await expireAt(after(startedAt, 61 * 60_000), id);
      return (await selectOptionalWriting(actor, (expiry.kind === 'expired' && expiry.writing) || ''))!;
    },
  };
}

it('the deadline keeps a copy of another analysis, but its writer cannot accept it', async () => {
  const original = own.analysisOf('roblox-2021-10-28');
  const { actor, runOut } = await drafted(original.answers);
  const text = new TextEncoder().encode(JSON.stringify(original));
  await writtenBy(actor, { kind: 'analysis', kata: own.kata, incident: original.incident, text });
  expect(await runOut()).toMatchObject({ state: { kind: 'missed', why: 'copy' }, isCopy: true });
});

it('the deadline submits an unfinished analysis of 200 words for self-assessment', async () => {
  const { submit, runOut } = await drafted([words(200)]);
  expect(await submit()).toMatchObject({ kind: 'refused' });
  expect(await runOut()).toMatchObject({
    state: { kind: 'waiting' },
    may: { selfAssess: true },
    rubric: { lines: expect.any(Array) },
  });
});

it('an analysis of 199 words is not reviewed, and shows no key', async () => {
  const { runOut } = await drafted([words(199)], words(10));
  expect(await runOut()).toMatchObject({ state: { kind: 'incomplete' }, may: { selfAssess: false }, rubric: null });
});

it('an instructor can accept a 200-word analysis that the deadline submitted, and it counts', async () => {
  const { actor, runOut } = await drafted([words(100), words(100)]);
  const instructor = await someActor(true);
  await makeCohort(instructor, 'Autumn');
  await joinCohort(actor, (await database().cohort.findFirstOrThrow()).joinCode);
  const { id, rubric } = await runOut();
  expect(rubric).toBeNull();
  expect(await listWaiting(asViewer(instructor))).toMatchObject([{ id }]);
  const marks = Object.fromEntries([1, 2, 3, 4, 5, 6].map((line) => [`q${line}`, 'met']));
  await recordReview(instructor, { writing: id, marks, remarks: [], reasons: '', seen: null });
  expect((await selectStanding(actor)).requirements[3]).toMatchObject({ have: 1 });
});

it('the deadline submits an analysis of an instructor’s own incident, even a withdrawn one', async () => {
  const learner = await someActor();
  const place = await own.someCohort(learner);
  const { id, slug } = await own.added(place);
  const attempt = await withClock(startedAt, () => own.drafted(learner, slug));
  await database().ownIncident.update({ where: { id }, data: { withdrawnAt: now() } });
  await expireAt(after(startedAt, 61 * 60_000), attempt);
  expect(await listWaiting(asViewer(place.instructor))).toMatchObject([{ incident: slug }]);
});

it('a field over its limit is cut and marked, and the rest is reviewed', async () => {
  const { runOut } = await drafted([words(300), `${words(100)}${'🙂'.repeat(5000)}`], words(201));
  const { state, text } = await runOut();
  expect(state).toEqual({ kind: 'waiting' });
  expect(text.kind === 'analysis' && shortcomingsOf(text.analysis).slice(-2)).toEqual([
    'Answer 2 was cut at 10,000 characters.',
    'The quotation was cut at 1,000 characters.',
  ]);
});
