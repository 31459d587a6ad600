// @slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { selectSurroundings } from '#domain/work/history/surroundings.ts';
import { someoneWaits } from '#domain/work/queue/line.ts';
import { applyVerdicts } from '#domain/work/regrade/waiting.ts';
import { readPasses } from '#domain/work/standing/graded-work.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import type { Judge } from '#grader/judge.ts';
import { judge as sharedJudge } from '#grader/sandbox/testing/shared-judge.ts';
import { root } from '#ops/build/root.ts';
import { emptyQueue } from '#prisma/queue/testing/jobs.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, kata, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end } from '#server/work/attempt/requests.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import { changedBy, findGains, type Report } from './regrade.ts';

withServerDatabase();

const verdicts = new Map<string, Promise<Verdict>>();
/** Judges each program once, with few schedules, because these programs are either right or plainly wrong. */
const judge: Pick<Judge, 'grade'> = {
  async grade(request) {
    // A regrade asks for every language's suite, and the real judge would start Python and Go only to name theirs.
    if (request.language !== 'typescript') return oldVerdict;
    const key = JSON.stringify(request);
    if (!verdicts.has(key)) verdicts.set(key, sharedJudge.grade({ ...request, schedules: 30 }));
    return verdicts.get(key)!;
  },
};

const right = readFileSync(join(root, 'content/katas', kata, 'solutions/class-and-loops.ts'), 'utf8');
const wrong = 'export class Process {}';

const find = (over: { judge?: Pick<Judge, 'grade'>; signal?: AbortSignal } = {}): Promise<Report> =>
  findGains({
    database: database(),
    judge,
    katas: [kata],
    since: null,
    log: () => undefined,
    signal: new AbortController().signal,
    ...over,
  });
/** As `npm run regrade -- --apply` does. */
async function regrade(): Promise<Report> {
  const report = await find();
  await applyVerdicts(unrestricted(database(), 'regrade'), changedBy(report));
  return report;
}

const oldVerdict = {
  kata,
  suite: 'older',
  seed: 1,
  schedules: 1,
  events: 1,
  elapsedMs: 1,
  traceHash: '',
  coverage: {},
  invariants: 1,
  kind: 'crashed',
  error: 'a rule that was wrong',
} satisfies Verdict;

/** Submitted five minutes after the start, and judged by an older suite. */
async function failed(actor: Actor, source: string, verdict: object = oldVerdict): Promise<string> {
  const { id } = await submitted(actor, after(startedAt, 5 * minuteMs), { source });
  await database().submission.update({ where: { id }, data: { state: 'done', verdict } });
  return id;
}
const outcomeOf = async (id: string) =>
  (await database().submission.findUniqueOrThrow({ where: { id }, select: { outcome: true } })).outcome;
const clocksStanding = async (actor: Actor) => (await selectStanding(actor)).requirements[0]!.evidence[0];

it('a correct program that an older suite failed gains a pass, dated at its submission', async () => {
  const actor = await someActor();
  const { id: attempt } = await started(actor, 'timed');
  const id = await failed(actor, right);
  await withClock(after(startedAt, 6 * minuteMs), () => end(actor, { attempt, as: 'handed-in' }));
  const told = { id, email: actor.email, kata, outcome: 'crashed', said: 'a rule that was wrong', worth: 'counts' };

  expect(await find()).toMatchObject({ judged: 1, left: 0, gains: [told] });
  expect(await outcomeOf(id)).toBe('crashed');

  expect(await regrade()).toMatchObject({ judged: 0, gains: [told] });
  expect(await clocksStanding(actor)).toMatchObject({
    counting: { kind: 'counts' },
    submission: { id, outcome: 'passed', usedMs: 5 * minuteMs },
  });
  // Both verdicts are kept, and the learner reads that there were two.
  expect(await database().regrade.findUnique({ where: { submissionId: id } })).toMatchObject({
    earlierVerdict: oldVerdict,
    pass: null,
  });
  const submission = await selectOptionalSubmission(asViewer(actor), id);
  expect((await selectSurroundings(asViewer(actor), submission!)).regraded).toMatchObject({
    outcome: 'crashed',
    said: 'a rule that was wrong',
  });
  expect(await listSubmissions(asViewer(actor), { limit: 2 })).toMatchObject([
    { id, outcome: 'passed', regraded: true },
  ]);
  expect(await regrade()).toMatchObject({ judged: 0, gains: [] });
});

