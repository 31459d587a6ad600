import { expect, it, vi } from 'vitest';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, minuteOf, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import ExecutionPage from '../(viewer)/submissions/[id]/executions/[name]/page.tsx';
import ComparePage from './[id]/compare/[other]/page.tsx';
import SubmissionPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const read = (reader: Actor, id: string) => readPage(SubmissionPage, reader, { params: { id } });

async function attemptInClass() {
  const instructor = await someActor();
  const cohort = await cohortOf(instructor);
  const learner = await learnerIn(cohort);
  return { instructor, cohort, learner, attempt: await pastAttempt(learner) };
}

it('a submission’s page says nothing about how unmarked code arrived', async () => {
  const { instructor, attempt } = await attemptInClass();
  const page = await read(instructor, await judged(attempt, 12, pass, { pastedPercent: 35 }));
  expect(page.facts()).toHaveProperty('Learner');
  expect(page.facts()).not.toHaveProperty('Source');
});

it('an instructor sees how much of a submission was pasted, and its author doesn’t', async () => {
  const { instructor, cohort, learner, attempt } = await attemptInClass();
  const id = await judged(attempt, 12, pass, { pastedPercent: 93 });
  const taught = await read(instructor, id);
  expect(taught.facts()).toMatchObject({ Learner: 'Somebody', Source: 'Pasted: 93% of the code was inserted in bulk' });
  expect(taught.targetsOf('Autumn')).toEqual([`/cohorts/${cohort}`]);
  expect(taught.targetsOf('Somebody')).toEqual([`/cohorts/${cohort}/learners/${learner.id}`]);
  expect(taught.each('button')).toContain('Comment');

  const own = await read(learner, id);
  expect(own.text).not.toMatch(/Pasted|Learner/);
  expect(own.targetsOf('History')).toEqual(['/attempts']);
  expect(own.each('button')).toContain('Ask for help');
});

it('a submission shows its time, the hints opened before it, its verdict and its code', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner);
  await database().hintUse.createMany({
    data: [3, 4, 13].map((minute, index) => ({
      attemptId: attempt.id,
      hint: index + 1,
      openedAt: minuteOf(attempt, minute),
    })),
  });
  const id = await judged(attempt, 12, failure, { language: 'javascript' });
  const page = await read(learner, id);
  expect(page.facts()).toMatchObject({
    Attempt: '1',
    Mode: 'Timed',
    Language: 'JavaScript',
    'Time used': '12:00 of 20:00',
    'Hints used': '2',
    Executions: '1,000',
    Events: '9,000',
    'Rules broken': '1 of 1',
  });
  expect(page.each('code')).toContain('// Minute 12');
  expect(page.targetsOf('1')).toEqual([`/attempts/${attempt.id}`]);
  expect(page.targetsOf('Download source')).toEqual([`/submissions/${id}/source`]);
  expect(page.targetsOf('Step through V')).toEqual([`/submissions/${id}/executions/order`]);
  expect(page.text).not.toMatch(/Auto-submitted|Compare|Ask for help|not shown/);
});

it('a submission says if the deadline sent it, or if it came too late', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner, { end: 'expired' });
  const automatic = await read(learner, await judged(attempt, 20, pass, { by: 'deadline' }));
  expect(automatic.each('dt')).toContain('Auto-submitted at the deadline');
  expect(automatic.facts()['Time used']).toBe('20:00 of 20:00');
  const late = await read(learner, await judged(attempt, 25, pass));
  expect(late.facts()['Time used']).toMatch(/^25:00 of 20:00 ?overtime$/);
});

