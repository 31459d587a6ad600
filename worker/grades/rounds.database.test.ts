import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import Papa from 'papaparse';
import { expect, onTestFinished, test, vi } from 'vitest';
import SentGradesPage from '#app/(teach)/cohorts/[id]/platform/page.tsx';
import { gradesOf } from '#content/course/grade.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { type Dialect, shownIn } from '#domain/platform/testing/gradebook.ts';
import { randomOf } from '#grader/sim/random.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { enrol } from '#server/cohorts/cohort/members.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { firstClick, linkedCourse, post, registeredPlatform } from '#server/entrances/lti/testing/journey.ts';
import { signInAs, storedCourse, type TestPlatform, withLaunches } from '#server/entrances/lti/testing/journey.ts';
import { listPlatforms } from '#server/people/platform/platforms.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { checkGradebook } from '#server/summaries/gradebook/actions.ts';
import { selectGradebookFile } from '#server/summaries/gradebook/select-gradebook.ts';
import { openTerm, takeTurn, termDay } from '#server/summaries/gradebook/testing/random-term.ts';
import { ownLists } from '#server/summaries/own-data/lists.ts';
import { resendGradesByForm } from '#server/summaries/sent-grades/actions.ts';
import { someActor } from '#server/testing/database.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { runDueRounds } from './rounds.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
vi.mock('#content/course/grade.ts', { spy: true });

withLaunches();

const kata = 'raft-election';
const dialects = ['moodle', 'canvas', 'brightspace'] as const;
const postsTo = ({ asked }: TestPlatform) => asked.filter((path) => path.endsWith('/scores')).length;

/** One clock for the site and the platform. `round` lets time pass, by default as much as between two rounds. */
function timeFor(platform: TestPlatform, start: Date) {
  let nowMs = start.getTime();
  platform.clock = () => nowMs;
  const at = <Result>(work: () => Result) => withClock(new Date(nowMs), work);
  async function round(afterMs = 20_000) {
    nowMs += afterMs;
    await at(() => runDueRounds(database(), (line) => expect(line).toContain('step failed')));
  }
  return { at, round };
}

/** It is 10:00, and one learner has come to Raft, for 20 points. */
async function someClass(terms: object = {}, dialect?: Dialect) {
  const platform = await registeredPlatform(dialect);
  const taught = await someCohort();
  const learner = await someActor();
  const { cohort, instructor } = taught;
  const { at, round } = timeFor(platform, examMinute(0));
  await database().assignment.create({ data: { cohortId: cohort, kata, title: 'Week 2', points: 20, ...terms } });
  const { id, course, link } = await at(() => storedCourse(platform, taught));
  const user = platform.addUser('Learner');
  await at(() => enrol(cohort, learner));
  await database().platformLearner.create({ data: { courseId: id, accountId: learner.id, subject: user.sub } });
  const column = link.column!;
  return {
    ...taught,
    id,
    platform,
    learner,
    column,
    at,
    round,
    clicked: { user, course, link },
    cell: () => column.cells.get(user.sub)!,
    shownAfter: (ms?: number) => round(ms).then(() => shownIn(column, user.sub)),
    adjust: (points: number) => at(() => adjustAs(instructor, cohort, [learner], { points: String(points) })),
    undo: () => database().adjustment.deleteMany(),
    page: async () => (await at(() => readPage(SentGradesPage, instructor, { params: { id: cohort } }))).text,
    resend: () => signInAs(instructor).then(() => at(() => post(resendGradesByForm, { course: id }))),
  };
}

const overdue = { due: '2026-03-01T09:00' };

