import { randomUUID } from 'node:crypto';
import { findRule } from '#content/kata-files/read-rules.ts';
import { levelSets } from '#content/level-sets.ts';
import { addresses, type Answer } from '#contract/access/addresses.ts';
import { roles } from '#contract/access/roles.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { someToken } from '#server/token/testing/some-token.ts';
import { makeAccount, removeAccount, sessionCookie, type TestAccount } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts, written } from './harness/data/cohort.ts';
import { brokenRule, failedVerdict } from './harness/data/failed-verdict.ts';
import { returnedAnalysis } from './harness/data/returned-analysis.ts';
import type { InstallationUnderTest } from './harness/installation/installation.ts';
import { expect, test } from './harness/test.ts';

const levels = levelSets[0]!;
const source = Buffer.from('export class Process {}');

/** Creates an example of the owner's for every bracketed parameter. If two match an address, the first wins. */
async function someWork(database: PrismaClient, owner: TestAccount, cohort: string): Promise<[string, string][]> {
  const accountId = owner.id;
  const { id: attempt } = await someAttempt(database, accountId);
  const draft = { revision: 1, tab: randomUUID(), savedAt: new Date() };
  await database.draft.create({ data: { attemptId: attempt, language: 'typescript', source, ...draft } });
  const judged = { accountId, kata: 'logical-clocks', language: 'typescript', source };
  const { id: submission } = await database.submission.create({
    data: { attemptId: attempt, ...judged, state: 'done', verdict: failedVerdict },
  });
  const { id: run } = await database.run.create({ data: judged });
  const waiting = await written(database, accountId, 'explanation', 1);
  const returned = await returnedAnalysis(database, owner);
  const prose = Buffer.from(JSON.stringify({ sentence: 'Not sent yet.' }));
  await database.standaloneDraft.create({ data: { accountId, text: `again/${returned}`, prose, ...draft } });
  const token = randomUUID().replaceAll('-', '').slice(0, 22);
  const record = { accountId, token, name: owner.name, evidence: {}, issuedAt: new Date(), withdrawnAt: new Date() };
  await database.completionRecord.create({ data: record });
  const invitation = { cohortId: cohort, name: 'Grace', email: 'grace@example.test', invitedAt: new Date() };
  const { code } = await database.invitation.create({ data: { ...invitation, code: 'QX7M4KDPH2VN' } });
  const { joinCode } = await database.cohort.findUniqueOrThrow({ where: { id: cohort } });
  return [
    ['attempts/[id]/compare', `attempts/${attempt}/compare?left=d1&right=${submission}`],
    ['attempts/[id]', `attempts/${attempt}`],
    ['drafts/[attempt]', `drafts/${attempt}`],
    ['drafts/[revision]', 'drafts/1'],
    ['leisure/[kind]/[of]', `leisure/again/${returned}`],
    ['submissions/[id]', `submissions/${submission}`],
    ['compare/[other]', `compare/${submission}`],
    ['executions/[name]', `executions/${brokenRule}`],
    ['runs/[id]', `runs/${run}`],
    ['writings/[id]/again', `writings/${returned}/again`],
    ['writings/[id]', `writings/${waiting}`],
    ['reviews/[id]', `reviews/${waiting}`],
    ['records/[token]', `records/${token}`],
    ['confirm/[token]', 'confirm/unknown'],
    ['password/[token]', 'password/unknown'],
    ['cohorts/[id]', `cohorts/${cohort}`],
    ['rules/[kata]/[rule]', 'rules/logical-clocks/merge-takes-maximum'],
    ['[kata]/[level]', `${levels.kata}/1`],
    ['export/[file]', 'export/submissions.csv'],
    ['incidents/[own]', 'incidents/new'],
    ['learners/[account]', `learners/${accountId}`],
    ['people/[account]', `people/${accountId}`],
    ['shared/[cohort]', `shared/${cohort}`],
    ['join/[code]', `join/${joinCode}`],
    ['invited/[code]', `invited/${code}`],
    ['concepts/[id]', 'concepts/quorums'],
    ['help/[guide]/[picture]', 'help/executions/viewer.png'],
    ['help/[guide]', 'help/editor'],
    ['explanations/[kata]', 'explanations/logical-clocks'],
    ['katas/[slug]', 'katas/logical-clocks'],
    ['outage-postmortem/[incident]', 'outage-postmortem/github-2018-10-21'],
    ['publications/[incident]', 'publications/github-2018-10-21'],
    ['auth/[...nextauth]', 'auth/session'],
  ];
}

