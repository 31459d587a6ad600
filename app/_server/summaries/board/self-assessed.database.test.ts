// @slow
/** A cohort counts only what an instructor accepted, and that never costs learners their own standing. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { countsLess } from '#content/standing/cohort-count.ts';
import { listWaiting } from '#domain/work/writing/queue.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { archiveCohort, makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { listSharing } from '#server/cohorts/cohort/managed.ts';
import { joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { recordReview, recordSelfAssessment } from '#server/work/review/record-review.ts';
import { selectNextStep, selectProgress } from '#server/work/standing/progress.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { receiveExplanation, receiveRevision } from '#server/work/writing/standalone-texts.ts';
import { selectOptionalExport } from '../export/select-export.ts';
import { selectLearnerSheet } from '../learner/sheet.ts';
import { makeRecord, selectSharedRecord, withdrawRecord } from '../record/records.ts';
import { selectOptionalPulse } from './pulse.ts';
import { listAtWork, selectOptionalBoard } from './select-board.ts';

withServerDatabase();

const bananas = 'Bananas are yellow and I like them very much.';
const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
const allMet = { 'one-vote': 'met', durable: 'met', majority: 'met' };

async function someCohort(name = 'Autumn') {
  const instructor = await someActor(true);
  const made = await makeCohort(instructor, name);
  if (made.kind !== 'done') throw new Error(made.message);
  // Under the earlier rules, the points depend on the sentences' reviews too.
  await database().assignment.deleteMany({ where: { cohortId: made.id } });
  const { id, joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: made.id } });
  return {
    id,
    instructor,
    join: async (learner: Actor) => expect(await joinCohort(learner, joinCode)).toMatchObject({ kind: 'done' }),
    queue: async () => (await listWaiting(asViewer(instructor))).map((waiting) => waiting.id),
    /** The first learner's row. */
    work: async () => (await selectOptionalBoard(instructor, id))!.rows[0]!.work!,
    exported: async (what: string) =>
      (await new Response((await selectOptionalExport(instructor, id, `${what}.json`))!.body).json()) as Record<
        string,
        unknown
      >[],
    async review(writing: string, outcome: 'accepted' | 'returned') {
      const { rubric, reviews } = (await selectOptionalWriting(instructor, writing))!;
      const marks = Object.fromEntries(
        rubric!.lines.map((line) => [line.id, outcome === 'accepted' ? 'met' : 'missing']),
      );
      const given = { writing, marks, remarks: [], reasons: 'Say why.', seen: reviews.at(-1)?.id ?? null };
      expect(await recordReview(instructor, given)).toEqual({ kind: 'recorded', outcome });
    },
  };
}

/** A learner who met the standard alone, then joined a cohort. */
async function joinedComplete() {
  const cohort = await someCohort();
  const learner = await someActor();
  const texts = await completeAlone(learner);
  await cohort.join(learner);
  return { cohort, learner, ...texts };
}

async function explain(learner: Actor, text: string): Promise<string> {
  const received = await receiveExplanation(learner, { kata: 'raft-election', sentence: text });
  if (received.kind !== 'accepted') throw new Error(JSON.stringify(received));
  return received.id;
}

async function issue(learner: Actor): Promise<string> {
  const made = await makeRecord(learner);
  if (made.kind !== 'made') throw new Error(JSON.stringify(made));
  return made.token;
}

/** Whether a record holds, and who accepted its analyses and sentences. Null stands for the learner. */
async function readRecord(token: string): Promise<{ holds: boolean; by: (string | null)[] }> {
  const shared = await selectSharedRecord(token, randomUUID());
  if (shared.kind !== 'valid' || shared.record.kind !== 'completion') throw new Error(shared.kind);
  const entries = shared.record.requirements.flatMap((requirement) => requirement.entries);
  const by = entries.flatMap(({ entry }) => (entry.kind === 'attempt' ? [] : [entry.writing.accepted!.by]));
  return { holds: shared.record.holds, by };
}

