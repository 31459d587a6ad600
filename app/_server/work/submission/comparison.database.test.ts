/** Every reader tells the same story of a lesson, because the worker decides it once. */
import { randomUUID } from 'node:crypto';
import { expect, test, vi } from 'vitest';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { failedAt, failedAtStep, passedWith } from '#contract/testing/verdicts.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Lesson } from '#contract/verdict/lesson.ts';
import type { Verdict, Violation } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { applyVerdicts } from '#domain/work/regrade/waiting.ts';
import { readItemTries, readTries } from '#domain/work/standing/tries.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { compareLessons } from '#domain/work/submission/comparison.ts';
import { listSubmissions, selectOptionalReplayOrder } from '#domain/work/submission/list.ts';
import { isCleanRun, listMistakes } from '#domain/work/submission/mistakes.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectLearnerWork } from '../standing/testing/own-work.ts';

withServerDatabase();

const kata = 'logical-clocks';
const { steps, texts } = await readShippedMaterial(kata);
const at = (passed: number) => failedAtStep(passed, [steps.length - 2, 1, 1]);

const written = (added: string) => `${texts.starters.typescript}${added.replaceAll(' ', '\n')}`;

let clock = Date.now();
async function sent({ id: attemptId, accountId }: Attempt, source: string, language = 'typescript'): Promise<string> {
  const row = { attemptId, accountId, kata, language, createdAt: new Date(++clock), source: Buffer.from(source) };
  return (await database().submission.create({ data: row })).id;
}

const record = (id: string, verdict: Verdict) =>
  createJobStore(unrestricted(database(), 'worker'), randomUUID()).finish({ kind: 'submission', id, verdict });

async function judged(attempt: Attempt, source: string, verdict: Verdict, language?: string): Promise<string> {
  const id = await sent(attempt, source, language);
  await record(id, verdict);
  return id;
}

/** Whether each failure gained a step, oldest first. The list, the board, the sheet and the standing must agree. */
async function gains(actor: Actor): Promise<boolean[]> {
  const viewer = asViewer(actor);
  const items = (await selectLearnerWork(actor)).work.filter((item) => item.kind === 'submission');
  const failed = items.filter(({ outcome }) => outcome === 'failed');
  const gained = failed.map(({ gainedStep }) => gainedStep === true);
  const listed = (await listSubmissions(asViewer(actor), { kata, limit: 99 })).filter(
    ({ outcome }) => outcome === 'failed',
  );
  expect(listed.map(({ summary }) => summary!.endsWith('is next')).toReversed()).toEqual(gained);
  const [tried] = (await readTries(await readVersions(viewer))).get(actor.id)!;
  const tries = tried!.tries.filter(({ outcome }) => outcome === 'failed');
  expect(tries.map(({ rules }) => rules.length === 0)).toEqual(gained);
  const onSheet = await readItemTries(viewer, failed);
  expect(failed.map(({ id }) => onSheet.get(id))).toEqual(tries);
  for (const { id } of failed.filter(({ gainedStep }) => gainedStep))
    expect((await selectOptionalSubmission(asViewer(actor), id))!.state).toMatchObject({ lesson: { turn: 'gained' } });
  return gained;
}

/** The lines that a submission adds to the starter, the steps that it passes, whether that is a gain, and its language. */
type Edit = [lines: string, passed: number, isGain: boolean, language?: string];

