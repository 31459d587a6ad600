import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { standingOf } from '#content/standing/standard.ts';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { encodeWriting } from '#domain/writing/texts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectLearnerWork, selectStanding } from './testing/own-work.ts';

withServerDatabase();

/** The tests' verdicts store no titles, so they get today's. */
const ruleHeadline = (await findShippedRule('logical-clocks', 'stamps-never-change'))!.headline;

const monday = new Date(Date.UTC(2026, 10, 23, 9));
const later = (minutes: number, ms = 0) => new Date(monday.getTime() + minutes * minuteMs + ms);

type Attempt = Prisma.AttemptUncheckedCreateInput;

/** A timed attempt at kata 1 that starts on Monday at 09:00 and that the learner ends. */
const makeAttempt = (actor: Actor, more: Partial<Attempt> = {}) =>
  database().attempt.create({
    data: {
      accountId: actor.id,
      kata: 'logical-clocks',
      mode: 'timed',
      number: 1,
      startedAt: monday,
      limitSeconds: 20 * 60,
      deadlineAt: later(20),
      endedAt: later(20),
      end: 'handed_in',
      contentHash: 'abcdef012345',
      ...more,
    },
  });

const passed = { bonus: ['partition-majority-elects'], bonusViolations: [], sample: { nodes: 1, events: [] } };
const common = (kata: string) => ({
  ...internalErrorVerdict({ id: '', kata }),
  suite: '41bd07e9ab12',
  schedules: 1000,
});

async function addSubmission(
  actor: Actor,
  attempt: { id: string; kata: string },
  at: Date,
  verdict: object | null = { ...common(attempt.kata), kind: 'passed', traceHash: '9a0c2f77', ...passed },
) {
  const { id } = await database().submission.create({
    data: {
      accountId: actor.id,
      attemptId: attempt.id,
      kata: attempt.kata,
      language: 'typescript',
      source: new TextEncoder().encode('nobody reads this'),
      createdAt: at,
      ...(verdict && { state: 'done', verdict: verdict as Verdict }),
    },
  });
  return id;
}

const explain = (actor: Actor, more: Partial<Prisma.WritingUncheckedCreateInput> = {}) =>
  database().writing.create({
    data: {
      accountId: actor.id,
      kind: 'explanation',
      kata: 'logical-clocks',
      text: encodeWriting({ kind: 'explanation', sentence: 'Take the larger counter, then count the event.' }),
      words: 8,
      complete: true,
      createdAt: later(60),
      ...more,
    },
  });

const review = (writingId: string, reviewer: Actor, outcome: 'accepted' | 'returned', at: Date) =>
  database().review.create({
    data: {
      writingId,
      reviewerId: reviewer.id,
      selfAssessed: false,
      outcome,
      marks: {},
      remarks: [],
      reasons: 'Because.',
      createdAt: at,
    },
  });

