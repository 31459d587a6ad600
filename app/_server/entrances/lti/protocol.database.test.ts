/** Registration, and the checks on a launch's way in. */
import { describe, expect, test, vi } from 'vitest';
import PlatformPage from '#app/(teach)/platforms/[id]/page.tsx';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { ims } from '#domain/platform/testing/demands.ts';
import { type Click, lti } from '#domain/platform/testing/launch-claims.ts';
import { newKey } from '#domain/platform/testing/stand-in.ts';
import { database } from '#server/database.ts';
import { savePlatformByForm } from '#server/people/platform/actions.ts';
import { listPlatforms } from '#server/people/platform/platforms.ts';
import { jar } from '#server/testing/browser.ts';
import { someActor } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { logIn, receiveToken } from './login.ts';
import { addPlatform, bring, click, follow, formAt, goOn, noticeAt, paste, post, posted } from './testing/journey.ts';
import { registeredPlatform, site, type TestPlatform, tokenFor, withLaunches } from './testing/journey.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
vi.mock('next/cache', () => ({ refresh: () => undefined }));

withLaunches();

const byTeacher = (platform: TestPlatform): Click => ({
  user: platform.addUser('Instructor'),
  course: platform.addCourse(),
});
const later = <Result>(ms: number, work: () => Result) => withClock(new Date(Date.now() + ms), work);
const stateOf = async () => (await listPlatforms())[0]!.state;

describe('registration', () => {
  test.each(['moodle', 'canvas', 'brightspace'] as const)(
    '%s registers by one address, for any deployment',
    async (dialect) => {
      const platform = await addPlatform(dialect);
      expect(await stateOf()).toBe('invited');
      expect(await later(15 * dayMs, () => paste(platform, platform))).toContain('has expired');
      expect(await paste(platform, platform)).toBe('registered');
      expect(JSON.stringify(platform.tool).includes('assignment_selection')).toBe(dialect === 'canvas');
      expect(await stateOf()).toBe('registered');
      expect(await paste(platform, platform)).toContain('already used');
      expect(await click(platform, byTeacher(platform))).toBe('link-course');
      expect(await stateOf()).toBe('launched');
      expect(await click(platform, { ...byTeacher(platform), claims: { [lti('deployment_id')]: '2' } })).toBe(
        'link-course',
      );
    },
  );

  test.each(['moodle', 'canvas', 'brightspace'] as const)(
    'Blackboard launches only from its first deployment, if it answers a registration as %s does',
    async (dialect) => {
      const platform = await addPlatform(dialect);
      platform.issuer = 'https://blackboard.com';
      await paste(platform, platform);
      expect((await listPlatforms())[0]!.deployments).toEqual(dialect === 'brightspace' ? [] : ['1']);
      expect(await click(platform, byTeacher(platform))).toBe('link-course');
      const claims = { [lti('deployment_id')]: '2' };
      expect(await click(platform, { ...byTeacher(platform), claims })).toContain('“2” isn’t registered');
    },
  );

  test('an operator registers by hand, and hears of each mistake', async () => {
    const platform = await addPlatform();
    const { id, origin, clientId } = platform;
    Object.assign(platform, { tool: { initiate_login_uri: site, redirect_uris: [`${site}/api/lti/launch`] } });
    const urls = {
      origins: origin,
      authorisationUrl: `${origin}/auth`,
      tokenUrl: `${origin}/token`,
      keysUrl: ` ${origin}/keys `,
    };
    const save = (over = {}) =>
      post(savePlatformByForm, {
        id,
        name: 'Campus',
        issuer: origin,
        clientId,
        deployments: '9, 1',
        audience: '',
        ...urls,
        ...over,
      });
    for (const origins of ['http://campus.invalid', 'campus', 'https://'])
      expect(await save({ origins })).toContain('begins with https://');
    for (const [over, word] of [
      [{ issuer: `${origin}/` }, 'issuer'],
      [{ clientId: 'other' }, 'client ID'],
    ] as const) {
      await save(over);
      await logIn(posted(await formAt(platform.clickUrl(byTeacher(platform)))));
      expect((await listPlatforms())[0]!.refusal).toBe(
        `The login step failed. No platform with this ${word} is registered here.`,
      );
    }
    expect(await save()).toBe('Saved.');
    expect(await click(platform, byTeacher(platform))).toBe('link-course');
    expect(await save({ id: (await addPlatform()).id })).toContain('already has this issuer');
  });

  test('the site calls only the address that the operator named, and bounds the answer', async () => {
    const platform = await addPlatform();
    const other = await addPlatform();
    expect(await paste(platform, other)).toContain(`${other.origin} isn’t among the platform’s addresses`);
    for (const [answer, cause] of [
      [Response.redirect(`${other.origin}/configuration`), 'HTTP 302'],
      [new Response(' '.repeat(2 ** 21 + 1)), 'larger than 2 MiB'],
      [new Response('<p>Sign in</p>'), 'a web page'],
      [Response.json({ issuer: 'x', authorization_endpoint: 'javascript:1' }), 'no valid “authorization_endpoint”'],
      [null, 'isn’t answering'],
      [new Response(`bad token ${'secret'.repeat(9)}\0`, { status: 401 }), 'HTTP 401: bad token ...?'],
    ] as const) {
      platform.meddle = async () => answer;
      expect(await paste(platform, platform)).toContain(cause);
    }
    vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.abort(new DOMException('', 'TimeoutError')));
    expect(await paste(platform, platform)).toContain('TimeoutError');
    expect(other.asked).toEqual([]);
    const { text } = await readPage(PlatformPage, await someActor(true), { params: { id: platform.id } });
    expect(text).toMatch(/Waiting for its administrator.*The registration step failed. The platform isn’t answering/);
  });
});

