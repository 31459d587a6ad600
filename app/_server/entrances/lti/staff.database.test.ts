// @slow
/** Whom a platform calls staff, and what Canvas's other people meet. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test, vi } from 'vitest';
import LaunchPage from '#app/(public)/lti/[code]/page.tsx';
import CohortPage from '#app/(teach)/cohorts/[id]/page.tsx';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { addOwnKata } from '#domain/kata/testing/own-kata.ts';
import { ims } from '#domain/platform/testing/demands.ts';
import type { Dialect } from '#domain/platform/testing/gradebook.ts';
import { lti } from '#domain/platform/testing/launch-claims.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { placeIn } from '#server/cohorts/cohort/roles.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { selectOptionalFolder } from '#server/cohorts/kata/select-folder.ts';
import { answerStaffByForm } from '#server/cohorts/linked/actions.ts';
import { answerStaff } from '#server/cohorts/linked/staff-requests.ts';
import { database } from '#server/database.ts';
import { jar } from '#server/testing/browser.ts';
import { examKata, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { addLinks, click, firstClick, goOn, latestLaunch, post, storedCourse } from './testing/journey.ts';
import { registeredPlatform, whoIsIn, withLaunches } from './testing/journey.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withLaunches();

async function someClass(dialect?: Dialect) {
  const platform = await registeredPlatform(dialect);
  const taught = await someCohort();
  return { platform, ...taught, ...(await storedCourse(platform, taught)) };
}

describe('new staff', () => {
  test.each([
    ['moodle', 'Instructor'],
    ['moodle', 'Assistant'],
    ['canvas', 'Assistant'],
    ['canvas', 'Designer'],
  ] as const)('in %s, a new %s gets no solutions until an instructor confirms them', async (dialect, role) => {
    const { platform, cohort, instructor, course, link } = await someClass(dialect);
    const kata = await addOwnKata(database(), cohort);
    const user = platform.addUser(role, { name: 'Kim' });
    expect(await firstClick(platform, { user, course, link })).toBe('wait');
    expect(await click(platform, { user, course })).toBe('wait');
    const kim = (await whoIsIn())!;
    expect(await selectOptionalFolder(kim, cohort, kata, null)).toBeNull();
    expect(await post(answerStaffByForm, { cohort, account: kim.id, confirms: 'yes' })).toBe('Cohort not found.');
    expect((await readPage(CohortPage, instructor, { params: { id: cohort } })).text).toMatch(/Kim.*waits for you/);
    await answerStaff(instructor.id, cohort, kim.id, true);
    expect(await click(platform, { user, course, link })).toMatch(/^\/cohorts\//);
    expect(await placeIn(cohort, kim.id)).toEqual({ role: 'instructor', assistant: true });
    expect(await selectOptionalFolder(kim, cohort, kata, null)).not.toBeNull();
  });

  test('somebody who is declined hears so, and a later click asks again', async () => {
    const { platform, cohort, instructor, course, link } = await someClass();
    const clicked = { user: platform.addUser('Instructor'), course, link };
    await firstClick(platform, clicked);
    const { id } = (await whoIsIn())!;
    await answerStaff(instructor.id, cohort, id, false);
    expect(await goOn()).toContain('don’t assist');
    expect(await answerStaff(instructor.id, cohort, id, true)).toMatchObject({ kind: 'refused' });
    expect(await withClock(new Date(Date.now() + minuteMs / 2), () => click(platform, clicked))).toBe('wait');
  });

  test('an assistant’s click on an archived cohort starts no term', async () => {
    const { platform, cohort, instructor, course, link } = await someClass();
    const clicked = { user: platform.addUser('Instructor'), course, link };
    await firstClick(platform, clicked);
    await answerStaff(instructor.id, cohort, (await whoIsIn())!.id, true);
    await archiveCohort(instructor, cohort, true);
    expect(await click(platform, clicked)).toBe(`/cohorts/${cohort}`);
  });
});

describe('Canvas', () => {
  test('Student View shows where a link leads, with no account and no hidden kata', async () => {
    const { platform, cohort, instructor, teacher, course } = await someClass('canvas');
    const kata = await addOwnKata(database(), cohort);
    const { listing } = await database().ownKata.findUniqueOrThrow({ where: { slug: kata } });
    const ahead = { opens: '2098-01-01T10:00', due: '2098-01-01T11:00' };
    const { title } = listing as { title: string };
    await database().assignment.create({ data: { cohortId: cohort, kata, title, ...ahead } });
    await storeExam(cohort, { title: 'Payments on Redis', ...ahead });
    await addLinks(platform, teacher, course, [kata, examKata]);
    const user = platform.addUser('Tester');
    const accounts = await database().account.count();
    const texts: string[] = [];
    for (const link of course.links) {
      expect(await click(platform, { user, course, link })).toBe('preview');
      expect((await whoIsIn())!.id).toBe(instructor.id);
      const page = await LaunchPage({ params: Promise.resolve({ code: (await latestLaunch()).id }) });
      texts.push(renderToStaticMarkup(page));
    }
    expect(texts[0]).toContain('leads to the kata “Raft leader election”');
    expect(texts[1]).toContain('“Homework');
    expect(texts[2]).toContain('“Exam 1”');
    expect(texts.slice(1).join()).not.toMatch(/zebra|redis|payments/i);
    jar.clear();
    expect(await click(platform, { user, course, link: course.links[0] })).toBe('preview');
    expect([await whoIsIn(), await database().account.count()]).toEqual([null, accounts]);
  });

  test('a designer sets a course up, and an administrator is told to enrol', async () => {
    const platform = await registeredPlatform('canvas');
    const course = platform.addCourse();
    expect(await click(platform, { user: platform.addUser('Administrator'), course })).toContain('Enrol in it first');
    expect(await firstClick(platform, { user: platform.addUser('Designer'), course })).toBe('link-course');
  });

  const longest = `${Array.from({ length: 1000 }, (_, id) => String(id).padStart(40, 'a')).join()},truncated`;

  test.each([
    ['a thousand earlier courses', longest, 1001],
    ['a history that timed out', 'timed out', undefined],
  ])('a link keeps its assignment despite %s', async (_, history, count) => {
    const { platform, teacher, course, link } = await someClass('canvas');
    course.history = history;
    await click(platform, { user: teacher, course });
    expect((await latestLaunch()).message.course.ancestors?.length).toBe(count);
    expect(await click(platform, { user: teacher, course, link })).toContain('/assignments/raft-election');
  });

  test.each([
    ['another deployment', { [lti('deployment_id')]: '2' }],
    ['a blank column', { [`${ims}/lti-ags/claim/endpoint`]: { lineitems: '', lineitem: '' } }],
  ])('a launch with %s reaches its cohort', async (_, claims) => {
    const { platform, cohort, teacher, course, link } = await someClass('canvas');
    expect(await click(platform, { user: teacher, course, link, claims })).toContain(`/cohorts/${cohort}/`);
  });
});