test.each(dialects)('%s gets a regrade, a correction and its undoing, each in one round', async (dialect) => {
  const { learner, cohort, platform, shownAfter, adjust, undo, page } = await someClass({ points: 150 }, dialect);
  const id = await judged(await pastAttempt(learner, { kata }), 5, failure);
  expect(await shownAfter()).toBeNull();
  await adjust(0);
  expect(await shownAfter()).toBe(0);
  await undo();
  expect(await shownAfter()).toBeNull();
  const regrade = { create: { suite: 'newer', at: examMinute(1), outcome: 'passed' } };
  await database().submission.update({ where: { id }, data: { verdict: { ...pass, kata }, regrade } });
  expect(await shownAfter()).toBe(100);
  await adjust(100);
  expect(await shownAfter(2 * hourMs)).toBe(66.67);
  expect(postsTo(platform)).toBe(4);
  expect(await page()).toContain('Grades: 1 sent.');
  expect(await checkGradebook({ cohort })).toMatchObject({ sendsGrades: true });
  expect(await ownLists['platformCourses']!(learner.id)).toMatchObject([
    { scores: [{ column: { title: 'Week 2' }, points: 100 }] },
  ]);
});

test('a 0 waits for the end of the due minute, and an extension takes it back', async () => {
  const { cohort, shownAfter } = await someClass({ due: '2026-03-01T10:01' });
  expect([await shownAfter(), await shownAfter(minuteMs), await shownAfter(40_000)]).toEqual([null, null, 0]);
  await database().assignment.updateMany({ where: { cohortId: cohort }, data: { due: '2026-03-09T10:00' } });
  expect(await shownAfter()).toBeNull();
});

test('undated work gets its 0 at archiving, even after a long outage, and the course then rests', async () => {
  const { cohort, instructor, platform, at, shownAfter, round } = await someClass();
  expect(await shownAfter(90 * dayMs)).toBeNull();
  await at(() => archiveCohort(instructor, cohort, true));
  const { meddle } = platform;
  platform.meddle = async () => null;
  await round(40 * dayMs);
  platform.meddle = meddle;
  expect(await shownAfter(minuteMs)).toBe(0);
  platform.asked.length = 0;
  await round(10 * minuteMs);
  expect(platform.asked).toEqual([]);
});

test('an exam’s 0 waits for the close, and a resit replaces a failure', async () => {
  const { cohort, learner, shownAfter } = await someClass({
    examMinutes: 30,
    opens: '2026-03-01T10:00',
    due: '2026-03-01T11:00',
  });
  expect([await shownAfter(59 * minuteMs), await shownAfter(minuteMs)]).toEqual([null, 0]);
  const sit = (sitting: number) =>
    storeSitting(learner, cohort, { kata, sitting, endedAt: examMinute(30), end: 'expired' });
  await judged(await sit(1), 5, failure);
  const window = { assignment: kata, sitting: 2, opens: '2026-03-01T11:00', closes: '2026-03-01T13:00' };
  await database().otherWindow.create({ data: { cohortId: cohort, accountId: learner.id, ...window } });
  expect(await shownAfter()).toBeNull();
  await judged(await sit(2), 5, pass);
  expect(await shownAfter()).toBe(20);
});

test('somebody off the roster gets their points, but no 0 for missing work', async () => {
  const { cohort, learner, shownAfter, adjust, undo, page } = await someClass(overdue);
  const row = { cohortId: cohort, email: learner.email, name: 'Listed', code: cohort, invitedAt: examMinute(0) };
  const { id } = await database().invitation.create({ data: row });
  expect(await shownAfter()).toBeNull();
  expect(await page()).toMatch(/match them to the roster.*Somebody/);
  await adjust(5);
  expect(await shownAfter()).toBe(5);
  await adjust(0);
  expect(await shownAfter()).toBe(0);
  await undo();
  expect(await shownAfter()).toBeNull();
  await database().invitation.update({ where: { id }, data: { accountId: learner.id } });
  expect(await shownAfter()).toBe(0);
});

test.each(['sends again', 'empties the cell'])('a first 0 replaces no grade until the instructor %s', async (how) => {
  const { column, clicked, shownAfter, page, resend, round } = await someClass(overdue);
  column.cells.set(clicked.user.sub, { raw: 18, writtenMs: 0, attempts: 0 });
  expect(await shownAfter()).toBe(18);
  expect(await page()).toContain('0 of 20 Overridden with 18 of 20.');
  if (how === 'sends again') await resend();
  else column.cells.clear();
  await round(5 * minuteMs);
  expect(await shownAfter()).toBe(0);
});

