// @slow
/** Whom a launch signs in, with which role, and where it leads. */
import { describe, expect, test, vi } from 'vitest';
import { hourMs, minuteMs } from '#contract/time-units.ts';
import { makeOperator } from '#domain/account/operators.ts';
import { makePasswordLink, usePasswordLink } from '#domain/account/password-link.ts';
import { withClock } from '#domain/clock.ts';
import { selectPerson } from '#domain/erasure/person.ts';
import { addOwnKata } from '#domain/kata/testing/own-kata.ts';
import type { Dialect } from '#domain/platform/testing/gradebook.ts';
import { lti } from '#domain/platform/testing/launch-claims.ts';
import { assignmentSchema, setAssignment } from '#server/cohorts/assignment/set-assignment.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { copyCohort } from '#server/cohorts/cohort/copy-course.ts';
import { dismissMember } from '#server/cohorts/cohort/members.ts';
import { placeIn } from '#server/cohorts/cohort/roles.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { answerStaff } from '#server/cohorts/linked/staff-requests.ts';
import { database } from '#server/database.ts';
import { refusalOfProof } from '#server/people/account/proof.ts';
import { removePlatformByForm, unlinkPersonByForm } from '#server/people/platform/actions.ts';
import { unlinkAccount } from '#server/people/sign-on/identities.ts';
import { sessionCookie } from '#server/requests/session/session-cookie.ts';
import { jar } from '#server/testing/browser.ts';
import { someActor } from '#server/testing/database.ts';
import { examKata, storeExam, storeSitting } from '#server/testing/exam.ts';
import { chooseByLaunch, joinByLaunch, linkAccountByLaunch, makeCohortByLaunch } from './actions.ts';
import { pickCohortByLaunch, signUpByLaunch } from './actions.ts';
import { listChoices } from './link-course.ts';
import { addLinks, click, firstClick, goOn, latestLaunch, post, storedCourse } from './testing/journey.ts';
import { registeredPlatform, signInAs, whoIsIn, withLaunches } from './testing/journey.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withLaunches();

const raft = '/katas/raft-election';
const me = async () => (await whoIsIn())!;

async function someClass(dialect?: Dialect) {
  const platform = await registeredPlatform(dialect);
  const taught = await someCohort();
  const { teacher, course, link } = await storedCourse(platform, taught);
  const learner = { user: platform.addUser('Learner'), course, link };
  async function add(...assignments: string[]) {
    await addLinks(platform, teacher, course, assignments);
    return course.links.slice(1);
  }
  return { platform, ...taught, teacher: { ...learner, user: teacher }, learner, add };
}