describe('a learner’s work', () => {
  it('a new learner has no work', async () => {
    const actor = await someActor();
    expect(await selectLearnerWork(actor)).toEqual({ attempts: [], work: [] });
    expect((await selectStanding(actor)).met).toBe(0);
  });

  it('a submission comes with its attempt, its time and a few fields of its verdict', async () => {
    const actor = await someActor();
    const attempt = await makeAttempt(actor, { mode: 'from_memory' });
    const id = await addSubmission(actor, attempt, later(12.5));
    expect((await selectLearnerWork(actor)).work).toEqual([
      {
        kind: 'submission',
        id,
        kata: 'logical-clocks',
        attempt: {
          id: attempt.id,
          kata: 'logical-clocks',
          incident: null,
          mode: 'from-memory',
          number: 1,
          startedAt: monday,
          deadlineAt: later(20),
          endedAt: later(20),
          end: 'handed-in',
        },
        at: later(12.5),
        usedMs: 12.5 * minuteMs,
        language: 'typescript',
        outcome: 'passed',
        part: null,
        headline: null,
        suite: '41bd07e9ab12',
        traceHash: '9a0c2f77',
        bonus: ['partition-majority-elects'],
        pastedPercent: null,
      },
    ]);
  });

  it('a learner’s work shows what broke first, and the progress of unjudged submissions', async () => {
    const actor = await someActor();
    const attempt = await makeAttempt(actor);
    const violations = [{ invariant: 'stamps-never-change' }, { invariant: 'later-one' }];
    await addSubmission(actor, attempt, later(1), { ...common(attempt.kata), kind: 'failed', violations });
    await addSubmission(actor, attempt, later(2), {
      ...common(attempt.kata),
      kind: 'crashed',
      error: 'TypeError: x\n  line 43, in receive',
    });
    await addSubmission(actor, attempt, later(3), null);
    expect((await selectLearnerWork(actor)).work).toMatchObject([
      { outcome: 'failed', headline: ruleHeadline, bonus: [] },
      { outcome: 'crashed', headline: 'TypeError: x' },
      { outcome: 'queued', headline: null, suite: null, traceHash: null, bonus: [] },
    ]);
  });

  it('a submission’s headline names the harmful rule, or the stage that is not started', async () => {
    const actor = await someActor();
    const attempt = await makeAttempt(actor);
    const failed = { ...common(attempt.kata), kind: 'failed' };
    const violations = [{ invariant: 'cause' }, { invariant: 'harm', harm: true }];
    await addSubmission(actor, attempt, later(1), {
      ...failed,
      violations,
      rules: [{ id: 'harm', title: 'Money moves once' }],
    });
    const stages = [
      { id: 'handler', title: 'the handler', outcome: 'held' },
      { id: 'table', title: 'the table', outcome: 'not-started' },
    ];
    await addSubmission(actor, attempt, later(2), {
      ...failed,
      violations: [{ invariant: 'not-started' }],
      unfinished: true,
      stages,
    });
    const [harmful, unfinished] = (await selectLearnerWork(actor)).work;
    expect(harmful).toMatchObject({ headline: 'Broke “Money moves once”' });
    expect(harmful).not.toHaveProperty('unfinished');
    expect(unfinished).toMatchObject({ unfinished: 'right-so-far', headline: 'The table is not started.' });
  });

  it('a learner’s work holds nobody else’s, even if several are read at once', async () => {
    const one = await someActor();
    const other = await someActor();
    const id = await addSubmission(one, await makeAttempt(one), later(5));
    await explain(other);
    const [first, second] = await Promise.all([selectLearnerWork(one), selectLearnerWork(other)]);
    expect(first.work.map((item) => item.id)).toEqual([id]);
    expect(second.work.map(({ kind }) => kind)).toEqual(['explanation']);
    expect(second.attempts).toEqual([]);
  });

  it('a learner’s work withholds what broke in a kata during a from-memory attempt at it', async () => {
    const actor = await someActor();
    const failed = { ...common('logical-clocks'), kind: 'failed', violations: [{ invariant: 'stamps-never-change' }] };
    await addSubmission(actor, await makeAttempt(actor), later(5), failed);
    const open = await makeAttempt(actor, { mode: 'from_memory', number: 2, endedAt: null, end: null });
    await addSubmission(actor, open, later(6), failed);
    const headlines = async () =>
      (await selectLearnerWork(actor)).work.map((item) => item.kind === 'submission' && item.headline);
    expect(await headlines()).toEqual([null, ruleHeadline]);
    await database().attempt.update({ where: { id: open.id }, data: { endedAt: later(20), end: 'expired' } });
    expect(await headlines()).toEqual([ruleHeadline, ruleHeadline]);
  });
});

