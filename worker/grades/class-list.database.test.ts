// @slow
/** The class list: sections from the first click, zeros for those who never click, and who has dropped the course. */
import { describe, expect, test, vi } from 'vitest';
import { matchesByAddress } from '#contract/roster/matches.ts';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { eraseAgain } from '#domain/erasure/erase.ts';
import { matchAllByForm, matchLearnerByForm, removeInvitationByForm } from '#server/cohorts/roster/actions.ts';
import { database } from '#server/database.ts';
import { firstClick, withLaunches } from '#server/entrances/lti/testing/journey.ts';
import { listPlatforms } from '#server/people/platform/platforms.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { resendGradesByForm } from '#server/summaries/sent-grades/actions.ts';
import { exam, listedClass } from './testing/listed-class.ts';
import { dialects, overdue } from './testing/some-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withLaunches();

const thursday = { opens: '2026-03-05T10:00', closes: '2026-03-05T11:00' };

describe('sections', () => {
  test.each(['before', 'after'])('a file that comes %s Moodle’s list gives a first click its section', async (when) => {
    const { enrolled, importFile, giveDates, round, arrive, start, people } = await listedClass(exam);
    const ada = enrolled('Ada');
    const cy = enrolled('Cy');
    if (when === 'after') await round();
    await importFile([ada, { ...cy, section: 'Thursday' }]);
    await giveDates('Thursday', thursday);
    await round();
    expect(await start(await arrive(cy))).toContain('doesn’t open until');
    expect(await start(await arrive(ada))).toBe('started');
    expect((await people()).filter(({ place }) => place !== 'instructor')).toHaveLength(2);
  });

  test('Canvas gives sections without a file, and they follow it until a file names others', async () => {
    const { enrolled, importFile, giveDates, refresh, arrive, start, rowOf } = await listedClass(exam, 'canvas');
    const cy = enrolled('Cy', { sections: ['Lecture', 'Thursday', 'Lecture'] });
    await giveDates('Thursday', thursday);
    await refresh();
    expect((await rowOf('Cy')).section).toBe('Lecture, Thursday');
    const account = await arrive(cy);
    expect(await start(account)).toContain('doesn’t open until');
    await importFile([cy]);
    cy.sections = ['Friday'];
    await refresh();
    expect((await rowOf('Cy')).section).toBe('Friday');
    await importFile([{ ...cy, section: 'Lab 2' }]);
    await refresh();
    expect((await rowOf('Cy')).section).toBe('Lab 2');
  });

  test('a learner whom no file names waits for a section, but only where sections’ windows differ', async () => {
    const { enrolled, importFile, giveDates, round, arrive, start } = await listedClass(exam);
    const ada = enrolled('Ada');
    const cy = enrolled('Cy');
    expect(await start(await arrive(ada))).toBe('started');
    await giveDates('Thursday', thursday);
    const account = await arrive(cy);
    expect(await start(account)).toContain('doesn’t know yours');
    await round();
    expect(await start(account)).toContain('doesn’t know yours');
    await importFile([{ ...cy, section: 'Monday' }]);
    expect(await start(account)).toBe('started');
  });

  test('a student who takes a classmate’s address gets neither their row nor their section', async () => {
    const { enrolled, importFile, refresh, arrive, rowOf } = await listedClass();
    const ada = enrolled('Ada');
    const cy = enrolled('Cy');
    await refresh();
    await importFile([
      { ...ada, section: 'Monday' },
      { ...cy, section: 'Thursday' },
    ]);
    const { email } = ada;
    ada.email = cy.email;
    cy.email = email;
    await refresh();
    const { id } = await arrive(cy);
    expect(await rowOf('Cy')).toMatchObject({ account: { id }, section: 'Thursday' });
    expect(await rowOf('Ada')).toMatchObject({ account: null });
  });

  test.each(['name', 'hand'])('a registrar’s other address is matched by %s, and leaves one row', async (how) => {
    const { enrolled, importFile, refresh, arrive, rowOf, send, people, shown } = await listedClass(overdue);
    const cy = enrolled('Cy');
    await refresh();
    const { id } = await arrive(cy);
    const row = { name: how === 'name' ? 'Cy' : 'Cyrilla', email: 'c123@registrar.test', section: 'Thursday' };
    await importFile([row]);
    if (how === 'hand')
      await send(matchLearnerByForm, { invitation: (await rowOf('Cyrilla')).invitation, learner: id });
    await refresh();
    expect((await people()).filter(({ invitation }) => invitation)).toMatchObject([
      { ...row, account: { id }, onPlatform: true, listed: true },
    ]);
    expect(shown(cy)).toBe(0);
  });

  test('without the service, an instructor matches everybody by address at once', async () => {
    const given = await listedClass(exam, 'moodle', { grantsClassList: false });
    const { enrolled, importFile, giveDates, arrive, start, page, people, send } = given;
    const ada = enrolled('Ada');
    const cy = enrolled('Cy');
    await importFile([
      { ...ada, section: 'Monday' },
      { ...cy, section: 'Thursday' },
    ]);
    await giveDates('Thursday', thursday);
    const accounts = [await arrive(ada), await arrive(cy)] as const;
    expect(await start(accounts[1])).toContain('doesn’t know yours');
    expect(await page('people')).toMatch(/hasn’t offered its class list.*Match all by address/);
    const pairs = matchesByAddress(await people()).map(
      ({ row, learner }) => `${row.invitation}/${learner.account!.id}`,
    );
    expect(await send(matchAllByForm, { pairs: [...pairs, pairs[0]].join(' ') })).toContain('already on the roster');
    expect(await send(matchAllByForm, { pairs: pairs.join(' ') })).toBe('Matched 2 learners.');
    expect(await start(accounts[1])).toContain('doesn’t open until');
    expect(await start(accounts[0])).toBe('started');
  });
});

