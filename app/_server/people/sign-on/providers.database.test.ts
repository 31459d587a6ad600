/** Providers as institutions run them, and what the operator reads if one is refused. */
import { beforeEach, expect, it, vi } from 'vitest';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { withClock } from '#domain/clock.ts';
import { signOnByLink } from '#server/cohorts/roster/join-actions.ts';
import { database } from '#server/database.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { thisArrival } from './cookies.ts';
import { problemPath } from './problems.ts';
import { signOnStatus } from './status.ts';
import { comeBack, leave, post, site, withProvider } from './testing/journey.ts';
import { type Habits, json, type Reply, signOnAtStandIn, startStandIn } from './testing/stand-in.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
const provider = await withProvider();

// A later stand-in may get an earlier one's port, and so its issuer.
beforeEach(async () => void (await database().identity.deleteMany()));

const ada = { email: 'ada@uni.test', name: 'Ada King' };
const challenge = { 'www-authenticate': 'Bearer error="invalid_token"' };
const logged = (): string => vi.mocked(console.warn).mock.calls.join('\n');

async function personAt(habits: Habits) {
  await startStandIn(habits);
  expect(await signOnAtStandIn()).toBe('/sign-on/account');
  return (await thisArrival())!.person;
}

it.each<[string, Reply]>([
  ['refuses the token', json({}, 401, challenge)],
  ['is missing', json({}, 404)],
  ['is down', json({}, 503)],
  ['hangs up', (response) => response.destroy()],
  ['sends nothing', (response) => response.writeHead(204).end()],
  ['sends a page', (response) => response.end('<html>')],
  ['sends too much', json({ sub: '1', picture: 'a'.repeat(1024 * 1024) })],
  ['describes someone else', json({ sub: '2', email: 'dean@uni.test', email_verified: true })],
])('single sign-on uses the token alone if userinfo %s', async (_, userinfo) => {
  expect(await personAt({ token: ada, userinfo })).toMatchObject({ ...ada, verified: false });
});

it('single sign-on asks userinfo if the token’s claims are empty', async () => {
  const token = { email: '', email_verified: false, name: null };
  expect(await personAt({ token, userinfo: json({ sub: '1', attributes: ada }) })).toMatchObject(ada);
});

// Each row needs the method that the one before did not.
it.each<[string, Habits]>([
  ['basic', { method: 'basic' }],
  ['basic, which is not unescaped', { method: 'basic', listed: ['basic'] }],
  ['post, which is not listed', { listed: [] }],
  ['post, after a bare 401', { wrongClient: (response) => response.writeHead(401, challenge).end() }],
  ['basic, after invalid_request', { method: 'basic', wrongClient: json({ error: 'invalid_request' }, 400) }],
  ['post, after access_denied', { wrongClient: json({ error: 'access_denied' }, 401) }],
])('single sign-on sends the secret by %s', async (_, habits) => {
  expect(await personAt({ token: ada, ...habits })).toMatchObject(ada);
});

const limited = { SIGN_ON_DOMAINS: 'other.test' };

it.each<[string, Habits, Record<string, string>, RegExp]>([
  ['a missing slash', { path: '/id/', typed: '/id' }, {}, /discovery.*calls itself “\S+\/id\/”/],
  ['an extra slash', { typed: '/id/' }, {}, /discovery.*calls itself “\S+\/id”/],
  ['a wrong path', { typed: '/other' }, {}, /discovery.*HTTP 404/],
  ['a wrong secret', {}, { SIGN_ON_CLIENT_SECRET: 'wrong' }, /token.*invalid_client.*client_secret_basic/],
  ['a wrong clock', { token: { nbf: 9e9 } }, {}, /token.*clock.*nonce, nbf/],
  ['an unusable subject', { token: { sub: 'a\n' } }, {}, /token.*subject.*nonce/],
  ['too large a token', { token: { name: 'a'.repeat(1024 * 1024) } }, {}, /token.*1 MiB/],
  [
    'an unverified address',
    { token: { ...ada, email_verified: false } },
    limited,
    /admission.*unverified.*email, name/,
  ],
  ['another domain', { token: { ...ada, email_verified: true } }, limited, /admission.*doesn’t list uni.test/],
  ['a failed userinfo', { userinfo: json({}, 401, challenge) }, limited, /admission.*userinfo failed.*HTTP 401/],
  ['no address', { userinfo: json({ sub: '1', 'a\nb': ada }) }, {}, /account.*no email address.*a\?b\.email/],
  ['closed sign-up', { token: ada }, { SIGN_UP: 'closed' }, /account.*closed.*email, name/],
])('the log gives the step, the cause and the claims’ names for %s', async (_, habits, settings, line) => {
  await startStandIn(habits);
  for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
  await signOnAtStandIn();
  expect(logged()).toMatch(new RegExp(`^sign-on: refused at ${line.source}.*$`));
  expect(logged()).not.toMatch(/ada@|King|a-secret/);
  expect(logged().includes('SECRET')).toBe('SIGN_ON_CLIENT_SECRET' in settings);
});

