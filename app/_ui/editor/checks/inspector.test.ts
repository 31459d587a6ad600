import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { inspectionsPerMinute } from '#contract/language/inspecting.ts';
import { backOffMsMax, gapMs, openInspector, sendForInspection, type Finding } from './inspector.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const inspected = (formatted: string): Finding => ({ kind: 'inspected', problems: [], formatted });
const offline: Finding = { kind: 'hindered', reason: 'offline' };

/** Without `answer`, a request waits until the test calls `land`. */
function editor(answer?: (source: string) => Finding) {
  const sent: string[] = [];
  const heard: [string, Finding | null][] = [];
  const waiting: ((finding: Finding) => void)[] = [];
  const send = async (source: string) => {
    sent.push(source);
    return answer?.(source) ?? new Promise<Finding>((resolve) => waiting.push(resolve));
  };
  const inspector = openInspector(
    send,
    (...news) => heard.push(news),
    () => 0,
  );
  const land = async (finding: Finding, thenMs = 0) => {
    waiting.shift()!(finding);
    await vi.advanceTimersByTimeAsync(thenMs);
  };
  return { ...inspector, sent, heard, land };
}

test('the editor sends one check at a time, drops stale answers and checks the final text', async () => {
  const { want, sent, heard, land } = editor();
  for (const source of ['a', 'ab', 'abc']) want(source);
  await vi.advanceTimersByTimeAsync(10 * gapMs);
  expect(sent).toEqual(['a']);
  await land(inspected('a'));
  expect(sent).toEqual(['a', 'abc']);
  await land(inspected('abc'), 10 * gapMs);
  expect(heard.filter(([, finding]) => finding)).toContainEqual(['abc', inspected('abc')]);
  expect(heard).not.toContainEqual(['a', inspected('a')]);
  expect(sent).toHaveLength(2);
});

test('typing for a minute stays below the rate limit', async () => {
  const { want, sent } = editor(inspected);
  for (let ms = 0; ms < 60_000; ms += 300) {
    want(`text ${ms}`);
    await vi.advanceTimersByTimeAsync(300);
  }
  expect(sent.length).toBeLessThan(inspectionsPerMinute);
  expect(sent.length).toBeGreaterThan(inspectionsPerMinute / 2);
});

test('the editor backs off after failed checks, and retries at once when it is back online', async () => {
  const { want, wake, sent, heard, land } = editor();
  want('a');
  await land(offline, 2 * gapMs);
  await land(offline, 4 * gapMs - 1);
  want('ab');
  expect(sent).toEqual(['a', 'a']);
  expect(heard.at(-1)).toEqual(['ab', offline]);
  wake();
  await land(inspected('ab'));
  expect(heard.at(-1)).toEqual(['ab', inspected('ab')]);
});

test('the editor keeps retrying a check, and waits as long as the server asks', async () => {
  const { want, sent, land } = editor();
  want('a');
  for (let tries = 0; tries < 12; tries++) await land(offline, backOffMsMax);
  await land({ kind: 'hindered', reason: 'busy', retryInMs: 50_000 }, 49_999);
  expect(sent).toHaveLength(13);
  await vi.advanceTimersByTimeAsync(1);
  expect(sent).toHaveLength(14);
});

test('a text that is too large is not sent again, and a closed editor sends nothing', async () => {
  const large = editor(() => ({ kind: 'hindered', reason: 'too-large' }));
  const closed = editor(() => offline);
  large.want('a');
  closed.want('a');
  closed.stop();
  await vi.advanceTimersByTimeAsync(2 * backOffMsMax);
  expect([large.sent, closed.sent]).toEqual([['a'], ['a']]);
});

test('formatting reuses a known or pending answer, and otherwise asks the server next', async () => {
  const { want, ask, sent, land } = editor();
  want('a');
  const same = ask('a');
  const newer = ask('ab');
  await land(inspected('A'));
  await land(inspected('AB'));
  expect([await same, await newer, await ask('ab')]).toEqual(['A', 'AB', 'AB'].map(inspected));
  expect(sent).toEqual(['a', 'ab']);
});

test.each([
  ['no-worker', () => Response.json({ kind: 'postponed', reason: 'no-worker' }), 0],
  ['busy', () => new Response('Slow down', { status: 429, headers: { 'Retry-After': '7' } }), 7000],
  ['signed-out', () => Response.json({ kind: 'refused' }, { status: 401 }), 0],
  ['too-large', () => Response.json({ kind: 'refused' }, { status: 413 }), 0],
  ['failed', () => new Response('<h1>Bad gateway</h1>', { status: 502 }), 0],
  ['offline', () => Promise.reject(new TypeError('Failed to fetch')), undefined],
])('the editor recognises “%s” as the reason why a check got no answer', async (reason, respond, retryInMs) => {
  vi.stubGlobal('fetch', async () => respond());
  const finding = await sendForInspection({ kata: 'raft-election', language: 'go', source: '' });
  expect(finding).toEqual({ kind: 'hindered', reason, retryInMs });
});
