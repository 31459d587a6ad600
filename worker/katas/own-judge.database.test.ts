/** The real judge takes work on own katas. @slow */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { afterRepairs, fiveBugs } from '#content/folder-files/testing/five-bugs.ts';
import { minuteMs } from '#contract/time-units.ts';
import { addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { rejudgeDue } from '#domain/work/judging/lost-jobs.ts';
import { judge, judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { prepareLanguage } from '#ops/commands/grade/prepare-language.ts';
import { restoreBackup } from '#prisma/backup/restore.ts';
import { writeBackup } from '#prisma/backup/write.ts';
import { createPrisma } from '#prisma/client.ts';
import { scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { after, expireAt, queue, save, submissionsOf, text } from '../testing/timed-attempts.ts';
import { ownJudgeFor } from './own-judge.ts';
import { briefly, judged, ownCourse, right, sent, withRule } from './testing/own-course.ts';

withServerDatabase();

const broken = withRule('throw new Error("The secret rule");');
const rejudge = async () =>
  rejudgeDue({ reader: unrestricted(database(), 'worker'), boss: await queue(), now: () => after(new Date(), 1000) });
const rowOf = ({ id }: { id: string }) => database().submission.findUniqueOrThrow({ where: { id } });

test('two workers use a new version at once, and an attempt keeps its contract', async () => {
  const second = judgeWith({ katas: [] });
  onTestFinished(() => second.close());
  const { kata, learner } = await ownCourse();
  const { attempt } = await learner();
  const onBoth = async (own = attempt) => [
    await judged(await sent(own)),
    await judged(await sent(own), briefly(second)),
  ];
  const twice = (verdict: object) => [verdict, verdict];
  expect(await onBoth()).toMatchObject(twice({ kind: 'passed', kata, version: 1 }));

  await addOwnVersion(database(), kata, withRule("return 'Never.';"));
  expect(await onBoth()).toMatchObject(twice({ kind: 'failed', version: 2 }));

  await addOwnVersion(database(), kata, zebraFolder({ nodes: { min: 2, max: 3 } }));
  expect(await onBoth()).toMatchObject(twice({ kind: 'failed', version: 2 }));
  expect(await onBoth((await learner()).attempt)).toMatchObject(twice({ kind: 'passed', version: 3 }));
});

test('a starter with five bugs earns no points untouched, and some after a repair', async () => {
  const { attempt, points } = await (await ownCourse(fiveBugs)).learner();
  await database().assignment.updateMany({ where: { kata: attempt.kata }, data: { partial: true } });
  await judged(await sent(attempt, afterRepairs(0)), judge);
  expect(await points()).toBe(0);
  await judged(await sent(attempt, afterRepairs(3)), judge);
  expect(await points()).toBe(5);
});

test('a version that adds steps reaches a running attempt, and moves no points', async () => {
  const { kata, learner } = await ownCourse();
  const { attempt, points } = await learner();
  await judged(await sent(attempt));
  const before = await points();
  const stages = ['calm; nodes: 1', 'calm', 'reordering', 'duplicates', 'loss', 'restarts'];
  const steps = stages.map((stage) => `## Go on\n<!-- stage: ${stage} -->\nWrite more.\n`).join('');
  const added = await addOwnVersion(database(), kata, zebraFolder({}, { 'steps.md': steps }));
  expect([added, await points()]).toEqual([{ kind: 'added', number: 2, changesContract: false }, before]);
  const idle = 'export class Node { add() {} read() {} receive() {} }';
  expect(await judged(await sent(attempt, idle))).toMatchObject({
    version: 2,
    steps: { perStage: [2, 1, 1, 1, 1], within: { stage: 'calm', held: 0 } },
  });
});

test('only staff learn how a suite failed, and a mended version judges that work', async () => {
  const { kata, learner } = await ownCourse(broken);
  const { attempt, points } = await learner();
  const job = await sent(attempt);
  const results = [await judged(job), await judged(await sent(attempt, right, { kind: 'run' }))];
  expect(results).toMatchObject([{ kind: 'internal-error', version: 1 }, { kind: 'internal-error' }]);
  expect(JSON.stringify(results)).not.toMatch(/secret|"line"/);
  const { failure } = await database().kataVersion.findFirstOrThrow({ where: { kata } });
  expect(failure).toEqual({ message: expect.stringContaining('The secret rule'), line: 12 });
  await database().submission.update({ where: { id: job.id }, data: { rejudgings: 7, rejudgeAt: null } });
  expect(await points()).toBe(0);

  await addOwnVersion(database(), kata, zebraFolder());
  await rejudge();
  expect(await rowOf(job)).toMatchObject({ state: 'queued' });
  expect(await judged(job)).toMatchObject({ kind: 'passed', version: 2 });
  expect(await points()).toBe(10);
});

test('staff also learn of a suite that fails after a rule has broken, and the learner keeps that verdict', async () => {
  const { kata, learner } = await ownCourse(
    withRule('if (requests.length < 2) throw new Error("The secret rule"); return "No.";'),
  );
  const verdict = await judged(await sent((await learner()).attempt));
  expect(verdict).toMatchObject({ kind: 'failed' });
  expect(JSON.stringify(verdict)).not.toContain('secret');
  const { failure } = await database().kataVersion.findFirstOrThrow({ where: { kata } });
  expect(failure).toEqual({ message: expect.stringContaining('The secret rule'), line: 12 });
});

test('a version that arrives during a submission’s last try judges it again', async () => {
  const { kata, learner } = await ownCourse(broken);
  const job = await sent((await learner()).attempt);
  await database().submission.update({ where: { id: job.id }, data: { rejudgings: 7 } });
  const on: typeof judge.on = (own) => ({
    ...judge.on(own),
    grade: (request) => addOwnVersion(database(), kata, zebraFolder()).then(() => judge.on(own).grade(request)),
  });
  expect(await judged(job, { ...judge, on })).toMatchObject({ kind: 'internal-error', version: 1 });
  await rejudge();
  expect(await rowOf(job)).toMatchObject({ state: 'queued', rejudgings: 1 });
});

test('a mended version falls back from a deadline’s broken draft', async () => {
  const suite = zebraFolder().get('suite.ts')!.replace('random.chance(', 'random.nothing(');
  const { kata, learner } = await ownCourse(zebraFolder({}, { 'suite.ts': suite }));
  const { actor, attempt, points } = await learner(-10);
  const halfAName = right.replace('read(request: number): void {', '$& hel;');
  for (const [index, source] of [right, halfAName].entries())
    await save(actor, attempt.id, after(attempt.startedAt, (index + 1) * 2 * minuteMs), source);
  await expireAt(after(attempt.deadlineAt!, minuteMs), attempt.id);
  const judgeLast = async () => judged({ kind: 'submission', id: (await submissionsOf(attempt.id)).at(-1)!.id });
  expect(await judgeLast()).toMatchObject({ kind: 'internal-error' });

  await addOwnVersion(database(), kata, zebraFolder());
  await rejudge();
  expect([await judgeLast(), await judgeLast()]).toMatchObject([{ kind: 'crashed' }, { kind: 'passed' }]);
  expect((await submissionsOf(attempt.id)).map(text)).toEqual([halfAName, right]);
  expect(await points()).toBe(10);
});

const broadcast = readFolder(join(import.meta.dirname, '../../content/katas/causal-broadcast'));

for (const [language, file, name] of [
  ['python', 'named-causes.py', 'Python'],
  ['go', 'ordered-links.go', 'Go @go'],
] as const)
  test(`two katas with one name keep their own contracts in ${name}`, async () => {
    await prepareLanguage(language, () => undefined);
    const verdictOn = async (files: typeof broadcast) => {
      const { attempt } = await (await ownCourse(files)).learner();
      return judged(await sent(attempt, broadcast.get(`solutions/${file}`), { language }));
    };
    expect(await verdictOn(zebraFolder({ slug: 'causal-broadcast' }))).toMatchObject({
      kind: expect.stringMatching(/rejected|crashed/),
    });
    expect(await verdictOn(broadcast)).toMatchObject({ kind: 'passed', version: 1 });
  });

test('an editor’s inspection gets the contract of its attempt @go @full', async () => {
  await prepareLanguage('go', () => undefined);
  const { kata, learner } = await ownCourse(broadcast);
  const { accountId } = (await learner()).attempt;
  const described = JSON.parse(broadcast.get('kata.json')!) as { operations: object };
  const changed = { ...described, operations: { ...described.operations, flush: {} } };
  await addOwnVersion(database(), kata, new Map([...broadcast, ['kata.json', JSON.stringify(changed)]]));
  const asked = { id: randomUUID(), kata, language: 'go' } as const;
  await database().inspection.create({ data: { ...asked, accountId, fromMemory: false, busyUntil: new Date() } });
  const { inspect } = await ownJudgeFor({ ...asked, kind: 'inspection' }, { database: database(), judge });
  expect(await inspect({ ...asked, source: broadcast.get('solutions/ordered-links.go')! })).toMatchObject({
    problems: [],
  });
});

test('a backup with an own kata restores elsewhere, and judges it', async () => {
  const job = await sent((await (await ownCourse()).learner()).attempt);
  const file = join(scratchFolder(), 'backup');
  const elsewhere = await scratchDatabase('empty');
  await writeBackup({ databaseUrl: process.env['DATABASE_URL']!, file, authSecret: null, now: new Date(0) });
  await restoreBackup(elsewhere, file);
  const restored = createPrisma(elsewhere);
  const verdict = await judged(job, briefly(), restored).finally(() => restored.$disconnect());
  expect(verdict).toMatchObject({ kind: 'passed', version: 1 });
});