const processAlone = right.slice(0, right.indexOf('export function'));

it('a from-memory failure gains a pass for `Process`, judged once by that part’s suite', async () => {
  const remembering = await someActor();
  const timed = await someActor();
  await started(remembering, 'from-memory');
  await started(timed, 'timed');
  const id = await failed(remembering, processAlone);
  await failed(timed, processAlone);
  expect(await regrade()).toMatchObject({ judged: 2, gains: [{ id, part: 'process', worth: 'counts' }] });
  expect(await clocksStanding(remembering)).toMatchObject({ submission: { id, outcome: 'passed', part: 'process' } });
  expect(await listAttempts(asViewer(remembering), { limit: 1 })).toMatchObject([{ passed: { part: 'process' } }]);
  const passes = await readPasses(await readVersions(asViewer(remembering)));
  expect(passes.get(remembering.id)).toMatchObject([{ id, part: 'process' }]);
  expect(await find()).toMatchObject({ judged: 0 });
});

it('a pass of `Process` never replaces a whole pass from memory', async () => {
  const actor = await someActor();
  await started(actor, 'from-memory');
  await failed(actor, processAlone);
  const whole = await failed(actor, right, { ...oldVerdict, kind: 'passed' });
  expect(await regrade()).toMatchObject({ judged: 0, gains: [] });
  expect(await clocksStanding(actor)).toMatchObject({ submission: { id: whole, part: null } });
});

it('a program that is still wrong keeps its old verdict, and is judged once by each suite', async () => {
  const actor = await someActor();
  await started(actor, 'timed');
  const id = await failed(actor, wrong);
  expect(await regrade()).toMatchObject({ judged: 1, gains: [] });
  expect(await database().submission.findUniqueOrThrow({ where: { id } })).toMatchObject({ verdict: oldVerdict });
  expect(await find()).toMatchObject({ judged: 0 });
  await database().regrade.update({ where: { submissionId: id }, data: { suite: 'yesterday’s' } });
  expect(await find()).toMatchObject({ judged: 1 });
});

it('a pass of an older suite stays, even if the program would fail today', async () => {
  const actor = await someActor();
  await started(actor, 'timed');
  const passed = { ...oldVerdict, kind: 'passed', bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] } };
  const id = await failed(actor, wrong, passed);
  expect(await regrade()).toMatchObject({ judged: 0, gains: [] });
  expect(await database().submission.findUniqueOrThrow({ where: { id } })).toMatchObject({ verdict: passed });
  expect(await applyVerdicts(unrestricted(database(), 'regrade'), [id])).toEqual({ pass: 0, settled: 0, stages: 0 });
});

it('a regraded pass counts in a given-up attempt, unless the learner gave up after a pass', async () => {
  const giveUp = async (passedBefore: boolean) => {
    const actor = await someActor();
    const { id: attempt } = await started(actor, 'timed');
    if (passedBefore) await failed(actor, wrong, { ...oldVerdict, kind: 'passed' });
    await failed(actor, right);
    // Released versions let a learner give up after a pass.
    const givenUp = { endedAt: after(startedAt, 7 * minuteMs), end: 'abandoned' } as const;
    await database().attempt.update({ where: { id: attempt }, data: givenUp });
    return actor;
  };
  const misled = await giveUp(false);
  const deliberate = await giveUp(true);
  expect((await regrade()).gains.map(({ email, worth }) => [email, worth])).toEqual(
    expect.arrayContaining([
      [misled.email, 'counts'],
      [deliberate.email, 'is-earlier'],
    ]),
  );
  expect(await clocksStanding(misled)).toMatchObject({ counting: { kind: 'counts' } });
  expect(await clocksStanding(deliberate)).toMatchObject({ counting: { kind: 'does-not-count', why: 'given-up' } });
});