test('a 0 that waits through an outage stays unsent once its assignment is removed', async () => {
  const { cohort, platform, shownAfter, round } = await someClass(overdue);
  const { meddle } = platform;
  platform.meddle = async (path, answer) => (path.endsWith('/scores') ? null : answer());
  await round();
  platform.meddle = meddle;
  await database().assignment.updateMany({ where: { cohortId: cohort }, data: { isSet: false } });
  expect([await shownAfter(), postsTo(platform)]).toEqual([null, 1]);
});

test('the platform keeps a grade that the cohort may no longer see', async () => {
  const { cohort, learner, shownAfter, adjust } = await someClass();
  await adjust(9);
  expect(await shownAfter()).toBe(9);
  const exam = { kata: 'payments-on-redis', examMinutes: 30, opens: '2026-03-01T10:00', due: '2026-03-01T11:00' };
  await database().assignment.create({ data: { cohortId: cohort, ...exam } });
  await storeSitting(learner, cohort);
  await database().membership.updateMany({
    where: { accountId: learner.id },
    data: { gradesStaySince: null, leftAt: examMinute(0) },
  });
  expect(await shownAfter()).toBe(9);
});

test.each(dialects)('the instructor sees an override in %s, and no round fights it', async (dialect) => {
  const { cell, shownAfter, adjust, page, round, platform } = await someClass({}, dialect);
  await adjust(10);
  await round();
  for (const [override, words] of [
    [17, 'with 17 of 20'],
    [null, 'with no grade'],
    [undefined, '1 sent'],
  ] as const) {
    cell().override = override;
    await round(5 * minuteMs);
    expect(await page()).toContain(words);
  }
  expect(postsTo(platform)).toBe(1);
  cell().override = 17;
  await adjust(12);
  expect(await shownAfter()).toBe(dialect === 'canvas' ? 12 : 17);
  expect(await page()).toContain(dialect === 'canvas' ? '1 sent' : '1 overridden');
});

test('the instructor sees each refusal, and the score goes out once its cause is gone', async () => {
  const { cell, column, clicked, shownAfter, adjust, page, round } = await someClass();
  await adjust(1);
  await round();
  const causes = [
    [cell(), 'locked', true, 'locked'],
    [column, 'closed', 'unpublished', 'unpublished'],
    [clicked.user, 'role', 'Instructor', 'no longer be a student'],
  ] as const;
  for (const [index, [owner, field, value, words]] of causes.entries()) {
    const usual = Reflect.get(owner, field);
    Reflect.set(owner, field, value);
    await adjust(index + 2);
    await round();
    expect(await page()).toMatch(new RegExp(`1 refused.*HTTP \\d+.*${words}`));
    Reflect.set(owner, field, usual);
    expect(await shownAfter()).toBe(index + 2);
  }
  column.closed = 'deleted';
  await round(5 * minuteMs);
  expect(await page()).toMatch(/without a column.*Week 2/);
});

test('a score waits through each kind of outage, and never passes for refused', async () => {
  const { platform, shownAfter, adjust, page, round } = await someClass();
  const { meddle } = platform;
  await round();
  const outages = [
    [200, '<p>Maintenance</p>'],
    [500, '<p>No database</p>'],
    [404, '<p>Error</p>'],
    [403, 'Rate Limit Exceeded'],
    [503, ''],
  ] as const;
  for (const [index, [status, body]] of outages.entries()) {
    platform.meddle = async (path, answer) => (path === '/token' ? answer() : new Response(body, { status }));
    await adjust(index + 1);
    await round();
    expect(await page()).toMatch(/1 waiting.*step failed/);
    platform.meddle = meddle;
    expect(await shownAfter()).toBe(index + 1);
  }
  platform.tokens.clear();
  await adjust(9);
  expect(await shownAfter()).toBe(9);
});