describe('accounts', () => {
  test.each(['moodle', 'canvas'] as const)('a learner from %s agrees once, and then just arrives', async (dialect) => {
    vi.stubEnv('SIGN_UP', 'closed');
    const { platform, cohort, learner } = await someClass(dialect);
    platform.isAnonymous = dialect === 'canvas';
    expect(await click(platform, { ...learner, claims: { email_verified: true } })).toBe('create-account');
    expect(await post(signUpByLaunch, learner.user)).toBe(raft);
    const { id } = await me();
    expect(await database().account.findUnique({ where: { id }, include: { memberships: true } })).toMatchObject({
      email: learner.user.email,
      emailConfirmedAt: null,
      memberships: [{ cohortId: cohort, role: 'learner', gradesStaySince: expect.any(Date) }],
    });
    jar.clear();
    expect(await click(platform, learner)).toBe(raft);
    expect((await me()).id).toBe(id);
    expect(await withClock(new Date(Date.now() + 13 * hourMs), whoIsIn)).toBeNull();
  });

  test('a member who shares no work agrees at a launch, so that their grades can go out', async () => {
    const { platform, cohort, learner } = await someClass();
    await firstClick(platform, learner);
    const where = { cohortId: cohort, role: 'learner' } as const;
    const declined = { sharesSince: null, gradesStaySince: null, declinedAt: new Date(0) };
    await database().membership.updateMany({ where, data: declined });
    expect(await click(platform, learner)).toBe('join');
    expect(await post(joinByLaunch)).toBe(raft);
    expect(await database().membership.findFirst({ where })).toMatchObject({ gradesStaySince: expect.any(Date) });
  });

  test('only the platform and the subject find an account', async () => {
    const { platform, learner, instructor } = await someClass('canvas');
    await firstClick(platform, learner);
    const { id, email } = await me();
    await click(platform, { ...learner, claims: { email: instructor.email } });
    expect((await me()).id).toBe(id);
    jar.clear();
    expect(await click(platform, { ...learner, user: platform.addUser('Learner'), claims: { email } })).toBe('sign-in');
    expect(await post(signUpByLaunch, { name: 'Twin', email: 'twin@example.test' })).toBe('sign-in');
    // It shares the issuer, and its learner has the same subject.
    const other = await someClass('canvas');
    other.platform.isAnonymous = true;
    expect(await click(other.platform, other.learner)).toBe('create-account');
    expect(await post(signUpByLaunch, { name: 'Twin', email })).toContain('already has this email');
    expect(await whoIsIn()).toBeNull();
  });

  test('an erasure does not trust an address that a learner typed on the platform', async () => {
    const { platform, learner } = await someClass();
    const owner = await someActor();
    await firstClick(platform, learner, owner);
    expect((await selectPerson(database(), owner.id)).addresses).toEqual([owner.email]);
  });

  test('nobody links an account that was left open, or one that is a classmate’s', async () => {
    const { platform, learner } = await someClass();
    const owner = await someActor();
    await signInAs(owner);
    expect(await click(platform, learner)).toBe('link-account');
    expect(await post(linkAccountByLaunch)).toBe('Enter your password.');
    expect(await firstClick(platform, learner, owner)).toBe(raft);
    expect(await firstClick(platform, { ...learner, user: platform.addUser('Learner') }, owner)).toContain(
      'linked to someone else',
    );
  });

  test('a launch signs in once, so Back does not undo a sign-out', async () => {
    const { platform, teacher } = await someClass();
    expect(await click(platform, { ...teacher, link: undefined })).toBe('choose');
    jar.delete(sessionCookie().name);
    expect(await goOn()).toContain('expired');
    expect(await whoIsIn()).toBeNull();
  });

  test('a launch never opens an operator’s or a removed account', async () => {
    const { platform, teacher, instructor, learner } = await someClass();
    await click(platform, teacher);
    await makeOperator(database(), instructor.id, null);
    expect(await click(platform, teacher)).toBe('sign-in');
    expect(await whoIsIn()).toBeNull();
    await signInAs(instructor);
    expect(await goOn()).toMatch(/^\/cohorts\//);

    await firstClick(platform, learner);
    const { id } = await me();
    expect(await makeOperator(database(), id, null)).toMatchObject({ kind: 'refused' });
    await database().account.update({ where: { id }, data: { removedAt: new Date() } });
    expect(await click(platform, learner)).toContain('was removed');
  });

  test('a reset shuts a launch out until the owner signs in, and frees nobody for a second account', async () => {
    const { platform, learner } = await someClass();
    await firstClick(platform, learner);
    const account = await me();
    await unlinkAccount(account.id, undefined);
    const { token } = (await makePasswordLink(database(), account.id, null)) as { token: string };
    await usePasswordLink(database(), token, 'correct horse battery');
    expect(await click(platform, { ...learner, claims: { email: 'second@example.test' } })).toBe('sign-in');
    expect(await database().platformLearner.count()).toBe(1);
    await signInAs(account);
    expect(await goOn()).toBe(raft);
    jar.clear();
    expect(await click(platform, learner)).toBe(raft);
  });

  test('a fresh launch is proof only for somebody without a password', async () => {
    const { platform, learner, teacher, instructor } = await someClass();
    await firstClick(platform, learner);
    const prove = async () => refusalOfProof((await me()).id, '');
    expect(await prove()).toBeNull();
    expect(await withClock(new Date(Date.now() + 6 * minuteMs), prove)).toMatchObject({ kind: 'refused' });
    await click(platform, teacher);
    expect(await refusalOfProof(instructor.id, '')).toMatchObject({ kind: 'refused' });
  });

  test('an operator unlinks a person or removes the platform, and the cohort keeps them', async () => {
    const { platform, learner, cohort } = await someClass();
    const wrong = await someActor();
    const right = await someActor();
    const operator = await someActor(true);
    await firstClick(platform, learner, wrong);
    await signInAs(operator);
    await post(unlinkPersonByForm, { id: platform.id, email: wrong.email });
    expect(await firstClick(platform, learner, right)).toBe(raft);
    expect(await database().platformLearner.findMany()).toMatchObject([{ accountId: right.id }]);
    await signInAs(operator);
    await post(removePlatformByForm, { id: platform.id });
    expect(await database().identity.count({ where: { accountId: right.id } })).toBe(0);
    expect(await database().membership.count({ where: { cohortId: cohort, leftAt: null } })).toBe(3);
  });
});

describe('roles', () => {
  test('the first instructor creates the cohort, and later staff are assistants until they are removed', async () => {
    const platform = await registeredPlatform();
    const course = platform.addCourse();
    const first = platform.addUser('Instructor');
    const second = platform.addUser('Instructor');
    for (const roles of [['Learner'], ['Instructor', 'Learner'], ['Instructor', 'Instructor#TeachingAssistant']]) {
      expect(await click(platform, { user: first, course, claims: { [lti('roles')]: roles } })).toContain('Come back');
      expect(await post(makeCohortByLaunch, { name: 'Mine' })).toContain('Come back');
    }
    expect(await firstClick(platform, { user: first, course })).toBe('link-course');
    const { cohort } = await someCohort();
    expect(await post(pickCohortByLaunch, { cohort })).toBe('Cohort not found.');
    expect(await post(makeCohortByLaunch, { name: 'Mine', source: cohort })).toBe('Cohort not found.');
    expect(await post(makeCohortByLaunch, { name: 'Mine' })).toBe('choose');
    const leader = await me();
    const { cohortId } = await database().platformCourse.findFirstOrThrow();
    expect(await placeIn(cohortId, leader.id)).toEqual({ role: 'instructor', assistant: false });
    await firstClick(platform, { user: second, course });
    await answerStaff(leader.id, cohortId, (await me()).id, true);
    expect(await placeIn(cohortId, (await me()).id)).toEqual({ role: 'instructor', assistant: true });
    await dismissMember(leader, cohortId, (await me()).id);
    expect(await click(platform, { user: second, course })).toContain('no longer in this cohort');
  });

  test('a launch neither promotes a learner nor demotes an instructor', async () => {
    const { platform, cohort, instructor, teacher, learner } = await someClass();
    await click(platform, { ...teacher, claims: { [lti('roles')]: ['Learner'] } });
    expect(await placeIn(cohort, instructor.id)).toEqual({ role: 'instructor', assistant: false });
    expect(await database().platformLearner.count()).toBe(0);
    await firstClick(platform, learner);
    const promoted = { ...learner, claims: { [lti('roles')]: ['Instructor'] } };
    expect(await click(platform, promoted)).toBe(raft);
    expect(await click(platform, { ...promoted, link: undefined })).toContain('Only the cohort’s staff');
    expect(await post(chooseByLaunch, learner.link.custom)).toContain('Only the cohort’s staff');
  });

  test('a signed-in operator links a course, which gives the platform no way into their account', async () => {
    const platform = await registeredPlatform();
    const { cohort } = await someCohort();
    const clicked = { user: platform.addUser('Instructor'), course: platform.addCourse() };
    await signInAs(await someActor(true));
    expect(await click(platform, clicked)).toBe('link-course');
    expect(await post(pickCohortByLaunch, { cohort })).toBe('choose');
    jar.clear();
    expect(await click(platform, clicked)).toBe('create-account');
  });

  test('an archived cohort admits nobody', async () => {
    const { platform, cohort, instructor, learner } = await someClass();
    await archiveCohort(instructor, cohort, true);
    for (const role of ['Learner', 'Instructor'] as const)
      expect(await click(platform, { ...learner, user: platform.addUser(role) })).toContain('archived');
  });
});

describe('links', () => {
  test('no link, column or destination reveals a hidden kata', async () => {
    const { platform, cohort, learner, add } = await someClass();
    const kata = await addOwnKata(database(), cohort);
    const { listing } = await database().ownKata.findUniqueOrThrow({ where: { slug: kata } });
    const ahead = { opens: '2098-01-01T10:00', due: '2098-01-01T11:00' };
    await database().assignment.create({
      data: { cohortId: cohort, kata, title: (listing as { title: string }).title, points: 0, ...ahead },
    });
    await storeExam(cohort, { title: 'Final <b>', points: 150, ...ahead });
    await storeExam(cohort, { kata: 'raft-election', number: 2, title: 'Raft leader election, again', ...ahead });
    const links = await add(kata, examKata, 'raft-election--2');
    expect(links.map(({ title, column }) => [title, column?.scoreMaximum])).toEqual([
      ['Homework 1', undefined],
      ['Final ‹b›', 100],
      ['Exam 2', 40],
    ]);
    expect(JSON.stringify(links)).not.toMatch(/zebra|own-|redis|raft/i);
    await firstClick(platform, learner);
    for (const link of links) expect(await click(platform, { ...learner, link })).toBe('/');
    await database().assignment.updateMany({ where: { kata }, data: { opens: null } });
    await database().otherWindow.create({
      data: { cohortId: cohort, assignment: kata, section: 'Thursday', ...ahead },
    });
    expect((await add(kata)).at(-1)!.title).toBe('Homework 1');
    expect((await someClass()).learner.link.custom).not.toEqual(learner.link.custom);
    await database().assignment.updateMany({ where: { cohortId: cohort }, data: { isSet: false } });
    expect(await click(platform, { ...learner, link: links[1] })).toContain('isn’t in the cohort’s course');
  });

  test.each(['moodle', 'brightspace'] as const)(
    'a copy in %s gets a copied cohort, where its links work',
    async (dialect) => {
      const { platform, cohort, instructor, teacher, learner, add } = await someClass(dialect);
      const kata = await addOwnKata(database(), cohort);
      await database().assignment.create({ data: { cohortId: cohort, kata, number: 2, title: 'Ours' } });
      await add(`${kata}--2`);
      await firstClick(platform, learner);
      const course = platform.addCourse(teacher.course);
      const link = course.links[1];
      expect(await click(platform, { ...learner, course, link })).toContain('Come back');
      expect(await firstClick(platform, { user: platform.addUser('Instructor'), course, link })).toContain(
        'don’t lead',
      );
      for (const first of [undefined, link]) {
        await click(platform, { ...teacher, course, link: first });
        expect(await post(pickCohortByLaunch, { cohort })).toBe('Cohort not found.');
      }
      expect(await listChoices(await latestLaunch(), instructor)).toMatchObject({ original: cohort });
      expect(await post(makeCohortByLaunch, { name: 'Standard' })).toContain('Choose a copy');
      const [, , copy] = (await post(makeCohortByLaunch, { name: 'Next term', source: cohort })).split('/');
      const { slug } = await database().ownKata.findFirstOrThrow({ where: { cohortId: copy, slug: { not: kata } } });
      expect(await click(platform, { ...learner, course, link })).toBe('join');
      expect(await post(joinByLaunch)).toBe(`/katas/${slug}`);
    },
  );

  test('a new assignment never takes over the link of a removed one', async () => {
    const { platform, cohort, instructor, learner } = await someClass();
    await firstClick(platform, learner);
    const kata = 'raft-election';
    await database().assignment.create({ data: { cohortId: cohort, kata, title: learner.link.title, isSet: false } });
    await setAssignment(instructor, assignmentSchema.parse({ cohort, subject: { kata }, terms: { title: 'Final' } }));
    expect(await database().assignment.findFirst({ where: { cohortId: cohort, title: 'Final' } })).toMatchObject({
      number: 2,
    });
  });

  test.each(['public', 'own'])('a copy’s new assignment takes over no link to a removed %s kata', async (kind) => {
    const { platform, cohort: source, instructor, learner, add } = await someClass();
    const old = kind === 'own' ? await addOwnKata(database(), source) : 'payments-on-redis';
    await database().assignment.create({ data: { cohortId: source, kata: old, title: 'Extra' } });
    await firstClick(platform, { ...learner, link: (await add(old))[0] });
    await database().assignment.updateMany({ where: { cohortId: source, kata: old }, data: { isSet: false } });
    const { id: cohort } = (await copyCohort(instructor, { source, name: 'Next term' })) as { id: string };
    const kata = (await database().ownKata.findFirst({ where: { cohortId: cohort } }))?.slug ?? old;
    await setAssignment(instructor, assignmentSchema.parse({ cohort, subject: { kata }, terms: { title: 'Final' } }));
    expect(await database().assignment.findMany({ where: { cohortId: cohort, kata } })).toMatchObject([{ number: 2 }]);
  });

  test('a second course that is no copy may share the cohort', async () => {
    const { platform, cohort, teacher } = await someClass();
    await click(platform, { user: teacher.user, course: platform.addCourse() });
    expect(await post(pickCohortByLaunch, { cohort })).toBe('choose');
  });

  test('a launch starts no exam, keeps its seat, and seats no other browser', async () => {
    const { platform, cohort, learner, add } = await someClass();
    await storeExam(cohort, { title: 'Midterm', due: '2098-01-01T11:00' });
    const [link] = await add(examKata);
    expect(await firstClick(platform, { ...learner, link })).toBe('/exam');
    const actor = await me();
    expect(await database().attempt.count({ where: { accountId: actor.id } })).toBe(0);
    await storeSitting(actor, cohort, { sessionId: actor.sessionId });
    for (const isHere of [true, false]) {
      expect(await click(platform, learner)).toBe('/exam');
      expect((await me()).seat).toMatchObject({ isHere });
      jar.clear();
    }
  });
});