it.each([302, 400, 500])('the log still names a refused secret if the other method gets HTTP %i', async (status) => {
  const replies: Reply[] = [json({ error: 'invalid_client' }, 401), (response) => response.writeHead(status).end()];
  await startStandIn({ wrongClient: (response) => replies.shift()!(response) });
  vi.stubEnv('SIGN_ON_CLIENT_SECRET', 'wrong');
  await signOnAtStandIn();
  expect(logged()).toMatch(new RegExp(`invalid_client.*SIGN_ON_CLIENT_SECRET.*HTTP ${status}`));
});

it('the next sign-on starts with the right method if the wrong one has used up a code', async () => {
  await personAt({ token: ada });
  const wrongClient = vi.fn(json({ error: 'invalid_client' }, 401));
  await startStandIn({ token: ada, method: 'basic', wrongClient });
  const state = new URL(await leave()).searchParams.get('state');
  expect(await comeBack(`${site}/sign-on/back?state=${state}&code=used`)).toBe(problemPath('stale'));
  expect(await signOnAtStandIn()).toBe('/sign-on/account');
  expect(wrongClient).toHaveBeenCalledOnce();
});

it('the log tells an error at the provider’s page from a lost cookie', async () => {
  await startStandIn({});
  const state = new URL(await leave()).searchParams.get('state');
  const answer = `${site}/sign-on/back?state=${state}&error=unauthorized_client`;
  expect([await comeBack(answer), await comeBack(answer)]).toEqual([
    problemPath('misconfigured'),
    problemPath('stale'),
  ]);
  expect(logged()).toMatch(/authorisation. The provider answered unauthorized_client. Claims: none\n.*return.*cookie/);
});

it('the log says if Node ignores the proxy', async () => {
  vi.stubEnv('HTTPS_PROXY', site).stubEnv('NODE_USE_ENV_PROXY', '');
  await provider.whileDown(leave);
  expect(logged()).toMatch(/discovery.*NODE_USE_ENV_PROXY=1/);
});

it.each([
  ['AAAAAAAAAAAA', {}, { name: 'Grace Hopper', email: 'aaaaaaaaaaaa@uni.test' }],
  ['BBBBBBBBBBBB', { name: 'Grace M.', email_verified: true }, { name: 'Grace M.', email: 'bbbbbbbbbbbb@uni.test' }],
  ['CCCCCCCCCCCC', { upn: 'gh7@uni.test' }, { name: 'Grace Hopper', email: 'gh7@uni.test' }],
])('invitation %s supplies what the claims %j lack, and confirms nothing', async (code, token, account) => {
  vi.stubEnv('SIGN_UP', 'closed');
  const create = { code, name: 'Grace Hopper', email: `${code.toLowerCase()}@uni.test`, invitedAt: new Date() };
  await database().cohort.create({ data: { name: 'Autumn', joinCode: code, invitations: { create } } });
  await startStandIn({ token });
  await signOnAtStandIn(signOnPath('enter', `/invited/${code}`));
  await post(signOnByLink, { token: 'a guess' });
  expect(logged()).toMatch(/^sign-on: refused at account. This link was replaced.*nonce.*$/);
  expect(await post(signOnByLink, { token: code })).toBe('/');
  const holder = await database().invitation.findUnique({ where: { code } }).account();
  expect(holder).toMatchObject({ ...account, id: (await optionalActor())!.id, emailConfirmedAt: null });
});

it('the Installation page blames no secret that the provider has not refused', async () => {
  const statusAt = (minutes: number) =>
    expect.poll(() => withClock(new Date(minutes * 60_000), signOnStatus), { timeout: 20_000 });
  await startStandIn({ method: 'basic', wrongCode: json({ error: 'invalid_grant' }, 400, challenge) });
  await statusAt(0).toEqual({ kind: 'works' });
  await startStandIn({ wrongCode: json({ error: 'invalid_code' }, 400) });
  await statusAt(2).toEqual({ kind: 'answers' });
});
