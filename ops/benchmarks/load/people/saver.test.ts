import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Browser, Sent } from './browser.ts';
import { createLedger, digestOf } from './ledger.ts';
import { createSaver } from './saver.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Save {
  tab: string;
  base: number;
  source: string;
}

/** `sent` has the time, base and text of each save. */
function saverWith(answer: (save: Save, number: number) => unknown) {
  const began = performance.now();
  const ledger = createLedger();
  const sent = [] as [number, number, string][];
  const json = async ({ body }: Sent): Promise<unknown> => {
    const save = body as Save;
    return answer(save, sent.push([performance.now() - began, save.base, save.source]));
  };
  const saver = createSaver({ browser: { json, closed: new AbortController().signal } as Browser, ledger }, 'attempt');
  const type = async (source: string, thenMs: number): Promise<void> => {
    saver.change({ kata: 'logical-clocks', language: 'typescript', source });
    await vi.advanceTimersByTimeAsync(thenMs);
  };
  return { saver, type, sent, ledger };
}

it('a simulated learner waits as long as the site asks, then saves only the newest text', async () => {
  const { type, sent, ledger } = saverWith(({ base }) => ({ kind: 'saved', revision: base + 1, nextSaveMs: 8000 }));
  for (const text of ['a', 'b', 'c']) await type(text, 3000);
  expect(sent).toEqual([
    [0, 0, 'a'],
    [8000, 1, 'c'],
  ]);
  expect(ledger.paces).toEqual([8000, 8000]);
});

it('a simulated learner can save at once, even if the site has asked for a pause', async () => {
  const { saver, type, sent } = saverWith(({ base }) => ({ kind: 'saved', revision: base + 1, nextSaveMs: 8000 }));
  for (const text of ['a', 'b']) await type(text, 1000);
  await saver.flush();
  expect(sent.at(-1)).toEqual([2000, 1, 'b']);
});

it('a simulated learner backs off, and recovers from a save whose answer was lost', async () => {
  const { type, sent, ledger } = saverWith(({ tab, base }, number) => {
    if (number <= 2) throw new Error('no answer');
    return base === 0 ? { kind: 'diverged', theirs: { revision: 1, tab } } : { kind: 'saved', revision: base + 1 };
  });
  await type('a', 10_000);
  expect(sent.map(([at, base]) => `${at} ms on ${base}`)).toEqual([
    '0 ms on 0',
    '2000 ms on 0',
    '6000 ms on 0',
    '6000 ms on 1',
  ]);
  expect(ledger.drafts).toEqual([{ attempt: 'attempt', revision: 2, digest: digestOf('a') }]);
  expect(ledger.errors).toEqual({ 'save: no answer': 2 });
});