test.each<[string, Edit[]]>([
  [
    'gains step after step',
    [
      ['a', 1, true],
      ['a b', 2, true],
      ['a b c', 4, true],
    ],
  ],
  [
    'tries a step',
    [
      ['a', 1, true],
      ['a b', 1, false],
    ],
  ],
  [
    'submits again, and rewords',
    [
      ['a', 1, true],
      ['a', 1, true],
      ['a //note', 1, true],
    ],
  ],
  [
    'rewords a mistake',
    [
      ['a', 1, true],
      ['a b', 1, false],
      ['a b //note', 1, false],
    ],
  ],
  [
    'starts over',
    [
      ['a b c d', 2, true],
      ['z', 1, true],
      ['z y', 2, true],
    ],
  ],
  [
    'breaks a step',
    [
      ['a b c d', 2, true],
      ['a b c', 1, false],
    ],
  ],
  [
    'writes ahead',
    [
      ['a', 3, false],
      ['a //note', 3, false],
      ['a b', 4, true],
    ],
  ],
  [
    'mends an early step',
    [
      ['a', 2, true],
      ['a b', 0, false],
      ['a b c', 0, false],
      ['a b c d', 3, true],
    ],
  ],
  [
    'turns to another language',
    [
      ['a', 2, true],
      ['a', 1, true, 'python'],
      ['a b', 2, false],
    ],
  ],
])('all readers agree on a learner who %s, and so does an upgrade', async (_, edits) => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  const ids = [];
  for (const [lines, passed, , language] of edits)
    ids.push(await judged(practice, written(lines), at(passed), language));
  const expected = edits.map(([, , isGain]) => isGain);
  expect(await gains(actor)).toEqual(expected);

  await judged(practice, written('done'), passedWith([]));
  const { work } = await selectLearnerWork(actor);
  const mistakes = await listMistakes(asViewer(actor), practice.id, work);
  expect(mistakes.map(({ submission }) => submission)).toEqual(ids.filter((_, at) => !expected[at]).slice(0, 1));
  expect(isCleanRun(practice.id, work)).toBe(!expected.includes(false));

  const where = { id: { in: ids } };
  const read = () => database().submission.findMany({ where, orderBy: { createdAt: 'asc' } });
  const recorded = await read();
  await database().submission.updateMany({ where, data: { comparison: Prisma.DbNull, gainedStep: false } });
  await compareLessons(unrestricted(database(), 'backfill'));
  expect(await read()).toEqual(recorded);
});

test('a learner who goes on in a new attempt has not written ahead, unless a pass ended their lesson', async () => {
  const actor = await someActor();
  const ended = () => someAttempt(database(), actor.id, { kata, endedAt: new Date(), end: 'handed_in' });
  await judged(await ended(), 'a', at(2));
  const second = await ended();
  await judged(second, 'b', at(4));
  await judged(second, 'c', { ...passedWith([]), stages: failedAt(3, []).stages });
  await judged(await ended(), 'd', at(4));
  expect(await gains(actor)).toEqual([true, true, false]);
});

test('a verdict that comes late takes no gained step from a later one', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  await judged(practice, 'a', at(1));
  const late = await sent(practice, 'b');
  const retried = await judged(practice, 'c', internalErrorVerdict({ id: '', kata }));
  await judged(practice, 'd', at(2));
  expect(await gains(actor)).toEqual([true, true]);
  await record(late, at(2));
  await record(retried, at(2));
  expect(await gains(actor)).toEqual([true, true, false, true]);
});

test('two workers record one attempt’s verdicts at once', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  const ids = [await sent(practice, 'a'), await sent(practice, 'b')];
  await Promise.all(ids.map((id, index) => record(id, at(index + 1))));
  expect(await gains(actor)).toEqual([true, true]);
});

test('a regrade that settles an internal error compares its verdict', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  await judged(practice, 'a', at(1));
  const submissionId = await judged(practice, 'b', internalErrorVerdict({ id: '', kata }));
  expect(await gains(actor)).toEqual([true]);
  await database().regrade.create({
    data: { submissionId, suite: 'today', at: new Date(), outcome: 'failed', pass: at(2) },
  });
  await applyVerdicts(unrestricted(database(), 'regrade'), [submissionId]);
  expect(await gains(actor)).toEqual([true, true]);
});

test('a verdict is recorded even if comparing it fails', async () => {
  using logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  const practice = await someAttempt(database(), (await someActor()).id, { kata });
  const id = await judged(practice, 'a', at(1), 'no-such-language');
  expect(await database().submission.delete({ where: { id } })).toMatchObject({ outcome: 'failed', comparison: null });
  expect(logged).toHaveBeenCalledOnce();
});

test('the starter is no mistake', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  await judged(practice, written('//note'), failedAt(0, ['vote']));
  await judged(practice, written('done'), passedWith([]));
  expect(await listMistakes(asViewer(actor), practice.id, (await selectLearnerWork(actor)).work)).toEqual([]);
});