test('the worker waits as long as a rate limit asks', async () => {
  const { platform, shownAfter, adjust, round } = await someClass({}, 'brightspace');
  const { meddle } = platform;
  const limited = new Response(null, { status: 429, headers: { 'retry-after': '60' } });
  platform.meddle = async (path, answer) => (path.endsWith('/scores') ? limited : answer());
  await adjust(4);
  await round();
  platform.meddle = meddle;
  expect([await shownAfter(59_000), await shownAfter(1000)]).toEqual([null, 4]);
});

test.each([-30, 30])('two quick changes reach a platform whose clock is %i seconds off', async (seconds) => {
  const { platform, shownAfter, adjust, round } = await someClass();
  const { clock } = platform;
  platform.clock = () => clock() + seconds * 1000;
  await adjust(1);
  expect(await shownAfter()).toBe(1);
  await adjust(2);
  await round();
  expect(await shownAfter()).toBe(2);
});

test('the operator learns that Moodle cannot fetch our keys, and no token goes to a foreign address', async () => {
  const { id, platform, round } = await someClass();
  const { meddle } = platform;
  platform.meddle = async () => new Response('<html>fix_jwks_alg()</html>', { status: 404 });
  await round();
  expect(await listPlatforms()).toMatchObject([
    { state: 'failing', problem: expect.stringContaining('can’t fetch this site’s keys') },
  ]);
  platform.meddle = meddle;
  await round(minuteMs);
  expect(await listPlatforms()).toMatchObject([{ state: 'registered' }]);
  await database().platformCourse.update({ where: { id }, data: { columnsUrl: 'http://127.0.0.1:1/' } });
  await round(5 * minuteMs);
  expect((await listPlatforms())[0]!.problem).toContain('isn’t among the platform’s addresses');
});

test('a paused course sends nothing until its instructor says so', async () => {
  const { id, shownAfter, resend } = await someClass(overdue);
  await database().platformCourse.update({ where: { id }, data: { dueAt: null } });
  expect(await shownAfter(dayMs)).toBeNull();
  await resend();
  expect(await shownAfter()).toBe(0);
});

test('a click corrects the assignment of a column whose link was chosen again', async () => {
  const { platform, clicked, learner, at, adjust, round, shownAfter } = await someClass();
  await round();
  await database().platformColumn.updateMany({ data: { assignment: 'logical-clocks' } });
  await adjust(3);
  await at(() => firstClick(platform, clicked, learner));
  expect(await shownAfter()).toBe(3);
});

test('a silent platform holds up no other, and no second worker takes its course', async () => {
  const slow = await someClass(overdue);
  const quick = await someClass();
  const arrived = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  slow.platform.meddle = async (path, answer) => {
    if (!path.endsWith('/scores')) return answer();
    arrived.resolve();
    return released.promise.then(answer);
  };
  await database().platformCourse.update({ where: { id: quick.id }, data: { dueAt: examMinute(1) } });
  const hanging = slow.shownAfter();
  await arrived.promise;
  await quick.adjust(7);
  expect(await quick.shownAfter(minuteMs)).toBe(7);
  released.resolve();
  expect([await hanging, postsTo(slow.platform)]).toEqual([0, 1]);
});

test('with 600 learners and no change, a round posts no score and computes no grade @slow', async () => {
  const { id, cohort: cohortId, platform, round, adjust } = await someClass(overdue);
  await round();
  const users = Array.from({ length: 599 }, () => platform.addUser('Learner'));
  const accounts = await database().account.createManyAndReturn({
    data: users.map(({ sub, email }) => ({ name: sub, email })),
  });
  await database().membership.createMany({
    data: accounts.map((one) => ({ cohortId, accountId: one.id, role: 'learner', sharesSince: examMinute(0) })),
  });
  await database().platformLearner.createMany({
    data: accounts.map((one) => ({ courseId: id, accountId: one.id, subject: one.name })),
  });
  async function workOf(afterMs?: number) {
    platform.asked.length = 0;
    vi.mocked(gradesOf).mockClear();
    await round(afterMs);
    return { posts: postsTo(platform), grades: vi.mocked(gradesOf).mock.calls.length };
  }
  expect(await workOf()).toEqual({ posts: 599, grades: 600 });
  expect([await workOf(), platform.asked]).toEqual([{ posts: 0, grades: 0 }, []]);
  expect(await workOf(dayMs)).toEqual({ posts: 0, grades: 0 });
  await adjust(3);
  expect(await workOf()).toMatchObject({ posts: 1 });
});

