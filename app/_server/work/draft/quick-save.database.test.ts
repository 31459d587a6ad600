/** The save in one statement: that it is one, and that it loses no guarantee of the save under a lock. */
import { randomUUID } from 'node:crypto';
import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { draftAnswerSchema } from '#contract/attempt/draft.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { decodeDraft } from '#domain/attempt/stored-draft.ts';
import { withClock } from '#domain/clock.ts';
import { dailyBytes } from '#domain/work/attempt/quota.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database, databaseUrl } from '#server/database.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { attemptEvents } from '../attempt/events.ts';
import { answerDraftSave } from './requests.ts';
import { saveDraft } from './save.ts';

withServerDatabase();

const startedAt = new Date('2026-03-01T10:00:00Z');
const at = (seconds: number) => new Date(startedAt.getTime() + seconds * 1000);
const timed = { mode: 'timed', limitSeconds: 600, deadlineAt: at(600) } as const;
const headers = { 'sec-fetch-site': 'same-origin', 'content-type': 'application/json' };
const tab = randomUUID();
const otherTab = randomUUID();
const draftOf = (base: number, source: string, over = {}) => ({ tab, base, language: 'typescript', source, ...over });

async function begin(over: object = timed) {
  const actor = await someActor();
  const session = sessionFor(actor)!;
  const { id, kata } = await someAttempt(database(), actor.id, { startedAt, ...over });
  async function put(seconds: number, draft: object) {
    const request = new Request('http://dojo.test/', { method: 'PUT', headers, body: JSON.stringify(draft) });
    const response = await withClock(at(seconds), () => answerDraftSave(session, { attempt: id }, request));
    return { status: response.status, ...draftAnswerSchema.parse(await response.json()) };
  }
  return {
    actor,
    session,
    id,
    kata,
    put,
    /** As another process would save it. */
    putLocked: (seconds: number, draft: object) =>
      withClock(at(seconds), () => saveDraft(actor, { attempt: id }, draft)),
    history: () =>
      database().draft.findMany({ where: { attemptId: id }, orderBy: { revision: 'asc' }, omit: { attemptId: true } }),
  };
}

describe('the cost of a save', () => {
  it.each([
    ['a timed attempt, from its first save to its overtime', timed],
    ['a from-memory attempt', { ...timed, mode: 'from_memory' }],
    ['practice', {}],
    [
      'the overtime of an attempt that has expired',
      { ...timed, startedAt: at(-610), deadlineAt: at(-10), endedAt: at(-10), end: 'expired' },
    ],
  ])('a save takes one statement in %s', async (_name, over) => {
    const { put, history } = await begin(over);
    for (const [base, seconds] of [2, 4, 50, 52, 599, 602, 604, 606].entries()) {
      const draft = draftOf(base, 'x'.repeat(seconds), { unsavedMs: 60_000 });
      expect(await statementsOf(() => put(seconds, draft))).toHaveLength(1);
    }
    expect((await history()).at(-1)).toMatchObject({ revision: 8, savedAt: at(606) });
  });

  it('a save takes one more statement, once, after another process has saved', async () => {
    const { put, putLocked } = await begin();
    await putLocked(1, draftOf(0, 'a'));
    expect(await statementsOf(() => put(2, draftOf(1, 'ab')))).toHaveLength(2);
    expect(await statementsOf(() => put(3, draftOf(2, 'abc')))).toHaveLength(1);
  });

  it('the attempt’s stream reports a save without any statement', async () => {
    const { session, id, put } = await begin({});
    await listening();
    const states = statesOf(await attemptEvents(session, id, new Request('http://dojo.test/')));
    expect(await states.next()).toMatchObject({ draft: null });
    const statements = await statementsOf(async () => {
      await put(2, draftOf(0, 'a'));
      expect(await states.next()).toMatchObject({ draft: { revision: 1, tab, savedAt: at(2).getTime() } });
    });
    await states.close();
    expect(statements).toHaveLength(1);
  });

  it.each(['put', 'putLocked'] as const)('a save by %s tells other tabs without taking NOTIFY’s lock', async (way) => {
    const attempt = await begin({});
    await listening();
    const heard = Promise.withResolvers<unknown>();
    onTestFinished(siteNews().subscribe(heard.resolve, attempt.id));
    const statements = await statementsOf(() => attempt[way](2, draftOf(0, 'a')));
    expect(statements.join()).not.toContain('pg_notify');
    expect(await heard.promise).toMatchObject({ draft: { revision: 1, tab } });
  });

  it('another tab learns of a draft at its next heartbeat if the news was lost', async () => {
    const { session, id, put } = await begin({});
    await listening();
    vi.spyOn(siteNews(), 'sendSoon').mockImplementationOnce(() => {});
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldClearNativeTimers: true });
    onTestFinished(() => void vi.useRealTimers());
    const states = statesOf(await attemptEvents(session, id, new Request('http://dojo.test/')));
    expect(await states.next()).toMatchObject({ draft: null });
    await put(2, draftOf(0, 'a'));
    vi.advanceTimersByTime(15_000);
    expect(await states.next()).toMatchObject({ draft: { revision: 1 } });
    await states.close();
  });
});