it('a learner compares a submission with the previous one, but not with another kata’s', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner);
  const id = await judged(attempt, 5, failure, { source: Buffer.from('a\nb\n') });
  const other = await judged(attempt, 9, pass, { source: Buffer.from('a\nc\nd\n') });
  expect((await read(learner, other)).targetsOf('Compare with previous')).toEqual([
    `/submissions/${id}/compare/${other}`,
  ]);

  const page = await readPage(ComparePage, learner, { params: { id, other } });
  expect(page.text).toMatch(/2 lines added, 1 removed .*TypeScript, Failed .*TypeScript, Passed/);
  expect(page.targetsOf('Submission from attempt 1')).toEqual([`/submissions/${id}`, `/submissions/${other}`]);
  expect(page.targetsOf('Lamport and vector clocks')).toEqual(['/attempts?kata=logical-clocks']);

  const raft = await judged(await pastAttempt(learner, { kata: 'raft-election' }), 5, pass);
  await expect(readPage(ComparePage, learner, { params: { id, other: raft } })).rejects.toThrow('404');
});

it('an instructor can’t compare two learners’ submissions', async () => {
  const { instructor, cohort, attempt } = await attemptInClass();
  const id = await judged(attempt, 5, pass);
  const other = await judged(await pastAttempt(await learnerIn(cohort)), 5, pass);
  await expect(readPage(ComparePage, instructor, { params: { id, other } })).rejects.toThrow('404');
});

it('a from-memory attempt hides every page of an earlier submission', async () => {
  const learner = await someActor();
  const id = await judged(await pastAttempt(learner), 5, failure);
  await startClock(learner, 'logical-clocks', 'from_memory');
  for (const page of [SubmissionPage, ComparePage, ExecutionPage]) {
    const { text } = await readPage(page, learner, { params: { id, other: id, name: 'order' } });
    expect(text).toContain('Hidden while your from-memory attempt is open.');
  }
});

it('a question stands at its line, where the instructor can answer it and the learner can withdraw it', async () => {
  const { instructor, cohort, learner, attempt } = await attemptInClass();
  const id = await judged(attempt, 5, pass, { source: Buffer.from('first\nsecond\nthird') });
  const at = minuteOf(attempt, 6);
  const comments = { create: { authorId: learner.id, text: 'Why here?', createdAt: at } };
  await database().conversation.create({
    data: { cohortId: cohort, submissionId: id, line: 2, waitingSince: at, comments },
  });
  expect((await read(instructor, id)).text).toMatch(
    /Comments on line 2 .*second .*Why here\? Waiting for an answer Send answer Mark as answered .*third/,
  );
  expect((await read(learner, id)).text).toContain(
    'Somebody Why here? Waiting for an answer Send reply Withdraw question',
  );
});

it('a learner reads the instructors’ note on the rule that broke, and no other', async () => {
  const taught = await someClass();
  const learner = await taught.admit();
  const note = { cohortId: taught.cohort, kata: 'logical-clocks', savedAt: new Date(0) };
  await database().ruleNote.createMany({
    data: [
      { ...note, rule: 'order', text: 'See slide 4.' },
      { ...note, rule: 'other', text: 'See slide 9.' },
    ],
  });
  const { text } = await read(learner, await judged(await pastAttempt(learner), 5, failure));
  expect(text).toContain('From your instructors in Autumn See slide 4.');
  expect(text).not.toContain('slide 9');
});

it('the viewer leads a learner back to the kata, and an instructor back to the learner', async () => {
  const { instructor, cohort, learner, attempt } = await attemptInClass();
  const params = { id: await judged(attempt, 5, failure), name: 'order' };
  const own = await readPage(ExecutionPage, learner, { params });
  expect(own.text).toContain('It went wrong.');
  expect(own.targetsOf('Lamport and vector clocks')).toContain('/katas/logical-clocks');
  const taught = await readPage(ExecutionPage, instructor, { params });
  expect(taught.targetsOf('Somebody')).toContain(`/cohorts/${cohort}/learners/${learner.id}`);
});

it('a link to comments on a replaced execution leads to the submission', async () => {
  const learner = await someActor();
  const params = { id: await judged(await pastAttempt(learner), 5, pass), name: 'order' };
  await expect(readPage(ExecutionPage, learner, { params })).rejects.toThrow('404');
  await expect(readPage(ExecutionPage, learner, { params, href: '/?comments' })).rejects.toHaveProperty(
    'digest',
    expect.stringContaining(`;/submissions/${params.id};`),
  );
});
