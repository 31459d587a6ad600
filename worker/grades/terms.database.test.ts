/** The grade worker at full size: a large class, whole terms, and its own process. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import Papa from 'papaparse';
import { expect, onTestFinished, test, vi } from 'vitest';
import { gradesOf } from '#content/course/grade.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { dayMs, hourMs } from '#contract/time-units.ts';
import { issuerOf } from '#domain/platform/identity.ts';
import { shownIn } from '#domain/platform/testing/gradebook.ts';
import type { User } from '#domain/platform/testing/launch-claims.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { randomOf } from '#grader/sim/random.ts';
import { database } from '#server/database.ts';
import {
  addLinks,
  firstClick,
  linkedCourse,
  registeredPlatform,
  withLaunches,
} from '#server/entrances/lti/testing/journey.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { selectGradebookFile } from '#server/summaries/gradebook/files.ts';
import { openTerm, takeTurn, termDay } from '#server/summaries/gradebook/testing/random-term.ts';
import { sendZerosByForm } from '#server/summaries/sent-grades/actions.ts';
import { examMinute } from '#server/testing/exam.ts';
import { listedClass } from './testing/listed-class.ts';
import { dialects, kata, overdue, postsTo, someClass, timeFor } from './testing/some-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
vi.mock('#content/course/grade.ts', { spy: true });

withLaunches();

test('with 600 learners and no change, a round posts no score and computes no grade @slow', async () => {
  const { id, cohort: cohortId, platform, round, adjust } = await someClass(overdue);
  await round();
  const users = Array.from({ length: 599 }, () => platform.addUser('Learner'));
  const accounts = await database().account.createManyAndReturn({
    data: users.map(({ sub, email }) => ({ name: sub, email })),
  });
  const linked = { issuer: issuerOf(platform.id), linkedAt: examMinute(0), signedOnAt: examMinute(0) };
  await database().membership.createMany({
    data: accounts.map((one) => ({ cohortId, accountId: one.id, role: 'learner', sharesSince: examMinute(0) })),
  });
  await database().identity.createMany({
    data: accounts.map(({ id: accountId, name: subject }) => ({ ...linked, subject, accountId })),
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

const terms = Array.from({ length: byDepth(1, 12) }, (_, seed) => [dialects[seed % 3]!, seed] as const);

test.each(terms)(
  '%s ends a term of lost answers with the grades of our file (seed %i) @slow',
  async (dialect, seed) => {
    const platform = await registeredPlatform(dialect);
    // As in a cohort that an earlier version linked, learners rejoin by its code, and no class list comes.
    platform.grantsClassList = false;
    const { at, round } = timeFor(platform, new Date(`${termDay}T10:00Z`));
    const { learners, cohorts } = await at(() => openTerm(kata, true));
    const cohort = cohorts[(seed + 1) % 2]!;
    await database().cohort.update({ where: { id: cohort.id }, data: { keepsWaysIn: true } });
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
      // The term is too short to wait for a course that has backed off.
      await database().platformCourse.updateMany({ data: { retryAt: null } });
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

const listedTerms = Array.from({ length: byDepth(1, 12) }, (_, seed) => [dialects[seed % 3]!, seed] as const);

test.each(listedTerms)(
  '%s ends a term of joiners and leavers with our grades (seed %i) @slow',
  async (dialect, seed) => {
    const given = await listedClass({ due: '2026-03-03T10:00' }, dialect);
    const { platform, course, teacher, cohort, instructor, at, round, enrolled } = given;
    const undated = `${kata}--2`;
    await database().assignment.create({ data: { cohortId: cohort, kata, number: 2, title: 'Undated', points: 10 } });
    await at(() => addLinks(platform, teacher, course, [undated]));
    await given.giveDates('Late', { due: '2026-03-06T10:00' });
    const random = randomOf(seed);
    const users: User[] = [];
    const accounts = new Map<User, Actor>();
    const join = () => users.push(enrolled(`Learner ${users.length}`, { sections: [random.pick(['Early', 'Late'])] }));
    const present = () => users.filter((user) => course.members.has(user));
    for (let count = 0; count < 6; count++) join();
    // The first never clicks, and never leaves.
    const somebody = () => random.pick(present().slice(1));
    const acts = {
      join,
      leave: () => present().length > 4 && platform.unenrol(course, somebody()),
      comeBack() {
        const [user] = course.former;
        if (user && course.former.delete(user)) course.members.add(user);
      },
      async earn() {
        const user = somebody();
        if (!accounts.has(user)) accounts.set(user, await given.arrive(user));
        const typed = { assignment: random.pick([kata, undated]), points: random.pick(['0', '7.5', '10']) };
        await at(() => adjustAs(instructor, cohort, [accounts.get(user)!], typed));
      },
      importFile: () => given.importFile(present().map((user) => ({ ...user, section: user.sections![0] }))),
    };
    const { meddle } = platform;
    const weathers: (typeof meddle)[] = [
      meddle,
      meddle,
      async (_path, answer) => answer().then((one) => (random.chance(0.2) ? null : one)),
    ];
    for (let turn = 0; turn < 40; turn++) {
      platform.meddle = meddle;
      await acts[random.pick(['join', 'leave', 'leave', 'comeBack', 'earn', 'earn', 'earn', 'importFile'] as const)]();
      platform.meddle = random.pick(weathers);
      await round(4 * hourMs);
    }
    platform.meddle = meddle;
    acts.leave();
    await given.send(sendZerosByForm);
    await round(hourMs);

    const { learners } = await at(() => readGrades(asCohort(cohort)));
    const gradesFor = (user: User) => learners.get(accounts.get(user)?.id ?? '')?.grades ?? [];
    const ours = (user: User) =>
      [kata, undated].map((id) => gradesFor(user).find(({ assignment }) => assignment === id)?.points ?? 0);
    const theirs = ({ sub }: User) => course.links.map(({ column }) => shownIn(column!, sub));
    expect(present().map(theirs)).toEqual(present().map(ours));
    const roster = (await given.people()).filter(({ invitation }) => invitation !== null);
    const listed = roster.filter((person) => person.listed).map(({ email }) => email);
    expect(new Set(listed)).toEqual(new Set(present().map(({ email }) => email)));
    expect(roster.flatMap(({ account }) => account ?? [])).toHaveLength(accounts.size);
    expect([users.length > 6, course.former.size > 0, accounts.size > 1]).toEqual([true, true, true]);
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
