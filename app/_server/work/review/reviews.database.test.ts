import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { listWaiting } from '#domain/work/writing/queue.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { archiveCohort, makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { lookUpJoinCode } from '#server/cohorts/cohort/join-code-lookup.ts';
import { appointInstructor, joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { listCohorts, selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listAtWork } from '#server/summaries/board/select-board.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { start } from '../attempt/requests.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { receiveExplanation, receiveRevision } from '../writing/standalone-texts.ts';
import { recordReview, recordSelfAssessment } from './record-review.ts';
import { earlierVersions } from './testing/classroom.ts';

withServerDatabase();

const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
const again = 'Any two majorities share a node, and each node’s one vote per term is on disk before it is sent.';
const allMet = { 'one-vote': 'met', durable: 'met', majority: 'met' };
const tooFew = { ...allMet, durable: 'missing' };

async function explained(actor: Actor, text = sentence): Promise<string> {
  const outcome = await receiveExplanation(actor, { kata: 'raft-election', sentence: text });
  if (outcome.kind !== 'accepted') throw new Error(JSON.stringify(outcome));
  return outcome.id;
}

async function someCohort(): Promise<{ id: string; instructor: Actor; learner: Actor; code: string }> {
  const instructor = await someActor(true);
  const made = await makeCohort(instructor, 'Autumn');
  if (made.kind !== 'done') throw new Error(made.message);
  const [{ joinCode }] = (await database().cohort.findMany({ where: { id: made.id }, select: { joinCode: true } })) as [
    { joinCode: string },
  ];
  const learner = await someActor();
  expect(await joinCohort(learner, joinCode)).toEqual({ kind: 'done', name: 'Autumn' });
  return { id: made.id, instructor, learner, code: joinCode };
}

const review = (writing: string, more: object = {}) => ({
  writing,
  marks: allMet,
  remarks: [],
  reasons: '',
  seen: null,
  ...more,
});

describe('an explanation outside a cohort', () => {
  it('a learner without a cohort assesses their own explanation, with the key beside it', async () => {
    const learner = await someActor();
    const id = await explained(learner);
    const writing = await selectOptionalWriting(learner, id);
    expect(writing).toMatchObject({
      state: { kind: 'waiting' },
      own: true,
      text: { kind: 'explanation', sentence },
      may: { review: false, selfAssess: true },
    });
    expect(writing?.rubric?.lines.map(({ id: line }) => line)).toEqual(['one-vote', 'durable', 'majority']);
    expect(await recordSelfAssessment(learner, { writing: id, marks: { durable: 'met' } })).toEqual({
      kind: 'refused',
      message: 'Check every line: 2 lines left.',
    });
    expect(await recordSelfAssessment(learner, { writing: id, marks: { ...allMet, other: 'missing' } })).toEqual({
      kind: 'recorded',
      outcome: 'accepted',
    });
    expect((await selectOptionalWriting(learner, id))?.state).toMatchObject({
      kind: 'accepted',
      review: { selfAssessed: true },
    });
    expect((await selectOptionalWriting(learner, id))?.reviews[0]?.marks).toEqual(allMet);
  });

  it('an explanation is assessed once, and rewritten if it falls short', async () => {
    const learner = await someActor();
    const id = await explained(learner);
    const marks = { ...allMet, durable: 'missing' };
    expect(await recordSelfAssessment(learner, { writing: id, marks })).toEqual({
      kind: 'recorded',
      outcome: 'returned',
    });
    expect(await recordSelfAssessment(learner, { writing: id, marks: allMet })).toEqual({
      kind: 'refused',
      message: 'This work has already been checked.',
    });
    const second = await explained(learner, again);
    expect((await selectOptionalWriting(learner, id))?.followedBy).toBe(second);
    expect(await listWritings(asViewer(learner), { kind: 'explanation' })).toMatchObject([
      { id: second, state: { kind: 'waiting' } },
      { id, state: { kind: 'returned' } },
    ]);
  });

  it('an explanation is refused while another waits or is accepted, or if it is not one sentence', async () => {
    const learner = await someActor();
    const id = await explained(learner);
    const more = () => receiveExplanation(learner, { kata: 'raft-election', sentence: again });
    expect(await more()).toMatchObject({ kind: 'refused', message: expect.stringContaining('yet to be checked') });
    await recordSelfAssessment(learner, { writing: id, marks: allMet });
    expect(await more()).toEqual({ kind: 'refused', message: 'This work has already been accepted.' });
    const other = { kata: 'logical-clocks', sentence: `${sentence} And then some.` };
    expect(await receiveExplanation(learner, other)).toEqual({
      kind: 'incomplete',
      lacks: ['Write exactly one sentence. You have 2.'],
    });
    expect(await receiveExplanation(learner, { kata: '../x', sentence })).toMatchObject({ kind: 'refused' });
    expect(await receiveExplanation(null, { kata: 'logical-clocks', sentence })).toMatchObject({ kind: 'refused' });
    expect(await receiveExplanation(learner, { kata: 'logical-clocks', sentence: 'x'.repeat(100_000) })).toEqual({
      kind: 'refused',
      message: 'This is too long for one sentence.',
    });
  });

  it('two tabs that submit an explanation at once create one', async () => {
    const learner = await someActor();
    const outcomes = await Promise.all([
      receiveExplanation(learner, { kata: 'raft-election', sentence }),
      receiveExplanation(learner, { kata: 'raft-election', sentence: again }),
    ]);
    expect(outcomes.map(({ kind }) => kind).toSorted()).toEqual(['accepted', 'refused']);
  });

  it('an explanation keeps any text, hostile or not', async () => {
    const learner = await someActor();
    const text = 'A <script>alert(1)</script> node\u0000 votes \u202Etwice in no term\uD800 at all.';
    const id = await explained(learner, text);
    expect((await selectOptionalWriting(learner, id))?.text).toEqual({ kind: 'explanation', sentence: text });
  });
});

it('writings about a kata, and their keys, are hidden during a from-memory attempt of it', async () => {
  const learner = await someActor();
  const id = await explained(learner);
  await recordSelfAssessment(learner, { writing: id, marks: allMet });
  const fields = {
    accountId: learner.id,
    mode: 'from_memory',
    number: 1,
    startedAt: new Date(),
    contentHash: '',
  } as const;
  const elsewhere = await database().attempt.create({ data: { ...fields, kata: 'logical-clocks' } });
  expect(await selectOptionalWriting(learner, id)).not.toBeNull();
  const attempt = await database().attempt.create({ data: { ...fields, kata: 'raft-election' } });
  expect(await selectOptionalWriting(learner, id)).toBeNull();
  expect(await listWritings(asViewer(learner))).toEqual([]);
  for (const { id: open } of [elsewhere, attempt])
    await database().attempt.update({ where: { id: open }, data: { endedAt: new Date(), end: 'abandoned' } });
  expect((await selectOptionalWriting(learner, id))?.rubric).not.toBeNull();
});

describe('a review', () => {
  it('an instructor accepts a learner’s text, and it leaves the review queue', async () => {
    const { instructor, learner } = await someCohort();
    const id = await explained(learner);
    expect(await listWaiting(asViewer(instructor))).toMatchObject([
      { id, writer: 'Somebody', again: false, kind: 'explanation' },
    ]);
    expect((await selectOptionalWriting(instructor, id))?.may).toEqual({ review: true, selfAssess: false });
    expect(await recordReview(instructor, review(id))).toEqual({ kind: 'recorded', outcome: 'accepted' });
    expect(await listWaiting(asViewer(instructor))).toEqual([]);
    expect((await selectOptionalWriting(learner, id))?.state).toMatchObject({
      kind: 'accepted',
      review: { selfAssessed: false, by: 'Somebody' },
    });
  });

  it('only an instructor can review, even by direct address, and never their own work', async () => {
    const { id: cohort, instructor, learner } = await someCohort();
    const id = await explained(learner);
    const stranger = await someActor();
    const operator = await someActor(true);
    expect(await recordReview(learner, review(id))).toEqual({
      kind: 'refused',
      message: 'You can’t review your own work.',
    });
    expect(await recordSelfAssessment(learner, { writing: id, marks: allMet })).toEqual({
      kind: 'refused',
      message: 'Your instructor reviews this work.',
    });
    for (const other of [stranger, operator])
      expect(await recordReview(other, review(id))).toEqual({ kind: 'refused', message: 'Written work not found.' });
    expect(await recordSelfAssessment(stranger, { writing: id, marks: allMet })).toMatchObject({ kind: 'refused' });
    expect(await selectOptionalWriting(stranger, id)).toBeNull();
    expect(await selectOptionalWriting(operator, id)).toMatchObject({ own: false, may: { review: false } });
    expect(await listWaiting(asViewer(operator))).toEqual([]);
    expect(await recordReview(instructor, review(randomUUID()))).toMatchObject({ kind: 'refused' });
    expect(await recordReview(instructor, { writing: id })).toMatchObject({ kind: 'refused' });
    const own = await explained(instructor);
    expect(await recordReview(instructor, review(own))).toMatchObject({ kind: 'refused' });
    await archiveCohort(instructor, cohort, true);
    expect(await recordReview(instructor, review(id))).toMatchObject({ kind: 'refused' });
  });

  it('a learner sees the key only once their text is accepted', async () => {
    const { instructor, learner } = await someCohort();
    const id = await explained(learner);
    expect((await selectOptionalWriting(learner, id))?.rubric).toBeNull();
    expect((await selectOptionalWriting(instructor, id))?.rubric).not.toBeNull();
    await recordReview(instructor, review(id, { marks: tooFew, reasons: 'Say what makes it last a crash.' }));
    expect((await selectOptionalWriting(learner, id))?.rubric).toBeNull();
    const second = await receiveRevision(learner, { writing: id, prose: { sentence: again } });
    if (second.kind !== 'accepted') throw new Error(JSON.stringify(second));
    expect(await listWaiting(asViewer(instructor))).toMatchObject([{ id: second.id, again: true }]);
    expect(await earlierVersions(instructor, second)).toMatchObject([
      { id, text: { sentence }, reviews: [{ outcome: 'returned' }] },
    ]);
    expect(await earlierVersions(instructor, { id })).toEqual([]);
    expect(await earlierVersions(await someActor(), second)).toEqual([]);
    await recordReview(instructor, review(second.id));
    expect((await selectOptionalWriting(learner, second.id))?.rubric).not.toBeNull();
  });

  it('a reviewer needs a mark on every line, and a reason if the marks return the text', async () => {
    const { instructor, learner } = await someCohort();
    const id = await explained(learner);
    expect(await recordReview(instructor, review(id, { marks: tooFew, reasons: ' ' }))).toMatchObject({
      message: 'Give at least one reason for returning this work.',
    });
    expect(await recordReview(instructor, review(id, { marks: { durable: 'met' } }))).toMatchObject({
      message: 'Mark every line first: 2 lines left.',
    });
    const remarks = [
      { line: 'durable', text: 'On disk?' },
      { line: '', text: ' ' },
    ];
    expect(await recordReview(instructor, review(id, { marks: tooFew, remarks }))).toEqual({
      kind: 'recorded',
      outcome: 'returned',
    });
    expect((await selectOptionalWriting(learner, id))?.reviews).toMatchObject([{ remarks: [remarks[0]] }]);
  });

  it.for([
    { marks: ['met', 'met', 'partly'], outcome: 'accepted' },
    { marks: ['met', 'partly', 'partly'], outcome: 'returned' },
    { marks: ['met', 'met', 'missing'], outcome: 'returned' },
  ])('the marks $marks leave a text $outcome', async ({ marks: given, outcome }) => {
    const { instructor, learner } = await someCohort();
    const marks = Object.fromEntries(Object.keys(allMet).map((line, index) => [line, given[index]]));
    const sent = review(await explained(learner), { marks, reasons: 'See the marks.' });
    expect(await recordReview(instructor, sent)).toEqual({ kind: 'recorded', outcome });
  });

  it('a reviewer can overrule a colleague’s review only after seeing it', async () => {
    const { id: cohort, instructor, learner } = await someCohort();
    const colleague = await someActor();
    expect(await appointInstructor(instructor, cohort, colleague.email)).toEqual({ kind: 'done' });
    const id = await explained(learner);
    const [one, two] = await Promise.all([
      recordReview(instructor, review(id, { marks: tooFew, reasons: 'Durable?' })),
      recordReview(colleague, review(id, { marks: tooFew, reasons: 'Majority?' })),
    ]);
    expect([one.kind, two.kind].toSorted()).toEqual(['recorded', 'refused']);
    const seen = (await selectOptionalWriting(colleague, id))!.reviews[0]!.id;
    expect(await recordReview(colleague, review(id, { seen }))).toEqual({ kind: 'recorded', outcome: 'accepted' });
    expect((await selectOptionalWriting(learner, id))?.state.kind).toBe('accepted');
  });
});

describe('a cohort', () => {
  it('an operator creates a cohort, and learners join by its code while it is open, and leave', async () => {
    const { id, instructor, code } = await someCohort();
    const learner = await someActor();
    expect(await makeCohort(learner, 'Mine')).toMatchObject({ kind: 'refused' });
    expect(await joinCohort(learner, 'nonsense')).toMatchObject({ kind: 'refused' });
    await archiveCohort(instructor, id, true);
    expect(await joinCohort(learner, code)).toMatchObject({ kind: 'refused' });
    await archiveCohort(instructor, id, false);
    expect(await joinCohort(learner, `${code.slice(0, 4)}-${code.slice(4)}`.toLowerCase())).toMatchObject({
      kind: 'done',
    });
    expect(await joinCohort(learner, code)).toEqual({ kind: 'refused', message: 'You’re already in this cohort.' });
    expect(await joinCohort(instructor, code)).toEqual({
      kind: 'refused',
      message: 'You’re an instructor in this cohort.',
    });
    expect(await listCohorts(learner)).toMatchObject([{ id, role: 'learner', joinCode: null, learners: 2 }]);
    expect((await selectOptionalCohort(instructor, id))?.members.map(({ role }) => role)).toEqual([
      'instructor',
      'learner',
      'learner',
    ]);
    expect(await selectOptionalCohort(learner, id)).toBeNull();
    expect(await leaveCohort(learner, id)).toEqual({ kind: 'done' });
    expect(await leaveCohort(learner, id)).toMatchObject({ kind: 'refused' });
    expect(await listCohorts(learner)).toEqual([]);
    expect(await joinCohort(learner, code)).toMatchObject({ kind: 'done' });
  });

  it('a learner sees a code’s cohort before joining, and each look-up counts as a try', async () => {
    const { id, instructor, learner, code } = await someCohort();
    const newcomer = await someActor();
    expect(await lookUpJoinCode(newcomer, code.toLowerCase())).toEqual({
      kind: 'open',
      code,
      name: 'Autumn',
      instructors: ['Somebody'],
    });
    expect(await lookUpJoinCode(learner, code)).toMatchObject({
      kind: 'member',
      message: 'You’re already in this cohort.',
    });
    await archiveCohort(instructor, id, true);
    const archived = await lookUpJoinCode(newcomer, code);
    expect(archived).toMatchObject({ kind: 'refused' });
    expect(await lookUpJoinCode(newcomer, '00000000')).toEqual(archived);
    for (let tries = 3; tries < 10; tries += 1) await lookUpJoinCode(newcomer, 'nonsense');
    expect(await lookUpJoinCode(newcomer, code)).toMatchObject({
      message: expect.stringContaining('Too many tries.'),
    });
  });

  it('instructors see who is at work while their cohort is open', async () => {
    const { id, instructor, learner } = await someCohort();
    const started = await start(learner, { kata: 'raft-election', mode: 'timed' });
    if (started.kind !== 'started') throw new Error(JSON.stringify(started));
    expect(await listAtWork(instructor, id)).toMatchObject([
      { attempt: started.attempt.id, accountId: learner.id, kata: 'raft-election', mode: 'timed', minutesGranted: 0 },
    ]);
    expect(await listAtWork(learner, id)).toEqual([]);
    await archiveCohort(instructor, id, true);
    expect(await listAtWork(instructor, id)).toEqual([]);
  });
});

it('a signed-out writer is told to sign in, for an explanation and a revision alike', async () => {
  const signedOut = { kind: 'refused', message: 'You’re signed out. Sign in from another tab, then try again here.' };
  expect(await receiveExplanation(null, { kata: 'logical-clocks', sentence: 'A sentence.' })).toEqual(signedOut);
  expect(await receiveRevision(null, { writing: randomUUID(), prose: {} })).toEqual(signedOut);
});
