/** A rule's page counts only shared work, and its figures match the submissions. */
import { randomUUID } from 'node:crypto';
import { beforeAll, expect, it } from 'vitest';
import { medianOf } from '#content/trouble/broken-rules.ts';
import type { Language } from '#contract/language/languages.ts';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { selectClearestViolation } from '#domain/work/summary/board.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalResults } from '../results/select-results.ts';
import { selectOptionalRule } from './broken-rules.ts';
import { selectOptionalBoard } from './select-board.ts';

withServerDatabase();

const kata = 'logical-clocks';
const rule = 'merge-takes-maximum';
const other = 'clocks-start-at-zero';

const violation = (invariant: string, events: number, schedule = [{ kind: 'local' }]): Violation => ({
  invariant,
  bonus: false,
  message: `${events} events break it.`,
  counterexample: {
    seed: 1,
    schedule,
    violatedAt: events - 1,
    causes: [events - 1],
    shrunkFrom: events,
    trace: {
      nodes: 1,
      events: Array.from({ length: events }, (_, at) => ({ at, node: 0, kind: 'local' as const, state: {} })),
    },
  },
});
const failed = (...violations: Violation[]) => ({ kind: 'failed', violations });
const [passed, crashed, ours] = ['passed', 'crashed', 'internal-error'].map((kind) => ({ kind }));

let cohort: string;
let instructor: Actor;

/** A learner of the cohort with these verdicts, oldest first. */
async function learns(
  verdicts: (object | undefined)[],
  place: { leftAt?: Date; sharesSince?: null } = {},
  work: { kata?: string; language?: Language } = {},
): Promise<string> {
  const { id: accountId } = await someActor();
  await database().membership.create({
    data: { cohortId: cohort, accountId, role: 'learner', sharesSince: new Date(), ...place },
  });
  const { id: attemptId } = await someAttempt(database(), accountId, { endedAt: new Date(), end: 'handed_in' });
  for (const [index, verdict] of verdicts.entries()) {
    const of = { accountId, attemptId, kata, language: 'typescript', source: Buffer.from(''), ...work };
    await database().submission.create({ data: { ...of, state: 'done', verdict, createdAt: new Date(1e12 + index) } });
  }
  return accountId;
}

const asked = async (actor: Actor, name = rule) => selectOptionalRule(actor, { id: cohort, kata, rule: name });

beforeAll(async () => {
  instructor = await someActor();
  const memberships = { create: { accountId: instructor.id, role: 'instructor' as const } };
  cohort = (await database().cohort.create({ data: { name: 'Systems', joinCode: randomUUID(), memberships } })).id;
});

it('a rule’s page lists who broke the rule, how often and whether they fixed it, and omits unshared work', async () => {
  const mended = await learns([
    failed(violation(rule, 5)),
    failed(violation(other, 2), violation(rule, 4)),
    ours,
    passed,
  ]);
  const still = await learns([passed, failed(violation(rule, 7)), crashed]);
  await learns([failed(violation(other, 1)), passed]);
  await learns([failed(violation(rule, 2))], { sharesSince: null });
  await learns([failed(violation(rule, 1))], { leftAt: new Date() });

  const found = (await asked(instructor))!;
  const { breakers, judged, learners: submitted } = found.board;
  const counts = Object.fromEntries(breakers.map((one) => [one.learner.id, [one.tries, one.judged, one.mended]]));
  expect(counts).toEqual({ [mended]: [2, 3, true], [still]: [1, 3, false] });
  expect({ judged, submitted }).toEqual({ judged: 8, submitted: 3 });
  expect((await selectClearestViolation(asViewer(instructor), asCohort(found.cohort.id), found))!.message).toBe(
    '4 events break it.',
  );
});

it('a rule’s page agrees with a count of the single submissions', async () => {
  const verdicts = [
    passed,
    crashed,
    ours,
    failed(violation(rule, 9)),
    failed(violation(other, 9)),
    failed(violation(other, 9), violation(rule, 8)),
  ];
  for (let learner = 0; learner < 12; learner += 1)
    await learns(
      Array.from({ length: 1 + (learner % 7) }, (_, at) => verdicts[(learner * 5 + at * at) % verdicts.length]),
    );

  const found = (await asked(instructor))!;
  const { breakers } = found.board;
  const counted = [];
  for (const { id } of found.sharing) {
    const rows = await database().submission.findMany({
      where: { accountId: id, kata },
      orderBy: { createdAt: 'asc' },
    });
    const breaks = rows.map(({ verdict }) => JSON.stringify(verdict).includes(`"${rule}"`));
    const last = rows.findLastIndex(({ outcome }) => outcome === 'passed' || outcome === 'failed');
    if (breaks.includes(true)) counted.push({ id, tries: breaks.filter(Boolean).length, mended: !breaks[last] });
  }
  expect(breakers.map(({ learner, tries, mended }) => ({ id: learner.id, tries, mended }))).toEqual(counted);
  expect(medianOf(breakers.filter(({ mended }) => mended).map(({ tries }) => tries))).not.toBeNull();
});

