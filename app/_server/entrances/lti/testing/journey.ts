/**
 * Takes the browser of browser.ts between a stand-in and the site's routes and forms. The test file must mock
 * `next/headers` with that browser. Each step returns the path at which it ends, or else the words of its refusal.
 */
import { afterEach, beforeEach, expect, onTestFinished, vi } from 'vitest';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { issuerOf } from '#domain/platform/identity.ts';
import { linksOf } from '#domain/platform/links.ts';
import { readSiteKey } from '#domain/platform/site-key.ts';
import type { Dialect } from '#domain/platform/testing/gradebook.ts';
import type { Click, ClaimedCourse, User } from '#domain/platform/testing/launch-claims.ts';
import { StandIn } from '#domain/platform/testing/stand-in.ts';
import { database } from '#server/database.ts';
import { addPlatformByForm } from '#server/people/platform/actions.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { beginSession, optionalActor } from '#server/requests/session/session.ts';
import { jar } from '#server/testing/browser.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { chooseByLaunch, linkAccountByLaunch, pickCohortByLaunch, signUpByLaunch } from '../actions.ts';
import { advance } from '../advance.ts';
import { takeChoice } from '../deep-link.ts';
import { thisLaunch } from '../launches.ts';
import { logIn, receiveToken } from '../login.ts';
import { readNotice } from '../notice.ts';
import { register } from '../registration.ts';
import { nextStep } from '../steps.ts';

/** Nothing listens here: the tests call the routes directly. */
export const site = 'http://127.0.0.1:1';

export type TestPlatform = StandIn & { id: string; code: string };

/** Call it once, at the top of a test file. */
export function withLaunches(): void {
  withServerDatabase();
  beforeEach(async () => {
    vi.stubEnv('PUBLIC_URL', site).stubEnv('NEXTAUTH_SECRET', 'a secret');
    vi.spyOn(console, 'warn').mockReturnValue();
    await database().platform.deleteMany();
  });
  afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());
}

export const whoIsIn = (): Promise<Actor | null> => optionalActor('open');

export async function signInAs({ id }: { id: string }): Promise<void> {
  await beginSession(id, (await database().account.findUniqueOrThrow({ where: { id } })).sessionVersion, null);
}

/** The id of the latest launch. */
let launch = '';

export const latestLaunch = async () => (await thisLaunch(launch))!;

export const noticeAt = (path: string) => readNotice(new URL(path, site).searchParams.get('notice'));

/** For a launch's own page, it returns the kind of step that the page shows. */
export async function follow(path: string): Promise<string> {
  if (path.startsWith('/api/lti/launch/')) return follow(await advance((launch = path.split('/').at(-1)!)));
  const shown = path.startsWith('/lti/') ? await nextStep(await latestLaunch(), await whoIsIn()) : await noticeAt(path);
  return shown?.kind === 'refused' ? shown.message : (shown?.kind ?? path);
}

export const goOn = (): Promise<string> => follow(`/api/lti/launch/${launch}`);

export async function post(
  action: (state: FormState, data: FormData) => Promise<FormState>,
  fields: object = {},
): Promise<string> {
  const data = new FormData();
  for (const [name, value] of Object.entries({ launch, ...fields })) data.set(name, value);
  try {
    return ((await action(idle, data)) as { message: string }).message;
  } catch (error) {
    const { digest } = error as { digest?: string };
    if (digest === undefined) throw error;
    return follow(digest.split(';')[2]!);
  }
}

/** An operator adds it, and stays signed in. */
export async function addPlatform(dialect?: Dialect): Promise<TestPlatform> {
  const platform = await new StandIn(dialect).start();
  onTestFinished(platform.stop);
  platform.toolKeys = async () => ({ keys: [(await readSiteKey(database())).published] });
  await signInAs(await someActor(true));
  const id = (await post(addPlatformByForm, { name: 'Campus', origins: platform.origin })).split('/').at(-1)!;
  const { code } = await database().platform.findUniqueOrThrow({ where: { id } });
  return Object.assign(platform, { id, code });
}

export const paste = async ({ code }: TestPlatform, into: StandIn): Promise<string> =>
  follow(await register(code, new Request(into.registrationUrl(site))));

