/** The rules that apply only to standalone drafts. draft/save.database.test.ts covers what all drafts share. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { draftSchema, standaloneName, type StandaloneText, type Prose } from '#contract/attempt/draft.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { answerStandaloneDraft, answerDraftSave } from '../draft/requests.ts';
import { saveDraft } from '../draft/save.ts';
import { recordSelfAssessment } from '../review/record-review.ts';
import { selectOptionalSentence } from './own-sentence.ts';
import { receiveExplanation, receiveRevision, selectOptionalStandaloneDraft } from './standalone-texts.ts';

withServerDatabase();

const kata = 'raft-election';
const first: StandaloneText = { kind: 'explanation', kata };
const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
const again = 'Any two majorities share a node, and each node’s one vote per term is on disk before it is sent.';

const save = (actor: Actor, text: StandaloneText, given: string | Prose, base = 0, tab: string = randomUUID()) =>
  saveDraft(actor, { standalone: text }, { tab, base, prose: typeof given === 'string' ? { sentence: given } : given });
const kept = async (actor: Actor, text: StandaloneText) =>
  (await selectOptionalStandaloneDraft(actor, text))?.prose ?? null;

/** Submits an explanation and has it returned. Returns the text that answers the return. */
async function returned(actor: Actor): Promise<StandaloneText> {
  const outcome = await receiveExplanation(actor, { kata, sentence });
  if (outcome.kind !== 'accepted') throw new Error(JSON.stringify(outcome));
  const marks = { 'one-vote': 'met', durable: 'missing', majority: 'met' };
  expect(await recordSelfAssessment(actor, { writing: outcome.id, marks })).toMatchObject({ outcome: 'returned' });
  return { kind: 'again', writing: outcome.id };
}

describe('a standalone draft', () => {
  it('a standalone draft keeps its revisions in one row, and follows its writer to any machine', async () => {
    const actor = await someActor();
    expect(await kept(actor, first)).toBeNull();
    const tab = randomUUID();
    expect(await save(actor, first, 'A leader', 0, tab)).toEqual({
      kind: 'saved',
      attempt: null,
      deadlineAt: null,
      revision: 1,
      savedAt: expect.any(Number),
    });
    expect(await save(actor, first, 'A leader needs', 1, tab)).toMatchObject({ kind: 'saved', revision: 2 });
    expect(await selectOptionalStandaloneDraft(actor, first)).toEqual({
      revision: 2,
      tab,
      language: null,
      source: '',
      prose: { sentence: 'A leader needs' },
      savedAt: expect.any(Number),
    });
    expect(await database().standaloneDraft.count({ where: { accountId: actor.id } })).toBe(1);
    expect(await kept(actor, { kind: 'explanation', kata: 'logical-clocks' })).toBeNull();
  });

  it('a standalone draft holds 100 kB of hostile text, but nothing oversized', async () => {
    const actor = await someActor();
    const hostile = { sentence: `<script>\u0000\u202E\r\n${'é'.repeat(50_000)}` };
    expect(await save(actor, first, hostile)).toMatchObject({ kind: 'saved' });
    expect(await kept(actor, first)).toEqual(hostile);
    expect(await save(actor, first, 'é'.repeat(150_000), 1)).toMatchObject({ kind: 'refused', because: 'too-large' });
    expect(await kept(actor, first)).toEqual(hostile);
    // Submitting refuses an overlong sentence, and the draft survives.
    expect(await receiveExplanation(actor, { kata, ...hostile, revision: 1 })).toEqual({
      kind: 'refused',
      message: 'This is too long for one sentence.',
    });
    expect(await kept(actor, first)).toEqual(hostile);
  });

  it('only its writer can reach a standalone draft', async () => {
    const actor = await someActor();
    const other = await someActor();
    const text = await returned(actor);
    await save(actor, text, 'mine');
    expect(await kept(other, text)).toBeNull();
    expect(await save(other, text, 'theirs')).toMatchObject({ kind: 'refused', because: 'unknown' });
    await save(other, first, 'theirs');
    expect(await kept(actor, text)).toEqual({ sentence: 'mine' });
    expect(await kept(other, first)).toEqual({ sentence: 'theirs' });
  });

  it('a standalone draft needs a subject that exists', async () => {
    const actor = await someActor();
    for (const text of [
      { kind: 'explanation', kata: '../x' },
      { kind: 'again', writing: randomUUID() },
    ] as const)
      expect(await save(actor, text, 'x')).toMatchObject({ kind: 'refused', because: 'unknown' });
    expect(await database().standaloneDraft.count({ where: { accountId: actor.id } })).toBe(0);
  });
});

