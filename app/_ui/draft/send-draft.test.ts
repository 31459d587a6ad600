import { expect, test, vi } from 'vitest';
import type { StandaloneText } from '#contract/attempt/draft.ts';
import { draftAddress, readAnswer, sendDraft } from './send-draft.ts';

const savedAt = Date.UTC(2026, 10, 23, 18, 42, 7);
const attempt = '01999999-0000-7000-8000-000000000000';
const read = (status: number, body: unknown) => readAnswer(status, body, 'typescript');

test('a saved draft has a revision and the server’s time', () => {
  expect(read(200, { kind: 'saved', attempt, revision: 41, savedAt })).toEqual({
    kind: 'saved',
    revision: 41,
    savedAt,
  });
});

test('the other editor’s draft comes with the conflict', () => {
  const theirs = { revision: 43, tab: attempt, language: 'javascript', source: 'x', prose: null, savedAt };
  expect(read(409, { kind: 'diverged', attempt, theirs })).toMatchObject({
    kind: 'diverged',
    theirs: { revision: 43, content: { language: 'javascript', source: 'x', prose: null } },
  });
});

test('a prose editor ignores the language that an older page saved with its prose', () => {
  const theirs = { revision: 2, tab: attempt, language: 'typescript', source: '', prose: { text: 'x' }, savedAt };
  expect(readAnswer(409, { kind: 'diverged', attempt, theirs }, null)).toMatchObject({
    theirs: { content: { language: null, prose: { text: 'x' } } },
  });
});

test('a refusal carries the server’s message, and an oversized draft is not temporary trouble', () => {
  expect(read(401, { kind: 'refused', message: 'You’re signed out.' })).toEqual({
    kind: 'failed',
    trouble: { kind: 'refused', message: 'You’re signed out.' },
  });
  for (const body of [{ kind: 'refused', message: 'Too large.' }, null])
    expect(read(413, body)).toEqual({ kind: 'too-large', message: expect.stringContaining('over the 256 KiB limit') });
  expect(read(410, { kind: 'ended', end: 'expired', endedAt: savedAt, current: null })).toEqual({ kind: 'ended' });
});

test('the editor treats a proxy’s answer or an unknown one as temporary trouble', () => {
  for (const body of [null, '', 'Bad gateway', {}, { kind: 'saved' }, { kind: 'diverged', theirs: {} }])
    expect(read(502, body)).toEqual({ kind: 'failed', trouble: { kind: 'unreachable' } });
});

test('each kind of work has its own URL-safe address', () => {
  expect(draftAddress({ account: 'ada', attempt })).toBe(`/api/drafts/${attempt}`);
  const address = (standalone: StandaloneText) => draftAddress({ account: 'ada', standalone });
  expect(address({ kind: 'explanation', kata: 'raft-election' })).toBe('/api/drafts/leisure/explanation/raft-election');
  expect(address({ kind: 'again', writing: attempt })).toBe(`/api/drafts/leisure/again/${attempt}`);
  expect(address({ kind: 'explanation', kata: '../x' })).toBe('/api/drafts/leisure/explanation/..%2Fx');
});

/** Sends a draft to a stand-in for the network, which then fails. */
async function sendOffline(source: string) {
  const network = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new TypeError('offline'));
  const content = { language: 'python', source, prose: { argument: 'why' } } as const;
  const answer = await sendDraft('/api/drafts/one', { tab: 'a', base: 3, content, unsavedMs: 70 });
  const request = network.mock.lastCall?.[1];
  network.mockRestore();
  return { answer, request };
}

test('a save carries the whole draft and its base, and a lost connection is temporary trouble', async () => {
  const { answer, request } = await sendOffline('x');
  expect(request).toMatchObject({ method: 'PUT', headers: { 'Content-Type': 'application/json' } });
  const body = { tab: 'a', base: 3, language: 'python', source: 'x', prose: { argument: 'why' }, unsavedMs: 70 };
  expect(JSON.parse(request!.body as string)).toEqual(body);
  expect(answer).toEqual({ kind: 'failed', trouble: { kind: 'unreachable' } });
});

test('a small save outlives its page, a large one is still sent, and an oversized one is not', async () => {
  expect((await sendOffline('x'.repeat(50_000))).request).toMatchObject({ keepalive: true });
  for (const kib of [64, 256])
    expect((await sendOffline('é'.repeat(kib * 512))).request).toMatchObject({ keepalive: false });
  expect(await sendOffline('é'.repeat(256 * 512 + 1))).toMatchObject({
    answer: { kind: 'too-large' },
    request: undefined,
  });
});

test('the editor learns how long a busy server wants it to wait', () => {
  expect(read(200, { kind: 'saved', attempt, revision: 1, savedAt, nextSaveMs: 4000 })).toMatchObject({
    nextSaveMs: 4000,
  });
});
