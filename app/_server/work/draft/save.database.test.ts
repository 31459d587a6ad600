/** What every save must guarantee. Each test runs against both kinds of draft, over HTTP. */
import { randomUUID } from 'node:crypto';
import pg from 'pg';
import { describe, expect, it, vi } from 'vitest';
import { draftAnswerSchema, type Draft } from '#contract/attempt/draft.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { dailyBytes } from '#domain/work/attempt/quota.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database, databaseUrl } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { limits } from '#server/requests/limit/limits.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { receiveExplanation, selectOptionalStandaloneDraft } from '../writing/standalone-texts.ts';
import { answerDraftSave, type DraftAddress } from './requests.ts';

withServerDatabase();

/** An empty draft in one of the tables. */
interface Place {
  address: DraftAddress;
  attempt: string | null;
  /** The row that a save locks. */
  locked: { table: string; id: string };
  newest(): Promise<Pick<Draft, 'revision' | 'prose'> | null>;
  end(): Promise<unknown>;
}

async function inAttempt(actor: Actor): Promise<Place> {
  const { id } = await someAttempt(database(), actor.id);
  return {
    address: { attempt: id },
    attempt: id,
    locked: { table: 'Attempt', id },
    newest: async () => (await selectOptionalAttempt(asViewer(actor), id))!.draft,
    end: () => database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'abandoned' } }),
  };
}

async function standalone(actor: Actor): Promise<Place> {
  const kata = 'raft-election';
  const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
  return {
    address: { kind: 'explanation', of: kata },
    attempt: null,
    locked: { table: 'Account', id: actor.id },
    newest: () => selectOptionalStandaloneDraft(actor, { kind: 'explanation', kata }),
    end: () => receiveExplanation(actor, { kata, sentence, revision: 1 }),
  };
}

const json = { 'content-type': 'application/json' };
const ownPage = { ...json, 'sec-fetch-site': 'same-origin' };

const bodyOf = (text: string, over: object = {}): string =>
  JSON.stringify({ tab: randomUUID(), base: 0, language: null, source: '', prose: { text }, ...over });

