/** Unsent reviews and self-assessments. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { standaloneName, type StandaloneText, type Prose } from '#contract/attempt/draft.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { archiveCohort, makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { appointInstructor, joinCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { answerStandaloneDraft, answerDraftSave } from '../draft/requests.ts';
import { saveDraft } from '../draft/save.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { receiveExplanation, selectOptionalStandaloneDraft } from '../writing/standalone-texts.ts';
import { recordReview, recordSelfAssessment } from './record-review.ts';

withServerDatabase();

const nextReview = async (reviewer: Actor, id: string) => (await selectOptionalWriting(reviewer, id))!.nextReview;

const kata = 'raft-election';
const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
const again = 'Any two majorities share a node, and each node’s one vote per term is on disk before it is sent.';
const allMet = { 'one-vote': 'met', durable: 'met', majority: 'met' };
const begun: Prose = { 'mark durable': 'partly', 'remark durable': 'Where is it kept?', reasons: 'Say how' };
const tooFew = { 'one-vote': 'met', durable: 'missing', majority: 'met' };

async function explained(actor: Actor, text = sentence): Promise<string> {
  const outcome = await receiveExplanation(actor, { kata, sentence: text });
  if (outcome.kind !== 'accepted') throw new Error(JSON.stringify(outcome));
  return outcome.id;
}

interface Teaching {
  cohort: string;
  instructor: Actor;
  colleague: Actor;
  learner: Actor;
  /** The id of the learner's writing. */
  writing: string;
}

/** A cohort with two instructors, and its learner's writing. */
async function teaching(): Promise<Teaching> {
  const instructor = await someActor(true);
  const colleague = await someActor();
  const learner = await someActor();
  const made = await makeCohort(instructor, 'Autumn');
  if (made.kind !== 'done') throw new Error(made.message);
  const { email } = await database().account.findUniqueOrThrow({ where: { id: colleague.id } });
  expect(await appointInstructor(instructor, made.id, email)).toEqual({ kind: 'done' });
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: made.id } });
  expect(await joinCohort(learner, joinCode)).toMatchObject({ kind: 'done' });
  return { cohort: made.id, instructor, colleague, learner, writing: await explained(learner) };
}

const save = (actor: Actor, text: StandaloneText, prose: Prose, base = 0, tab: string = randomUUID()) =>
  saveDraft(actor, { standalone: text }, { tab, base, prose });
const kept = async (actor: Actor, text: StandaloneText) =>
  (await selectOptionalStandaloneDraft(actor, text))?.prose ?? null;
const reviewOf = (writing: string): StandaloneText => ({ kind: 'review', writing });
const assessmentOf = (writing: string): StandaloneText => ({ kind: 'assessment', writing });
const rows = (actor: Actor) => database().standaloneDraft.count({ where: { accountId: actor.id } });
const review = (writing: string, more: object = {}) => ({
  writing,
  marks: allMet,
  remarks: [],
  reasons: '',
  seen: null,
  ...more,
});

