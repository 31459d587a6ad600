// @slow
/** In a linked cohort, one person has one account that sits its exams and earns its grades. */
import { describe, expect, test, vi } from 'vitest';
import HomePage from '#app/(learn)/(home)/page.tsx';
import { matchesByAddress } from '#contract/roster/matches.ts';
import { minuteMs } from '#contract/time-units.ts';
import { dismissMember, joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { placeIn } from '#server/cohorts/cohort/roles.ts';
import { admitLearnerByForm, closeWaysInByForm, markOffPlatformByForm } from '#server/cohorts/linked/actions.ts';
import { joinInvited, signUpInvited } from '#server/cohorts/roster/accept.ts';
import { matchAllByForm, matchLearnerByForm, replaceLinkByForm } from '#server/cohorts/roster/actions.ts';
import { lookUpInvitation } from '#server/cohorts/roster/look-up.ts';
import { listOwnInvitations } from '#server/cohorts/roster/own-invitations.ts';
import { database } from '#server/database.ts';
import { linkAccountByLaunch, signUpByLaunch } from '#server/entrances/lti/actions.ts';
import { goOn, post, signInAs, storeIdentity, whoIsIn, withLaunches } from '#server/entrances/lti/testing/journey.ts';
import { unlinkPersonByForm } from '#server/people/platform/actions.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { selectOptionalLinks } from '#server/summaries/export/invitation-links.ts';
import { selectOptionalRoom } from '#server/summaries/room/select-room.ts';
import { unlinkCourseByForm } from '#server/summaries/sent-grades/actions.ts';
import { someActor } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { listOffers } from '#server/work/exam/offer.ts';
import { exam, listedClass } from './testing/listed-class.ts';
import { kata, overdue } from './testing/some-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withLaunches();

const closed = {
  kind: 'refused',
  message: 'This cohort takes its learners from Campus. Open a link in your course there.',
};

const codeOf = async (id: string) => (await database().cohort.findUniqueOrThrow({ where: { id } })).joinCode;

describe('ways in', () => {
  test('linking a course closes the join code and the roster’s links, and unlinking opens them', async () => {
    const { cohort, instructor, importFile, page, send } = await listedClass();
    const ben = await someActor();
    await database().account.update({ where: { id: ben.id }, data: { emailConfirmedAt: new Date() } });
    await importFile([{ name: 'Ben', email: ben.email }]);
    const { code } = await database().invitation.findFirstOrThrow({ where: { cohortId: cohort } });
    const account = { name: 'Ben', email: `second-${ben.email}`, password: 'correct horse battery' };
    expect(await joinCohort(ben, await codeOf(cohort))).toEqual(closed);
    expect(await lookUpInvitation(code, null, '127.0.0.1')).toEqual(closed);
    expect(await joinInvited(code, ben)).toEqual(closed);
    expect(await signUpInvited(code, account)).toEqual(closed);
    expect(await listOwnInvitations(ben)).toEqual([]);
    expect(await selectOptionalLinks(instructor, cohort, new Headers())).not.toContain('Ben');
    expect((await page('cohort')) + (await page('people'))).not.toMatch(/join code|\/invited\//i);
    await send(unlinkCourseByForm);
    expect(await joinInvited(code, ben)).toEqual({ kind: 'done' });
  });

  test('a cohort that was linked earlier keeps its ways in until its instructor closes them', async () => {
    const { cohort, page, send, start } = await listedClass(exam);
    await database().cohort.update({ where: { id: cohort }, data: { keepsWaysIn: true } });
    const ada = await someActor();
    const ben = await someActor();
    for (const one of [ada, ben]) expect(await joinCohort(one, await codeOf(cohort))).toMatchObject({ kind: 'done' });
    expect(await start(ada)).toBe('started');
    expect(await page('cohort')).toContain('Close the other ways in');
    await send(closeWaysInByForm);
    expect(await page('cohort')).not.toContain('Close the other ways in');
    expect(await joinCohort(await someActor(), await codeOf(cohort))).toEqual(closed);
    expect([await start(ada), await start(ben)]).toEqual(['elsewhere', expect.stringContaining('Link your')]);
  });
});

describe('exams', () => {
  test('an earlier member is led to link their account, keeps it, and can then start', async () => {
    const { at, enrolled, earlierMember, arrive, start, round, rowOf } = await listedClass(exam);
    const user = enrolled('Ben');
    const ben = await earlierMember('Benny');
    const home = async () => (await at(() => readPage(HomePage, ben))).text;
    await round();
    expect(await home()).toContain('Link your account to Campus');
    expect((await at(() => listOffers(ben)))[0]!.whyWaiting).toContain('Link your account first');
    expect(await start(ben)).toContain('Link your account first');
    expect((await arrive(user, ben)).id).toBe(ben.id);
    expect(await home()).not.toContain('Link your account');
    expect(await rowOf('Ben')).toMatchObject({ account: { id: ben.id } });
    expect(await start(ben)).toBe('started');
  });

  test.each(['stays', 'leaves'])('a second account waits if the first has sat the exam and %s', async (then) => {
    const { cohort, instructor, at, enrolled, earlierMember, arrive, start, send, round } = await listedClass(exam);
    const ben = await earlierMember('Benny');
    const ada = await arrive(enrolled('Ada'));
    const namesake = await arrive(enrolled('benny'));
    const heldBack = async () =>
      (await at(() => selectOptionalRoom(instructor, cohort, kata)))!.rows.flatMap((row) => row.heldBack ?? []);
    expect(await heldBack()).toEqual(['unlinked']);
    await send(admitLearnerByForm, { account: ben.id, assignment: 'logical-clocks' });
    expect(await start(ben)).toContain('Link your account');
    await send(admitLearnerByForm, { account: ben.id, assignment: kata });
    expect(await start(ben)).toBe('started');
    await database().attempt.updateMany({
      where: { accountId: ben.id },
      data: { end: 'handed_in', endedAt: new Date() },
    });
    if (then === 'leaves') expect(await at(() => leaveCohort(ben, cohort))).toEqual({ kind: 'done' });
    await round(minuteMs);
    const second = await arrive(enrolled('Ben'));
    for (const one of [second, namesake]) expect(await start(one)).toContain('your only account');
    expect([await heldBack(), await start(ada)]).toEqual([['maybe-sat', 'maybe-sat'], 'started']);
    await send(markOffPlatformByForm, { account: ben.id });
    expect(await start(second)).toBe('started');
  });

  test.each([true, false])(
    'a launch makes no second account for a row’s holder (class list: %s)',
    async (grantsClassList) => {
      const given = await listedClass({}, 'moodle', { grantsClassList });
      const { at, enrolled, earlierMember, importFile, round, rowOf, send, clickAfresh } = given;
      const user = enrolled('Ben');
      const ben = await earlierMember('Benny');
      await importFile([user]);
      await round();
      await send(matchLearnerByForm, { invitation: (await rowOf('Ben')).invitation, learner: ben.id });
      expect(await clickAfresh(user)).toBe('sign-in');
      expect(await at(() => post(signUpByLaunch, user))).toBe('sign-in');
      expect(await at(whoIsIn)).toBeNull();
      const other = await someActor();
      expect(await at(() => signInAs(other).then(() => post(linkAccountByLaunch)))).toBe('sign-in');
      expect(await at(() => signInAs(ben).then(goOn))).toBe('link-account');
      expect(await at(() => post(linkAccountByLaunch))).toBe(`/katas/${kata}`);
    },
  );

  test.each([true, false])('a match keeps every row from a file (the listed row is one: %s)', async (isFromFile) => {
    const { enrolled, earlierMember, importFile, round, rowOf, send, people } = await listedClass();
    const user = enrolled('Ben');
    const ben = await earlierMember('Benny');
    await importFile([{ name: 'Benjamin', email: 'b1@registrar.test' }, ...(isFromFile ? [user] : [])]);
    await send(matchLearnerByForm, { invitation: (await rowOf('Benjamin')).invitation, learner: ben.id });
    await round();
    await send(matchLearnerByForm, { invitation: (await rowOf('Ben')).invitation, learner: ben.id });
    const held = { account: { id: ben.id }, onPlatform: true, link: { isResolved: true } };
    expect((await people()).filter(({ invitation }) => invitation)).toMatchObject(
      isFromFile ? [held, { name: 'Benjamin', account: null }] : [{ ...held, name: 'Benjamin' }],
    );
  });

  test('last term’s account does not join beside the one that holds its place', async () => {
    const { platform, enrolled, earlierMember, round, rowOf, send, clickAfresh } = await listedClass();
    const user = enrolled('Ben');
    const ben = await earlierMember('Benny');
    await storeIdentity(platform, user, await someActor());
    await round();
    const { invitation } = await rowOf('Ben');
    await send(matchLearnerByForm, { invitation, learner: ben.id });
    expect(await clickAfresh(user)).toContain('Another account holds your place');
    await send(replaceLinkByForm, { invitation });
    expect(await clickAfresh(user)).toBe('join');
  });
});

describe('zeros', () => {
  test.each(['matches', 'dismisses', 'removes'])(
    'they wait until the instructor %s an unlinked account',
    async (how) => {
      const given = await listedClass(overdue);
      const { cohort, instructor, at, enrolled, earlierMember, round, shown, page, rowOf, send } = given;
      const ben = enrolled('Ben');
      const cy = enrolled('Cy');
      const account = await earlierMember('Somebody else');
      await at(() => adjustAs(instructor, cohort, [account], { points: '12' }));
      await round();
      expect([shown(ben), shown(cy)]).toEqual([null, null]);
      expect(await page('cohort')).toContain('1 account is not linked');
      if (how === 'matches')
        await send(matchLearnerByForm, { invitation: (await rowOf('Ben')).invitation, learner: account.id });
      else if (how === 'dismisses') await send(markOffPlatformByForm, { account: account.id });
      else await dismissMember(instructor, cohort, account.id);
      await round();
      expect([shown(ben), shown(cy)]).toEqual([how === 'matches' ? 12 : 0, 0]);
      expect(await page('cohort')).not.toContain('not linked');
    },
  );

  test('a linked account gets no 0 beside an unlinked one, but keeps one that went out', async () => {
    const { enrolled, earlierMember, arrive, round, shown } = await listedClass(overdue);
    const ada = enrolled('Ada');
    await round();
    await earlierMember('Benny');
    const ben = enrolled('Ben');
    await arrive(ben);
    await round();
    expect([shown(ada), shown(ben)]).toEqual([0, null]);
  });

  test('an address that an unlinked account has confirmed sends its grades nowhere, until they are matched', async () => {
    const { cohort, instructor, at, enrolled, earlierMember, round, shown, people, send } = await listedClass(overdue);
    const ada = await earlierMember('Ada');
    await database().account.update({ where: { id: ada.id }, data: { emailConfirmedAt: new Date() } });
    await at(() => adjustAs(instructor, cohort, [ada], { points: '20' }));
    const claimant = enrolled('Ben', { email: ada.email });
    await round();
    expect(shown(claimant)).toBeNull();
    const [match] = matchesByAddress(await people());
    await send(matchAllByForm, { pairs: `${match!.row.invitation}/${ada.id}` });
    await round();
    expect(shown(claimant)).toBe(20);
    await dismissMember(instructor, cohort, ada.id);
    await send(replaceLinkByForm, { invitation: match!.row.invitation });
    await round();
    expect(shown(claimant)).toBe(0);
  });

  test('after the operator unlinks a second account, the first one’s 0 replaces its points', async () => {
    const given = await listedClass(overdue);
    const { platform, cohort, instructor, at, enrolled, earlierMember, arrive, round, shown, send } = given;
    const user = enrolled('Ben');
    const first = await earlierMember('Benny');
    await round();
    const second = await arrive(user);
    await at(() => adjustAs(instructor, cohort, [second], { points: '20' }));
    await round();
    expect(shown(user)).toBe(20);
    await send(unlinkPersonByForm, { id: platform.id, email: second.email }, await someActor(true));
    expect(matchesByAddress(await given.people())).toEqual([]);
    expect(await placeIn(cohort, second.id)).toBeNull();
    // The second account still has the platform's address.
    expect(await given.clickAfresh(user)).toBe('sign-in');
    await at(() => signInAs(first).then(() => post(linkAccountByLaunch)));
    await round();
    expect(shown(user)).toBe(0);
  });
});