describe('a standalone text’s submission', () => {
  it('submitting a text deletes its draft, and a late tab cannot bring it back', async () => {
    const actor = await someActor();
    await save(actor, first, sentence);
    expect(await receiveExplanation(actor, { kata, sentence, revision: 1 })).toMatchObject({ kind: 'accepted' });
    expect(await kept(actor, first)).toBeNull();
    expect(await save(actor, first, 'late', 1)).toEqual({ kind: 'ended', end: null, endedAt: null, current: null });
    expect(await database().standaloneDraft.count({ where: { accountId: actor.id } })).toBe(0);
  });

  it('the site refuses a text if another machine has saved its draft since', async () => {
    const actor = await someActor();
    const text = await returned(actor);
    await save(actor, text, again);
    await save(actor, text, `${again} And more, on another machine`, 1);
    const stale = { prose: { sentence: again }, revision: 1 };
    const { writing } = text as Extract<StandaloneText, { kind: 'again' }>;
    expect(await receiveRevision(actor, { writing, ...stale })).toEqual({
      kind: 'refused',
      message: 'Your work was changed elsewhere. Check the newer version, then submit again.',
    });
    expect(await kept(actor, text)).toEqual({ sentence: `${again} And more, on another machine` });
    expect(await receiveRevision(actor, { writing, ...stale, revision: 2 })).toMatchObject({ kind: 'accepted' });
    expect(await kept(actor, text)).toBeNull();
    expect(await save(actor, text, 'late', 2)).toMatchObject({ kind: 'ended' });
  });

  it('the site allows no further draft while the submitted version awaits review', async () => {
    const actor = await someActor();
    const received = await receiveExplanation(actor, { kata, sentence });
    const waiting = { kind: 'again', writing: received.kind === 'accepted' ? received.id : '' } as const;
    expect(await save(actor, waiting, 'too early')).toMatchObject({ kind: 'ended' });
    expect(await save(actor, first, 'a second first')).toMatchObject({ kind: 'ended' });
  });

  it('submitting an incomplete text keeps its draft', async () => {
    const actor = await someActor();
    await save(actor, first, 'Two. Sentences.');
    expect(await receiveExplanation(actor, { kata, sentence: 'Two. Sentences.', revision: 1 })).toMatchObject({
      kind: 'incomplete',
    });
    expect(await kept(actor, first)).toEqual({ sentence: 'Two. Sentences.' });
  });
});

it('during a from-memory attempt of its kata, a draft is hidden and saves are refused with the reason', async () => {
  const actor = await someActor();
  await save(actor, first, 'what I knew before');
  const { id } = await someAttempt(database(), actor.id, { kata, mode: 'from_memory', startedAt: new Date() });
  expect(await kept(actor, first)).toBeNull();
  expect(await selectOptionalSentence(actor, kata)).toMatchObject({
    writings: [],
    now: { kind: 'hidden', message: 'Hidden while your from-memory attempt is open.' },
  });
  const late = await save(actor, first, 'typed in a tab that was open');
  expect(late).toMatchObject({
    kind: 'refused',
    because: 'hidden',
    message: expect.stringContaining('from-memory attempt'),
  });
  expect(JSON.stringify(late)).not.toContain('what I knew before');
  // Other katas stay visible.
  expect(await save(actor, { kind: 'explanation', kata: 'logical-clocks' }, 'x')).toMatchObject({ kind: 'saved' });
  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'abandoned' } });
  expect(await kept(actor, first)).toEqual({ sentence: 'what I knew before' });
});

