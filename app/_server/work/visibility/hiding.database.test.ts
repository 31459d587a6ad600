/** Checks that every query for texts or old work respects an open from-memory attempt. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { bareContracts } from '#content/source/bare-contract.ts';
import { selectOpenAttempt, selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { listDrafts } from '#server/testing/history.ts';
import { statesOf } from '#server/testing/streams.ts';
import { attemptEvents, attemptNow } from '../attempt/events.ts';
import { grant } from '../attempt/grant.ts';
import { selectKataTexts, selectRuleGuide } from '../attempt/kata-texts.ts';
import { end } from '../attempt/requests.ts';
import { saveDraft } from '../draft/save.ts';
import { jobEvents } from '../submission/events.ts';

withServerDatabase();

let signedIn: Actor | null = null;

const kata = 'logical-clocks';
const hourAgo = new Date(Date.now() - 3_600_000);
const source = Buffer.from('const remembered = 1;');

interface Past {
  actor: Actor;
  old: Attempt;
  submission: string;
  run: string;
  /** The open from-memory attempt. */
  memory: Attempt;
}

/** A learner with an earlier submission who has started again from memory. */
async function beginningAgain(): Promise<Past> {
  const actor = await someActor();
  signedIn = actor;
  const ended = { startedAt: hourAgo, endedAt: hourAgo, end: 'handed_in' as const };
  const old = await someAttempt(database(), actor.id, ended);
  const common = { accountId: actor.id, kata, language: 'typescript', source, createdAt: hourAgo };
  const submission = await database().submission.create({ data: { ...common, attemptId: old.id } });
  const run = await database().run.create({ data: common });
  await database().draft.create({
    data: { attemptId: old.id, revision: 1, tab: randomUUID(), language: 'typescript', source, savedAt: hourAgo },
  });
  const startedAt = new Date();
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const memory = await someAttempt(database(), actor.id, {
    mode: 'from_memory',
    startedAt,
    limitSeconds: 1200,
    deadlineAt,
  });
  return { actor, old, submission: submission.id, run: run.id, memory };
}

const close = ({ memory }: Past): Promise<unknown> =>
  database().attempt.update({ where: { id: memory.id }, data: { endedAt: new Date(), end: 'handed_in' } });

const statusOf = async (answer: Promise<Response>, request: AbortController): Promise<number> => {
  const { status } = await answer;
  request.abort();
  return status;
};
async function streamStatus(open: (request: Request) => Promise<Response>): Promise<number> {
  const browser = new AbortController();
  return statusOf(open(new Request('http://dojo.test/', { signal: browser.signal })), browser);
}

describe('an open from-memory attempt', () => {
  it('a from-memory attempt gets the signatures and bare types, but no task, hints, comments or starter', async () => {
    const { actor } = await beginningAgain();
    const { signatures, contracts, prompt, hints } = await readKataTexts(kata);
    const texts = await selectKataTexts(actor, kata);
    expect(texts).toEqual({
      kind: 'hidden',
      message: expect.any(String),
      signatures,
      contracts: bareContracts(contracts),
    });
    expect(JSON.stringify(texts)).not.toMatch(/numbering starts/);
    for (const secret of [prompt, ...hints]) expect(JSON.stringify(texts)).not.toContain(secret.slice(0, 40));
    expect((await selectKataTexts(actor, 'raft-election')).kind).toBe('shown');
    expect((await selectKataTexts(await someActor(), kata)).kind).toBe('shown');
  });

  it('a from-memory attempt’s verdicts link to neither the prompt nor a hint', async () => {
    const { actor } = await beginningAgain();
    expect(await selectRuleGuide(actor, kata)).toBeNull();
    const other = await selectRuleGuide(actor, 'raft-election');
    expect(other?.rules).toContainEqual({ rule: 'single-leader-per-term', hint: expect.any(Number) });
  });

  it('a from-memory attempt closes every way to old work', async () => {
    const { actor, old, submission, run } = await beginningAgain();
    expect(await selectOptionalSubmission(asViewer(actor), submission)).toBeNull();
    expect(await listSubmissions(asViewer(actor), { limit: 9 })).toEqual([]);
    expect(await listSubmissions(asViewer(actor), { attempt: old.id, limit: 9 })).toEqual([]);
    expect(await selectOptionalAttempt(asViewer(actor), old.id)).toBeNull();
    expect((await listAttempts(asViewer(actor), { limit: 9 })).map(({ id }) => id)).not.toContain(old.id);
    expect(await listDrafts(asViewer(actor), old.id)).toEqual([]);
    expect(await selectOptionalDraft(asViewer(actor), old.id, 1)).toBeNull();
    expect(await selectAttemptNews(asViewer(actor), old.id)).toBeNull();
    expect((await attemptNow(sessionFor(signedIn), old.id)).status).toBe(404);
    expect(await streamStatus((request) => attemptEvents(sessionFor(signedIn), old.id, request))).toBe(404);
    expect(await streamStatus((request) => jobEvents(sessionFor(signedIn), 'submission', submission, request))).toBe(
      404,
    );
    expect(await streamStatus((request) => jobEvents(sessionFor(signedIn), 'run', run, request))).toBe(404);
  });

  it('a from-memory attempt hides neither its own work nor other katas’', async () => {
    const { actor, memory } = await beginningAgain();
    const raft = await someAttempt(database(), actor.id, { kata: 'raft-election' });
    const common = { accountId: actor.id, language: 'typescript', source };
    const own = await database().submission.create({ data: { ...common, kata, attemptId: memory.id } });
    const other = await database().submission.create({ data: { ...common, kata: raft.kata, attemptId: raft.id } });
    const run = await database().run.create({ data: { ...common, kata } });
    for (const { id } of [own, other])
      expect(await selectOptionalSubmission(asViewer(actor), id)).toMatchObject({ id });
    expect((await listSubmissions(asViewer(actor), { limit: 9 })).map(({ id }) => id).sort()).toEqual(
      [own.id, other.id].sort(),
    );
    expect((await listAttempts(asViewer(actor), { limit: 9 })).map(({ id }) => id).sort()).toEqual(
      [memory.id, raft.id].sort(),
    );
    expect((await selectOpenAttempt(asViewer(actor), kata))?.id).toBe(memory.id);
    expect((await attemptNow(sessionFor(signedIn), memory.id)).status).toBe(200);
    expect(await streamStatus((request) => jobEvents(sessionFor(signedIn), 'run', run.id, request))).toBe(200);
  });

  it('old work stays hidden past the deadline until the attempt ends, as time may still be granted', async () => {
    const past = await beginningAgain();
    await database().attempt.update({ where: { id: past.memory.id }, data: { deadlineAt: hourAgo } });
    expect(await selectOptionalSubmission(asViewer(past.actor), past.submission)).toBeNull();
    expect((await selectKataTexts(past.actor, kata)).kind).toBe('hidden');
  });

  it('an editor that opens during a from-memory attempt finds no earlier work', async () => {
    const { actor } = await beginningAgain();
    expect(JSON.stringify(await selectOpenAttempt(asViewer(actor), kata))).not.toContain('remembered');
  });
});

