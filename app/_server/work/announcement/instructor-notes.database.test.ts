import { expect, it } from 'vitest';
import type { SubmissionState } from '#contract/job/progress.ts';
import { failedAtStep, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { violationsOf, type Verdict } from '#contract/verdict/verdict.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeExam } from '#server/testing/exam.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { jobEvents } from '../submission/events.ts';
import { answerInstructorNotes } from '../submission/requests.ts';
import { someClass } from './testing/class.ts';

withServerDatabase();

const ended = { endedAt: new Date(), end: 'handed_in' } as const;
const fromMemory = { mode: 'from_memory', limitSeconds: 1200, deadlineAt: new Date(8e12) } as const;
const breaksA = failedWith([ruleThat('broken', 'a')], ['a']);

async function judged(learner: Actor, verdict: Verdict, attempt: object = ended): Promise<string> {
  const { id: attemptId, accountId, kata } = await someAttempt(database(), learner.id, attempt);
  const row = { attemptId, accountId, kata, language: 'typescript', source: Buffer.from('') };
  return (await database().submission.create({ data: { ...row, state: 'done', verdict } })).id;
}

const streamed = async (reader: Actor, id: string) =>
  (await statesOf(
    await jobEvents(sessionFor(reader), 'submission', id, new Request('http://dojo.test/')),
  ).next()) as SubmissionState;

const notesIn = (state?: SubmissionState) => (state?.kind === 'done' && state.instructorNotes) || [];

/** The notes' texts, which the page, the stream and the route must agree on. */
async function textsFor(learner: Actor, id: string): Promise<string[]> {
  const notes = notesIn((await selectOptionalSubmission(asViewer(learner), id))?.state);
  expect(notesIn(await streamed(learner, id))).toEqual(notes);
  expect(await (await answerInstructorNotes(sessionFor(learner), id)).json()).toEqual(notes);
  return notes.map(({ cohort, text }) => `${cohort}: ${text}`);
}

it('a learner gets only the notes on rules that they broke, with or without a counterexample', async () => {
  const { admit, note } = await someClass();
  const learner = await admit();
  const rules = [ruleThat('broken', 'a'), ruleThat('broken', 'b'), ruleThat('held', 'c'), ruleThat('not-reached', 'd')];
  const failed = await judged(learner, failedWith(rules, ['a']));
  const older = await judged(learner, { ...failedWith([], ['c']), rules: undefined });
  const passed = await judged(learner, passedWith([ruleThat('held', 'a')]));
  const bonusViolations = [...violationsOf(failedWith([], ['d']))];
  const missed = await judged(learner, { ...passedWith([]), bonusViolations });
  for (const rule of ['a', 'b', 'c', 'd']) await note(rule, `On ${rule}.`);
  await note('a', 'On another kata.', 'raft-election');
  expect(await textsFor(learner, failed)).toEqual(['Autumn: On a.', 'Autumn: On b.']);
  expect(await textsFor(learner, older)).toEqual(['Autumn: On c.']);
  expect(await textsFor(learner, missed)).toEqual(['Autumn: On d.']);
  expect(await textsFor(learner, passed)).toEqual([]);
  await note('a', '');
  await note('b', 'Changed.');
  expect(await textsFor(learner, failed)).toEqual(['Autumn: Changed.']);
});

it('a learner gets the note on a rule that only their step’s check broke, unless a clock ran', async () => {
  const { admit, note } = await someClass();
  const learner = await admit();
  await note('step', 'On the step.');
  const unfinished: Verdict = { ...failedAtStep(1), kind: 'crashed', error: '', unfinished: true, rules: [] };
  for (const verdict of [failedAtStep(1), unfinished]) {
    expect(await textsFor(learner, await judged(learner, verdict))).toEqual(['Autumn: On the step.']);
    expect(await textsFor(learner, await judged(learner, verdict, { ...fromMemory, ...ended }))).toEqual([]);
  }
});

it('a learner gets notes from each of their open cohorts, and from no other', async () => {
  const learner = await someActor();
  for (const name of ['Day', 'Evening', 'Archived', 'Left', 'Taught', 'Foreign']) {
    const { admit, note, archive } = await someClass(name);
    const role = name === 'Taught' ? 'instructor' : 'learner';
    if (name !== 'Foreign') await admit(learner, { role, leftAt: name === 'Left' ? new Date() : null });
    await note('a', 'On a.');
    if (name === 'Archived') await archive();
  }
  expect(await textsFor(learner, await judged(learner, breaksA))).toEqual(['Day: On a.', 'Evening: On a.']);
});

it.each(['logical-clocks', 'raft-election'])(
  'a learner gets no notes until their from-memory attempt at %s has ended',
  async (kata) => {
    const { admit, note } = await someClass();
    const learner = await admit();
    await note('a', 'On a.');
    const id = await judged(learner, breaksA, kata === 'logical-clocks' ? fromMemory : ended);
    if (kata !== 'logical-clocks') await someAttempt(database(), learner.id, { ...fromMemory, kata });
    expect(await textsFor(learner, id)).toEqual([]);
    await database().attempt.updateMany({ where: { accountId: learner.id }, data: ended });
    expect(await textsFor(learner, id)).toEqual(['Autumn: On a.']);
  },
);

it('instructors cannot read the notes from a learner’s other cohort', async () => {
  const own = await someClass();
  const other = await someClass('Evening');
  const learner = await other.admit(await own.admit(undefined, { sharesSince: new Date() }));
  await other.note('a', 'On a.');
  const id = await judged(learner, breaksA);
  for (const state of [
    (await selectOptionalSubmission(asViewer(own.instructor), id))?.state,
    await streamed(own.instructor, id),
  ])
    expect([state?.kind, notesIn(state)]).toEqual(['done', []]);
  expect((await answerInstructorNotes(sessionFor(own.instructor), id)).status).toBe(404);
  expect((await answerInstructorNotes(sessionFor(learner), 'no-id')).status).toBe(404);
  expect((await answerInstructorNotes(null, id)).status).toBe(401);
});

it('a failed verdict reaches a learner without a cohort in one statement', async () => {
  const actor = await someActor();
  const id = await judged(actor, breaksA);
  await listening();
  expect(await statementsOf(() => streamed(actor, id))).toHaveLength(1);
});

it('an exam’s verdict comes without notes until the exam has ended', async () => {
  const { admit, note, cohort } = await someClass();
  const learner = await admit();
  await note('a', 'On a.');
  const exam = { examCohortId: cohort, assignment: 'logical-clocks' };
  const sitting = { ...fromMemory, ...exam, mode: 'timed', sitting: 1, sessionId: learner.id };
  const id = await judged(learner, breaksA, sitting);
  const state = await streamed(learner, id);
  expect([state.kind, notesIn(state)]).toEqual(['done', []]);
  await database().attempt.updateMany({ where: { accountId: learner.id }, data: ended });
  expect(await textsFor(learner, id)).toEqual(['Autumn: On a.']);
});

it('a learner gets no notes on a kata while its exam is due', async () => {
  const { admit, note, cohort } = await someClass();
  const learner = await admit();
  await note('a', 'On a.');
  const id = await judged(learner, breaksA);
  await storeExam(cohort, { kata: 'logical-clocks', due: '2099-01-01T10:00' });
  expect(await (await answerInstructorNotes(sessionFor(learner), id)).json()).toEqual([]);
});
