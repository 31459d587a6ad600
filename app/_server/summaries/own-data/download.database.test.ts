import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someScene } from '#server/people/erasure/testing/scene.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { kata, started } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { judged, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import { exportOwnData } from './download.ts';

withServerDatabase();

async function download(actor: Actor): Promise<string> {
  const data = await exportOwnData(actor);
  if (data.kind === 'refused') throw new Error(data.message);
  return new Response(data.body).text();
}

/** Creates the given number of drafts and submissions with this source, and one reviewed sentence. */
async function work({ id: accountId }: Actor, source: string, times: number): Promise<void> {
  const { id: attemptId } = await someAttempt(database(), accountId);
  const code = { attemptId, language: 'typescript', source: Buffer.from(source) };
  const revisions = Array.from({ length: times }, (_, index) => index + 1);
  await database().draft.createMany({
    data: revisions.map((revision) => ({ ...code, revision, tab: randomUUID(), savedAt: new Date() })),
  });
  await database().submission.createMany({ data: revisions.map(() => ({ ...code, accountId, kata })) });
  const review = {
    reviewerId: accountId,
    selfAssessed: true,
    marks: {},
    remarks: [],
    reasons: '',
    createdAt: new Date(),
  };
  const text = Buffer.from(JSON.stringify({ sentence: source }));
  await database().writing.create({
    data: {
      accountId,
      kind: 'explanation',
      kata,
      text,
      words: 1,
      complete: true,
      createdAt: new Date(),
      reviews: { create: { ...review, outcome: 'accepted' } },
    },
  });
}

it('a learner downloads all their work exactly as they wrote it, and nobody else’s', async () => {
  const learner = await someActor();
  const other = await someActor();
  const source = '"},\n\u0000\u2028 é';
  await work(learner, source, 41);
  await work(other, 'somebody else’s', 1);
  const answer = { picked: ['overload'], right: true };
  await database().spotting.create({
    data: { ...answer, accountId: learner.id, story: 'a-story', answeredAt: new Date() },
  });
  const text = await download(learner);
  expect(JSON.parse(text)).toMatchObject({
    account: { email: learner.email },
    attempts: [{ kata, number: 1 }],
    drafts: Array.from({ length: 41 }, (_, index) => ({ revision: index + 1, source })),
    submissions: Array.from({ length: 41 }, () => ({ source })),
    writings: [{ text: { sentence: source }, reviews: [{ outcome: 'accepted' }] }],
    savedRemarks: [],
    conversations: [],
    spottingAnswers: [{ ...answer, vignette: 'a-story' }],
    wins: [],
  });
  expect(text).not.toMatch(/somebody else|passwordHash/);
});

it('a download holds a learner’s exams, windows and browsers’ times, but no room code or session', async () => {
  const cohortId = await cohortOf();
  await storeExam(cohortId, { roomCode: 'HERON' });
  const learner = await learnerIn(cohortId);
  const window = { opens: '2020-03-02T10:00', closes: '2020-03-02T11:00', sitting: 2 };
  await database().otherWindow.create({ data: { ...window, assignment: examKata, cohortId, accountId: learner.id } });
  const extension = { opens: null, due: '2020-03-09T23:59', closes: null };
  await database().otherWindow.create({
    data: { ...extension, assignment: 'raft-election', cohortId, accountId: learner.id },
  });
  const sessionId = randomUUID();
  const times = { arrivedAt: examMinute(0).toISOString(), seenAt: examMinute(9).toISOString() };
  const browsers = { create: { ...times, sessionId } };
  const { id } = await storeSitting(learner, cohortId, {
    sessionId,
    browsers,
    endedAt: examMinute(9),
    end: 'handed_in',
  });
  const text = await download(learner);
  expect(JSON.parse(text)).toMatchObject({
    exams: [{ attemptId: id, cohort: { name: 'Autumn' }, sitting: 1, browsers: [times] }],
    examWindows: [{ ...window, kata: examKata }],
    homeworkDates: [{ ...extension, kata: 'raft-election' }],
  });
  expect(text).not.toMatch(new RegExp(`HERON|${sessionId}`));
});

it('a learner cannot download their data during a from-memory attempt', async () => {
  const learner = await someActor();
  await started(learner, 'from-memory', new Date());
  expect(await exportOwnData(learner)).toMatchObject({ kind: 'refused', status: 409 });
});

it('a learner can download their data only ten times an hour', async () => {
  const learner = await someActor();
  for (let count = 0; count < 10; count++) await download(learner);
  expect(await exportOwnData(learner)).toMatchObject({ kind: 'refused', status: 429 });
});

it('a newcomer’s download holds nothing of anyone else’s', async () => {
  await someScene();
  const lists = Object.entries(JSON.parse(await download(await someActor())) as object);
  expect(lists.filter(([, rows]) => Array.isArray(rows) && rows.length > 0)).toEqual([]);
});

it('only the verdicts of practice keep their steps', async () => {
  const learner = await someActor();
  const verdict = failedAtStep(1);
  for (const attempt of [untimed, {}]) await judged(await pastAttempt(learner, attempt), 1, verdict);
  const { submissions } = JSON.parse(await download(learner)) as { submissions: { verdict: unknown }[] };
  expect(submissions.map((one) => one.verdict)).toEqual([verdict, { ...verdict, steps: undefined }]);
});
