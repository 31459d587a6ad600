/** Takes the browser of browser.ts through the site's routes and forms, and through a real provider. */
import { afterAll, afterEach, beforeEach, vi } from 'vitest';
import { GET as answerReturn } from '#app/(account)/sign-on/back/route.ts';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { hashPassword } from '#domain/account/password.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { jar } from '#server/testing/browser.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { signUpBySignOn } from '../actions.ts';
import { thisArrival } from '../cookies.ts';
import { answerStart } from '../requests.ts';
import { type Member, startProvider, type TestProvider } from './provider.ts';

/** Nothing listens here: the tests call the routes directly. */
export const site = 'http://127.0.0.1:1';
export const password = 'correct horse battery staple';

/** Call it once, at the top of a test file. */
export async function withProvider(): Promise<TestProvider> {
  withServerDatabase();
  const provider = await startProvider(site);
  beforeEach(async () => {
    jar.clear();
    const settings = { ...provider.settings, PUBLIC_URL: site, NEXTAUTH_SECRET: 'a secret' };
    for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
    vi.spyOn(console, 'warn').mockReturnValue();
    await someActor(true);
  });
  afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());
  afterAll(provider.stop);
  return provider;
}

/** Each of these steps returns the address at which it ends. */
export const leave = async (path = signOnPath('enter', '/')): Promise<string> =>
  (await answerStart(new Request(site + path))).headers.get('location')!;

export async function signInThere(start: string, { sub }: Member): Promise<string> {
  const cookies: string[] = [];
  let url = new URL(start);
  while (url.origin !== site) {
    if (url.pathname.startsWith('/interaction/')) url.searchParams.set('user', sub);
    const response = await fetch(url, { redirect: 'manual', headers: { cookie: cookies.join('; ') } });
    const body = await response.text();
    if (response.status !== 303) throw new Error(`The provider answered: ${body}`);
    cookies.unshift(...response.headers.getSetCookie().map((cookie) => cookie.split(';')[0]!));
    url = new URL(response.headers.get('location')!, url);
  }
  return url.href;
}

export const comeBack = async (url: string): Promise<string> =>
  (await answerReturn(new Request(url))).headers.get('location')!;

export const signOn = async (member: Member, path?: string): Promise<string> =>
  comeBack(await signInThere(await leave(path), member));

/** Returns the form's message, or the path to which it redirects. */
export async function post(
  action: (state: FormState, data: FormData) => Promise<FormState>,
  fields: Record<string, string> = {},
): Promise<string> {
  const data = new FormData();
  for (const [name, value] of Object.entries({
    arrival: (await thisArrival())?.id ?? '',
    ...fields,
  }))
    data.set(name, value);
  try {
    return ((await action(idle, data)) as { message: string }).message;
  } catch (error) {
    const { digest } = error as { digest?: string };
    if (digest === undefined) throw error;
    return digest.split(';')[2]!;
  }
}

/** Creates the member's account, and leaves them signed in. */
export async function signUpAs(member: Member): Promise<Actor> {
  await signOn(member);
  await post(signUpBySignOn);
  return (await optionalActor())!;
}

export async function someoneWithPassword(over: { operator?: boolean; demo?: boolean } = {}) {
  const { id, email } = await someActor();
  await database().account.update({ where: { id }, data: { ...over, passwordHash: await hashPassword(password) } });
  return { id, email, password };
}