describe.each([
  ['an attempt’s draft', inAttempt],
  ['a standalone draft', standalone],
])('%s', (_name, createPlace) => {
  async function begin() {
    const actor = await someActor();
    const place = await createPlace(actor);
    const put = async (body: string, headers: Record<string, string> = ownPage, who: Actor | null = actor) => {
      const request = new Request('http://dojo.test/api/drafts', { method: 'PUT', headers, body });
      const response = await answerDraftSave(sessionFor(who), place.address, request);
      const answer = draftAnswerSchema.parse(await response.json());
      return { status: response.status, retryAfter: response.headers.get('retry-after'), ...answer };
    };
    return { ...place, actor, put, save: (text: string, over?: object) => put(bodyOf(text, over)) };
  }

  it('a draft is saved revision by revision', async () => {
    const { save, newest, attempt } = await begin();
    expect(await save('one')).toMatchObject({ status: 200, kind: 'saved', attempt, revision: 1 });
    expect(await save('two', { base: 1 })).toMatchObject({ status: 200, revision: 2 });
    expect(await newest()).toMatchObject({ revision: 2, prose: { text: 'two' } });
  });

  it('a draft is saved once if a save is repeated, or if two tabs save the same text', async () => {
    const { put, save, newest } = await begin();
    const body = bodyOf('once');
    const first = await put(body);
    expect(first).toMatchObject({ kind: 'saved', revision: 1 });
    expect(await put(body)).toEqual(first);
    expect(await save('once')).toEqual(first);
    expect(await newest()).toMatchObject({ revision: 1 });
  });

  it('a save based on an old revision gets the newer one, and writes nothing', async () => {
    const { save, newest, attempt } = await begin();
    const tab = randomUUID();
    await save('theirs', { tab });
    const theirs = { revision: 1, tab, language: null, source: '', prose: { text: 'theirs' } };
    expect(await save('mine')).toMatchObject({ status: 409, kind: 'diverged', attempt, theirs });
    expect(await newest()).toMatchObject({ revision: 1, prose: { text: 'theirs' } });
    expect(await save('both', { base: 1 })).toMatchObject({ kind: 'saved', revision: 2 });
  });

  it('a draft accepts any base while nothing is stored, as after restoring a backup', async () => {
    const { save } = await begin();
    expect(await save('ahead', { base: 7 })).toMatchObject({ kind: 'saved', revision: 1 });
  });

  it('a draft has one winner among ten tabs that save at once', async () => {
    const { save } = await begin();
    const answers = await Promise.all(Array.from({ length: 10 }, (_, index) => save(`tab ${index}`)));
    expect(answers.map(({ kind }) => kind).toSorted()).toEqual([...Array<string>(9).fill('diverged'), 'saved']);
  });

  it('a current page can share a draft with an older page that calls its prose TypeScript', async () => {
    const { save, newest } = await begin();
    const older = { language: 'typescript' };
    expect(await save('older', older)).toMatchObject({ kind: 'saved', revision: 1 });
    expect(await save('current', { base: 1 })).toMatchObject({ kind: 'saved', revision: 2 });
    expect(await save('older again', { ...older, base: 2 })).toMatchObject({ kind: 'saved', revision: 3 });
    expect(await newest()).toMatchObject({ prose: { text: 'older again' } });
  });

  it('a draft keeps the previous revision if a save is too large', async () => {
    const { save, newest } = await begin();
    await save('small');
    expect(await save('é'.repeat(150_000), { base: 1 })).toMatchObject({ status: 413 });
    expect(await newest()).toMatchObject({ prose: { text: 'small' } });
  });

  it('a draft accepts no save once it has ended', async () => {
    const { save, end } = await begin();
    await save('in time');
    await end();
    expect(await save('late', { base: 1 })).toMatchObject({ status: 410, kind: 'ended' });
  });

  it('a draft allows 600 saves a minute', async () => {
    const { actor, save, newest } = await begin();
    for (let index = 0; index < 599; index += 1) await limits.drafts.take(actor.id);
    expect(await save('the 600th')).toMatchObject({ kind: 'saved' });
    expect(await save('one more', { base: 1 })).toMatchObject({ status: 429, retryAfter: '10' });
    expect(await newest()).toMatchObject({ revision: 1 });
  });

  it('a draft is still saved once a minute when the daily quota is used up', async () => {
    const { actor, save } = await begin();
    await database().quotaUse.create({ data: { accountId: actor.id, dayFrom: new Date(), bytes: dailyBytes } });
    expect(await save('one')).toMatchObject({ kind: 'saved' });
    const message: unknown = expect.stringContaining('once a minute');
    expect(await save('two', { base: 1 })).toMatchObject({ status: 429, message });
  });

  it('the draft route refuses malformed bodies', async () => {
    const { put, newest } = await begin();
    const deep = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;
    const bodies = [
      '',
      'null',
      '[]',
      '{',
      '"draft"',
      '['.repeat(200_000),
      bodyOf('x', { base: -1 }),
      bodyOf('x', { base: 1e300 }),
      bodyOf('x', { tab: 'not an id' }),
      bodyOf('x', { prose: { text: { toString: 1 } } }),
      bodyOf('DEEP').replace('"DEEP"', deep),
    ];
    for (const body of bodies) expect(await put(body), body.slice(-60)).toMatchObject({ status: 400, kind: 'refused' });
    expect(await newest()).toBeNull();
  });

  it('the draft route accepts only JSON from a signed-in user on this site’s own pages', async () => {
    const { put } = await begin();
    const status = async (headers: Record<string, string>): Promise<number> => (await put(bodyOf('x'), headers)).status;
    expect(await put(bodyOf('x'), ownPage, null)).toMatchObject({ status: 401 });
    expect(await status({ ...json, 'sec-fetch-site': 'cross-site' })).toBe(403);
    expect(await status({ ...json, 'sec-fetch-site': 'same-site' })).toBe(403);
    expect(await status({ ...json, origin: 'http://evil.test', host: 'dojo.test' })).toBe(403);
    expect(await status({ ...json, origin: 'null', host: 'dojo.test' })).toBe(403);
    expect(await status(json)).toBe(403);
    expect(await status({ ...ownPage, 'content-type': 'text/plain' })).toBe(415);
    expect(await status({ ...json, origin: 'http://dojo.test', host: 'dojo.test' })).toBe(200);
  });

  it('a save that loses the database writes nothing and gets a 503, and its retry works', async () => {
    const { put, newest, locked } = await begin();
    const body = bodyOf('kept in the browser meanwhile');
    const log = vi.spyOn(console, 'error').mockReturnValue();
    const other = new pg.Client({ connectionString: databaseUrl() });
    await other.connect();
    await other.query('begin');
    await other.query(`select from "${locked.table}" where id = $1 for no key update`, [locked.id]);
    const answer = put(body);
    // Break the save's connection while it waits for the row.
    await eventually(async () => {
      const broken = await database().$queryRaw<unknown[]>`
        select pg_terminate_backend(pid) from pg_stat_activity
        where datname = current_database() and wait_event_type = 'Lock' and pid <> pg_backend_pid()`;
      expect(broken).toHaveLength(1);
    });
    expect(await answer).toMatchObject({ status: 503, retryAfter: '2' });
    await other.query('rollback');
    await other.end();
    expect(await newest()).toBeNull();
    expect(await put(body)).toMatchObject({ status: 200, kind: 'saved', revision: 1 });
    expect(log).toHaveBeenCalledWith(expect.stringMatching(/^drafts: /));
    log.mockRestore();
  });
});
