// @slow
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { listDrafts } from '#server/testing/history.ts';
import { submitJob } from '../submission/submit.ts';
import { answerDraftSave } from './requests.ts';
import { saveDraft, type SaveOutcome } from './save.ts';

withServerDatabase();

const startedAt = new Date('2026-03-01T10:00:00Z');
const at = (seconds: number): Date => new Date(startedAt.getTime() + seconds * 1000);
const tab = randomUUID();
const content = (source: string, over: object = {}) => ({ tab, base: 0, language: 'typescript', source, ...over });

async function learnerWith(over: object = {}): Promise<{ actor: Actor; attempt: Attempt }> {
  const actor = await someActor();
  return { actor, attempt: await someAttempt(database(), actor.id, { startedAt, ...over }) };
}

const revisionOf = (outcome: SaveOutcome): number => (outcome.kind === 'saved' ? outcome.revision : NaN);

describe('ten tabs that save at once', () => {
  it('ten tabs that save at once have one winner per revision, and lose no text', async () => {
    const { actor, attempt } = await learnerWith();
    const waiting = new Map(Array.from({ length: 10 }, (_, index) => [randomUUID() as string, `tab ${index}`]));
    let base = 0;
    for (let round = 0; waiting.size > 0; round += 1) {
      const saves = [...waiting].map(async ([id, source]) => {
        const outcome = await saveDraft(actor, { attempt: attempt.id }, content(source, { tab: id, base }));
        return { id, outcome };
      });
      const outcomes = await Promise.all(saves);
      const winners = outcomes.filter(({ outcome }) => outcome.kind === 'saved');
      expect(winners).toHaveLength(1);
      expect(revisionOf(winners[0]!.outcome)).toBe(round + 1);
      for (const { id, outcome } of outcomes)
        if (outcome.kind !== 'saved')
          expect(outcome).toMatchObject({ kind: 'diverged', theirs: { tab: winners[0]!.id, revision: round + 1 } });
        else expect(id).toBe(winners[0]!.id);
      waiting.delete(winners[0]!.id);
      base = round + 1;
    }
    const kept = await database().draft.findMany({ where: { attemptId: attempt.id }, orderBy: { revision: 'asc' } });
    expect(kept.map(({ revision }) => revision)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(new Set(kept.map(({ source }) => Buffer.from(source).toString())).size).toBe(10);
  });
});

describe('a save', () => {
  it('a save from an older base is answered with the whole newer draft', async () => {
    const { actor, attempt } = await learnerWith();
    const theirs = { source: 'theirs', prose: { argument: 'why' }, tab: randomUUID() };
    await saveDraft(actor, { attempt: attempt.id }, content('', theirs));
    expect(await saveDraft(actor, { attempt: attempt.id }, content('mine'))).toEqual({
      kind: 'diverged',
      attempt: attempt.id,
      theirs: { ...theirs, revision: 1, language: 'typescript', savedAt: expect.any(Number) },
    });
    const merged = content('mine and theirs', { base: 1 });
    expect(await saveDraft(actor, { attempt: attempt.id }, merged)).toMatchObject({ kind: 'saved', revision: 2 });
    expect((await selectOptionalDraft(asViewer(actor), attempt.id, 1))?.source).toBe('theirs');
  });

  it('continued typing replaces the last revision, and the timeline keeps one per half minute', async () => {
    const { actor, attempt } = await learnerWith();
    let base = 0;
    const save = async (seconds: number, source: string): Promise<void> => {
      const next = content(source, { base });
      base = revisionOf(await withClock(at(seconds), () => saveDraft(actor, { attempt: attempt.id }, next)));
    };
    for (let seconds = 2; seconds <= 120; seconds += 2) await save(seconds, 'x'.repeat(seconds));
    await save(122, 'y');
    const kept = await listDrafts(asViewer(actor), attempt.id);
    expect(kept.map(({ savedAt }) => (savedAt.getTime() - startedAt.getTime()) / 1000)).toEqual([30, 60, 90, 120, 122]);
    expect(kept.map(({ revision }) => revision)).toEqual([15, 30, 45, 60, 61]);
  });

  it('saves from many tabs leave at most ten revisions a minute, always including the newest', async () => {
    const { actor, attempt } = await learnerWith();
    let base = 0;
    for (let index = 0; index < 60; index += 1) {
      const save = () => saveDraft(actor, { attempt: attempt.id }, content(`${index}`, { base, tab: randomUUID() }));
      base = revisionOf(await withClock(at(index * 2), save));
    }
    const kept = await listDrafts(asViewer(actor), attempt.id);
    expect(kept.length).toBeLessThanOrEqual(20);
    expect(kept.at(-1)!.revision).toBe(60);
    expect((await selectOptionalDraft(asViewer(actor), attempt.id, 60))?.source).toBe('59');
  });

  it('a save after a submission leaves the draft from before it', async () => {
    const { actor, attempt } = await learnerWith();
    const save = (seconds: number, base: number) =>
      withClock(at(seconds), () => saveDraft(actor, { attempt: attempt.id }, content(`at ${seconds}`, { base })));
    await save(10, 0);
    await withClock(at(11), () =>
      submitJob('submission', actor, { kata: 'logical-clocks', language: 'typescript', source: 'at 10' }),
    );
    await save(12, 1);
    expect((await listDrafts(asViewer(actor), attempt.id)).map(({ revision }) => revision)).toEqual([1, 2]);
  });

  it('a save keeps 256 KiB of source; a larger save leaves the previous draft', async () => {
    const { actor, attempt } = await learnerWith();
    const save = (bytes: number, base: number, over = {}) =>
      saveDraft(actor, { attempt: attempt.id }, content('é'.repeat(bytes / 2), { base, ...over }));
    expect(await save(262_144, 0)).toMatchObject({ kind: 'saved' });
    expect(await save(262_146, 1)).toMatchObject({
      kind: 'refused',
      because: 'too-large',
      message: expect.stringContaining('256 KiB'),
    });
    expect(await save(10, 1, { prose: { argument: 'é'.repeat(150_000) } })).toMatchObject({ because: 'too-large' });
    expect((await listDrafts(asViewer(actor), attempt.id)).map(({ bytes }) => bytes)).toEqual([262_144]);
  });

  it('a save keeps U+0000, a byte order mark and carriage returns, and half a character as U+FFFD', async () => {
    const { actor, attempt } = await learnerWith();
    const source = '\ufeffa\u0000b\r\n\ud800c𝒜';
    await saveDraft(actor, { attempt: attempt.id }, content(source, { prose: { argument: source } }));
    const kept = source.replace('\ud800', '\ufffd');
    const draft = await selectOptionalDraft(asViewer(actor), attempt.id, 1);
    expect(draft).toMatchObject({ source: kept });
    expect(draft!.prose!['argument']).toBe(source);
  });

  it('a save finds neither another learner’s attempt nor a missing one', async () => {
    const { actor } = await learnerWith();
    const { attempt } = await learnerWith();
    for (const id of [attempt.id, randomUUID()])
      expect(await saveDraft(actor, { attempt: id }, content('x'))).toMatchObject({
        kind: 'refused',
        because: 'unknown',
      });
    expect(await database().draft.count({ where: { attemptId: attempt.id } })).toBe(0);
  });
});

describe('an attempt that has ended', () => {
  it('an ended attempt refuses a draft, and names the attempt that would take it', async () => {
    const { actor, attempt } = await learnerWith({ endedAt: at(60), end: 'handed_in' });
    const save = () => saveDraft(actor, { attempt: attempt.id }, content('late'));
    const ended = { kind: 'ended', end: 'handed-in', endedAt: at(60).getTime() };
    expect(await save()).toEqual({ ...ended, current: null });
    const newest = await someAttempt(database(), actor.id);
    expect(await save()).toEqual({ ...ended, current: newest.id });
  });

  it('an expired attempt takes drafts in overtime until another begins', async () => {
    const clock = { mode: 'timed', limitSeconds: 60, deadlineAt: at(60), endedAt: at(60), end: 'expired' };
    const { actor, attempt } = await learnerWith(clock);
    const save = (source: string, base: number) => saveDraft(actor, { attempt: attempt.id }, content(source, { base }));
    expect(await save('overtime', 0)).toMatchObject({ kind: 'saved' });
    expect((await selectOpenAttempt(asViewer(actor), 'logical-clocks'))?.id).toBe(attempt.id);
    const newest = await someAttempt(database(), actor.id, { endedAt: new Date(), end: 'abandoned' });
    expect(await save('later still', 1)).toMatchObject({ kind: 'ended', end: 'expired', current: null });
    expect((await listDrafts(asViewer(actor), attempt.id)).map(({ revision }) => revision)).toEqual([1]);
    expect(newest.number).toBe(2);
  });
});

describe('the first draft outside an attempt', () => {
  const kata = 'logical-clocks';

  it('the first draft opens one practice attempt, even if many tabs save at once', async () => {
    const actor = await someActor();
    const saves = Array.from({ length: 5 }, (_, index) =>
      saveDraft(actor, { kata }, content(`tab ${index}`, { tab: randomUUID() })),
    );
    const kinds = (await Promise.all(saves)).map(({ kind }) => kind);
    expect(kinds.sort()).toEqual(['diverged', 'diverged', 'diverged', 'diverged', 'saved']);
    const attempts = await database().attempt.findMany({ where: { accountId: actor.id } });
    expect(attempts).toMatchObject([{ mode: 'practice', number: 1, deadlineAt: null, endedAt: null }]);
  });

  it('a practice draft never enters a timed attempt that was started elsewhere', async () => {
    const clock = { mode: 'from_memory', limitSeconds: 1e9, deadlineAt: new Date('2060-01-01') };
    const { actor, attempt } = await learnerWith(clock);
    const outcome = await saveDraft(actor, { kata }, content('with all the help there is'));
    expect(outcome).toEqual({ kind: 'ended', end: null, endedAt: null, current: attempt.id });
    expect(await listDrafts(asViewer(actor), attempt.id)).toEqual([]);
  });

  it('a practice draft opens a new attempt once the timed one is finished', async () => {
    const { actor } = await learnerWith({ mode: 'timed', deadlineAt: at(60), endedAt: at(9), end: 'handed_in' });
    await saveDraft(actor, { kata }, content('again'));
    expect(await selectOpenAttempt(asViewer(actor), kata)).toMatchObject({
      mode: 'practice',
      draft: { source: 'again' },
    });
  });

  it('the site refuses a practice draft for an unknown kata', async () => {
    const actor = await someActor();
    expect(await saveDraft(actor, { kata: '../..' }, content('x'))).toMatchObject({ because: 'unknown' });
    expect(await database().attempt.count({ where: { accountId: actor.id } })).toBe(0);
  });
});

describe('the draft route', () => {
  const put = async (
    actor: Actor | null,
    attempt: string,
    body: string,
  ): Promise<{ status: number; headers: Headers; kind: string }> => {
    const headers = { 'sec-fetch-site': 'same-origin', 'content-type': 'application/json' };
    const request = new Request(`http://dojo.test/api/drafts/${attempt}`, { method: 'PUT', headers, body });
    const response = await answerDraftSave(sessionFor(actor), { attempt }, request);
    return { status: response.status, headers: response.headers, ...((await response.json()) as { kind: string }) };
  };

  it('the draft route accepts an upper-case id, and answers 413 to an oversized source', async () => {
    const { actor, attempt } = await learnerWith();
    const small = JSON.stringify(content('a'));
    const large = JSON.stringify(content('b'.repeat(300_000), { base: 1 }));
    expect(await put(actor, attempt.id.toUpperCase(), small)).toMatchObject({ status: 200, kind: 'saved' });
    expect(await put(actor, attempt.id, large)).toMatchObject({ status: 413 });
  });

  it('the draft route stores the largest draft as the first release’s pages send it', async () => {
    const { actor, attempt } = await learnerWith();
    const source = '\u0001'.repeat(262_144);
    const body = JSON.stringify({ tab: crypto.randomUUID(), base: 0, language: 'typescript', source });
    expect(await put(actor, attempt.id, body)).toMatchObject({ status: 200, kind: 'saved', revision: 1 });
    expect((await selectOptionalDraft(asViewer(actor), attempt.id, 1))?.source).toBe(source);
  });

  const noDrafts = [
    JSON.stringify(content('x', { language: 'brainfuck' })),
    JSON.stringify({ ...content('x'), source: ['x'] }),
  ];
  it.each(noDrafts.map((body) => [body.slice(-60), body]))(
    'the draft route refuses the malformed body %s',
    async (_end, body) => {
      const { actor, attempt } = await learnerWith();
      expect(await put(actor, attempt.id, body)).toMatchObject({ status: 400, kind: 'refused' });
      expect(await database().draft.count({ where: { attemptId: attempt.id } })).toBe(0);
    },
  );

  it('a draft with a key named __proto__ does not pollute Object.prototype', async () => {
    const { actor, attempt } = await learnerWith();
    const body = JSON.stringify(content('x')).replace(/}$/, ',"prose":{"__proto__":"polluted","argument":"a"}}');
    expect([200, 400]).toContain((await put(actor, attempt.id, body)).status);
    expect(({} as { polluted?: string }).polluted).toBeUndefined();
    expect((await selectOptionalDraft(asViewer(actor), attempt.id, 1))?.prose?.['argument'] ?? 'a').toBe('a');
  });

  it('a save to another learner’s attempt, or a missing one, gives a 404', async () => {
    const { actor } = await learnerWith();
    const { attempt } = await learnerWith();
    for (const id of [attempt.id, randomUUID(), 'practice', '..', 'x'])
      expect(await put(actor, id, JSON.stringify(content('x')))).toMatchObject({ status: 404, kind: 'refused' });
  });
});
