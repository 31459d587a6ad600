// @slow
import { expect, test, vi } from 'vitest';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { click, withLaunches } from '#server/entrances/lti/testing/journey.ts';
import { listPlatforms } from '#server/people/platform/platforms.ts';
import { asViewer } from '#server/readers.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { checkGradebook } from '#server/summaries/gradebook/actions.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { dialects, kata, overdue, postsTo, someClass } from './testing/some-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withLaunches();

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
  expect(await ownLists['platformCourses']!(asViewer(learner))).toMatchObject([
    { scores: [{ column: { title: 'Week 2' }, points: 100 }] },
  ]);
});

test('a 0 waits for the end of the due minute, and an extension takes it back', async () => {
  const { cohort, shownAfter } = await someClass({ due: '2026-03-01T10:01' });
  expect([await shownAfter(), await shownAfter(minuteMs), await shownAfter(40_000)]).toEqual([null, null, 0]);
  await database().assignment.updateMany({ where: { cohortId: cohort }, data: { due: '2026-03-09T10:00' } });
  expect(await shownAfter()).toBeNull();
});

test('undated work gets its 0 at archiving, even after an outage, and the course rests after 30 days', async () => {
  const { cohort, instructor, platform, at, shownAfter, round } = await someClass();
  expect(await shownAfter(90 * dayMs)).toBeNull();
  await at(() => archiveCohort(instructor, cohort, true));
  const { meddle } = platform;
  platform.meddle = async () => null;
  await round(29 * dayMs);
  platform.meddle = meddle;
  expect(await shownAfter(minuteMs)).toBe(0);
  await round(2 * dayMs);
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

test('somebody whom the roster lacks gets their 0', async () => {
  const { cohort, learner, shownAfter } = await someClass(overdue);
  const row = { cohortId: cohort, email: learner.email, name: 'Listed', code: cohort, invitedAt: examMinute(0) };
  await database().invitation.create({ data: row });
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
  const { cell, column, shownAfter, adjust, page, round } = await someClass();
  await adjust(1);
  await round();
  const causes = [
    [cell(), 'locked', true, 'locked'],
    [column, 'closed', 'unpublished', 'unpublished'],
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
  const { id, cohort, shownAfter, resend } = await someClass(overdue);
  await database().platformCourse.update({ where: { id }, data: { dueAt: null } });
  expect(await shownAfter(dayMs)).toBeNull();
  await resend();
  expect(await shownAfter()).toBe(0);
  const where = { cohortId: cohort, kind: { startsWith: 'grades-' } };
  expect(await database().change.findMany({ where })).toMatchObject([{ kind: 'grades-resumed' }]);
});

test('a click corrects the assignment of a column whose link was chosen again', async () => {
  const { platform, clicked, at, adjust, round, shownAfter } = await someClass();
  await round();
  await database().platformColumn.updateMany({ data: { assignment: 'logical-clocks' } });
  await adjust(3);
  await at(() => click(platform, clicked));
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

test('a platform gets the reduced points for late work, and an exemption clears its cell', async () => {
  const { learner, instructor, cohort, at, shownAfter } = await someClass({
    ...overdue,
    timed: false,
    latePercent: 60,
  });
  expect(await shownAfter()).toBe(0);
  await judged(await pastAttempt(learner, { kata, ...untimed }), 0, pass, { createdAt: examMinute(0) });
  expect(await shownAfter()).toBe(12);
  await at(() => adjustAs(instructor, cohort, [learner], { points: null }));
  expect(await shownAfter()).toBeNull();
});