describe('a launch', () => {
  test('each faulty token is refused with its own cause', async () => {
    const platform = await registeredPlatform();
    const seconds = Math.floor(Date.now() / 1000);
    const faults: [Click['claims'], string, Click['header']?][] = [
      [{ iss: 'other' }, 'issuer'],
      [{ aud: 'other' }, 'audience'],
      [{ aud: [platform.clientId, 'other'] }, 'another tool'],
      [{ azp: 'other' }, 'another tool'],
      [{ nonce: 'other' }, 'nonce'],
      [{ nonce: undefined }, 'nonce'],
      [{ exp: seconds - 61 }, 'expired'],
      [{ exp: undefined }, 'lacks “exp”'],
      [{ iat: seconds + 600 }, 'from the future'],
      [{ iat: seconds - 700 }, 'too old'],
      [{ nbf: seconds + 600 }, 'valid yet'],
      [{}, 'RS256', { alg: 'HS256' }],
      [{}, 'RS256', { alg: 'PS256' }],
      [{}, 'lacks the token’s key', { kid: 'other' }],
      [{ sub: undefined }, '“sub”'],
      [{ sub: '7\0' }, '“sub”'],
      [{ [lti('deployment_id')]: undefined }, '“deployment_id”'],
      [{ [lti('version')]: '1.1' }, '“version”'],
      [{ [lti('message_type')]: 'LtiStartProctoring' }, '“message_type”'],
      [{ [lti('context')]: undefined }, 'Org Unit Information'],
      [
        { [lti('roles')]: ['http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor'] },
        'Enrol in it first',
      ],
      [
        { [`${ims}/lti-dl/claim/deep_linking_settings`]: { deep_link_return_url: 'javascript:1' } },
        '“deep_link_return_url”',
      ],
    ];
    for (const [claims, cause, header] of faults)
      expect(await click(platform, { ...byTeacher(platform), claims, header })).toMatch(
        new RegExp(`^The launch step failed.*${cause}`),
      );
    const good = await tokenFor(platform, byTeacher(platform));
    const [header, payload] = good['id_token']!.split('.');
    expect(await bring({ ...good, id_token: `${header}.${payload}.AAAA` })).toContain('signature is wrong');
    expect(await bring({ ...good, id_token: `eyJhbGciOiJub25lIn0.${payload}.` })).toContain('RS256');
    expect(await bring({ ...good, id_token: 'x' })).toContain('malformed');
    expect(await bring({ ...good, state: 'x' })).toContain('state');
    expect(await later(2 * minuteMs + 1000, () => bring(good))).toContain('expired');
    expect(await bring({ state: good['state']!, error: 'login_required' })).toContain('no token (login_required)');
    expect(await database().launch.count()).toBe(0);
  });

  test('odd names and titles do not stop it', async () => {
    const platform = await registeredPlatform();
    const claims = {
      name: '\0',
      email: 7,
      [lti('context')]: { id: '1', title: '\ud800'.repeat(999) },
      [lti('custom')]: [],
    };
    expect(await click(platform, { ...byTeacher(platform), claims })).toBe('create-account');
  });

  test('it works once, briefly, and only in the browser that began it', async () => {
    const platform = await registeredPlatform();
    const token = await tokenFor(platform, byTeacher(platform));
    const [[name, secret]] = [...jar] as [[string, string]];
    jar.clear();
    const path = await receiveToken(posted(token));
    expect(await follow(path)).toContain('no cookie');
    expect((await listPlatforms())[0]!.refusal).toContain('no cookie');
    jar.set(name, 'a guess');
    expect(await goOn()).toContain('no cookie');
    jar.set(name, secret);
    expect(await goOn()).toBe('create-account');
    expect(await later(16 * minuteMs, goOn)).toContain('has expired');
    expect(await bring(token)).toContain('already used');
  });

  test('a frame gets no cookie, and repeats the login in a tab', async () => {
    const platform = await registeredPlatform();
    const notice = await noticeAt(await logIn(posted(await formAt(platform.clickUrl(byTeacher(platform))), 'iframe')));
    expect(jar.size).toBe(0);
    expect(await bring(await formAt(await logIn(new Request((notice as { login: string }).login))))).toBe(
      'create-account',
    );
  });

  test('the site keeps a platform’s keys, and follows each change of them', async () => {
    const platform = await registeredPlatform();
    const first = platform.key;
    for (const key of [first, first, newKey('second'), { ...first, kid: 'second' }]) {
      platform.key = key;
      expect(await click(platform, byTeacher(platform))).toBe('create-account');
    }
    expect(platform.asked.filter((path) => path === '/keys')).toHaveLength(3);
    platform.key = first;
    platform.meddle = async (path, answer) => (path === '/keys' ? null : answer());
    expect(await click(platform, byTeacher(platform))).toContain('The keys step failed. The platform isn’t answering');
  });
});
