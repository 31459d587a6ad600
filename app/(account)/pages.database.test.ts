import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { makePasswordLink } from '#domain/account/password-link.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { database } from '#server/database.ts';
import { confirmed, setMail } from '#server/people/mail/testing/outbox.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { makeRecord, withdrawRecord } from '#server/summaries/record/records.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import InvitedPage from '../(public)/invited/[code]/page.tsx';
import RecordPage from '../(public)/records/[token]/page.tsx';
import PasswordLinkPage from './password/[token]/page.tsx';
import RequestPasswordPage from './password/page.tsx';
import SettingsPage from './settings/page.tsx';
import SignInPage from './sign-in/page.tsx';
import SignOnFailedPage from './sign-on/failed/page.tsx';
import SignUpPage from './sign-up/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let actor: Actor;
beforeEach(async () => {
  actor = await someActor();
});
afterEach(() => void vi.unstubAllEnvs());

const to = 'to=%2Fattempts';
const visit = (page: Parameters<typeof readPage>[0], query = '') => readPage(page, null, { href: `/?${to}&${query}` });

async function setting(title: string): Promise<string | undefined> {
  return (await readPage(SettingsPage, actor)).each('section').find((words) => words.startsWith(title));
}

it('a visitor keeps their destination between signing in, signing up and resetting a password', async () => {
  const signIn = await visit(SignInPage);
  expect(signIn.targetsOf('Create an account')).toEqual([`/sign-up?${to}`]);
  expect(signIn.targetsOf('Forgot your password?')).toEqual([`/password?${to}`]);
  const signUp = await visit(SignUpPage);
  expect(signUp.each('button')).toContain('Create account');
  expect(signUp.targetsOf('Sign in')).toEqual([`/sign-in?${to}`]);
  expect((await visit(RequestPasswordPage)).targetsOf('Back to sign-in')).toEqual([`/sign-in?${to}`]);
  const failed = await visit(SignOnFailedPage, 'why=outsider');
  expect(failed.targetsOf('Back to sign-in')).toEqual([`/sign-in?${to}`]);
  expect(failed.targetsOf('Sign in as someone else')).toEqual([`/sign-on?for=switch&${to}`]);
});

it.each([
  ['/attempts', '/attempts'],
  ['//elsewhere.test', '/'],
])('a signed-in user who asks for %s goes on to %s', async (asked, path) => {
  for (const page of [SignInPage, SignUpPage])
    await expect(readPage(page, actor, { href: `/?to=${asked}` })).rejects.toMatchObject({
      digest: expect.stringContaining(`;${path};`),
    });
});

it('a site with closed sign-up offers no new account', async () => {
  vi.stubEnv('SIGN_UP', 'closed');
  expect((await visit(SignInPage)).text).toContain('Sign-up is closed.');
  expect((await visit(SignUpPage)).each('form')).toEqual([]);
});

it('a site with only single sign-on asks only operators for a password', async () => {
  vi.stubEnv('SIGN_ON_ISSUER', 'https://uni.test').stubEnv('SIGN_ON_ONLY', '1').stubEnv('PUBLIC_URL', '');
  vi.stubEnv('SIGN_ON_CLIENT_ID', 'dojo').stubEnv('SIGN_ON_CLIENT_SECRET', 'a secret');
  const page = await visit(SignInPage);
  expect(page.each('form')).toEqual([]);
  expect(page.targetsOf('Continue with single sign-on')).toEqual([`/sign-on?for=enter&${to}`]);
  expect(page.targetsOf('Sign in as an operator')).toEqual([`/sign-in?as=operator&${to}`]);
  expect((await visit(SignInPage, 'as=operator')).each('button')).toContain('Sign in');
});

it('a reset link names its account, and warns anyone else who is signed in', async () => {
  const link = await makePasswordLink(database(), actor.id, null);
  if (link.kind === 'refused') throw new Error(link.message);
  const open = (reader: Actor) => readPage(PasswordLinkPage, reader, { params: { token: link.token } });
  const { text } = await open(actor);
  expect(text).toContain(`Choose a new password For Somebody, ${actor.email}.`);
  expect(text).toContain('expires in 24 hours');
  expect(text).not.toContain('You’re signed in as');
  expect((await open(await someActor())).text).toContain('Setting the password will sign you in as Somebody instead.');
});

it('the settings say what a cohort’s instructors see, as a learner shares and leaves', async () => {
  const cohortId = await cohortOf(actor);
  expect(await setting('Autumn')).toBe('Autumn You’re an instructor The other instructors can’t see your work.');
  actor = await learnerIn(cohortId);
  const sharing = await readPage(SettingsPage, actor);
  expect(sharing.each('dd')).toContain('Learner');
  expect(sharing.text).toContain('Taught by Somebody. Leave');
  expect(sharing.text).not.toMatch(/Unless you share|Share this too|aren’t in a cohort/);
  expect(sharing.targetsOf('View the page they see')).toEqual([`/shared/${cohortId}`]);
  await writtenBy(actor);
  const where = { accountId: actor.id };
  await database().membership.updateMany({ where, data: { sharesSince: null } });
  const keeping = await readPage(SettingsPage, actor);
  expect(keeping.text).toMatch(/Unless you share it.*Share this too/);
  const [seen, unseen] = keeping.each('ul');
  expect(sharing.each('ul')[0]).toBe(`${seen} ${unseen}`);
  await database().membership.updateMany({ where, data: { leftAt: new Date() } });
  expect(await setting('Autumn')).toContain('Taught by Somebody. You left this cohort.');
});

