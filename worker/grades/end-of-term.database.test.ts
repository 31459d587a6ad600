// @slow
/** Submissions in Canvas, the last zeros, refusals that end the retries, and the next term. */
import { describe, expect, test, vi } from 'vitest';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { makeCohortByLaunch } from '#server/entrances/lti/actions.ts';
import { post, withLaunches } from '#server/entrances/lti/testing/journey.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { previewArchiving } from '#server/summaries/gradebook/caveats.ts';
import { resendGradesByForm, sendZerosByForm, withdrawZerosByForm } from '#server/summaries/sent-grades/actions.ts';
import { examMinute } from '#server/testing/exam.ts';
import { judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { listedClass } from './testing/listed-class.ts';
import { dialects, kata, overdue, postsTo, someClass } from './testing/some-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withLaunches();

describe('submissions in Canvas', () => {
  test('a first score for work counts as one, at the time of the work, and neither a 0 nor a correction does', async () => {
    const { learner, cell, shownAfter, adjust } = await someClass({ ...overdue, timed: false }, 'canvas');
    expect([await shownAfter(), cell().attempts]).toEqual([0, 0]);
    await judged(await pastAttempt(learner, { kata, ...untimed }), 0, pass, { createdAt: examMinute(0) });
    expect(await shownAfter(hourMs)).toBe(20);
    expect(cell()).toMatchObject({ attempts: 1, submittedAt: examMinute(0).toISOString() });
    await adjust(15);
    expect([await shownAfter(), cell().attempts]).toEqual([15, 1]);
  });

  test('a score arrives although a lost answer has used up the only attempt', async () => {
    const { platform, shownAfter, adjust, round, page } = await someClass({}, 'canvas');
    const { meddle } = platform;
    platform.meddle = (path, answer) => (path.endsWith('/scores') ? answer().then(() => null) : answer());
    await adjust(5);
    await round();
    platform.meddle = meddle;
    await adjust(6);
    expect(await shownAfter()).toBe(6);
    expect(await page()).toContain('Grades: 1 sent.');
  });
});

describe('the last zeros', () => {
  test.each(dialects)('an instructor sends them to %s before archiving, and can take them back', async (dialect) => {
    const { cohort, instructor, at, enrolled, arrive, round, shown, send } = await listedClass({}, dialect);
    const users = [enrolled('Ada'), enrolled('Bo')];
    await arrive(users[0]!);
    const preview = () => at(() => previewArchiving(instructor, cohort, true));
    for (const [action, points, unsent] of [
      [sendZerosByForm, 0, []],
      [withdrawZerosByForm, null, ['Campus']],
    ] as const) {
      await send(action);
      await round();
      expect(users.map(shown)).toEqual([points, points]);
      expect(await preview()).toMatchObject({ unsent });
    }
    await at(() => archiveCohort(instructor, cohort, true));
    await round();
    expect(users.map(shown)).toEqual([0, 0]);
  });

  test('the cohort’s page asks for them in the two weeks before Canvas closes the course', async () => {
    const { course, teacher, clickAfresh, round, page, send } = await listedClass({}, 'canvas');
    course.endsAt = new Date('2026-03-20T00:00Z');
    await clickAfresh(teacher);
    expect(await page('cohort')).not.toContain('Send the zeros');
    await round(6 * dayMs);
    expect(await page('cohort')).toMatch(/Campus closes the course on.*Send the zeros/);
    await send(sendZerosByForm);
    expect(await page('cohort')).not.toContain('Send the zeros');
  });
});

describe('retries', () => {
  test('a concluded course ends them, until the instructor reopens it and resumes', async () => {
    const { platform, course, cohort, instructor, at, enrolled, round, shown, page, send } = await listedClass(
      {},
      'canvas',
    );
    const ada = enrolled('Ada');
    await round();
    course.endsAt = examMinute(0);
    await at(() => archiveCohort(instructor, cohort, true));
    await round();
    expect(await page('grades')).toMatch(/1 refused.*has ended on the platform/);
    platform.asked.length = 0;
    await round(20 * minuteMs);
    expect(platform.asked).toEqual([]);
    delete course.endsAt;
    await send(resendGradesByForm);
    await round();
    expect(shown(ada)).toBe(0);
  });

  test.each(['moodle', 'canvas'] as const)(
    '%s refuses a former student for good, until they click',
    async (dialect) => {
      const given = await listedClass({}, dialect, { grantsClassList: false });
      const { platform, course, cohort, instructor, at, enrolled, arrive, clickAfresh, round, shown, page } = given;
      const ada = enrolled('Ada');
      const account = await arrive(ada);
      platform.unenrol(course, ada);
      await at(() => adjustAs(instructor, cohort, [account], { points: '7' }));
      for (const ms of [20_000, minuteMs, dayMs]) await round(ms);
      expect(postsTo(platform)).toBe(1);
      expect(await page('grades')).toMatch(/Refused for good[^{]*student/);
      await clickAfresh(ada);
      await round();
      expect(shown(ada)).toBe(7);
    },
  );

  test('an outage is asked about less and less often, but a new score goes out at once', async () => {
    const { platform, shownAfter, adjust, round } = await someClass();
    await round();
    const { meddle } = platform;
    platform.meddle = async (path, answer) => (path.endsWith('/scores') ? null : answer());
    await adjust(1);
    for (let rounds = 0; rounds < 60; rounds++) await round(20_000);
    expect(postsTo(platform)).toBe(7);
    platform.meddle = meddle;
    await adjust(2);
    expect(await shownAfter()).toBe(2);
  });

  test('they end 30 days after archiving, even for a score that waits', async () => {
    const { platform, cohort, instructor, at, round, shownAfter, resend } = await someClass();
    await round();
    await at(() => archiveCohort(instructor, cohort, true));
    const { meddle } = platform;
    platform.meddle = async (path, answer) => (path === '/token' ? answer() : null);
    await round(31 * dayMs);
    platform.meddle = meddle;
    expect(await shownAfter(dayMs)).toBeNull();
    await resend();
    expect(await shownAfter()).toBe(0);
  });
});

test('an instructor’s click on a reset course starts a new term, in which the old links work', async () => {
  const given = await listedClass();
  const { platform, course, teacher, cohort, instructor, at, enrolled, arrive, clickAfresh, round, shown } = given;
  // Moodle lists a non-editing teacher as a learner in every term.
  await clickAfresh(enrolled('Tutor', { role: 'Assistant' }));
  const ada = await arrive(enrolled('Ada'));
  await at(() => adjustAs(instructor, cohort, [ada], { points: '9' }));
  await at(() => archiveCohort(instructor, cohort, true));
  platform.reset(course);
  const dee = enrolled('Dee');
  expect(await clickAfresh(dee)).toContain('If a new term has begun');
  expect(await clickAfresh(teacher)).toBe('link-course');
  const [, , next] = (await at(() => post(makeCohortByLaunch, { name: 'Next term', source: cohort }))).split('/');
  await round();
  expect(await database().invitation.findMany({ where: { cohortId: next } })).toMatchObject([{ name: 'Dee' }]);
  const account = await arrive(dee);
  await at(() => adjustAs(instructor, next!, [account], { points: '4' }));
  await round();
  expect(shown(dee)).toBe(4);
  expect(await given.page('cohort')).toMatch(/Archived.*Ada.*9/);
});
