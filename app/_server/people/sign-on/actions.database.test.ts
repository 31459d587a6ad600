// @slow
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { changeEmail } from '#domain/account/change-email.ts';
import { makePasswordLink, selectPasswordLink } from '#domain/account/password-link.ts';
import { signOnByLink, signUpByLink } from '#server/cohorts/roster/join-actions.ts';
import { database } from '#server/database.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import { currentSession, optionalActor, ownFixedEnd } from '#server/requests/session/session.ts';
import { jar } from '#server/testing/browser.ts';
import { changePassword, signOutEverywhere, signUp } from '../account/actions.ts';
import { authenticate } from '../account/authenticate.ts';
import { setPasswordByLink } from '../account/password-actions.ts';
import { linkSignOn, signUpBySignOn, unlinkSignOn } from './actions.ts';
import { thisArrival } from './cookies.ts';
import { problemPath, problems } from './problems.ts';
import { password, post, signOn, signUpAs, someoneWithPassword, withProvider } from './testing/journey.ts';

vi.mock('next/cache', () => ({ refresh: () => undefined }));
vi.mock('next/headers', () => import('#server/testing/browser.ts'));
const provider = await withProvider();

const resetToken = async (id: string) => ((await makePasswordLink(database(), id, null)) as { token: string }).token;

it('single sign-on creates no first account', async () => {
  await database().account.deleteMany();
  await signOn(provider.add());
  expect(await post(signUpBySignOn)).toContain('Create the first account with the link');
});

it.each([true, false])(
  'a new account’s address is confirmed only if the provider verified it (%s)',
  async (isVerified) => {
    const { id } = await signUpAs(provider.add({ email_verified: isVerified }));
    expect(await database().account.findUnique({ where: { id } })).toMatchObject({
      operator: false,
      passwordHash: null,
      emailConfirmedAt: isVerified ? expect.any(Date) : null,
    });
  },
);

it('a sign-on form acts only for the person it showed, and needs an address only for a new account', async () => {
  await signOn(provider.add());
  const shown = (await thisArrival())!.id;
  await signOn(provider.add({ email: undefined }));
  expect(await post(signUpBySignOn, { arrival: shown })).toBe(problems.stale);
  expect(await post(signUpBySignOn)).toContain('no email address');
  expect(await post(linkSignOn, await someoneWithPassword())).toBe('/');
});

it('single sign-on admits one person per invitation while sign-up is closed, and nobody else', async () => {
  vi.stubEnv('SIGN_UP', 'closed');
  const token = 'QX7M4KDPH2VN';
  const create = { code: token, name: 'Grace', email: 'grace@example.test', invitedAt: new Date() };
  await database().cohort.create({ data: { name: 'Autumn', joinCode: 'ABCDEFGH', invitations: { create } } });
  await signOn(provider.add());
  expect(await post(signUpBySignOn)).toContain('Sign-up is closed');
  expect(await post(signOnByLink, { token })).toBe('/');
  jar.clear();
  const { email } = provider.add();
  await signOn(provider.add({ email }));
  expect(await post(signOnByLink, { token })).toContain('already been used');
  expect(await database().account.count({ where: { email } })).toBe(0);
});

it('single sign-on links no demo account, no account twice and no identity twice', async () => {
  const member = provider.add();
  const account = await someoneWithPassword();
  await signOn(member);
  expect(await post(linkSignOn, await someoneWithPassword({ demo: true }))).toBe('Demo accounts can’t be linked.');
  expect(await post(linkSignOn, account)).toBe('/');
  jar.clear();
  await signOn(provider.add());
  expect(await post(linkSignOn, account)).toContain('already linked to another sign-on');
  await post(signUpBySignOn);
  expect(await signOn(member, signOnPath('link', '/'))).toBe(problemPath('taken'));
});

it('a user cannot unlink their only sign-in, and setting a password does not extend their session', async () => {
  const member = provider.add();
  await signUpAs(member);
  const end = await ownFixedEnd();
  expect((end!.getTime() - Date.now()) / 3_600_000).toBeCloseTo(12, 0);
  expect(await post(unlinkSignOn, { current: password })).toContain('only way to sign in');
  expect(await post(changePassword, { password })).toBe('Confirm that it’s you first.');
  await signOn(member, signOnPath('prove', '/'));
  expect(await post(changePassword, { password })).toContain('Password set');
  expect(await ownFixedEnd()).toEqual(end);
});