const terms = Array.from({ length: byDepth(2, 12) }, (_, seed) => [dialects[seed % 3]!, seed] as const);

test.each(terms)(
  '%s ends a term of lost answers with the grades of our file (seed %i) @slow',
  async (dialect, seed) => {
    const platform = await registeredPlatform(dialect);
    const { at, round } = timeFor(platform, new Date(`${termDay}T10:00Z`));
    const { learners, cohorts } = await at(() => openTerm(kata, true));
    const cohort = cohorts[(seed + 1) % 2]!;
    const { course, link } = await at(() =>
      linkedCourse(platform, { ...cohort, cohort: cohort.id }, [kata, `${kata}--2`]),
    );
    const users = learners.map(({ email }) => platform.addUser('Learner', { name: email }));
    for (const [index, user] of users.entries())
      await at(() => firstClick(platform, { user, course, link }, learners[index]));

    const random = randomOf(seed);
    const { meddle } = platform;
    const delayed: (() => Promise<unknown>)[] = [];
    let lost = 0;
    const weathers: (typeof meddle)[] = [
      meddle,
      async () => null,
      async (path, answer) => (path.endsWith('/scores') ? answer().then(() => (lost++, null)) : answer()),
      async (path, answer) => (path.endsWith('/scores') ? (delayed.push(answer), null) : answer()),
    ];
    for (let turn = 1; turn <= 36; turn++) {
      for (const learner of learners) await at(() => takeTurn({ random, kata, learner, cohort }));
      // Most acts move no points, so one grade also changes often, and often changes back.
      await at(() => adjustAs(cohort.instructor, cohort.id, learners.slice(1), { points: random.pick(['0', '7.5']) }));
      platform.meddle = random.pick(weathers);
      await round(15_000);
      if (turn % 12 > 0) continue;
      platform.meddle = meddle;
      await round(30_000);
      for (const arrive of delayed.splice(0)) await arrive();
      const file = await at(() => selectGradebookFile(cohort.instructor, cohort.id, 'gradebook-moodle.csv'));
      const { data } = Papa.parse<Record<string, string>>(
        await new Response((file as { body: ReadableStream }).body).text(),
        { header: true },
      );
      for (const { sub, name } of users)
        for (const { title, column } of course.links)
          expect(String(shownIn(column!, sub) ?? '-')).toBe(data.find((row) => row['Email address'] === name)![title]);
    }
    expect(lost).toBeGreaterThan(0);
    expect(await database().score.count({ where: { state: { not: 'sent' } } })).toBe(0);
  },
);

test('the worker’s process sends a grade through the operator’s proxy @slow', async () => {
  const { platform, column, clicked, adjust } = await someClass();
  await adjust(11);
  platform.clock = () => Date.now();
  const tunnels: string[] = [];
  const proxy = createServer().on('connect', ({ url }, socket) => {
    tunnels.push(`http://${url}`);
    socket.on('error', () => {}).write('HTTP/1.1 200 OK\r\n\r\n');
    socket.pipe(connect(Number(new URL(platform.origin).port), '127.0.0.1').on('error', () => {})).pipe(socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const HTTP_PROXY = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const env = {
    NODE_ENV: 'test',
    DATABASE_URL: process.env['DATABASE_URL'],
    NODE_USE_ENV_PROXY: '1',
    HTTP_PROXY,
  } as const;
  const worker = fork('worker/grades/main.ts', { env, execArgv: [], silent: true });
  onTestFinished(() => void (worker.kill(), proxy.close()));
  await expect.poll(() => shownIn(column, clicked.user.sub), { timeout: 60_000 }).toBe(11);
  expect(new Set(tunnels)).toEqual(new Set([platform.origin]));
  worker.disconnect();
  expect(await once(worker, 'exit')).toEqual([0, null]);
});
