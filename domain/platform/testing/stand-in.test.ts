/** Passing the stand-in proves something only if it refuses what a platform may refuse. */
import { SignJWT } from 'jose';
import { expect, test } from 'vitest';
import { checkDeepLink, checkLogin, checkTokenRequest, type Expected, ims } from './demands.ts';
import { type Column, type Dialect, shownIn, takeScore } from './gradebook.ts';
import { lti } from './launch-claims.ts';
import { newKey, StandIn } from './stand-in.ts';

const { key } = new StandIn();
const stranger = newKey(key.kid);
const expected = (): Expected => ({
  issuer: 'platform',
  clientId: 'tool',
  audience: 'tokens',
  tool: { redirect_uris: ['launch'], scope: 'score' },
  keys: async () => ({ keys: [{ ...key.publicKey.export({ format: 'jwk' }), kid: key.kid }] }),
  nowMs: 1_000_000,
  used: new Set(['used']),
});

type Fault = { signer?: Partial<typeof key>; [claim: string]: unknown };

function sign({ signer, ...claims }: Fault) {
  const { kid, privateKey } = { ...key, ...signer };
  return new SignJWT({ iss: 'tool', iat: 1000, exp: 1060, ...claims })
    .setProtectedHeader({ alg: 'RS256', typ: 'JWT', kid })
    .sign(privateKey);
}

const signingFaults: Fault[] = [
  { iss: 'other' },
  { aud: 'other' },
  { exp: 999 },
  { iat: 1020 },
  { signer: stranger },
  { signer: { kid: 'other' } },
  { signer: { kid: undefined } },
];

async function expectOnlyFaultsToFail(check: (fault: Fault) => Promise<unknown>, faults: Fault[]) {
  await expect(check({})).resolves.toBeTruthy();
  for (const fault of faults) await expect(check(fault), Object.keys(fault).join()).rejects.toThrow(/./);
}

test('the stand-in refuses each faulty login', async () => {
  const login = {
    scope: 'openid',
    response_type: 'id_token',
    response_mode: 'form_post',
    prompt: 'none',
    client_id: 'tool',
    redirect_uri: 'launch',
    login_hint: '7',
    lti_message_hint: 'hint',
    nonce: 'nonce',
    state: 'a state of some length',
  };
  await expectOnlyFaultsToFail(
    async (fault) => checkLogin({ ...login, ...fault }, '7', expected()),
    Object.keys(login).flatMap((name) => [{ [name]: undefined }, { [name]: 'used' }]),
  );
});

test('the stand-in refuses each faulty request for a token', async () => {
  const form = {
    grant_type: 'client_credentials',
    client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
  };
  await expectOnlyFaultsToFail(
    async ({ scope = 'score', ...fault }) =>
      checkTokenRequest(
        { ...form, scope, client_assertion: await sign({ aud: 'tokens', sub: 'tool', jti: 'new', ...fault }) },
        expected(),
      ),
    [...signingFaults, { jti: undefined }, { jti: 'used' }, { sub: 'other' }, { scope: 'score other' }],
  );
});

test('the stand-in refuses each faulty deep link', async () => {
  const claims = {
    aud: 'platform',
    nonce: 'new',
    sub: 'tool',
    [lti('version')]: '1.3.0',
    [lti('message_type')]: 'LtiDeepLinkingResponse',
    [lti('deployment_id')]: '1',
    [`${ims}/lti-dl/claim/data`]: 'data',
    [`${ims}/lti-dl/claim/content_items`]: [{ type: 'ltiResourceLink', title: 'Raft', custom: {} }],
  };
  await expectOnlyFaultsToFail(
    async (fault) => checkDeepLink(await sign({ ...claims, ...fault }), 'data', expected()),
    [...signingFaults, ...Object.keys(claims).map((name) => ({ [name]: undefined }))],
  );
});

/** The cell held 5 of 20, written at second 10. */
test.each<[Dialect, string, { score?: object; cell?: object; column?: object }, number, number | null]>([
  ['moodle', 'another maximum', {}, 200, 10],
  ['moodle', 'no score', { score: { scoreGiven: undefined } }, 200, null],
  ['moodle', 'a pending score', { score: { gradingProgress: 'PendingManual' } }, 200, null],
  ['moodle', 'no maximum', { score: { scoreMaximum: undefined } }, 400, 5],
  ['moodle', 'no zone', { score: { timestamp: '1970-01-01T00:00:20.000' } }, 400, 5],
  ['moodle', 'two scores in a second', { score: { timestamp: '1970-01-01T00:00:10.900Z' } }, 409, 5],
  ['moodle', 'a teacher’s score', { score: { userId: '3' } }, 400, 5],
  ['moodle', 'an override', { cell: { override: 17 } }, 200, 17],
  ['moodle', 'an imported dash', { cell: { override: null } }, 200, null],
  ['moodle', 'a locked grade', { cell: { locked: true } }, 500, 5],
  ['moodle', 'a link that is being deleted', { column: { closed: 'deleting' } }, 500, 5],
  ['moodle', 'a column of 150', { column: { scoreMaximum: 150 } }, 200, null],
  ['canvas', 'an override', { cell: { override: 17 } }, 200, 10],
  ['canvas', 'a second attempt', { cell: { attempts: 1 } }, 422, 5],
  ['canvas', 'an unpublished assignment', { column: { closed: 'unpublished' } }, 422, 5],
  ['brightspace', 'a teacher’s score', { score: { userId: '3' } }, 422, 5],
])('the stand-in follows %s on %s', (dialect, _, over, status, shown) => {
  const cells = new Map([['7', { raw: 5, writtenMs: 10_000, attempts: 0, ...over.cell }]]);
  const column: Column = { course: '2', label: 'Raft', resourceId: null, scoreMaximum: 20, cells, ...over.column };
  const score = {
    userId: '7',
    timestamp: '1970-01-01T00:00:20.000Z',
    activityProgress: 'Completed',
    gradingProgress: 'FullyGraded',
    scoreGiven: 15,
    scoreMaximum: 30,
  };
  const answer = takeScore(
    column,
    { ...score, ...over.score },
    { dialect, nowMs: 20_000, isLearner: (id) => id === '7' },
  );
  expect([answer.status, shownIn(column, '7')]).toEqual([status, shown]);
});