describe('a draft review', () => {
  it('a draft review follows its reviewer to any machine, and is never overwritten unseen', async () => {
    const { instructor, writing } = await teaching();
    const text = await nextReview(instructor, writing);
    expect(text).toEqual(reviewOf(writing));
    expect(await save(instructor, text, begun)).toMatchObject({ kind: 'saved', revision: 1 });
    expect(await kept(instructor, text)).toEqual(begun);
    expect(await save(instructor, text, { reasons: 'Of another machine' })).toMatchObject({
      kind: 'diverged',
      theirs: { revision: 1, prose: begun },
    });
    expect(await kept(instructor, text)).toEqual(begun);
  });

  it('neither the text’s writer nor another instructor can read or change a draft review', async () => {
    const { instructor, colleague, learner, writing } = await teaching();
    const text = reviewOf(writing);
    await save(instructor, text, begun);
    expect(await kept(colleague, text)).toBeNull();
    expect(await save(colleague, text, { reasons: 'Mine' })).toMatchObject({ kind: 'saved', revision: 1 });
    expect(await kept(colleague, text)).toEqual({ reasons: 'Mine' });
    for (const nobody of [learner, await someActor(), await someActor(true)]) {
      expect(await kept(nobody, text)).toBeNull();
      expect(await save(nobody, text, begun)).toMatchObject({ kind: 'refused', because: 'unknown' });
      expect(await rows(nobody)).toBe(0);
    }
    expect(await kept(instructor, text)).toEqual(begun);
  });

  it('a reviewer cannot reach their draft while they may not review', async () => {
    const { cohort, instructor, colleague, writing } = await teaching();
    const text = reviewOf(writing);
    await save(instructor, text, begun);
    await save(colleague, text, begun);
    await archiveCohort(instructor, cohort, true);
    expect(await kept(instructor, text)).toBeNull();
    expect(await save(instructor, text, { reasons: 'late' }, 1)).toMatchObject({ kind: 'refused', because: 'unknown' });
    await archiveCohort(instructor, cohort, false);
    expect(await kept(instructor, text)).toEqual(begun);
    await database().membership.updateMany({ where: { accountId: colleague.id }, data: { leftAt: new Date() } });
    expect(await kept(colleague, text)).toBeNull();
  });

  it('sending a review deletes its draft, and a late tab cannot bring it back', async () => {
    const { instructor, colleague, writing } = await teaching();
    const text = reviewOf(writing);
    await save(instructor, text, begun);
    await save(colleague, text, { reasons: 'Not yet' });
    expect(await recordReview(instructor, review(writing, { revision: 1 }))).toMatchObject({ kind: 'recorded' });
    expect(await rows(instructor)).toBe(0);
    expect(await kept(instructor, text)).toBeNull();
    expect(await save(instructor, text, begun, 1)).toMatchObject({ kind: 'ended' });
    expect(await save(instructor, text, begun)).toMatchObject({ kind: 'ended' });
    expect(await rows(instructor)).toBe(0);
    expect(await kept(colleague, text), 'what a colleague has begun stays').toEqual({ reasons: 'Not yet' });
  });

  it('a second review of the same text has its own private draft', async () => {
    const { instructor, colleague, writing } = await teaching();
    await recordReview(instructor, review(writing));
    const text = await nextReview(instructor, writing);
    expect(text.kind).toBe('review-again');
    expect(await save(instructor, text, { reasons: 'On second thoughts' })).toMatchObject({ kind: 'saved' });
    expect(await save(colleague, text, begun)).toMatchObject({ kind: 'refused', because: 'unknown' });
    expect(await nextReview(colleague, writing)).toEqual(reviewOf(writing));
    const { id: seen } = await database().review.findFirstOrThrow({ where: { writingId: writing } });
    const second = review(writing, { marks: tooFew, reasons: 'On second thoughts', seen, revision: 1 });
    expect(await recordReview(instructor, second)).toMatchObject({ kind: 'recorded' });
    expect(await rows(instructor)).toBe(0);
  });

  it('a draft review is not sent if another machine has saved since', async () => {
    const { instructor, writing } = await teaching();
    const text = reviewOf(writing);
    await save(instructor, text, begun);
    await save(instructor, text, { ...begun, reasons: 'More, on another machine' }, 1);
    expect(await recordReview(instructor, review(writing, { revision: 1 }))).toEqual({
      kind: 'refused',
      message: 'Your work was changed elsewhere. Check the newer version, then submit again.',
    });
    expect(await database().review.count({ where: { writingId: writing } })).toBe(0);
    expect(await kept(instructor, text)).toMatchObject({ reasons: 'More, on another machine' });
    expect(await recordReview(instructor, review(writing, { revision: 2 }))).toMatchObject({ kind: 'recorded' });
  });

  it('a 100 kB draft review survives a refusal, and an oversized one is refused with its limit', async () => {
    const { instructor, writing } = await teaching();
    const text = reviewOf(writing);
    const hostile = { reasons: `<script>\u0000\u202E${'é'.repeat(50_000)}` };
    expect(await save(instructor, text, hostile)).toMatchObject({ kind: 'saved' });
    const sent = review(writing, { marks: tooFew, ...hostile, revision: 1 });
    expect(await recordReview(instructor, sent)).toEqual({
      kind: 'refused',
      message: 'Reasons must be 5,000 characters or fewer.',
    });
    expect(await save(instructor, text, { reasons: 'é'.repeat(150_000) }, 1)).toMatchObject({
      kind: 'refused',
      because: 'too-large',
      message: expect.stringContaining('256 KiB'),
    });
    expect(await kept(instructor, text)).toEqual(hostile);
  });

  it('a draft review ends with its text’s version, and the next version gets its own', async () => {
    const { instructor, colleague, learner, writing } = await teaching();
    await save(colleague, reviewOf(writing), begun);
    await recordReview(instructor, review(writing, { marks: tooFew, reasons: 'Why?' }));
    const second = await explained(learner, again);
    expect(await save(colleague, reviewOf(writing), { reasons: 'late' }, 1)).toMatchObject({ kind: 'ended' });
    expect(await kept(colleague, reviewOf(second))).toBeNull();
    expect(await save(colleague, reviewOf(second), begun)).toMatchObject({ kind: 'saved' });
  });

  it('a reviewer sees their draft even during their own from-memory attempt at the kata', async () => {
    const { instructor, writing } = await teaching();
    await someAttempt(database(), instructor.id, { kata, mode: 'from_memory', startedAt: new Date() });
    expect(await save(instructor, reviewOf(writing), begun)).toMatchObject({ kind: 'saved' });
    expect(await kept(instructor, reviewOf(writing))).toEqual(begun);
  });

  it('removing a reviewer’s account deletes their draft reviews', async () => {
    const { instructor, colleague, writing } = await teaching();
    for (const one of [instructor, colleague]) await save(one, reviewOf(writing), begun);
    await removeAndEndSessions(database(), colleague.id, null);
    expect([await rows(instructor), await rows(colleague)]).toEqual([1, 0]);
    expect(await save(colleague, reviewOf(writing), begun)).toMatchObject({ kind: 'refused', because: 'unknown' });
  });
});