export async function registeredPlatform(dialect?: Dialect): Promise<TestPlatform> {
  const platform = await addPlatform(dialect);
  expect(await paste(platform, platform)).toBe('registered');
  jar.clear();
  return platform;
}

/** The fields that one of the stand-in's pages posts. */
export async function formAt(url: string): Promise<Record<string, string>> {
  const page = await (await fetch(url)).text();
  expect(page).toContain('<form');
  return Object.fromEntries([...page.matchAll(/name="(.*?)" value="(.*?)"/g)].map((match) => match.slice(1)));
}

export const posted = (fields: Record<string, string>, into = 'document'): Request =>
  new Request(site, { method: 'POST', body: new URLSearchParams(fields), headers: { 'sec-fetch-dest': into } });

/** Goes as far as the platform's answer to the login. */
export const tokenFor = async (platform: StandIn, clicked: Click) =>
  formAt(await logIn(posted(await formAt(platform.clickUrl(clicked)))));

export const bring = async (fields: Record<string, string>): Promise<string> =>
  follow(await receiveToken(posted(fields)));

export const click = async (platform: StandIn, clicked: Click): Promise<string> =>
  bring(await tokenFor(platform, clicked));

/** A first click in a new browser, which creates an account or links `account`. */
export async function firstClick(platform: StandIn, clicked: Click, account?: Actor): Promise<string> {
  jar.clear();
  expect(await click(platform, clicked)).toBe('create-account');
  if (account === undefined) return post(signUpByLaunch, clicked.user);
  await signInAs(account);
  return post(linkAccountByLaunch);
}

/** The signed-in instructor adds these assignments to the course, one at a time. */
export async function addLinks(
  platform: StandIn,
  user: User,
  course: ClaimedCourse,
  assignments: string[],
): Promise<void> {
  for (const id of assignments) {
    await click(platform, { user, course });
    const step = await nextStep(await latestLaunch(), await whoIsIn());
    if (step.kind !== 'choose') throw new Error(`The launch is at ${step.kind}.`);
    await post(chooseByLaunch, { link: step.links.find(({ assignment }) => assignment.id === id)!.key });
    const { url, token } = (await takeChoice((await latestLaunch()).frame!)) as { url: string; token: string };
    const answer = await fetch(url, { method: 'POST', body: new URLSearchParams({ JWT: token }) });
    expect(await answer.text()).toContain('Added');
  }
}

/** The cohort's instructor links a new course to it, adds these assignments, and leaves. */
export async function linkedCourse(
  platform: StandIn,
  { cohort, instructor }: { cohort: string; instructor: Actor },
  assignments: string[],
) {
  const teacher = platform.addUser('Instructor');
  const course = platform.addCourse();
  await firstClick(platform, { user: teacher, course }, instructor);
  await post(pickCohortByLaunch, { cohort });
  await addLinks(platform, teacher, course, assignments);
  jar.clear();
  return { teacher, course, link: course.links[0]! };
}

export async function storeIdentity(
  { id }: TestPlatform,
  { sub }: User,
  { id: accountId }: { id: string },
): Promise<void> {
  const data = { issuer: issuerOf(id), subject: sub, accountId, linkedAt: now(), signedOnAt: now() };
  await database().identity.create({ data });
}

/** Stores what `linkedCourse` would for Raft, in a fraction of its time. */
export async function storedCourse(platform: TestPlatform, taught: { cohort: string; instructor: Actor }) {
  const teacher = platform.addUser('Instructor');
  const course = platform.addCourse();
  await storeIdentity(platform, teacher, taught.instructor);
  const theirs = { deployment: '1', context: course.id, title: 'Systems', columnsUrl: platform.columnsUrl(course) };
  const { id, cohort } = await database().platformCourse.create({
    data: { ...theirs, platformId: platform.id, cohortId: taught.cohort, dueAt: now() },
    include: { cohort: true },
  });
  const links = linksOf(await readCourse(database(), cohort.id), cohort);
  const { key, title, points } = links.find(({ assignment }) => assignment.id === 'raft-election')!;
  const lineItem = { resourceId: key, scoreMaximum: points };
  platform.addLink(course, { type: 'ltiResourceLink', title, custom: { assignment: key }, lineItem });
  return { id, teacher, course, link: course.links[0]! };
}
