import { randomUUID } from 'node:crypto';
import { beforeAll, expect, it, vi } from 'vitest';
import { addresses } from '#contract/access/addresses.ts';
import { tell } from '#domain/queue.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { closedByExam, examIsElsewhere } from '#server/requests/session/caller.ts';
import { sessionCookie, sessionSecret } from '#server/requests/session/session-cookie.ts';
import { sealToken } from '#server/requests/session/session-token.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { hotRoutes } from '../hot/routes.ts';
import { askRoute } from '../hot/testing/ask-route.ts';
import { endSitting, sittingNow } from './testing/exam-calls.ts';

withServerDatabase();
beforeAll(() => void vi.stubEnv('NEXTAUTH_SECRET', 'a secret'));

const kata = 'logical-clocks';
const code = { language: 'typescript', source: Buffer.from('export {};') };

/** `named` is for the routes that ask about a kata, and not about work. */
async function workIn(accountId: string, attemptId: string, named: string) {
  await database().draft.create({ data: { attemptId, ...code, revision: 1, tab: randomUUID(), savedAt: new Date() } });
  const job = { accountId, kata, ...code, createdAt: new Date() };
  const { id: run } = await database().run.create({ data: job });
  const { id: submission } = await database().submission.create({ data: { ...job, attemptId } });
  return { attempt: attemptId, submission, run, kata: named };
}

type Work = Awaited<ReturnType<typeof workIn>>;

/** Their earlier work is at the exam's own kata, where it would help most. */
async function someLearner() {
  const { cohort, admit } = await someClass();
  const { id } = await admit();
  const { id: attempt } = await someAttempt(database(), id, {
    endedAt: new Date(),
    end: 'expired',
    mode: 'timed',
    limitSeconds: 60,
    deadlineAt: new Date(),
  });
  async function ask(address: string, work: Work, sessionId = id): Promise<Response> {
    const [method, pattern] = address.split(' ') as [string, string];
    const path = pattern
      .replace(/(attempt|submission|run)s\/\[id\]/, (_, kind: keyof Work) => `${kind}s/${work[kind]}`)
      .replace('[attempt]', work.attempt)
      .replace('[slug]', work.kata)
      .replace('[kind]/[of]', `again/${randomUUID()}`)
      .replace('[id]', cohort);
    const token = await sealToken({ accountId: id, version: 1, id: sessionId }, sessionSecret());
    const cookie = `${sessionCookie().name}=${token}`;
    const headers = { cookie, 'content-type': 'application/json', 'sec-fetch-site': 'same-origin' };
    const written = { language: path === '/api/inspections' ? 'go' : 'typescript', source: '' };
    const about = method === 'PUT' ? { tab: randomUUID(), base: 1, prose: {} } : { kata: work.kata };
    return askRoute(path, {
      method,
      headers,
      ...(method !== 'GET' && { body: JSON.stringify({ ...written, ...about }) }),
    });
  }
  return {
    ask,
    earlier: await workIn(id, attempt, 'raft-election'),
    sit: async () => workIn(id, await sittingNow(id, cohort, { kata }), kata),
  };
}

async function said(asked: Promise<Response>): Promise<string> {
  const response = await asked;
  if (response.ok) return response.body!.cancel().then(() => 'opens');
  const isJson = response.headers.get('content-type')!.includes('json');
  return `${response.status} ${isJson ? (await response.json()).message : await response.text()}`;
}

const closed = `403 ${closedByExam.message}`;
const gated = Object.keys(hotRoutes).filter((address) => !addresses[address]!.duringExam.includes('waiting'));

it.each(gated)('%s treats an exam’s sessions as the access table says, and tells them why', async (address) => {
  const { ask, earlier, sit } = await someLearner();
  const own = await sit();
  expect(await said(ask(address, earlier))).toBe(closed);
  expect(await said(ask(address, own, randomUUID()))).toBe(`403 ${examIsElsewhere.message}`);
  expect(await said(ask(address, own))).toBe(addresses[address]!.duringExam.includes('seated') ? 'opens' : closed);
  await endSitting(own.attempt);
  expect(await said(ask(address, earlier, randomUUID()))).not.toMatch(/^40[13]/);
});

it.each(['attempt', 'submission', 'run'] as const)(
  'a stream of one %s ends when an exam begins, or moves to another browser',
  async (kind) => {
    const { ask, earlier, sit } = await someLearner();
    await listening();
    async function expectEnd<Result>(work: Work, change: () => Promise<Result>): Promise<Result> {
      const states = statesOf(await ask(`GET /api/${kind}s/[id]/events`, work));
      expect(await states.next()).not.toBe('end');
      const result = await change();
      await tell(database(), { kind, id: work[kind] });
      expect(await states.next()).toBe('end');
      return result;
    }
    const own = await expectEnd(earlier, sit);
    await expectEnd(own, () =>
      database().attempt.update({ where: { id: own.attempt }, data: { sessionId: randomUUID() } }),
    );
  },
);