describe('work that a learner assessed before joining', () => {
  it('self-assessed work shows as in review on the board and the learner’s page, but an argument counts', async () => {
    const { cohort, learner } = await joinedComplete();
    const { met, cells, stuck } = await cohort.work();
    const states = ['met', 'met', 'met', 'in-review', 'in-review'];
    expect({ met, stuck, states: cells.map(({ state }) => state) }).toEqual({
      met: 0,
      stuck: [],
      states: Array(4).fill('in-review'),
    });
    const place = (await selectOptionalPlace(cohort.instructor, cohort.id, learner.id))!;
    const { work, writings } = await selectLearnerSheet(cohort.instructor, place);
    expect(work!.standing.requirements.map(({ state }) => state)).toEqual(states);
    expect(writings.filter(({ review }) => review.kind !== 'waiting')).toEqual([]);
  });

  it('self-assessed work is in review in the exports', async () => {
    const { cohort } = await joinedComplete();
    expect(await cohort.exported('matrix')).toMatchObject([
      { requirements_met: 3, requirement_4_state: 'in-review', requirement_4_counted: 0, requirement_5_counted: 0 },
    ]);
    const texts = (await cohort.exported('attempts')).filter((row) => row['text_words'] !== null);
    expect(texts.map((row) => [row['kata'], row['text_review'], row['text_reviewed_by']]).toSorted()).toEqual([
      ['idempotent-payments', 'accepted', 'Somebody'],
      ['outage-postmortem', null, null],
      ['outage-postmortem', null, null],
    ]);
  });

  it('self-assessed work waits, marked as such, in the instructors’ queue and in no operator’s', async () => {
    const { cohort, argument, analyses, sentences } = await joinedComplete();
    expect((await cohort.queue()).toSorted()).toEqual([argument, ...analyses, ...sentences].toSorted());
    for (const waiting of await listWaiting(asViewer(cohort.instructor)))
      expect(waiting).toMatchObject({ selfAssessed: true, again: false });
    const operator = await someActor(true);
    expect(await listWaiting(asViewer(operator))).toEqual([]);
    expect((await selectOptionalWriting(operator, analyses[0]!))!.may.review).toBe(false);
  });

  it('self-assessed work counts once an instructor accepts it, and the cohort’s page hears of that', async () => {
    const { cohort, learner, argument, analyses, sentences } = await joinedComplete();
    const pulse = await selectOptionalPulse(cohort.instructor, cohort.id);
    for (const id of [argument, ...analyses, ...sentences]) await cohort.review(id, 'accepted');
    expect(await selectOptionalPulse(cohort.instructor, cohort.id)).not.toBe(pulse);
    expect([(await cohort.work()).met, await cohort.queue()]).toEqual([4, []]);
    expect((await selectNextStep(learner)).title).toBe('An exactly-once link');
    expect((await readRecord(await issue(learner))).by).toEqual(Array(6).fill('Somebody'));
  });

  it('a self-assessed learner has a separate cohort standing until they leave or it is archived', async () => {
    const { cohort, learner } = await joinedComplete();
    expect(await selectProgress(learner)).toMatchObject({
      standing: { met: 5 },
      cohorts: [{ name: 'Autumn', standing: { met: 3, waiting: 6 } }],
    });
    expect((await selectNextStep(learner)).title).toBe('An exactly-once link');
    await leaveCohort(learner, cohort.id);
    expect([(await selectProgress(learner)).cohorts, await cohort.queue()]).toEqual([[], []]);
    await cohort.join(learner);
    await archiveCohort(cohort.instructor, cohort.id, true);
    expect([(await selectProgress(learner)).cohorts, await cohort.queue()]).toEqual([[], []]);
  });
});

describe('a self-assessed text that an instructor returns', () => {
  it('a returned text stays in the learner’s standing and record as self-assessed', async () => {
    const { cohort, learner, argument, analyses, sentences } = await joinedComplete();
    const before = await issue(learner);
    for (const id of [argument, ...analyses, ...sentences]) await cohort.review(id, 'returned');
    expect((await cohort.work()).cells.map(({ state }) => state)).toEqual(Array(4).fill('returned'));
    expect((await selectStanding(learner)).met).toBe(5);
    const selfAssessed = { holds: true, by: Array(6).fill(null) };
    expect(await readRecord(before)).toEqual(selfAssessed);
    await withdrawRecord(learner, before);
    expect(await readRecord(await issue(learner))).toEqual(selfAssessed);
  });

  it('a returned text is the learner’s next step, and counts once its new version is accepted', async () => {
    const { cohort, learner, analyses } = await joinedComplete();
    const [roblox, github] = analyses as [string, string];
    const record = await issue(learner);
    await cohort.review(roblox, 'accepted');
    await cohort.review(github, 'returned');
    expect(await selectNextStep(learner)).toMatchObject({ kind: 'revise', href: `/writings/${github}` });
    expect(await selectOptionalWriting(learner, github)).toMatchObject({
      state: { kind: 'returned', review: { reasons: 'Say why.' } },
      acceptedByWriterOnly: true,
      rubric: null,
    });

    const revised = await receiveRevision(learner, { writing: github, prose: goodGithubAnalysis });
    if (revised.kind !== 'accepted') throw new Error(JSON.stringify(revised));
    expect((await listWaiting(asViewer(cohort.instructor))).at(-1)).toMatchObject({
      id: revised.id,
      again: true,
      selfAssessed: false,
    });
    expect((await selectStanding(learner)).met).toBe(5);
    await cohort.review(revised.id, 'returned');
    expect((await selectStanding(learner)).met).toBe(5);

    await cohort.review(revised.id, 'accepted');
    expect((await cohort.work()).cells[3]).toMatchObject({ missing: ['review'] });
    expect(await readRecord(record)).toEqual({ holds: true, by: Array(6).fill(null) });
    await withdrawRecord(learner, record);
    expect((await readRecord(await issue(learner))).by.slice(0, 2)).toEqual(['Somebody', 'Somebody']);
  });

  it('returning a text does not change its kata’s lateness, for instructor or learner', async () => {
    const { cohort, learner, analyses } = await joinedComplete();
    const kata = 'outage-postmortem';
    await database().assignment.create({ data: { cohortId: cohort.id, kata, due: '2020-01-01T12:00' } });
    expect((await cohort.work()).cells[0]!.lateness).toBe('late');
    await cohort.review(analyses[0]!, 'returned');
    expect((await cohort.work()).cells[0]!.lateness).toBe('late');
    expect((await selectProgress(learner)).course.dates[kata]?.kind).toBe('submitted-late');
  });

  it('a returned text no longer supports a record that names the instructor who accepted it', async () => {
    const { cohort, learner, sentences } = await joinedComplete();
    await cohort.review(sentences[0]!, 'accepted');
    const record = await issue(learner);
    await cohort.review(sentences[0]!, 'returned');
    expect([(await readRecord(record)).holds, (await selectStanding(learner)).met]).toEqual([false, 5]);
  });
});