it('the settings state each learner’s own terms, and offer the new ones until they agree', async () => {
  actor = await learnerIn(await cohortOf(actor));
  const where = { accountId: actor.id };
  await database().membership.updateMany({ where, data: { gradesStaySince: null } });
  expect(await setting('Autumn')).toMatch(/Once you leave, you have no grades there.*Let your grades stay.*Agree/);
  await database().membership.updateMany({ where, data: { gradesStaySince: new Date() } });
  const agreed = await setting('Autumn');
  expect(agreed).toMatch(/still see your grades.*they’ve been able to see/);
  expect(agreed).not.toMatch(/Once you leave|Agree/);
});

it('the settings offer notices only for a confirmed address', async () => {
  setMail(true);
  expect(await setting('Mail')).toMatch(/isn’t confirmed.*Send confirmation link/);
  await confirmed(actor);
  expect(await setting('Mail')).toMatch(/You get a notice.*Turn notices off/);
});

it('the settings say whether a token was used, and whether it has expired', async () => {
  await someToken(database(), actor, 'read');
  expect(await setting('Tokens')).toContain('Read · expires · never used');
  const past = new Date(Date.now() - 60_000);
  await database().personalToken.updateMany({ data: { createdAt: new Date(0), expiresAt: past, usedAt: past } });
  expect(await setting('Tokens')).toContain('Read · expired · last used');
});

it('a user can sign out another browser, and sees how long it has been idle', async () => {
  const seenAt = new Date(Date.now() - 60 * 3_600_000);
  await database().session.create({
    data: { id: crypto.randomUUID(), accountId: actor.id, version: 1, browser: 'Firefox', startedAt: seenAt, seenAt },
  });
  expect(await setting('Sessions')).toMatch(/Firefox.*last used 2 days ago Sign out /);
});

it('a user can withdraw a waiting request for erasure, and repeat a declined one', async () => {
  await database().erasureRequest.create({ data: { accountId: actor.id, askedAt: new Date() } });
  expect(await setting('Your data')).toMatch(/Download your data.*is waiting for an operator.*Withdraw request$/);
  await database().erasureRequest.updateMany({ data: { declinedAt: new Date(), reason: 'An appeal is open.' } });
  expect(await setting('Your data')).toMatch(/declined your request.*An appeal is open\. Request erasure/);
});

it('an invitation names its owner, and warns anyone else who is signed in', async () => {
  const ada = await someActor();
  const code = newJoinCode(personalLength);
  await (await someTerm()).invite('Ada', '1', { code, email: ada.email });
  const address = { params: { code } };
  const signedOut = await readPage(InvitedPage, null, address);
  expect(signedOut.text).toContain('Invitation to Autumn For Ada, from Somebody.');
  expect(signedOut.targetsOf('I have an account')).toEqual([`/sign-in?to=%2Finvited%2F${code}`]);
  expect((await readPage(InvitedPage, ada, address)).text).toContain(`as Somebody, ${ada.email}. Join cohort`);
  expect((await readPage(InvitedPage, await someActor(), address)).text).toContain('This link belongs to Ada');
  expect((await readPage(InvitedPage, null, { params: { code: 'none' } })).targetsOf('Sign in')).toEqual(['/sign-in']);
});

it('a record gives its evidence, marks an entry that has changed, and shows nothing once withdrawn', async () => {
  const learner = await someActor();
  const { argument } = await completeAlone(learner);
  const made = await makeRecord(learner);
  if (made.kind === 'refused') throw new Error(made.message);
  const read = () => readPage(RecordPage, null, { params: { token: made.token } });
  await database().completionRecord.updateMany({ data: { issuedAt: new Date('2025-11-24T23:30Z') } });
  const whole = await read();
  expect(whole.text).toMatch(/has completed five exercises.*Issued on 24 November 2025.*These entries match/);
  expect(whole.each('p').filter((line) => /^(Idempotent payments API|GitHub.*):/.test(line))).toEqual([
    'Idempotent payments API: passed within the limit on 23 Nov 2025, with an argument of 60 words, accepted 23 Nov 2025, self-assessed',
    'GitHub, 21 October 2018: analysed within the limit on 23 Nov 2025, accepted 23 Nov 2025, self-assessed',
  ]);
  expect(whole.text).toContain('clocks: passed from memory within the limit');

  // A record from an earlier version keeps its times.
  await database().$executeRaw`
    update "CompletionRecord" set evidence = replace(evidence::text, '"withinLimit"', '"unknown"')::jsonb`;
  const earlier = await read();
  expect(earlier.text).toContain('These entries match');
  expect(earlier.each('p').filter((line) => /^(Idempotent|GitHub)/.test(line))).toEqual([
    'Idempotent payments API, attempt 1, timed, passed 23 Nov 2025 in 12:00 min, with an argument of 60 words, accepted 23 Nov 2025, self-assessed',
    'GitHub, 21 October 2018, attempt 2, timed, 600 words in 15:00 min, submitted 23 Nov 2025, accepted 23 Nov 2025, self-assessed',
    'Idempotent payments API, 5 words, submitted 23 Nov 2025, accepted 23 Nov 2025, self-assessed',
  ]);
  expect(earlier.text).toContain('clocks, attempt 2, from memory, passed');
  expect(whole.each('dd')[0]).toBe('suite 41bd07e9ab12 · trace 9a0c2f77');

  await database().writing.update({ where: { id: argument }, data: { text: Buffer.from('{"argument":"Other."}') } });
  const changed = await read();
  expect(changed.text).toContain('Some entries don’t match');
  expect(changed.each('p').filter((line) => line.startsWith('This entry'))).toEqual([
    'This entry no longer matches this site’s records.',
  ]);

  await withdrawRecord(learner, made.token);
  const withdrawn = await read();
  expect(withdrawn.each('h1')).toEqual(['This record was withdrawn']);
  expect(withdrawn.text).not.toContain('Somebody');
});