it('a rule does not count as fixed by a verdict whose list of violations is full', async () => {
  const full = failed(...['a', 'b', 'c', 'd', 'e'].map((name) => violation(name, 3)));
  const learner = await learns([failed(violation('one-event-per-tick', 3)), full]);
  const found = (await asked(instructor, 'one-event-per-tick'))!;
  const { breakers } = found.board;
  expect(breakers.map((one) => [one.learner.id, one.tries, one.mended])).toEqual([[learner, 1, false]]);
  const { rules } = (await selectOptionalResults(instructor, cohort, 'logical-clocks'))!.tries!;
  expect(rules.find((one) => one.rule === 'one-event-per-tick')).toMatchObject({ learners: 1, still: 1 });
});

it('a rule’s page prefers a short counterexample to a long or one-event one', async () => {
  const tries = [1, 1, 1, 40, 3].map((events) => failed(violation('stamps-never-change', events)));
  await learns(tries);
  const found = (await asked(instructor, 'stamps-never-change'))!;
  expect((await selectClearestViolation(asViewer(instructor), asCohort(found.cohort.id), found))!.message).toBe(
    '3 events break it.',
  );
});

it('a rule’s page shows no counterexample for a violation without an execution', async () => {
  await learns([failed(violation('stamps-well-formed', 1, []))]);
  const found = (await asked(instructor, 'stamps-well-formed'))!;
  expect(await selectClearestViolation(asViewer(instructor), asCohort(found.cohort.id), found)).toBeNull();
});

it('a rule that nobody broke has a page, and an unknown rule has none', async () => {
  const found = (await asked(instructor, 'delivered-once'))!;
  expect(found.board.breakers).toEqual([]);
  expect(await selectClearestViolation(asViewer(instructor), asCohort(found.cohort.id), found)).toBeNull();
  expect(await asked(instructor, 'single-leader-per-term')).toBeNull();
});

it('a rule’s page takes its names and execution from the language in which most learners broke it', async () => {
  const payments = 'idempotent-payments';
  const long = 'handler-under-30-lines';
  const breaks = (language: Language, events: number) =>
    learns(
      Array.from({ length: 4 }, () => failed(violation(long, events))),
      {},
      { kata: payments, language },
    );
  const python = await breaks('python', 6);
  const typescript = await breaks('typescript', 3);
  await breaks('python', 5);
  const title = '`handle_payment` is under 30 lines long';
  const found = (await selectOptionalRule(instructor, { id: cohort, kata: payments, rule: long }))!;
  expect(found.rule.title).toBe(title);
  expect((await selectClearestViolation(asViewer(instructor), asCohort(found.cohort.id), found))!.message).toBe(
    '5 events break it.',
  );

  const { rules } = (await selectOptionalResults(instructor, cohort, payments))!.tries!;
  const { rows } = (await selectOptionalBoard(instructor, cohort))!;
  expect(rules.find((one) => one.rule === long)).toMatchObject({ title, learners: 3 });
  const whyStuck = (learner: string) => rows.find(({ id }) => id === learner)!.work!.stuck[0]!.why;
  expect(whyStuck(python)).toContain('broke “handle_payment is under');
  expect(whyStuck(typescript)).toContain('broke “handlePayment is under');
});

it('a rule’s page shows a counterexample that only a step’s check found', async () => {
  const work = { kata: 'raft-election' };
  const shortfall = { kind: 'violation', violation: violation('election-not-early', 3) };
  const steps = { perStage: [3, 1, 1], within: { stage: 'Calm', held: 0, shortfall } };
  await learns([{ ...failedAtStep(0), steps }], {}, work);
  const found = (await selectOptionalRule(instructor, { id: cohort, ...work, rule: 'election-not-early' }))!;
  expect((await selectClearestViolation(asViewer(instructor), asCohort(found.cohort.id), found))?.message).toBe(
    '3 events break it.',
  );
});

it('a rule’s page exists only for the cohort’s managers, and shows no work once it is archived', async () => {
  const learner = await someActor();
  await database().membership.create({
    data: { cohortId: cohort, accountId: learner.id, role: 'learner', sharesSince: new Date() },
  });
  for (const stranger of [learner, await someActor()]) expect(await asked(stranger)).toBeNull();
  expect(await asked(await someActor(true))).not.toBeNull();
  await database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } });
  const found = (await asked(instructor))!;
  expect(found.cohort.archived).toBe(true);
  expect(found.sharing).toEqual([]);
});