/** The body for routes that take a draft. */
const save = JSON.stringify({ tab: randomUUID(), base: 1, language: 'typescript', source: '', prose: {} });

/** The body for routes that take a run or a submission. */
const job = JSON.stringify({ kata: 'raft-election', language: 'typescript', source: '' });

function bodyFor(method: string, path: string): string | undefined {
  if (method === 'PUT') return save;
  if (/\/(wins|positions)$/.test(path)) return JSON.stringify({ moves: levels.levels[0]!.shortest });
  if (path === '/api/inspections') return JSON.stringify({ kata: 'raft-election', language: 'go', source: '' });
  return method === 'POST' && /^\/api\/(runs|(v1\/)?submissions)$/.test(path) ? job : undefined;
}

type Keys = Record<'cookie' | 'read' | 'practise', string>;

/** Each request also carries the operator's key of the other kind, which must open nothing. */
const credentialsFor = (method: string, path: string, own: Keys, operators: Keys): Record<string, string> =>
  path.startsWith('/api/v1/')
    ? { cookie: operators.cookie, authorization: method === 'GET' ? own.read : own.practise }
    : { cookie: own.cookie, authorization: operators.read };

/** Requests a page with these credentials and reads it all. For a stream, it stops once the response begins. */
async function ask(
  site: string,
  method: string,
  path: string,
  credentials: object,
): Promise<[Answer | number, string]> {
  const body = bodyFor(method, path);
  const sent = body ? { body, headers: { 'content-type': 'application/json' } } : {};
  const headers = { ...sent.headers, ...credentials, origin: site, 'accept-encoding': 'identity' };
  const response = await fetch(site + path, { method, redirect: 'manual', ...sent, headers });
  if (response.headers.get('content-type')?.startsWith('text/html')) return [answerOf(response), await response.text()];
  await response.body?.cancel();
  return [answerOf(response), ''];
}

function answerOf({ status, headers }: Response): Answer | number {
  if (status >= 300 && status < 400)
    return /^(http:\/\/[^/]+)?\/sign-in/.test(headers.get('location')!) ? 'sign-in' : 'elsewhere';
  if (status === 401 || status === 403) return 'refused';
  if (status === 404) return 'not-found';
  return status < 300 ? 'opens' : status;
}

const ownerName = 'Olive Owner';
const clocks = 'Lamport and vector clocks';
const ruleTitle = (await findRule('logical-clocks', 'merge-takes-maximum'))!.title.replaceAll('`', '');

/** What a parameterised page's title must name, by the start of its address. If two match, the first wins. */
const subjects: [string, string][] = [
  ['/attempts/', `Attempt 1 · ${clocks}`],
  ['/break-it/', levels.name],
  ['/cohorts/[id]/learners/', `${ownerName} · ${cohortName}`],
  ['/cohorts/[id]/rules/', `${ruleTitle} · ${cohortName}`],
  ['/cohorts/', cohortName],
  ['/shared/', cohortName],
  ['/concepts/', 'Quorum'],
  ['/explanations/', clocks],
  ['/help/', 'The editor'],
  ['/katas/[slug]', clocks],
  ['/katas/outage-postmortem/', 'GitHub, 21 October 2018'],
  ['/publications/', 'GitHub, 21 October 2018'],
  ['/writings/[id]/again', 'GitHub, 21 October 2018'],
  ['/writings/', 'Explanation, Raft leader election'],
  ['/reviews/explanations/', clocks],
  ['/reviews/', `${ownerName} · Explanation, Raft leader election`],
  ['/join/', cohortName],
  ['/invited/', 'Invitation'],
  ['/confirm/', 'Confirm your address'],
  ['/password/', 'New password'],
  // A name would outlive its erasure in the browser's history.
  ['/people/', 'Erasure'],
  ['/records/', 'Record'],
  ['/submissions/', clocks],
];