it('unlinking takes the password, and ends the provider’s other sessions', async () => {
  const member = provider.add();
  const account = await someoneWithPassword();
  await signOn(member);
  await post(linkSignOn, account);
  jar.clear();
  await signOn(member);
  expect(await post(unlinkSignOn, { current: 'wrong' })).toContain('incorrect');
  expect(await post(unlinkSignOn, { current: password })).toContain('Unlinked');
  expect(await optionalActor()).not.toBeNull();
  expect(await database().session.count({ where: { accountId: account.id, endedAt: null } })).toBe(1);
});

it('a password reset unlinks the sign-on of someone who took the owner’s address', async () => {
  const squatter = provider.add({ email_verified: false });
  const { id } = await signUpAs(squatter);
  await post(setPasswordByLink, { token: await resetToken(id), password });
  expect(await signOn(squatter)).toBe('/sign-on/account');
});

it('a person gets their account once the operator has freed their address', async () => {
  const { id, email } = await someoneWithPassword();
  await signOn(provider.add({ email }));
  expect(await post(signUpBySignOn)).toContain('already exists');
  await changeEmail(database(), id, `old.${email}`, 'terminal');
  expect(await post(signUpBySignOn)).toBe('/');
});

it('a password change warns of the linked sign-on, and sign-out cancels an unfinished one', async () => {
  const member = provider.add();
  await signOn(member);
  await post(linkSignOn, await someoneWithPassword());
  expect(await post(changePassword, { current: password, password })).toContain(
    `still linked to single sign-on as ${member.email}. If you didn’t link it, unlink it now.`,
  );
  expect(await signOn(provider.add(), signOnPath('link', '/'))).toBe('/sign-on/account');
  await post(signOutEverywhere);
  expect(await thisArrival()).toBeNull();
});

describe('a site with passwords off', () => {
  beforeEach(() => void vi.stubEnv('SIGN_ON_ONLY', '1'));

  it('a learner’s password fails like a wrong one while passwords are off, and operators can reset theirs', async () => {
    const learner = await someoneWithPassword();
    const operator = await someoneWithPassword({ operator: true });
    const renewed = { ...operator, password: `${password} again` };
    const refusal = await authenticate(renewed, 'here');
    expect(refusal.kind).toBe('refused');
    expect(await authenticate(learner, 'here')).toEqual(refusal);
    await post(setPasswordByLink, { ...renewed, token: await resetToken(operator.id) });
    expect(await authenticate(renewed, 'here')).toMatchObject({ accountId: operator.id });
  });

  it('an old password only links its account while passwords are off', async () => {
    const account = await someoneWithPassword();
    await signOn(provider.add());
    expect(await post(linkSignOn, account)).toBe('/');
    const fields = { name: 'Ada', email: 'ada@example.test', password, current: password, token: 'any' };
    for (const action of [signUp, signUpByLink, changePassword])
      expect(await post(action, fields)).toContain('Passwords are turned off');
    expect(await post(unlinkSignOn, fields)).toContain('only way to sign in');
  });

  it.each(['in', 'out'])(
    'a reset link serves a linked owner who is signed %s, but moves nobody else’s identity',
    async (signed) => {
      const member = provider.add();
      const stranger = provider.add();
      await signUpAs(stranger);
      jar.clear();
      const { id } = await signUpAs(member);
      const earlier = await currentSession();
      const token = await resetToken(id);
      if (signed === 'out') jar.clear();
      await signOn(stranger, signOnPath('link', '/', token));
      expect(await post(linkSignOn)).toBe(problems.taken);
      expect(await signOn(member, signOnPath('link', '/', token))).toBe('/sign-on/account');
      expect(await post(linkSignOn)).toBe('/');
      expect(await optionalActor()).toMatchObject({ id });
      expect(await actorOf(earlier)).toBeNull();
      expect(await selectPasswordLink(database(), token)).toEqual({ kind: 'used' });
    },
  );

  it('a reset link relinks its account once while passwords are off, and sets no password', async () => {
    const earlier = provider.add();
    const { id } = await signUpAs(earlier);
    const token = await resetToken(id);
    await post(setPasswordByLink, { token, password });
    expect(await database().account.findUnique({ where: { id } })).toMatchObject({ passwordHash: null });
    jar.clear();
    await signOn(provider.add(), signOnPath('link', '/', token));
    expect(await post(linkSignOn)).toBe('/');
    expect(await optionalActor()).toMatchObject({ id });
    jar.clear();
    expect(await signOn(earlier, signOnPath('link', '/', token))).toBe('/sign-on/account');
    expect(await post(linkSignOn)).toContain('no longer works');
  });
});
