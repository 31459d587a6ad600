// @slow
import { expect, it, onTestFinished, vi } from 'vitest';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { withClock } from '#domain/clock.ts';
import { blocksOf } from '#ops/checks/manual/testing/pages.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { jar } from '#server/testing/browser.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { signOutEverywhere } from '../account/actions.ts';
import { refusalOfProof } from '../account/proof.ts';
import { problemPath } from './problems.ts';
import { signOnStatus } from './status.ts';
import { comeBack, leave, post, signInThere, signOn, signUpAs, site, withProvider } from './testing/journey.ts';
import { startProvider } from './testing/provider.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
const provider = await withProvider();

const later = <T>(minutes: number, work: () => T): T => withClock(new Date(Date.now() + minutes * 60_000), work);
const prove = signOnPath('prove', '/');

async function someMember() {
  const member = provider.add();
  await signUpAs(member);
  jar.clear();
  return member;
}

it('single sign-on takes two tabs back to their own pages, and nobody to another site', async () => {
  const member = await someMember();
  const answers: string[] = [];
  const ends: string[] = [];
  for (const to of ['/katas?a=1&b=2', '/help', '//elsewhere.invalid', `/${'語'.repeat(400)}`])
    answers.push(await signInThere(await leave(signOnPath('enter', to)), member));
  for (const answer of answers) ends.push(await comeBack(answer));
  expect(ends).toEqual(['/katas?a=1&b=2', '/help', '/', '/']);
});

it('single sign-on keeps few cookies, however often a person starts', async () => {
  for (let count = 0; count < 6; count++) await leave();
  expect(jar.size).toBe(4);
});

it('single sign-on uses a state once, even with a copy of its cookie and a new code', async () => {
  const member = await someMember();
  const start = await leave();
  const [copy] = jar;
  expect(await comeBack(await signInThere(start, member))).toBe('/');
  jar.clear();
  jar.set(...copy!);
  expect(await comeBack(await signInThere(start, member))).toBe(problemPath('stale'));
});

it.each([
  ['nonce', 'invalid'],
  ['code_challenge', 'stale'],
] as const)(
  'single sign-on refuses a code that was issued for another %s, and logs no secret',
  async (parameter, problem) => {
    const member = await someMember();
    const start = new URL(await leave());
    start.searchParams.set(parameter, 'A'.repeat(43));
    expect(await comeBack(await signInThere(start.href, member))).toBe(problemPath(problem));
    expect(await optionalActor()).toBeNull();
    expect(console.warn).toHaveBeenCalledExactlyOnceWith(expect.not.stringMatching(/[\w-]{20}/));
  },
);

it('a user is unknown at a new issuer until the manual’s SQL moves their identity', async () => {
  const member = await someMember();
  const other = await startProvider(site);
  onTestFinished(other.stop);
  vi.stubEnv('SIGN_ON_ISSUER', other.issuer);
  expect(await signOn(other.add(member))).toBe('/sign-on/account');
  expect(await optionalActor()).toBeNull();
  const statement = blocksOf('docs/operate/accounts.md', 'sql')[0]!;
  await database().$executeRawUnsafe(
    statement.replace(/'.+'/, '$$1').replace(/'.+'/, '$$2'),
    other.issuer,
    provider.issuer,
  );
  expect(await signOn(member)).toBe('/');
});

it.each(['enter', 'link', 'prove'] as const)(
  'single sign-on applies a new domain limit to a linked person who wants to %s',
  async (purpose) => {
    const member = await someMember();
    if (purpose !== 'enter') await signOn(member);
    vi.stubEnv('SIGN_ON_DOMAINS', 'other.test');
    expect(await signOn(member, signOnPath(purpose, '/'))).toBe(problemPath('outsider'));
  },
);

it('only the same person’s fresh sign-in counts as proof, for five minutes and in that session', async () => {
  const stranger = await someMember();
  const member = provider.add();
  const { id } = await signUpAs(member);
  const unproved = { message: 'Confirm that it’s you first.' };
  expect(await signOn(stranger, prove)).toBe(problemPath('someone-else'));
  const lax = (await leave(prove)).replace(/&prompt=login|&max_age=0/g, '');
  expect(await comeBack(await signInThere(lax, member))).toBe(problemPath('not-fresh'));
  expect(await later(10, () => signOn(member, prove))).toBe(problemPath('not-fresh'));
  expect(await refusalOfProof(id, '')).toMatchObject(unproved);

  expect(await signOn(member, prove)).toBe('/');
  expect(await refusalOfProof(id, '')).toBeNull();
  expect(await later(6, () => refusalOfProof(id, ''))).toMatchObject(unproved);
  jar.clear();
  await signOn(member);
  expect(await refusalOfProof(id, '')).toMatchObject(unproved);
});

it('single sign-on forces a new login at the provider only after a sign-out', async () => {
  expect(await leave()).not.toContain('prompt');
  await signUpAs(provider.add());
  await post(signOutEverywhere);
  expect(await leave()).toContain('prompt=login');
});

it('single sign-on limits the size of a provider’s answers, and the tries from one network', async () => {
  await signOn(provider.add({ name: 'a'.repeat(1024 * 1024) }));
  expect(console.warn).toHaveBeenCalledWith(expect.stringContaining('larger than 1 MiB'));
  expect(await comeBack(`${site}/sign-on/back?code=${'a'.repeat(8000)}`)).toBe(problemPath('invalid'));
  vi.spyOn(limits.signOnByAddress, 'take').mockResolvedValue({ kind: 'exceeded', retryInMs: 1 });
  expect(await leave()).toBe(problemPath('busy'));
});

it('the operator learns of a wrong secret, a wrong issuer or an outage, by one check a minute', async () => {
  const statusAt = (minutes: number) =>
    expect.poll(async () => JSON.stringify(await later(minutes, signOnStatus)), { timeout: 20_000 });
  await statusAt(0).toContain('works');
  await provider.whileDown(async () => {
    expect(await signOnStatus()).toEqual({ kind: 'works' });
    await statusAt(2).toContain('isn’t answering');
  });
  vi.stubEnv('SIGN_ON_CLIENT_SECRET', 'wrong');
  await statusAt(4).toContain('SIGN_ON_CLIENT_SECRET');
  expect(await signOn(provider.add())).toBe(problemPath('misconfigured'));
  vi.stubEnv('SIGN_ON_ISSUER', `${provider.issuer}realm`);
  await statusAt(6).toContain('SIGN_ON_ISSUER');
});

it('single sign-on leads to an open exam, unless the learner asked for another page', async () => {
  const member = provider.add();
  await dueExam({}, {}, await signUpAs(member));
  async function endAt(minute: number, to: string) {
    jar.clear();
    return withClock(examMinute(minute), () => signOn(member, signOnPath('enter', to)));
  }
  expect([await endAt(-1, '/'), await endAt(0, '/'), await endAt(0, '/help')]).toEqual(['/', '/exam', '/help']);
});

it('during an exam, signing on again keeps its session, and another browser gets one that waits', async () => {
  const member = await someMember();
  const forgottenTab = await leave();
  await signOn(member);
  const learner = (await optionalActor())!;
  await storeSitting(learner, await cohortOf(), { sessionId: learner.sessionId });
  expect(await comeBack(await signInThere(forgottenTab, member))).toBe('/exam');
  expect(await optionalActor('open')).toMatchObject({ seat: { isHere: true } });
  jar.clear();
  await signOn(member);
  expect(await optionalActor('open')).toMatchObject({ seat: { isHere: false } });
});
