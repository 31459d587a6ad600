// @slow
import { beforeAll, expect, it, vi } from 'vitest';
import { roles, type Role, type Row } from '#contract/access/roles.ts';
import { serverActions, type Effect } from '#contract/access/server-actions.ts';
import { mailEnvironment, readSmtpUrl } from '#contract/installation/mail-settings.ts';
import { database } from '#server/database.ts';
import { runSteps } from '#server/requests/request/action-steps.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { calls } from './testing/calls.ts';
import { effectOf } from './testing/effect.ts';
import { secret, someScene, type Scene } from './testing/scene.ts';

/** The calling browser's session cookie. */
const browser = vi.hoisted(() => ({ cookie: null as string | null }));
vi.mock('next/cache', () => ({ refresh: () => undefined }));
vi.mock('next/headers', () => ({
  headers: async () => new Headers(),
  cookies: async () => ({
    get: () => (browser.cookie === null ? undefined : { value: browser.cookie }),
    set: () => undefined,
  }),
}));
vi.mock('#server/requests/request/action-steps.ts', { spy: true });

withServerDatabase();

beforeAll(() => {
  process.env['NEXTAUTH_SECRET'] = secret;
  Object.assign(process.env, mailEnvironment(readSmtpUrl('smtp://127.0.0.1')));
});

/** Puts the role's session in the browser. Creates a scene, unless it gets one that no call has changed. */
async function enterAs(role: Role, unchanged?: Scene): Promise<Scene> {
  const scene = unchanged ? { ...unchanged, cookie: await unchanged.cookieOf(role) } : await someScene(role);
  // This role comes last, so no other gets its scene.
  if (unchanged && role === 'unagreed')
    await database().membership.updateMany({ where: { cohortId: scene.cohort }, data: { sharesSince: null } });
  browser.cookie = scene.cookie;
  return scene;
}

const names = Object.keys(serverActions) as (keyof typeof serverActions)[];

/**
 * The actions that instructors or operators may call and learners may not. Those that only read, look up or join change
 * nothing for anyone else.
 */
const acts = names.filter((name) => {
  const [, owner, classmate, instructor, , , operator]: Row<Effect> = serverActions[name];
  const forLearners = owner === 'done' || classmate === 'done';
  return !forLearners && (instructor === 'done' || operator === 'done');
});
const changesNobodyElse: readonly string[] = [
  'adjustment/loadChoices',
  'cohort/findAppointeeByEmail',
  'cohort/joinCohortByForm',
  'extra-time/loadExtraTime',
  'gradebook/checkArchiving',
  'gradebook/checkGradebook',
  'mail/sendTestByForm',
  'other-window/loadWindows',
  'regrade/startAssignmentRegrade',
  'review/keepOpen',
  'review/saveRemark',
  'review/removeRemark',
  'roster/readRoster',
  'roster/joinByLink',
];

/** These log an entry per assignment, or per sitting. */
const entriesBy: Record<string, number> = { 'assignment/saveTwelveWeeks': 14, 'room/giveExamTime': 2 };

// access.test.ts checks that `names` lists every action.
it.each(names)('%s treats each role as the access table says, and logs what staff change', async (name) => {
  const logger = (serverActions[name] as Row<Effect>)[3] === 'done' ? 'instructor' : 'operator';
  const found: string[] = [];
  let unchanged: Scene | undefined;
  for (const role of roles) {
    const scene = await enterAs(role, unchanged);
    const isLogged = role === logger && acts.includes(name) && !changesNobodyElse.includes(name);
    const logged = isLogged ? await database().change.count() : null;
    vi.mocked(runSteps).mockClear();
    const effect = await effectOf(calls[name](scene));
    if (role === 'owner') expect(runSteps).toHaveBeenCalledOnce();
    if (logged !== null) expect(await database().change.count()).toBe(logged + (entriesBy[name] ?? 1));
    found.push(`${role}: ${effect}`);
    unchanged = effect === 'done' ? undefined : scene;
  }
  expect(found).toEqual(roles.map((role, column) => `${role}: ${serverActions[name][column]}`));
});

/** Copies of an input, each with one value that zod may accept and PostgreSQL refuses. */
function spoiled(value: unknown): unknown[] {
  if (typeof value === 'string') return [`${value}\u0000\ud800`];
  if (typeof value === 'number') return [2 ** 40];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    spoiled(inner).map((odd) => (Array.isArray(value) ? value.with(Number(key), odd) : { ...value, [key]: odd })),
  );
}

it.each(names)('%s does not throw on an input that the database cannot store', async (name) => {
  const steps = await vi.importActual<{ runSteps: typeof runSteps }>('#server/requests/request/action-steps.ts');
  const scene = await enterAs(roles[(serverActions[name] as Row<Effect>).indexOf('done')] ?? 'signed out');
  const faults: string[] = [];
  vi.mocked(runSteps).mockImplementationOnce(async (declared, call) => {
    for (const given of spoiled(call.given))
      await effectOf(steps.runSteps(declared, { ...call, given })).catch(() => faults.push(JSON.stringify(given)));
    return steps.runSteps(declared, call);
  });
  await effectOf(calls[name](scene));
  expect(faults).toEqual([]);
});

it('invited people can create an account while sign-up is closed', async () => {
  vi.stubEnv('SIGN_UP', 'closed');
  const scene = await enterAs('signed out');
  expect(await effectOf(calls['account/signUp'](scene))).toBe('refused');
  expect(await effectOf(calls['roster/signUpByLink'](scene))).toBe('done');
  vi.unstubAllEnvs();
});