it.each(byDepth([1], [1, 2, 3]))(
  'quick and locked saves leave the same answers, history and quota with seed %i',
  async (seed) => {
    let state = seed;
    const below = (limit: number) => (state = (state * 48_271) % 2_147_483_647) % limit;
    const quick = await begin();
    const locked = await begin();
    let seconds = 450;
    let base = 0;
    let source = '';
    for (let step = 0; step < 60; step += 1) {
      seconds += [1, 1, 1, 2, 3, 35][below(6)]!;
      const edits = [`${source}${step};`, `${source}${step};`, source, source.slice(0, 9), `${step}word `.repeat(80)];
      source = edits[below(5)]!;
      const draft = draftOf(
        below(12) === 0 ? Math.max(0, base - 1) : base,
        below(25) === 0 ? 'y'.repeat(70_000) : source,
        {
          tab: below(4) === 0 ? otherTab.toUpperCase() : tab,
          language: below(10) === 0 ? 'javascript' : 'typescript',
          prose: below(10) === 0 ? { argument: `${step}` } : null,
          unsavedMs: below(4000),
        },
      );
      if (below(8) === 0)
        for (const { id: attemptId, actor, kata } of [quick, locked]) {
          const work = { accountId: actor.id, attemptId, kata, language: 'typescript', source: new Uint8Array() };
          await database().submission.create({ data: { ...work, createdAt: at(seconds - 0.5) } });
        }
      const expected = await locked.putLocked(seconds, draft);
      const answer = await (below(10) === 0 ? quick.putLocked(seconds, draft) : quick.put(seconds, draft));
      expect(answer.kind).toBe(expected.kind);
      if (expected.kind === 'saved') expect(answer).toMatchObject({ revision: (base = expected.revision) });
    }
    expect(await quick.history()).toEqual(await locked.history());
    const useOf = ({ actor }: typeof quick) =>
      database().quotaUse.findUniqueOrThrow({ where: { accountId: actor.id }, omit: { accountId: true } });
    expect(await useOf(quick)).toEqual(await useOf(locked));
  },
);