test('practice tells a gained and a tried step apart, and ignores edits to comments', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  const threwOnLoading: Verdict = { ...at(0), kind: 'crashed', error: 'No.', stages: undefined, steps: undefined };
  const submitted: [string, Verdict, string | undefined][] = [
    [`${texts.starters.typescript} // A note.`, at(0), 'untried'],
    ['a', at(0), 'tried'],
    ['b', at(2), 'gained'],
    ['b', at(2), 'gained'],
    ['b // Now with a comment.', at(2), 'gained'],
    [' b ', at(2), 'gained'],
    ['c', threwOnLoading, undefined],
    ['d', at(2), 'tried'],
    ['d', at(2), 'tried'],
    ['e', at(1), 'tried'],
  ];
  const turns = [];
  for (const [source, verdict] of submitted) {
    const { state } = (await selectOptionalSubmission(asViewer(actor), await judged(practice, source, verdict)))!;
    turns.push(state.kind === 'done' && state.lesson?.turn);
  }
  expect(turns).toEqual(submitted.map(([, , turn]) => turn));

  const [last] = await listSubmissions(asViewer(actor), { kata, limit: 1 });
  expect(last).toMatchObject({
    steps: { passed: 1, of: steps.length },
    headway: 'Step 3 failed',
    summary: 'Headline of step',
  });
  const order = await selectOptionalReplayOrder(asViewer(actor), kata, {
    submission: last!.id,
    rule: 'step',
    ofStep: true,
  });
  expect(order?.replay.invariant).toBe('step');
});

const pass = passedWith([]);

test.each<[string, [lines: string, verdict: Verdict][], Partial<Lesson>]>([
  ['starts over gains their first step again', [['a', at(1)]], { turn: 'gained', before: 0, current: 1 }],
  ['deletes one line stays at their step', [['a c d e', at(1)]], { turn: 'tried', current: 4, passed: 1 }],
  ['rewrites every line stays at their step', [['v w x y z', at(1)]], { turn: 'tried', current: 4 }],
  [
    'mends only some earlier steps stays at their step',
    [
      ['a b c d x', at(1)],
      ['a b c d y', at(3)],
    ],
    { turn: 'tried', current: 4, passed: 3 },
  ],
  [
    'mends all earlier steps is not told that they passed',
    [
      ['a b c d x', at(1)],
      ['a b c d y', at(4)],
    ],
    { turn: 'tried', current: 4, passed: 4 },
  ],
  [
    'mends everything gains only their step',
    [
      ['a b c d x', at(1)],
      ['a b c d y', at(5)],
    ],
    { turn: 'gained', before: 4, current: 5 },
  ],
  [
    'breaks every step and then starts over gains their first step again',
    [
      ['a b c d x', at(0)],
      ['q', at(1)],
    ],
    { turn: 'gained', before: 0, current: 1 },
  ],
  [
    'breaks a finished program is sent back to no step',
    [
      ['a b c d e f', pass],
      ['a b c d e g', at(1)],
      ['a b c d e h', at(2)],
    ],
    { turn: 'tried', current: steps.length },
  ],
  [
    'tries a finished program and returns to their own goes on from there',
    [
      ['s t u v w x y z', pass],
      ['a b c d e', at(4)],
    ],
    { turn: 'gained', current: 4 },
  ],
])('a learner who %s', async (_, edits, lesson) => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  let id = await judged(practice, written('a b c d e'), at(4));
  for (const [lines, verdict] of edits) id = await judged(practice, written(lines), verdict);
  expect((await selectOptionalSubmission(asViewer(actor), id))!.state).toMatchObject({ lesson });
  const [row] = await listSubmissions(asViewer(actor), { kata, limit: 1 });
  expect(row!.lesson).toEqual({ current: lesson.current, opensOnFailure: lesson.turn === 'gained' });
  if (lesson.turn === 'tried') expect(row!.summary).toBe('Headline of step');
});

test('a list names a mistake only for a step that was tried', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  for (const [index, passed] of [1, 1, 2, 5].entries()) await judged(practice, `edit${index}`, at(passed));
  const summaries = (await listSubmissions(asViewer(actor), { kata, limit: 9 }))
    .map(({ summary }) => summary)
    .toReversed();
  expect(summaries).toEqual(['Step 2 is next', 'Headline of step', 'Step 3 is next', 'Headline of step']);
});

