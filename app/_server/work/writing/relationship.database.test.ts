import { describe, expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { listWaiting } from '#domain/work/writing/queue.ts';
import { listWritings, selectLatestVersion } from '#domain/work/writing/versions.ts';
import { encodeWriting } from '#domain/writing/texts.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { archiveCohort, makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { saveDraft } from '../draft/save.ts';
import { recordReview, recordSelfAssessment } from '../review/record-review.ts';
import { earlierVersions, writtenBy } from '../review/testing/classroom.ts';
import { selectLearnerWork } from '../standing/testing/own-work.ts';
import { selectOptionalWriting } from './queries.ts';
import { explanationSubject, receiveExplanation, selectOptionalStandaloneDraft } from './standalone-texts.ts';

withServerDatabase();

const minute = (n: number) => new Date(Date.UTC(2026, 10, 23, 9, n));
const at = <T>(n: number, work: () => T): T => withClock(minute(n), work);

const marks = { 'one-vote': 'met', durable: 'met', majority: 'met' };
const reviewOf = (writing: string) => ({
  writing,
  marks,
  remarks: [],
  reasons: '',
  seen: null,
});

const explained = async (actor: Actor): Promise<string> => {
  const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
  const outcome = await receiveExplanation(actor, { kata: 'raft-election', sentence });
  if (outcome.kind !== 'accepted') throw new Error(JSON.stringify(outcome));
  return outcome.id;
};

/** A cohort that a learner has joined in minute 1. */
async function someCohort() {
  const instructor = await someActor(true);
  const made = await at(0, () => makeCohort(instructor, 'Autumn'));
  if (made.kind !== 'done') throw new Error(made.message);
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: made.id } });
  const learner = await someActor();
  const join = () => joinCohort(learner, joinCode);
  expect(await at(1, join)).toMatchObject({ kind: 'done' });
  return { cohort: made.id, instructor, learner, join, leave: () => leaveCohort(learner, made.id) };
}

const keyOf = async (actor: Actor, id: string) => (await selectOptionalWriting(actor, id))?.rubric ?? null;

describe('a writing submitted in a cohort', () => {
  it('a cohort text’s key stays hidden when its writer leaves, and when they return', async () => {
    const { instructor, learner, join, leave } = await someCohort();
    const id = await at(2, () => explained(learner));
    await at(3, leave);
    expect(await selectOptionalWriting(learner, id)).toMatchObject({ rubric: null, may: { selfAssess: false } });
    expect(await recordSelfAssessment(learner, { writing: id, marks })).toMatchObject({ kind: 'refused' });
    await at(4, join);
    expect(await keyOf(learner, id)).toBeNull();
    await at(5, leave);
    expect(await keyOf(learner, id)).toBeNull();
    expect(await listWaiting(asViewer(instructor))).toMatchObject([{ id }]);
  });

  it('a cohort still reviews a text after its writer has left', async () => {
    const { instructor, learner, leave } = await someCohort();
    const id = await at(2, () => explained(learner));
    await at(3, leave);
    expect(await listWaiting(asViewer(instructor))).toMatchObject([{ id }]);
    const standing = await selectLearnerWork(learner);
    expect(standing?.work).toMatchObject([{ id, review: { kind: 'waiting', for: 'instructor' } }]);
    expect(await recordReview(instructor, reviewOf(id))).toEqual({ kind: 'recorded', outcome: 'accepted' });
    expect(await keyOf(learner, id)).not.toBeNull();
  });

  it('a writer assesses their own text once the cohort is archived', async () => {
    const { cohort, instructor, learner } = await someCohort();
    const id = await at(2, () => explained(learner));
    await archiveCohort(instructor, cohort, true);
    expect(await keyOf(learner, id)).not.toBeNull();
    expect(await recordSelfAssessment(learner, { writing: id, marks })).toMatchObject({ kind: 'recorded' });
  });
});

describe('a writing submitted outside a cohort', () => {
  it('a cohort does not review a text that was submitted after its writer left', async () => {
    const { instructor, learner, leave } = await someCohort();
    await at(2, leave);
    const id = await at(3, () => explained(learner));
    expect(await selectOptionalWriting(instructor, id)).toBeNull();
    expect(await listWaiting(asViewer(instructor))).toEqual([]);
    expect(await selectOptionalWriting(learner, id)).toMatchObject({ may: { selfAssess: true } });
    expect(await keyOf(learner, id)).not.toBeNull();
  });

  it('an earlier text goes to the instructor for good once its writer joins', async () => {
    const { instructor, learner, join, leave } = await someCohort();
    await at(2, leave);
    const id = await at(3, () => explained(learner));
    await at(4, join);
    expect(await keyOf(learner, id)).toBeNull();
    await at(5, leave);
    expect(await keyOf(learner, id)).toBeNull();
    expect(await listWaiting(asViewer(instructor))).toMatchObject([{ id }]);
  });
});