describe.each([
  ['quick', 'put'],
  ['locked', 'putLocked'],
] as const)('a %s save', (name, path) => {
  const first = { language: 'typescript', source: 'a', prose: { argument: 'a' } };

  it.each([{ language: 'javascript' }, { source: 'b' }, { source: '' }, { prose: { argument: 'b' } }, { prose: null }])(
    `a ${name} save that changes only %j is stored, or is a conflict on an old base`,
    async (change) => {
      const { [path]: save, history } = await begin();
      const changed = { ...first, ...change };
      await save(1, { ...first, tab, base: 0 });
      expect(await save(2, { ...changed, tab: otherTab, base: 0 })).toMatchObject({ kind: 'diverged', theirs: first });
      expect(await save(3, { ...changed, tab, base: 1 })).toMatchObject({ kind: 'saved', revision: 2 });
      expect(decodeDraft((await history()).at(-1)!)).toEqual({ ...changed, tab, revision: 2, savedAt: +at(3) });
    },
  );

  it(`a ${name} save that changes nothing keeps the revision and its time`, async () => {
    const { [path]: save } = await begin();
    await save(1, draftOf(0, 'a'));
    expect(await save(700, draftOf(1, 'a'))).toMatchObject({ kind: 'saved', revision: 1, savedAt: +at(1) });
  });

  it(`a ${name} save replaces no other attempt’s revision`, async () => {
    const { [path]: save } = await begin();
    const other = await begin();
    await other.put(1, draftOf(0, 'theirs'));
    await save(1, draftOf(0, 'a'));
    await save(2, draftOf(1, 'ab'));
    expect((await other.history()).map(decodeDraft)).toMatchObject([{ revision: 1, source: 'theirs' }]);
  });

  it.each(['handed_in', 'abandoned'])(`a ${name} save finds no overtime in an attempt that was %s`, async (end) => {
    const { [path]: save } = await begin({ ...timed, endedAt: at(60), end });
    for (const seconds of [61, 700]) expect(await save(seconds, draftOf(0, 'a'))).toMatchObject({ kind: 'ended' });
  });

  it(`a ${name} save in overtime is refused only once the kata’s next attempt has begun`, async () => {
    const { [path]: save, actor } = await begin({ ...timed, endedAt: at(600), end: 'expired' });
    await someAttempt(database(), actor.id, { kata: 'raft-election', number: 9 });
    expect(await save(700, draftOf(0, 'a'))).toMatchObject({ kind: 'saved' });
    const next = await someAttempt(database(), actor.id);
    expect(await save(701, draftOf(1, 'ab'))).toMatchObject({ kind: 'ended', current: next.id });
  });
});

describe('the very next save', () => {
  type Begun = Awaited<ReturnType<typeof begin>>;
  const changeAccount =
    (data: object) =>
    ({ actor }: Begun) =>
      database().account.update({ where: { id: actor.id }, data });
  const signOut = ({ session: { id, accountId } }: Begun) =>
    database().session.create({ data: { id, accountId, version: 1, endedAt: new Date() } });

  it.each([
    ['signs out', signOut],
    ['signs out everywhere', changeAccount({ sessionVersion: 2 })],
    ['is removed', changeAccount({ removedAt: new Date() })],
  ])('a quick save is refused when the learner %s, and uses none of their limit', async (_name, change) => {
    const begun = await begin();
    await begun.put(1, draftOf(0, 'a'));
    await change(begun);
    expect(await begun.put(2, draftOf(1, 'ab'))).toMatchObject({ status: 401 });
    expect(await begun.history()).toMatchObject([{ revision: 1 }]);
    expect(await limits.drafts.take(begun.actor.id)).toMatchObject({ left: 598 });
  });

  it('a quick save notices that a run has used up the quota', async () => {
    const { actor, kata, put } = await begin();
    await put(1, draftOf(0, 'a'));
    await database().quotaUse.update({ where: { accountId: actor.id }, data: { bytes: dailyBytes - 10 } });
    await database().run.create({
      data: { accountId: actor.id, kata, language: 'typescript', source: new Uint8Array(10) },
    });
    expect(await put(2, draftOf(1, 'ab'))).toMatchObject({ status: 200 });
    expect(await put(3, draftOf(2, 'abc'))).toMatchObject({ status: 429 });
  });

  it('a quick save keeps timely and late drafts apart after a grant has moved the deadline', async () => {
    const { id, put, history } = await begin();
    await put(640, draftOf(0, 'a'));
    await put(660, draftOf(1, 'ab'));
    await database().attempt.update({ where: { id }, data: { deadlineAt: at(660) } });
    await put(661, draftOf(2, 'abc'));
    await put(664, draftOf(3, 'abcd'));
    expect((await history()).slice(-2).map(({ savedAt }) => savedAt)).toEqual([at(661), at(664)]);
  });

  it('a quick save does not mistake a restored history for the one that it remembers', async () => {
    const { id, put, putLocked, history } = await begin();
    await put(1, draftOf(0, 'forgotten'));
    await database().draft.deleteMany({ where: { attemptId: id } });
    await putLocked(2, draftOf(0, 'another tab’s', { tab: otherTab }));
    await put(3, draftOf(1, 'forgotten, and more'));
    expect((await history()).map(({ tab }) => tab)).toEqual([otherTab, tab]);
  });

  it('a quick save cannot write to another learner’s attempt, even a cached one', async () => {
    const { id, put, history } = await begin();
    const stranger = await begin();
    await put(1, draftOf(0, 'mine'));
    const request = new Request('http://dojo.test/', { method: 'PUT', headers, body: JSON.stringify(draftOf(1, 'x')) });
    expect((await answerDraftSave(stranger.session, { attempt: id }, request)).status).toBe(404);
    expect(await history()).toMatchObject([{ revision: 1 }]);
  });
});