/** `pages`: the HTML that one role got, by address. */
function* faultsInTitles(pages: ReadonlyMap<string, string>): Generator<string> {
  const seen = new Set<string | undefined>();
  for (const [address, html] of pages) {
    const title = /<title>([^<]*) · Quorum Dojo<\/title>/.exec(html.slice(0, html.indexOf('</head>')))?.[1];
    const subject = address.includes('[') ? subjects.find(([start]) => address.startsWith(start))?.[1] : '';
    if (subject === undefined) throw new Error(`Say what the title of ${address} names.`);
    if (title === undefined) yield `${address} has no title before its content`;
    else if (!title.includes(subject)) yield `${address} has the title “${title}”, which lacks “${subject}”`;
    else if (seen.has(title)) yield `${address} shares the title “${title}” with another page`;
    seen.add(title);
  }
}

test.describe('one person in every role', () => {
  const people: TestAccount[] = [];
  test.afterEach(async ({ database }) => {
    for (const person of people.splice(0)) await removeAccount(database, person);
    await removeCohorts(database);
  });

  test('every page and route gives each role what the access table says, under a fitting title', async ({
    installation,
    database,
  }) => {
    const somebody = async (operator = false) => {
      const account = await makeAccount(database, operator);
      people.push(account);
      return account;
    };
    const [owner, classmate, instructor] = [await somebody(), await somebody(), await somebody()];
    const [stranger, operator] = [await somebody(), await somebody(true)];
    const cohortId = await makeCohort(database, instructor, owner);
    await database.membership.create({ data: { cohortId, accountId: classmate.id, role: 'learner' } });
    const otherCohort = await makeCohort(database, stranger, await somebody());
    await database.cohort.update({ where: { id: otherCohort }, data: { name: 'Another cohort' } });
    await database.account.update({ where: { id: owner.id }, data: { name: ownerName } });
    const work = await someWork(database, owner, cohortId);
    const pathOf = (address: string) => {
      const path = work.reduce((before, [pattern, example]) => before.replace(pattern, example), address);
      if (path.includes('[')) throw new Error(`Say what the brackets of ${address} stand for.`);
      return path;
    };
    const asking = { owner, classmate, instructor, stranger, operator, unagreed: instructor, 'signed out': null };

    // The site answers before its worker is ready.
    await expect.poll(async () => (await fetch(`${installation.url}/api/ready`)).status, { timeout: 60_000 }).toBe(200);

    const operatorsKeys = await keysOf(installation, database, operator);
    const found: Record<string, string[]> = {};
    for (const role of roles) {
      if (role === 'unagreed')
        await database.membership.updateMany({
          where: { accountId: owner.id },
          data: { sharesSince: null, gradesStaySince: null },
        });
      const keys = await keysOf(installation, database, asking[role]);
      const opened = new Map<string, string>();
      const leaks: string[] = [];
      await Promise.all(
        Object.keys(addresses).map(async (address) => {
          const [path, method = 'GET'] = address.split(' ').toReversed() as [string, string?];
          const credentials = credentialsFor(method, path, keys, operatorsKeys);
          const [answer, html] = await ask(installation.url, method, pathOf(path), credentials);
          (found[address] ??= []).push(`${role}: ${answer}`);
          // The root is a second address for the katas.
          if (answer === 'opens' && path === address && address !== '/') opened.set(address, html);
          if (answer !== 'not-found' && answer !== 'sign-in') return;
          const secrets = [cohortName, 'Attempt 1', ...(role === 'owner' ? [] : [ownerName])];
          for (const secret of secrets) if (html.includes(secret)) leaks.push(`${address}: ${secret}`);
        }),
      );
      expect(leaks, `A closed page tells ${role} nothing`).toEqual([]);
      expect([...faultsInTitles(opened)], `The titles that ${role} sees`).toEqual([]);
    }
    const told = ([address, row]: [string, readonly Answer[]]) => [
      address,
      row.map((answer, column) => `${roles[column]}: ${answer}`),
    ];
    expect(found).toEqual(Object.fromEntries(Object.entries(addresses).map(told)));
  });
});

async function keysOf(site: InstallationUnderTest, database: PrismaClient, account: TestAccount | null): Promise<Keys> {
  if (account === null) return { cookie: '', read: '', practise: '' };
  const { name, value } = await sessionCookie(site, account);
  return {
    cookie: `${name}=${value}`,
    read: `Bearer ${await someToken(database, account, 'read')}`,
    practise: `Bearer ${await someToken(database, account, 'practise')}`,
  };
}
