/** From a new version to fair points, with the real judge. @slow */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseFolder, parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import type { Description } from '#contract/folder/description.ts';
import { addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { answerSharing } from '#server/cohorts/cohort/agreement.ts';
import { database } from '#server/database.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { failure, judged as stored, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { judged, ownCourse, right, sent } from './testing/own-course.ts';
import { ownFinal, regraderOf } from './testing/regraded-course.ts';

withServerDatabase();

const { rules, operations } = parseJudgedParts(zebraFolder()).description;
const suite = zebraFolder().get('suite.ts')!;

/** The counter with four stages. `always` adds rules, each with its function's body. */
function counter({ always = {}, described = {}, text = suite }: Edits = {}) {
  const listed = Object.keys(always).map((id) => [id, { title: `Rule ${id}`, explanation: 'It must hold.' }]);
  const checks = Object.entries(always).map(([id, body]) => `'${id}'({ requests }) { ${body} },`);
  return zebraFolder(
    { faults: ['reordering', 'loss', 'restarts'], rules: { ...Object.fromEntries(listed), ...rules }, ...described },
    { 'suite.ts': text.replace('always: {', `$& ${checks.join(' ')}`) },
  );
}

interface Edits {
  always?: Record<string, string>;
  described?: Partial<Description>;
  text?: string;
}

const within = (ms: number) =>
  `if (requests.some(({ at, reply }) => reply && reply.at - at > ${ms})) return 'Too slow.';`;
const overlooksLosses = suite.replace('reply.value < least', 'false');

const slow = (source: string) =>
  source.replace('this.environment.reply(request, total)', 'this.environment.setTimer(100, () => $&)');
const forgetful = right.replace('this.environment.disk.save(this.counts);', '');

test('a right solution gets its 60 points, although the version that mends the suite also adds a rule', async () => {
  const { kata, cohort, sit, regrade, apply, points, read } = await ownFinal(counter({ always: { fast: within(50) } }));
  const ada = await sit(slow(right));
  await addOwnVersion(database(), kata, counter({ always: { fast: within(500), added: '' } }));
  expect(await regrade()).toMatchObject({ kind: 'judged', moved: [{ from: 0, to: 60 }] });
  expect(await points(ada)).toEqual([0]);

  await apply('gains');
  expect(await points(ada)).toEqual([60]);
  expect((await read()).versions).toEqual([{ otherKata: null, version: 2, learners: 1 }]);
  const logged = await database().change.findMany({ where: { cohortId: cohort, kind: 'points-regraded' } });
  expect(logged).toMatchObject([{ aboutId: ada.id, detail: { from: 0, to: 60 } }]);
});

test('the same code gets 45 points in the hall and in a make-up, once the instructor applies the losses', async () => {
  const { kata, sit, regrade, apply, points, read } = await ownFinal(counter({ text: overlooksLosses }));
  const hall = await sit(forgetful);
  await addOwnVersion(database(), kata, counter());
  const makeUp = await sit(forgetful);
  expect(await points(hall, makeUp)).toEqual([60, 45]);
  expect((await read()).versions).toMatchObject([{ version: 1 }, { version: 2 }]);

  const loss = { moved: [{ from: 60, to: 45 }], causes: [{ title: rules['all-counted']!.title, learners: 1 }] };
  expect(await regrade()).toMatchObject(loss);
  await apply('gains');
  expect(await points(hall, makeUp)).toEqual([60, 45]);
  expect(await regrade()).toMatchObject(loss);
  await apply('both');
  expect(await points(hall, makeUp)).toEqual([45, 45]);
  expect((await read()).versions).toMatchObject([{ version: 2, learners: 2 }]);
  expect(await database().submission.findMany({ where: { accountId: hall.id } })).toMatchObject([
    { outcome: 'passed' },
  ]);
});

test('without a rule, the other rules still count, also for a make-up', async () => {
  const { sit, regrade, apply, points } = await ownFinal(counter({ always: { fast: within(50) } }));
  const hall = [await sit(slow(right)), await sit(slow(forgetful))];
  expect(await points(...hall)).toEqual([0, 0]);
  await regrade(['fast']);
  await apply('gains');
  const makeUps = [await sit(slow(right)), await sit(slow(forgetful))];
  expect(await points(...hall, ...makeUps)).toEqual([60, 45, 60, 45]);
});

test('a regrade covers practice, which counts once the homework has no clock', async () => {
  const { cohort, kata, learner } = await ownCourse(counter({ always: { fast: within(50) }, text: overlooksLosses }));
  await database().assignment.updateMany({ where: { kata }, data: { timed: true, partial: true, points: 20 } });
  async function practised(source: string) {
    const { actor, attempt } = await learner();
    await judged(await sent(await database().attempt.update({ where: { id: attempt.id }, data: untimed }), source));
    return actor;
  }
  const learners = [await practised(slow(right)), await practised(forgetful)];
  const { regrade, apply, points } = await regraderOf(cohort, kata);
  await addOwnVersion(database(), kata, counter());
  await regrade();
  await apply('both');
  expect(await points(...learners)).toEqual([0, 0]);
  await database().assignment.updateMany({ where: { kata }, data: { timed: false } });
  expect(await points(...learners)).toEqual([20, 15]);
});

test('an applied regrade catches up with a learner who shares their work only afterwards', async () => {
  const { cohort, kata, learner } = await ownCourse(counter({ always: { fast: within(50) } }));
  await database().assignment.updateMany({ where: { kata }, data: { points: 20 } });
  const { actor, attempt } = await learner();
  await judged(await sent(attempt, slow(right)));
  await database().membership.updateMany({
    where: { accountId: actor.id },
    data: { sharesSince: null, gradesStaySince: null },
  });
  const { regrade, apply, work, points } = await regraderOf(cohort, kata);
  await addOwnVersion(database(), kata, counter());
  await regrade();
  await apply('both');
  await answerSharing(actor, cohort, true);
  await work();
  expect(await points(actor)).toEqual([20]);
});

test('a regrade can leave out a budget', async () => {
  const budget = { scene: 'idle', cost: 'messages', per: 'cluster', max: 0, fromMs: 0 } as const;
  const described = {
    scenes: { idle: { title: 'Nothing happens', nodes: 3 } },
    rules: { ...rules, quiet: { title: 'Send nothing', explanation: 'Messages cost.', budget } },
  };
  const text = suite.replace('always: {', 'scenes: { idle() {} }, $&');
  const { sit, regrade } = await ownFinal(counter({ described, text }));
  await sit(right);
  expect(await regrade(['quiet'])).toMatchObject({ moved: [{ from: 0, to: 60 }] });
});

test('work that was still running, or came after the preview, is treated alike', async () => {
  const { kata, begin, regrade, apply, points } = await ownFinal(counter());
  const first = await begin();
  const second = await begin();
  await addOwnVersion(database(), kata, counter({ always: { fast: within(50) } }));
  await regrade();
  const beforeApplying = await first.handIn(slow(right));
  expect(await points(beforeApplying)).toEqual([60]);
  await apply('both');
  expect(await points(beforeApplying, await second.handIn(slow(right)))).toEqual([0, 0]);
});

test.each([
  [
    'has other operations',
    { described: { operations: { ...operations, reset: { arguments: {} } } } },
    'other-operations',
  ],
  ['has a suite that fails', { always: { broken: 'throw new Error();' } }, 'internal-error'],
])('a version that %s lowers nobody’s points', async (_, edits, why) => {
  const { kata, sit, regrade, apply, points } = await ownFinal(counter());
  const ada = await sit(right);
  await addOwnVersion(database(), kata, counter(edits));
  expect(await regrade()).toMatchObject({ moved: [], unjudged: { [why]: 1 } });
  await apply('both');
  expect(await points(ada)).toEqual([60]);
});

test('a sitting on another kata is judged by that kata’s newest version', async () => {
  const { cohort, sit, regrade, read } = await ownFinal(counter());
  const ada = await sit(forgetful);
  const other = (await ownCourse(counter())).kata;
  await database().ownKata.update({ where: { slug: other }, data: { cohortId: cohort, name: 'other' } });
  await addOwnVersion(database(), other, counter({ text: overlooksLosses }));
  await database().attempt.updateMany({ where: { accountId: ada.id }, data: { kata: other } });
  await database().submission.updateMany({ where: { accountId: ada.id }, data: { kata: other } });
  expect((await read()).versions).toEqual([{ otherKata: 'Zebra census', version: 1, learners: 1 }]);
  expect(await regrade()).toMatchObject({ moved: [{ from: 45, to: 60 }] });
});

test('after the judge has improved, a regrade needs no upload, and judges only what an older judge did', async () => {
  const register = readFolder(join(import.meta.dirname, '../../content/katas/quorum-register'));
  const { source } = parseFolder(register).mutants.find(({ name }) => name === 'lone-node-waits')!;
  const { kata, cohort, learner } = await ownCourse(register);
  await database().assignment.updateMany({ where: { kata }, data: { partial: true, points: 12 } });
  const older = await learner();
  const newer = await learner();
  const job = await sent(older.attempt, source);
  const strict = JSON.stringify(await judged(job), (key, value: unknown) => (key === 'earns' ? undefined : value));
  const verdict = { ...(JSON.parse(strict) as object), suite: 'older' };
  await database().submission.update({ where: { id: job.id }, data: { verdict } });
  await judged(await sent(newer.attempt, `${source}\n`));

  const sources: string[] = [];
  const on: typeof judge.on = (folder) => {
    const real = judge.on({ ...folder, schedules: 30 });
    return { ...real, grade: (request) => (sources.push(request.source), real.grade(request)) };
  };
  const { regrade, apply, points } = await regraderOf(cohort, kata, { judge: { ...judge, on } });
  expect(await points(older.actor, newer.actor)).toEqual([0, 10]);
  await regrade();
  await apply('gains');
  expect(await points(older.actor, newer.actor)).toEqual([10, 10]);
  expect(sources.filter(Boolean)).toEqual([source]);
});

test('an assignment on a kata of ours is regraded by today’s suite', async () => {
  const { cohortId, member } = await someTerm();
  const kata = 'quorum-register';
  await database().assignment.create({ data: { cohortId, kata, title: 'Register', points: 20 } });
  const { solutions, mutants } = parseFolder(readFolder(join(import.meta.dirname, '../../content/katas', kata)));
  const ada = await member('Ada');
  const ben = await member('Ben');
  const sourceOf = (programs: typeof solutions) => {
    const { language, source } = programs.find((one) => one.language.endsWith('script'))!;
    return { language, source: Buffer.from(source) };
  };
  await stored(await pastAttempt(ada, { kata }), 1, failure, sourceOf(solutions));
  await stored(
    await pastAttempt(ben, { kata }),
    1,
    pass,
    sourceOf(mutants.filter(({ name }) => name === 'lone-node-waits')),
  );

  const grade: typeof judge.grade = (request) => judge.grade({ ...request, schedules: 30 });
  const { regrade, apply, points } = await regraderOf(cohortId, kata, { judge: { ...judge, grade } });
  await regrade();
  await apply('both');
  expect(await points(ada, ben)).toEqual([20, 0]);
});