it('a member gains nothing by leaving, assessing their own sentence and rejoining', async () => {
  const cohort = await someCohort();
  const learner = await someActor();
  await cohort.join(learner);
  await leaveCohort(learner, cohort.id);
  const writing = await explain(learner, bananas);
  expect(await recordSelfAssessment(learner, { writing, marks: allMet })).toMatchObject({ outcome: 'accepted' });
  await cohort.join(learner);
  expect((await cohort.work()).cells[1]!.missing).toEqual(['pass', 'review']);
  expect(await cohort.queue()).toEqual([writing]);
  const differs = async () =>
    countsLess((await selectProgress(learner)).cohorts[0]!.standing, await selectStanding(learner));
  expect(await differs()).toBe(true);
  await cohort.review(writing, 'accepted');
  expect(await differs()).toBe(false);
});

it('a reviewer learns that the writer saw the key when self-assessing a practice analysis', async () => {
  const { cohort, learner, analyses } = await joinedComplete();
  const [roblox, github] = analyses as [string, string];
  const { attemptId, incident } = await database().writing.findUniqueOrThrow({ where: { id: github } });
  const untimed = { mode: 'practice', limitSeconds: null, deadlineAt: null } as const;
  await database().attempt.update({ where: { id: attemptId! }, data: untimed });
  expect(await selectOptionalWriting(learner, github)).toMatchObject({ acceptedByWriterOnly: false });

  await database().review.deleteMany({ where: { writingId: roblox } });
  expect(await selectOptionalWriting(cohort.instructor, roblox)).toMatchObject({ writerSawKey: false });
  await database().writing.update({ where: { id: roblox }, data: { incident } });
  expect(await selectOptionalWriting(cohort.instructor, roblox)).toMatchObject({ writerSawKey: true });
});

it('a text that its writer marked as needing work stays out of the queue, and its next version enters it', async () => {
  const cohort = await someCohort();
  const learner = await someActor();
  await recordSelfAssessment(learner, {
    writing: await explain(learner, bananas),
    marks: { ...allMet, durable: 'missing' },
  });
  await cohort.join(learner);
  expect([(await cohort.work()).cells[1]!.missing.at(-1), await cohort.queue()]).toEqual(['new-sentence', []]);
  const second = await explain(learner, sentence);
  expect([(await cohort.work()).cells[1]!.missing.at(-1), await cohort.queue()]).toEqual(['review', [second]]);
});

it('an acceptance counts on each cohort’s board, and a return only on its own', async () => {
  const { cohort: autumn, learner, sentences } = await joinedComplete();
  const [first] = sentences as [string];
  const spring = await someCohort('Spring');
  await spring.join(learner);
  expect((await selectProgress(learner)).cohorts.map(({ name }) => name)).toEqual(['Autumn', 'Spring']);
  const counted = async () => [(await autumn.work()).points, (await spring.work()).points];
  await autumn.review(first, 'accepted');
  expect(await counted()).toEqual([1, 1]);
  expect(await spring.queue()).not.toContain(first);
  await spring.review(first, 'returned');
  expect(await counted()).toEqual([1, 0]);
});

it('a removed account is in none of a cohort’s exports, lists or queues', async () => {
  const { cohort, learner } = await joinedComplete();
  await someAttempt(database(), learner.id, { startedAt: new Date() });
  const listed = async () => [
    ...(await Promise.all(['matrix', 'attempts', 'submissions'].map(cohort.exported))),
    (await selectOptionalBoard(cohort.instructor, cohort.id))!.rows,
    await listSharing({ id: cohort.id, name: 'Autumn', archived: false, leads: true }),
    await listAtWork(cohort.instructor, cohort.id),
    await cohort.queue(),
  ];
  for (const rows of await listed()) expect(rows).not.toEqual([]);
  await removeAndEndSessions(database(), learner.id, null);
  expect((await listed()).flat()).toEqual([]);
});
