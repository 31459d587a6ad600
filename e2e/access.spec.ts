// @slow
import { decode } from 'next-auth/jwt';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { addresses, type AccessAnswer } from '#contract/access/addresses.ts';
import { examRoles, roles, type ExamRole, type Role } from '#contract/access/roles.ts';
import { isFull } from '#contract/testing/depth.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { ask, keysOf, takesToken, type Asking } from './harness/access/ask.ts';
import { examKata, levels, someWork, workIn, type Examples } from './harness/access/examples.ts';
import { makeAccount, removeAccount, type TestAccount } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import type { InstallationUnderTest } from './harness/installation/installation.ts';
import { expect, test } from './harness/test.ts';

const ownerName = 'Olive Owner';
const clocks = 'Lamport and vector clocks';
const ruleTitle = (await findShippedRule('logical-clocks', 'merge-takes-maximum'))!.title.replaceAll('`', '');

/** What a parameterised page's title must name, by the start of its address. If two match, the first wins. */
const subjects: [string, string][] = [
  ['/attempts/', `Attempt 1 · ${clocks}`],
  ['/break-it/', levels.name],
  ['/cohorts/[id]/assignments/', `${clocks} · Results · ${cohortName}`],
  ['/cohorts/[id]/course', `Course · ${cohortName}`],
  ['/cohorts/[id]/exams/[assignment]/', cohortName],
  ['/cohorts/[id]/exams/', `Exam room · ${cohortName}`],
  ['/cohorts/[id]/katas/', `Zebra census · ${cohortName}`],
  ['/cohorts/[id]/learners/', `${ownerName} · ${cohortName}`],
  ['/cohorts/[id]/rules/', `${ruleTitle} · ${cohortName}`],
  ['/cohorts/', cohortName],
  ['/shared/', cohortName],
  ['/concepts/', 'Quorum'],
  ['/explanations/', clocks],
  ['/help/', 'Editor and languages'],
  ['/katas/[slug]', clocks],
  ['/katas/outage-postmortem/', 'GitHub, 21 October 2018'],
  ['/publications/', 'GitHub, 21 October 2018'],
  ['/writings/[id]/again', 'GitHub, 21 October 2018'],
  ['/writings/', 'Sentence, Raft leader election'],
  ['/reviews/explanations/', clocks],
  ['/reviews/', `${ownerName} · Sentence, Raft leader election`],
  ['/join/', cohortName],
  ['/invited/', 'Invitation'],
  ['/confirm/', 'Confirm your address'],
  ['/password/', 'New password'],
  // A name would outlive its erasure in the browser's history.
  ['/people/', 'Erasure'],
  ['/platforms/', 'Moodle'],
  ['/records/', 'Record'],
  ['/submissions/', clocks],
];

/** `pages`: the HTML that one role got, by address. */
function* faultsInTitles(pages: ReadonlyMap<string, string>): Generator<string> {
  const seen = new Set<string | undefined>();
  for (const [address, html] of pages) {
    // This older address shows the page of /learn.
    if (address === '/break-it') continue;
    const title = /<title>([^<]*) · Quorum Dojo<\/title>/.exec(html.slice(0, html.indexOf('</head>')))?.[1];
    const subject = address.includes('[') ? subjects.find(([start]) => address.startsWith(start))?.[1] : '';
    if (subject === undefined) throw new Error(`Say what the title of ${address} names.`);
    if (title === undefined) yield `${address} has no title before its content`;
    else if (!title.includes(subject)) yield `${address} has the title “${title}”, which lacks “${subject}”`;
    else if (seen.has(title)) yield `${address} shares the title “${title}” with another page`;
    seen.add(title);
  }
}

/** The addresses that do not treat all accounts alike. */
const restricted = Object.keys(addresses).filter((address) => new Set(addresses[address]!.slice(1)).size > 1);

/** These differ from `owner` or `instructor` only in their rights, so only the full run tries them at the other addresses. */
const variants: readonly Role[] = ['classmate', 'assistant', 'stranger', 'unagreed'];
const addressesFor = (role: Role): string[] =>
  variants.includes(role) && !isFull ? restricted : Object.keys(addresses);