it('a regrade reports an internal error, changes nothing and tries again next time', async () => {
  const actor = await someActor();
  await started(actor, 'timed');
  const id = await failed(actor, right);
  const broken: Pick<Judge, 'grade'> = {
    grade: async (request) =>
      request.source === '' ? judge.grade(request) : (internalErrorVerdict({ id, kata }) as Verdict),
  };
  expect(await find({ judge: broken })).toMatchObject({ judged: 1, unjudged: [id], gains: [] });
  expect(await find()).toMatchObject({ judged: 1, unjudged: [], gains: [{ id }] });
  await applyVerdicts(unrestricted(database(), 'regrade'), [id]);
});

it('a regrade gives each stored internal error its verdict, even after the learner gave up', async () => {
  const actor = await someActor();
  const { id: attempt } = await started(actor, 'timed');
  const error = internalErrorVerdict({ id: '', kata });
  const bad = await failed(actor, wrong, error);
  const good = await failed(actor, right, error);
  await withClock(after(startedAt, 6 * minuteMs), () => end(actor, { attempt, as: 'abandoned' }));
  await database().submission.updateMany({ where: { attemptId: attempt }, data: { rejudgeAt: startedAt } });

  expect(await find()).toMatchObject({ judged: 2, gains: [{ id: good, worth: 'counts' }], settled: [bad] });
  expect(await outcomeOf(bad)).toBe('internal-error');

  await regrade();
  expect(await outcomeOf(bad)).toBe((await judge.grade({ kata, language: 'typescript', source: wrong })).kind);
  expect(await clocksStanding(actor)).toMatchObject({
    counting: { kind: 'counts' },
    submission: { id: good, usedMs: 5 * minuteMs },
  });
  expect(await database().submission.count({ where: { rejudgeAt: { not: null } } })).toBe(0);
  expect(await find()).toMatchObject({ judged: 0, gains: [], settled: [] });
});

it('an interrupted regrade resumes, and starts with the submissions that count', async () => {
  const practising = await someActor();
  const competing = await someActor();
  await started(practising, 'practice');
  await started(competing, 'timed');
  const later = await failed(practising, right);
  const first = await failed(competing, right);
  const stopping = new AbortController();
  const stoppingJudge: Pick<Judge, 'grade'> = {
    grade: (request) => {
      if (request.source !== '') stopping.abort();
      return judge.grade(request);
    },
  };
  expect(await find({ judge: stoppingJudge, signal: stopping.signal })).toMatchObject({
    judged: 1,
    left: 1,
    gains: [{ id: first }],
  });
  const rest = await regrade();
  expect(rest).toMatchObject({ judged: 1, left: 0 });
  expect(rest.gains.map(({ id }) => id)).toContain(later);
});

it('a regrade waits while a worker has somebody’s work to judge', async () => {
  // The earlier tests' submissions are still queued, and no worker is there to judge them.
  expect(await someoneWaits(unrestricted(database(), 'queue'))).toBe(false);
  const { id } = await database().worker.create({ data: { id: crypto.randomUUID() } });
  expect(await someoneWaits(unrestricted(database(), 'queue'))).toBe(true);
  await emptyQueue(database());
  expect(await someoneWaits(unrestricted(database(), 'queue'))).toBe(false);
  await database().worker.delete({ where: { id } });
});

it('a failure in Python is judged again only when Python’s own suite has changed', async () => {
  const id = await failed(await someActor(), 'pass', { ...oldVerdict, suite: 'python-1' });
  await database().submission.update({ where: { id }, data: { language: 'python' } });
  const sources: string[] = [];
  const judgeWith = (suite: string): Pick<Judge, 'grade'> => ({
    grade: async ({ language, source }) => (
      sources.push(source),
      { ...oldVerdict, suite: language === 'python' ? suite : 'other' }
    ),
  });
  await find({ judge: judgeWith('python-1') });
  expect(sources).not.toContain('pass');
  await find({ judge: judgeWith('python-2') });
  expect(sources).toContain('pass');
});