describe('a draft self-assessment', () => {
  it('a draft self-assessment is kept until it is sent, then deleted for good', async () => {
    const learner = await someActor();
    const writing = await explained(learner);
    const text = assessmentOf(writing);
    expect(await save(learner, text, { 'mark durable': 'met' })).toMatchObject({ kind: 'saved', revision: 1 });
    expect(await kept(learner, text)).toEqual({ 'mark durable': 'met' });
    expect(await recordSelfAssessment(learner, { writing, marks: allMet })).toEqual({
      kind: 'refused',
      message: 'Your work was changed elsewhere. Check the newer version, then submit again.',
    });
    expect(await recordSelfAssessment(learner, { writing, marks: { durable: 'met' }, revision: 1 })).toMatchObject({
      kind: 'refused',
    });
    expect(await kept(learner, text)).toEqual({ 'mark durable': 'met' });
    expect(await recordSelfAssessment(learner, { writing, marks: allMet, revision: 1 })).toMatchObject({
      kind: 'recorded',
    });
    expect(await rows(learner)).toBe(0);
    expect(await save(learner, text, { 'mark durable': 'met' })).toMatchObject({ kind: 'ended' });
    expect(await rows(learner)).toBe(0);
  });

  it('only its writer has a draft self-assessment, and only if no instructor reviews', async () => {
    const learner = await someActor();
    const own = assessmentOf(await explained(learner));
    await save(learner, own, { 'mark durable': 'met' });
    for (const nobody of [await someActor(), await someActor(true)]) {
      expect(await kept(nobody, own)).toBeNull();
      expect(await save(nobody, own, { 'mark durable': 'met' })).toMatchObject({ because: 'unknown' });
    }
    const { instructor, learner: taught, writing } = await teaching();
    for (const one of [instructor, taught]) expect(await kept(one, assessmentOf(writing))).toBeNull();
    expect(await save(taught, assessmentOf(writing), { 'mark durable': 'met' })).toMatchObject({ kind: 'ended' });
    expect(await save(instructor, assessmentOf(writing), {})).toMatchObject({ because: 'unknown' });
    expect(await save(learner, { kind: 'review', writing: (own as { writing: string }).writing }, begun)).toMatchObject(
      {
        because: 'unknown',
      },
    );
  });

  it('a from-memory attempt at its kata hides a draft self-assessment', async () => {
    const learner = await someActor();
    const text = assessmentOf(await explained(learner));
    await save(learner, text, { 'mark durable': 'met' });
    await someAttempt(database(), learner.id, { kata, mode: 'from_memory', startedAt: new Date() });
    expect(await kept(learner, text)).toBeNull();
    expect(await save(learner, text, {}, 1)).toMatchObject({ kind: 'refused', because: 'hidden' });
  });
});

it('the draft route serves a review only to its reviewer', async () => {
  const { instructor, learner, writing } = await teaching();
  const [kind, of] = standaloneName(reviewOf(writing)).split('/') as [string, string];
  const put = async (actor: Actor | null, address: { kind: string; of: string }) => {
    const headers = { 'content-type': 'application/json', 'sec-fetch-site': 'same-origin' };
    const body = JSON.stringify({ tab: randomUUID(), base: 0, prose: begun });
    const url = `http://dojo.test/api/drafts/leisure/${address.kind}/${address.of}`;
    return (await answerDraftSave(sessionFor(actor), address, new Request(url, { method: 'PUT', headers, body })))
      .status;
  };
  expect(await put(instructor, { kind, of })).toBe(200);
  expect((await answerStandaloneDraft(sessionFor(instructor), { kind, of })).status).toBe(200);
  for (const [actor, status] of [
    [learner, 404],
    [null, 401],
  ] as const) {
    expect(await put(actor, { kind, of })).toBe(status);
    expect((await answerStandaloneDraft(sessionFor(actor), { kind, of })).status).toBe(status);
  }
  for (const address of [
    { kind, of: 'no-uuid' },
    { kind: 'review-again', of },
    { kind: 'reviews', of },
  ])
    expect(await put(instructor, address), standaloneName(reviewOf(writing))).toBe(404);
});