test.describe('one person in every role', () => {
  const people: TestAccount[] = [];
  test.afterEach(async ({ database }) => {
    for (const person of people.splice(0)) await removeAccount(database, person);
    await removeCohorts(database);
  });

  test('every page and route gives each role what the access table says, during an exam and after it, under a fitting title', async ({
    installation,
    database,
  }) => {
    const somebody = async (operator = false) => {
      const account = await makeAccount(database, operator);
      people.push(account);
      return account;
    };
    const owner = await somebody();
    const classmate = await somebody();
    const instructor = await somebody();
    const assistant = await somebody();
    const stranger = await somebody();
    const operator = await somebody(true);
    const cohortId = await makeCohort(database, instructor, owner);
    await database.membership.create({ data: { cohortId, accountId: classmate.id, role: 'learner' } });
    await database.membership.create({
      data: { cohortId, accountId: assistant.id, role: 'instructor', assistant: true },
    });
    const otherCohort = await makeCohort(database, stranger, await somebody());
    await database.cohort.update({ where: { id: otherCohort }, data: { name: 'Another cohort' } });
    await database.account.update({ where: { id: owner.id }, data: { name: ownerName } });
    const examples = await someWork(database, owner, cohortId);
    const asking = {
      owner,
      classmate,
      instructor,
      assistant,
      stranger,
      operator,
      unagreed: instructor,
      'signed out': null,
    };

    // The site answers before its worker is ready.
    await expect.poll(async () => (await fetch(`${installation.url}/api/ready`)).status, { timeout: 60_000 }).toBe(200);

    // The exams come first, so the roles below also show that everything returns.
    for (const examinee of [owner, operator])
      expect.soft(await faultsInExam(installation, database, examinee, cohortId, examples)).toEqual([]);

    const operatorsKeys = await keysOf(installation, database, operator);
    for (const role of roles) {
      if (role === 'unagreed')
        await database.membership.updateMany({
          where: { accountId: owner.id },
          data: { sharesSince: null, gradesStaySince: null },
        });
      const own = await keysOf(installation, database, asking[role]);
      const opened = new Map<string, string>();
      const leaks: string[] = [];
      const found: Record<string, AccessAnswer | number> = {};
      await Promise.all(
        addressesFor(role).map(async (address) => {
          // Each request also carries the operator's key of the other kind, which must open nothing.
          const keys = takesToken(address)
            ? { ...own, cookie: operatorsKeys.cookie }
            : { ...operatorsKeys, cookie: own.cookie };
          const { answer, text: html } = await ask(address, { site: installation.url, keys, examples });
          found[address] = answer;
          // The root is a second address for the katas.
          if (answer === 'opens' && address.startsWith('/') && address !== '/') opened.set(address, html);
          if (answer !== 'not-found' && answer !== 'sign-in') return;
          const secrets = [cohortName, 'Zebra', 'Attempt 1', ...(role === 'owner' ? [] : [ownerName])];
          for (const secret of secrets) if (html.includes(secret)) leaks.push(`${address}: ${secret}`);
        }),
      );
      const told = addressesFor(role).map((address) => [address, addresses[address]![roles.indexOf(role)]]);
      expect.soft(found, `The answers that ${role} gets`).toEqual(Object.fromEntries(told));
      expect(leaks, `A closed page tells ${role} nothing`).toEqual([]);
      expect([...faultsInTitles(opened)], `The titles that ${role} sees`).toEqual([]);
    }
  });
});

/** The account sits an exam, tries every address in each of `examRoles`, and finishes. */
async function faultsInExam(
  installation: InstallationUnderTest,
  database: PrismaClient,
  account: TestAccount,
  examCohortId: string,
  earlier: Examples,
): Promise<string[]> {
  const keys = await keysOf(installation, database, account);
  const session = await decode({ token: keys.cookie.split('=')[1], secret: installation.authSecret });
  const clock = {
    mode: 'timed',
    startedAt: new Date(),
    limitSeconds: 1800,
    deadlineAt: new Date(Date.now() + 1_800_000),
  } as const;
  const seat = { kata: examKata, examCohortId, assignment: examKata, sitting: 1, sessionId: session!['jti'] as string };
  const sitting = await someAttempt(database, account.id, { ...clock, ...seat });
  const site = installation.url;
  const pictures = earlier.filter(([pattern]) => pattern.includes('/pictures/'));
  const seated = {
    site,
    keys,
    kata: examKata,
    examples: [...pictures, ...(await workIn(database, sitting)), ...earlier],
  };
  const askings: Record<ExamRole, Asking> = {
    seated,
    straying: { site, keys, examples: earlier },
    waiting: { ...seated, keys: await keysOf(installation, database, account) },
    token: { ...seated, keys: { ...keys, cookie: '' } },
  };
  const faults: string[] = [];
  // An operator adds only the rows that no learner can open, and one role shows that they close too.
  const tried = account.operator && !isFull ? restricted : Object.keys(addresses);
  for (const role of account.operator ? (['straying'] as const) : examRoles)
    await Promise.all(
      tried.map(async (address) => {
        const { answer, location, text } = await ask(address, askings[role]);
        const leadsToExam = address !== '/exam' && (location === '/exam' || location === `/katas/${examKata}`);
        const isKeptOut = leadsToExam || (answer === 'refused' && /(your|an) exam/i.test(text));
        const found = isKeptOut ? 'kept out' : answer;
        const expected = expectedInExam(address, role);
        if (found !== expected) faults.push(`${address} gives ${role} “${found}”, not “${expected}”`);
        if (isKeptOut && /Attempt 1|class Process/.test(text)) faults.push(`${address} shows ${role} some work`);
      }),
    );
  await database.attempt.update({ where: { id: sitting.id }, data: { endedAt: new Date(), end: 'handed_in' } });
  return faults;
}

function expectedInExam(address: string, role: ExamRole): AccessAnswer | 'kept out' {
  const row = addresses[address]!;
  const [signedOut, owner] = row;
  if (role === 'token' && !takesToken(address)) return signedOut;
  if (address === '/exam' && role === 'waiting') return 'opens';
  return row.duringExam.includes(role) ? owner : 'kept out';
}