describe('the key of an analysis', () => {
  const incident = 'roblox-2021-10-28';
  const analysed = async (accountId: string): Promise<string> => {
    const answers = Array<string>(6).fill('An answer.') as [string, string, string, string, string, string];
    const text = encodeWriting({
      kind: 'analysis',
      analysis: { incident, answers, quotation: 'A line.', concepts: [] },
    });
    const about = { kind: 'analysis', kata: 'outage-postmortem', incident, words: 600, complete: true } as const;
    const { id } = await database().writing.create({ data: { ...about, accountId, text, createdAt: minute(2) } });
    return id;
  };
  const sits = (accountId: string, number: number, of: string, mode: 'timed' | 'practice' = 'timed') =>
    database().attempt.create({
      data: {
        accountId,
        number,
        incident: of,
        kata: 'outage-postmortem',
        mode,
        startedAt: minute(3),
        contentHash: '',
        ...(mode === 'timed' && { limitSeconds: 3600, deadlineAt: minute(63) }),
      },
    });
  const over = (id: string) =>
    database().attempt.update({ where: { id }, data: { endedAt: minute(4), end: 'abandoned' } });

  it('another attempt on the same incident hides the key from the writer, and from nobody else', async () => {
    const { instructor, learner } = await someCohort();
    const id = await analysed(learner.id);
    await database().review.create({
      data: {
        writingId: id,
        reviewerId: instructor.id,
        selfAssessed: false,
        outcome: 'accepted',
        marks: {},
        remarks: [],
        reasons: '',
        createdAt: minute(2),
      },
    });
    const { id: elsewhere } = await sits(learner.id, 1, 'github-2018-10-21');
    expect(await keyOf(learner, id)).not.toBeNull();
    await over(elsewhere);
    const { id: attempt } = await sits(learner.id, 2, incident);
    expect(await keyOf(learner, id)).toBeNull();
    expect(await keyOf(instructor, id)).not.toBeNull();
    await over(attempt);
    expect(await keyOf(learner, id)).not.toBeNull();
  });

  it('a writer can check their analysis while practice on the same incident is open', async () => {
    const learner = await someActor();
    const id = await analysed(learner.id);
    await sits(learner.id, 1, incident, 'practice');
    expect(await keyOf(learner, id)).not.toBeNull();
  });

  it('a self-assessing writer gets the key back only once their new attempt is over', async () => {
    const learner = await someActor();
    const id = await analysed(learner.id);
    const { id: attempt } = await sits(learner.id, 1, incident);
    expect(await keyOf(learner, id)).toBeNull();
    await over(attempt);
    expect(await keyOf(learner, id)).not.toBeNull();
  });
});

describe('a writer with several texts', () => {
  it('a newer version closes a text’s review, but a text on another subject does not', async () => {
    const { instructor, learner } = await someCohort();
    const { id: attemptId } = await someAttempt(database(), learner.id);
    const first = await writtenBy(learner);
    for (const other of [{ kata: 'logical-clocks' }, { kind: 'argument' }, { incident: 'one' }, { attemptId }] as const)
      await writtenBy(learner, other);
    expect(await selectOptionalWriting(instructor, first)).toMatchObject({ followedBy: null, may: { review: true } });
    expect(await selectLatestVersion(asViewer(learner), explanationSubject('raft-election'))).toMatchObject({
      id: first,
    });
    expect(await recordReview(instructor, reviewOf(first))).toMatchObject({ kind: 'recorded' });
    expect(await listWritings(asViewer(learner), { kind: 'argument' })).toHaveLength(1);
    expect(await listWritings(asViewer(learner), { kata: 'logical-clocks' })).toHaveLength(1);

    const second = await writtenBy(learner);
    const third = await writtenBy(learner);
    expect(await selectOptionalWriting(instructor, second)).toMatchObject({
      followedBy: third,
      may: { review: false },
    });
    expect(await recordReview(instructor, reviewOf(second))).toMatchObject({ kind: 'refused' });
    expect(await earlierVersions(instructor, { id: third })).toMatchObject([{ id: second }, { id: first }]);
  });

  it('submitting one text keeps the drafts of the others', async () => {
    const learner = await someActor();
    const standalone = { kind: 'explanation', kata: 'logical-clocks' } as const;
    const prose = { sentence: 'Half a' };
    await saveDraft(learner, { standalone }, { tab: learner.id, base: 0, prose });
    await explained(learner);
    expect(await selectOptionalStandaloneDraft(learner, standalone)).toMatchObject({ prose });
  });

  it('a from-memory attempt hides only the earlier texts on its kata', async () => {
    const learner = await someActor();
    await writtenBy(learner);
    const other = await writtenBy(learner, { kata: 'logical-clocks' });
    const attempt = await someAttempt(database(), learner.id, { kata: 'raft-election', mode: 'from_memory' });
    expect((await selectLearnerWork(learner)).work).toMatchObject([
      { sentence: null },
      { sentence: expect.any(String) },
    ]);
    const own = await writtenBy(learner, { kind: 'argument', attemptId: attempt.id });
    expect(await listWritings(asViewer(learner))).toMatchObject([{ id: own }, { id: other }]);
  });
});