describe('a save that waits for the attempt’s lock', () => {
  /** Begins a save of revision 2, and commits `statements` while it waits. */
  async function race(...statements: string[]) {
    const { id, put, history } = await begin();
    await put(1, draftOf(0, 'a'));
    const other = new pg.Client({ connectionString: databaseUrl() });
    await other.connect();
    await other.query('begin');
    await other.query('select from "Attempt" where id = $1 for update', [id]);
    const answer = put(2, draftOf(1, 'ab'));
    await eventually(async () => {
      const waiting = await database().$queryRaw<unknown[]>`
        select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
      expect(waiting).toHaveLength(1);
    });
    for (const statement of statements) await other.query(statement, [id]);
    await other.query('commit');
    await other.end();
    return { answer: await answer, revisions: (await history()).map(({ revision }) => revision) };
  }

  it('a waiting save sees that the attempt has ended meanwhile', async () => {
    const raced = await race(`update "Attempt" set "endedAt" = now(), "end" = 'abandoned' where id = $1`);
    expect(raced).toMatchObject({ answer: { status: 410 }, revisions: [1] });
  });

  it('a waiting save keeps the revision that the deadline has submitted meanwhile', async () => {
    const raced = await race(
      `insert into "Submission" (id, "accountId", kata, "attemptId", language, source, "createdAt")
        select gen_random_uuid(), "accountId", kata, id, 'typescript', 'a', "deadlineAt" from "Attempt" where id = $1`,
      `update "Attempt" set "endedAt" = "deadlineAt", "end" = 'expired' where id = $1`,
    );
    expect(raced).toMatchObject({ answer: { status: 200 }, revisions: [1, 2] });
  });

  it.each([2, 3])('a waiting save loses to other saves that have reached revision %i meanwhile', async (revision) => {
    const raced = await race(
      `insert into "Draft" select "attemptId", ${revision}, tab, language, 'theirs', prose, "savedAt" from "Draft" where "attemptId" = $1`,
      'update "QuotaUse" set bytes = bytes where "accountId" = (select "accountId" from "Attempt" where id = $1)',
    );
    expect(raced).toMatchObject({ answer: { status: 409, theirs: { revision } }, revisions: [1, revision] });
  });

  it('a waiting save goes through if nothing has changed', async () => {
    expect(await race()).toMatchObject({ answer: { status: 200, revision: 2 }, revisions: [2] });
  });
});