it('everything is visible again once the from-memory attempt has ended', async () => {
  const past = await beginningAgain();
  await close(past);
  const { actor, old, submission, run, memory } = past;
  expect((await selectKataTexts(actor, kata)).kind).toBe('shown');
  expect(await selectOptionalSubmission(asViewer(actor), submission)).toMatchObject({ source: source.toString() });
  expect(await listSubmissions(asViewer(actor), { attempt: old.id, limit: 9 })).toHaveLength(1);
  expect((await listAttempts(asViewer(actor), { limit: 9 })).map(({ id }) => id)).toEqual([memory.id, old.id]);
  expect((await selectOptionalDraft(asViewer(actor), old.id, 1))?.source).toBe(source.toString());
  expect(await streamStatus((request) => jobEvents(sessionFor(signedIn), 'run', run, request))).toBe(200);
});

describe('an open page’s news', () => {
  it('an open page hears of another tab’s save, granted time and the end, and then no more', async () => {
    const { actor, memory } = await beginningAgain();
    const attempt = memory.id;
    const response = await attemptEvents(sessionFor(signedIn), attempt, new Request('http://dojo.test/'));
    const { next } = statesOf(response);
    expect(await next()).toMatchObject({ state: { kind: 'open' }, draft: null, minutesGranted: [], current: null });
    const tab = randomUUID();
    await saveDraft(actor, { attempt }, { tab, base: 0, language: 'typescript', source: 'x' });
    expect(await next()).toMatchObject({ draft: { revision: 1, tab, savedAt: expect.any(Number) } });
    await grant(await someActor(true), { attempt, minutes: 5 });
    expect(await next()).toMatchObject({
      deadlineAt: memory.deadlineAt!.getTime() + 300_000,
      minutesGranted: [{ minutes: 5, by: 'Somebody' }],
    });
    await end(actor, { attempt, as: 'abandoned' });
    expect(await next()).toMatchObject({ state: { kind: 'ended', end: 'abandoned', endedAt: expect.any(Number) } });
    expect(await next()).toBe('end');
  });

  it('a page hears nothing about another learner’s attempt or an invalid id, and nothing while signed out', async () => {
    const { memory } = await beginningAgain();
    signedIn = await someActor(true);
    expect(await streamStatus((request) => attemptEvents(sessionFor(signedIn), memory.id, request))).toBe(404);
    expect((await attemptNow(sessionFor(signedIn), memory.id)).status).toBe(404);
    expect((await attemptNow(sessionFor(signedIn), 'x')).status).toBe(404);
    signedIn = null;
    expect(await streamStatus((request) => attemptEvents(sessionFor(signedIn), memory.id, request))).toBe(401);
    expect((await attemptNow(sessionFor(signedIn), memory.id)).status).toBe(401);
  });

  it('an open page gets the server’s time, to set its clock', async () => {
    const { memory } = await beginningAgain();
    const before = Date.now();
    const { serverNow } = (await (await attemptNow(sessionFor(signedIn), memory.id)).json()) as { serverNow: number };
    expect(serverNow).toBeGreaterThanOrEqual(before);
    expect(serverNow).toBeLessThanOrEqual(Date.now());
  });
});

it('a learner who ends an old attempt again gets its draft only once they no longer work from memory', async () => {
  const past = await beginningAgain();
  const endAgain = async () => JSON.stringify(await end(past.actor, { attempt: past.old.id, as: 'handed-in' }));
  expect(await endAgain()).not.toContain('remembered');
  await close(past);
  expect(await endAgain()).toContain('remembered');
});