describe('the standing', () => {
  it('a timed pass and one from memory meet the first requirement, but not 1 ms after the grace', async () => {
    const actor = await someActor();
    await addSubmission(actor, await makeAttempt(actor), later(12));
    const second = await makeAttempt(actor, { mode: 'from_memory', number: 2 });
    await addSubmission(actor, second, later(20, graceMs + 1));
    expect((await selectStanding(actor)).requirements[0]).toMatchObject({ state: 'partly', have: 1, need: 2 });
    await addSubmission(actor, second, later(20, graceMs));
    expect((await selectStanding(actor)).requirements[0]).toMatchObject({ state: 'met', have: 2, missing: null });
  });

  it('a pass within the grace counts as taking exactly the time limit', async () => {
    const actor = await someActor();
    await addSubmission(actor, await makeAttempt(actor), later(20, graceMs));
    expect((await selectLearnerWork(actor)).work).toMatchObject([{ usedMs: 20 * minuteMs }]);
  });
});

describe('prose', () => {
  it('a text awaits self-assessment, or an instructor’s review in an open cohort', async () => {
    const actor = await someActor();
    await explain(actor);
    const waitsFor = async () => (await selectLearnerWork(actor)).work.map((item) => 'review' in item && item.review);
    expect(await waitsFor()).toEqual([{ kind: 'waiting', for: 'writer' }]);
    const cohort = await database().cohort.create({ data: { name: 'Autumn', joinCode: actor.id.slice(0, 8) } });
    const membership = { cohortId: cohort.id, accountId: actor.id };
    await database().membership.create({ data: { ...membership, role: 'learner' } });
    expect(await waitsFor()).toEqual([{ kind: 'waiting', for: 'instructor' }]);
    await database().cohort.update({ where: { id: cohort.id }, data: { archivedAt: monday } });
    expect(await waitsFor()).toEqual([{ kind: 'waiting', for: 'writer' }]);
  });

  it('a text follows its latest review, and names the reviewer', async () => {
    const actor = await someActor();
    const reader = await someActor();
    const { id } = await explain(actor);
    await review(id, reader, 'accepted', later(90));
    await review(id, reader, 'returned', later(80));
    const standing = standingOf((await selectLearnerWork(actor)).work, catalogue);
    expect(standing.requirements[4]).toMatchObject({
      state: 'partly',
      have: 1,
      evidence: [
        {
          writing: {
            id,
            sentence: 'Take the larger counter, then count the event.',
            review: { kind: 'accepted', at: later(90), by: { kind: 'instructor', name: 'Somebody' } },
          },
        },
        {},
        {},
        {},
      ],
    });
  });

  it('an argument meets the third requirement with a pass from the same attempt', async () => {
    const actor = await someActor();
    const attempt = await makeAttempt(actor, { kata: 'idempotent-payments', deadlineAt: later(30) });
    await addSubmission(actor, attempt, later(25));
    expect((await selectStanding(actor)).requirements[2]).toMatchObject({ state: 'partly' });
    const text = encodeWriting({ kind: 'argument', argument: 'word '.repeat(50) });
    const about = { kind: 'argument', kata: attempt.kata, attemptId: attempt.id, text, words: 50 } as const;
    await explain(actor, { ...about, createdAt: later(28) });
    expect((await selectStanding(actor)).requirements[2]).toMatchObject({ state: 'met' });
  });
});

it('a learner’s work includes a submission whose attempt starts while it is being read', async () => {
  const actor = await someActor();
  const client = database();
  const query = client.$select.bind(client);
  let arrival: Promise<unknown> | undefined;
  const late = async (...statement: Parameters<typeof query>) => {
    await (arrival ??= makeAttempt(actor).then((attempt) => addSubmission(actor, attempt, later(5))));
    return query(...statement);
  };
  vi.stubGlobal(
    'quorumDojoDatabase',
    new Proxy(client, { get: (_, key) => (key === '$select' ? late : Reflect.get(client, key)) }),
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  const { work } = await selectLearnerWork(actor);
  expect(work).toMatchObject([{ kind: 'submission', usedMs: 5 * minuteMs }]);
});