it('a sentence opens with the next text’s draft, and then with its check', async () => {
  const actor = await someActor();
  await save(actor, first, 'A leader');
  expect((await selectOptionalSentence(actor, kata))?.now).toMatchObject({
    kind: 'write',
    text: first,
    draft: { prose: { sentence: 'A leader' } },
  });
  await database().standaloneDraft.deleteMany({ where: { accountId: actor.id } });
  const text = await returned(actor);
  expect((await selectOptionalSentence(actor, kata))?.now).toEqual({ kind: 'write', text, draft: null });
  await save(actor, text, again);
  expect((await selectOptionalSentence(actor, kata))?.now).toMatchObject({ draft: { prose: { sentence: again } } });
  await receiveExplanation(actor, { kata, sentence: again, revision: 1 });
  expect((await selectOptionalSentence(actor, kata))?.now).toMatchObject({
    kind: 'check',
    draft: null,
  });
});

it('a standalone draft is separate from an attempt’s draft', async () => {
  const actor = await someActor();
  await save(actor, first, 'outside an attempt');
  const begun = { kata, tab: randomUUID(), base: 0, language: 'typescript', source: 'code' };
  expect(await saveDraft(actor, { kata }, begun)).toMatchObject({ kind: 'saved', revision: 1 });
  expect(await kept(actor, first)).toEqual({ sentence: 'outside an attempt' });
});

describe('the draft route', () => {
  const put = async (actor: Actor, address: string, body: object): Promise<{ status: number; kind: string }> => {
    const [kind, of] = address.split('/') as [string, string];
    const headers = { 'content-type': 'application/json', 'sec-fetch-site': 'same-origin' };
    const url = `http://dojo.test/api/drafts/leisure/${address}`;
    const request = new Request(url, { method: 'PUT', headers, body: JSON.stringify(body) });
    const response = await answerDraftSave(sessionFor(actor), { kind, of }, request);
    return { status: response.status, ...((await response.json()) as { kind: string }) };
  };
  const get = (actor: Actor | null, text: StandaloneText) => {
    const [kind, of] = standaloneName(text).split('/') as [string, string];
    return answerStandaloneDraft(sessionFor(actor), { kind, of });
  };
  const draft = (text: string) => ({ tab: randomUUID(), base: 0, prose: { sentence: text } });

  it('a save without prose, or to a text that does not exist, is refused', async () => {
    const actor = await someActor();
    const noProse = { ...draft('x'), prose: null };
    expect(await put(actor, standaloneName(first), noProse)).toMatchObject({ status: 400, kind: 'refused' });
    for (const address of ['explanation/nothing', 'again/no-uuid', `again/${randomUUID()}`, 'other/raft-election'])
      expect(await put(actor, address, draft('x')), address).toMatchObject({ status: 404, kind: 'refused' });
  });

  it('the writer’s other editor gets the newest revision, and nobody else does', async () => {
    const actor = await someActor();
    await save(actor, first, 'newest');
    const answer = await get(actor, first);
    expect(answer.headers.get('cache-control')).toBe('no-store');
    expect(draftSchema.parse(await answer.json())).toMatchObject({ revision: 1, prose: { sentence: 'newest' } });
    expect((await get(await someActor(), first)).status).toBe(404);
    expect((await get(null, first)).status).toBe(401);
    // An editor on an older page learns that the text was submitted before anyone types in it.
    await receiveExplanation(actor, { kata, sentence, revision: 1 });
    expect((await get(actor, first)).status).toBe(410);
  });
});