test('a timed attempt learns nothing of steps', async () => {
  const actor = await someActor();
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const timed = await someAttempt(database(), actor.id, { kata, mode: 'timed', limitSeconds: 1200, deadlineAt });
  const submission = await judged(timed, 'a', at(1));
  const seen = [
    await selectOptionalSubmission(asViewer(actor), submission),
    await listSubmissions(asViewer(actor), { kata, limit: 1 }),
  ];
  expect(JSON.stringify(seen)).toContain('Headline of later');
  expect(JSON.stringify(seen)).not.toMatch(/step|lesson/);
  expect(await selectOptionalReplayOrder(asViewer(actor), kata, { submission, rule: 'step', ofStep: true })).toBeNull();
});

test.each(['retired-kata', 'own-0123456789ab'])(
  'a lesson at %s, which no longer exists, is still compared',
  async (gone) => {
    const actor = await someActor();
    const id = await sent(await someAttempt(database(), actor.id, { kata: gone }), 'a');
    await database().submission.update({ where: { id }, data: { kata: gone, state: 'done', verdict: at(1) } });
    expect((await selectOptionalSubmission(asViewer(actor), id))!.state).toMatchObject({ kind: 'done' });
    await compareLessons(unrestricted(database(), 'backfill'));
    expect(await database().submission.findUnique({ where: { id } })).toMatchObject({ gainedStep: true });
  },
);

/** The verdict's only counterexample names a mistake that this step teaches. */
function naming(verdict: Extract<Verdict, { kind: 'failed' }>, step: number): Verdict {
  const headline = `Mistake of step ${step}`;
  const named = (violation: Violation): Violation => ({
    ...violation,
    cause: {
      invariant: violation.invariant,
      headline,
      message: 'Why.',
      causes: [0],
      mistake: { id: `m${step}`, step },
    },
  });
  const shortfall = verdict.steps?.within?.shortfall;
  if (shortfall?.kind === 'violation') shortfall.violation = named(shortfall.violation);
  return { ...verdict, violations: verdict.violations.map(named) };
}

/** The newest submission's mistake. Its verdict, the list and the board must agree. */
async function toldMistake(actor: Actor, id: string): Promise<string | undefined> {
  const viewer = asViewer(actor);
  const [tried] = (await readTries(await readVersions(viewer))).get(actor.id)!;
  const { mistake } = tried!.tries.at(-1)!;
  const { state } = (await selectOptionalSubmission(viewer, id))!;
  const [{ summary } = {}] = await listSubmissions(viewer, { kata, limit: 1 });
  expect(/Mistake of step \d+/.exec(JSON.stringify(state))?.[0]).toBe(mistake);
  expect(/Mistake of step \d+/.exec(summary!)?.[0]).toBe(mistake);
  return mistake;
}

test('a lesson names a mistake only once its learner has tried the step that teaches it', async () => {
  const actor = await someActor();
  const attempt = await someAttempt(database(), actor.id);
  const opening = await judged(attempt, written('a'), naming(at(2), 3));
  expect(await toldMistake(actor, opening)).toBeUndefined();
  const told = [];
  for (const [index, [passed, step]] of [
    [2, 3],
    [2, 4],
    [0, 3],
    [0, 1],
    [1, 3],
  ].entries())
    told.push(await toldMistake(actor, await judged(attempt, written(`a b${index}`), naming(at(passed!), step!))));
  expect(told).toEqual(['Mistake of step 3', undefined, 'Mistake of step 3', 'Mistake of step 1', 'Mistake of step 3']);
});

test.for([
  [false, 'Mistake of step 9'],
  [true, undefined],
] as const)('under a clock, a verdict names its mistake unless hints are off: %s', async ([hintsOff, mistake]) => {
  const actor = await someActor();
  const attempt = await someAttempt(database(), actor.id, {
    mode: 'timed',
    hintsOff,
    deadlineAt: new Date(clock + 1e7),
    limitSeconds: 600,
  });
  const id = await judged(attempt, written('a'), naming(failedAt(1, ['harm']), 9));
  expect(await toldMistake(actor, id)).toBe(mistake);
  const { verdict } = await database().submission.findUniqueOrThrow({ where: { id } });
  expect(verdict).toMatchObject({ violations: [{ invariant: 'harm', headline: 'Headline of harm' }] });
});