describe('zeros', () => {
  test.each(dialects)('somebody in %s who never clicks gets a 0 at their section’s due time', async (dialect) => {
    const { enrolled, importFile, giveDates, round, shown, cohort, page } = await listedClass(overdue, dialect);
    const ada = enrolled("Ada O'Neil");
    const cy = enrolled('Cy');
    await importFile([ada, { ...cy, section: 'Team 1, Thursday' }]);
    await giveDates('Thursday', { due: '2026-03-05T09:00' });
    await round();
    expect([shown(ada), shown(cy)]).toEqual([0, null]);
    await round(4 * dayMs);
    expect(shown(cy)).toBe(0);
    expect(await database().membership.count({ where: { cohortId: cohort } })).toBe(1);
    expect(await page('people')).toMatch(/Ada O'Neil.*Hasn’t clicked a link/);
  });

  test('a platform that withholds names still gets the zeros, and a click brings the row', async () => {
    const { platform, enrolled, round, shown, arrive, rowOf } = await listedClass(overdue, 'canvas');
    platform.isAnonymous = true;
    const ada = enrolled('Ada', { sections: ['Thursday'] });
    await round();
    expect(shown(ada)).toBe(0);
    const { id } = await arrive(ada);
    await round();
    expect(await rowOf('Ada')).toMatchObject({ account: { id }, section: 'Thursday' });
  });

  test.each(dialects)('somebody who drops the course in %s is shown as such, and gets no 0', async (dialect) => {
    const given = await listedClass({ due: '2026-03-02T09:00' }, dialect);
    const { platform, course, enrolled, refresh, round, arrive, importFile, page, rowOf, shown } = given;
    const ada = enrolled('Ada');
    const bo = enrolled('Bo');
    const cy = enrolled('Cy');
    await refresh();
    await arrive(ada);
    for (const user of [ada, bo]) platform.unenrol(course, user);
    await refresh();
    // The file neither brings them back nor drops Cy.
    await importFile([ada, bo]);
    expect(await page('people')).toMatch(/Ada.{0,40}dropped the course.*Bo.{0,40}dropped the course/);
    expect(await rowOf('Cy')).toMatchObject({ listed: true });
    await round(dayMs);
    expect(await database().score.count({ where: { column: { courseId: given.id } } })).toBe(1);
    expect(shown(cy)).toBe(0);
    course.members.add(bo);
    course.former.delete(bo);
    await refresh();
    expect([(await rowOf('Bo')).listed, shown(bo)]).toEqual([true, 0]);
  });

  test('a reset before archiving pauses the grades, so that the next class gets none of last term’s zeros', async () => {
    const { platform, course, enrolled, refresh, arrive, shown, page, send } = await listedClass(overdue);
    const [repeater] = ['Ada', 'Bo', 'Cy', 'Dee'].map((name) => enrolled(name));
    await refresh();
    platform.reset(course);
    course.members.add(repeater!);
    const next = [enrolled('Eve'), enrolled('Fay')];
    await arrive(next[0]!);
    await refresh();
    await refresh();
    expect(next.map(shown)).toEqual([null, null]);
    expect(await page('grades')).toContain('If it was reset');
    await send(resendGradesByForm);
    await refresh();
    expect(next.map(shown)).toEqual([0, 0]);
  });

  test.each([true, false])(
    'a 0 without a section waits for the last section (class list: %s)',
    async (grantsClassList) => {
      const { enrolled, giveDates, arrive, round, shown } = await listedClass(exam, 'moodle', { grantsClassList });
      const cy = enrolled('Cy');
      await giveDates('Thursday', thursday);
      await arrive(cy);
      await round(dayMs);
      expect(shown(cy)).toBeNull();
      await round(4 * dayMs);
      expect(shown(cy)).toBe(0);
    },
  );

  test('a grade that Moodle hides with a dropout counts as no override', async () => {
    const { platform, course, link, enrolled, refresh, page } = await listedClass(overdue);
    const ben = enrolled('Ben');
    await refresh();
    platform.unenrol(course, ben);
    link.column!.cells.clear();
    await refresh();
    expect(await page('grades')).toContain('Grades: 1 sent.');
  });

  test('somebody who drops the course, is removed and enrols again gets their zeros', async () => {
    const { platform, course, enrolled, refresh, round, rowOf, send, shown } = await listedClass({
      due: '2026-03-02T09:00',
    });
    const ben = enrolled('Ben');
    await refresh();
    platform.unenrol(course, ben);
    await refresh();
    await send(removeInvitationByForm, { invitation: (await rowOf('Ben')).invitation });
    course.members.add(ben);
    course.former.delete(ben);
    await round(dayMs);
    expect(shown(ben)).toBe(0);
  });
});

describe('the list', () => {
  test('it decides no role: Moodle’s non-editing teacher leaves it at their click', async () => {
    const { platform, course, link, at, enrolled, refresh, people } = await listedClass();
    const tutor = enrolled('Tutor', { role: 'Assistant' });
    await refresh();
    expect(await people()).toContainEqual(expect.objectContaining({ name: 'Tutor', place: 'invited' }));
    expect(await at(() => firstClick(platform, { user: tutor, course, link }))).toBe('wait');
    await refresh();
    expect(await people()).toMatchObject([{ place: 'instructor' }]);
  });

  test('it neither promotes nor drops a learner whom it calls an instructor, and lists no test student', async () => {
    const { enrolled, arrive, refresh, people } = await listedClass({}, 'canvas');
    enrolled('Test Student', { role: 'Tester' });
    const ada = enrolled('Ada');
    await arrive(ada);
    ada.role = 'Instructor';
    await refresh();
    expect(await people()).toMatchObject([{ name: 'Ada', place: 'learner', listed: true }, { place: 'instructor' }]);
  });

  test('a failed page changes nothing, and a withdrawn service holds up no grade', async () => {
    const given = await listedClass({}, 'brightspace');
    const { platform, cohort, instructor, at, enrolled, refresh, round, arrive, people, page, shown } = given;
    const ada = enrolled('Ada');
    enrolled('Bo');
    await refresh();
    const account = await arrive(ada);
    const before = await people();
    let asked = 0;
    const { meddle } = platform;
    platform.meddle = async (path, answer) => (path.endsWith('/memberships') && ++asked > 1 ? null : answer());
    await refresh();
    expect([asked, await people()]).toEqual([2, before]);
    Object.assign(platform, { meddle, grantsClassList: false });
    await at(() => adjustAs(instructor, cohort, [account], { points: '7' }));
    await round(60 * minuteMs);
    expect(shown(ada)).toBe(7);
    expect(await page('people')).toContain('invalid_scope');
    expect(await listPlatforms()).toMatchObject([{ problem: null }]);
  });

  test('it brings back neither a removed row nor an erased person, until they click', async () => {
    const { id, enrolled, refresh, arrive, rowOf, send, people } = await listedClass(overdue);
    const ada = enrolled('Ada');
    const bo = enrolled('Bo');
    await refresh();
    const erased = await arrive(ada);
    await eraseAgain(database(), erased.id, async () => [erased.id]);
    await send(removeInvitationByForm, { invitation: (await rowOf('Bo')).invitation });
    await refresh();
    expect(await people()).toMatchObject([{ place: 'instructor' }]);
    expect(await database().platformLearner.count({ where: { courseId: id } })).toBe(0);
    await arrive(bo);
    await refresh();
    expect(await rowOf('Bo')).toMatchObject({ place: 'learner' });
  });

  test('an erasure also finds its person on the list of a course that they never clicked in', async () => {
    const { platform, cohort, enrolled, arrive, refresh } = await listedClass();
    const ada = enrolled('Ada');
    const erased = await arrive(ada);
    const { id: otherCohort } = await database().cohort.create({ data: { name: 'Other', joinCode: cohort } });
    const course = platform.addCourse();
    course.members.add(ada);
    const theirs = { deployment: '1', context: course.id, title: 'Other', membersUrl: platform.membersUrl(course) };
    await database().platformCourse.create({
      data: { ...theirs, platformId: platform.id, cohortId: otherCohort, dueAt: new Date(0) },
    });
    await refresh();
    expect(await database().invitation.count({ where: { cohortId: otherCohort } })).toBe(1);
    await eraseAgain(database(), erased.id, async () => [erased.id]);
    await refresh();
    expect(await database().invitation.count({ where: { email: ada.email } })).toBe(0);
    expect(await database().platformLearner.count()).toBe(0);
  });
});
