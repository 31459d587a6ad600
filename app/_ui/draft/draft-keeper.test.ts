import { expect, test } from 'vitest';
import { createDraftKeeper } from './draft-keeper.ts';
import type { DraftContent, DraftSync } from './draft-sync.ts';
import type { SaveAnswer } from './save-draft.ts';

/** A keeper whose clock and network the test drives, with an in-memory storage. */
function bench(initial: DraftSync = { kind: 'clean', known: { revision: 0, savedAt: null } }) {
  let nowMs = 0;
  let timer: { at: number; work: () => void } | null = null;
  let text = '';
  /** Written in another language, and left unsaved. */
  let beside: string | null = null;
  let storageWorks = true;
  const sent: { source: string; base: number; unsavedMs: number; answer: (answer: SaveAnswer) => void }[] = [];
  const copies: { source: string; base: number; unsaved: boolean }[] = [];
  const content = (): DraftContent =>
    beside === null
      ? { language: 'typescript', source: text, prose: null }
      : { language: 'javascript', source: beside, prose: null };
  const keeper = createDraftKeeper(initial, {
    tabs: ['mine', 'before the crash'],
    read: content,
    saved({ language }) {
      if (language === 'javascript') beside = null;
      return language === 'javascript';
    },
    send: ({ source }, base, unsavedMs) => new Promise((answer) => sent.push({ source, base, unsavedMs, answer })),
    keep: (base, unsaved) => storageWorks && copies.push({ source: text, base, unsaved }) > 0,
    now: () => nowMs,
    after(ms, work) {
      const mine = (timer = { at: nowMs + ms, work });
      return () => {
        if (timer === mine) timer = null;
      };
    },
  });
  return {
    keeper,
    sent,
    copies,
    type(source: string) {
      text = source;
      keeper.changed();
    },
    pass(ms: number) {
      const until = nowMs + ms;
      while (timer && timer.at <= until) {
        const due: { at: number; work: () => void } = timer;
        timer = null;
        nowMs = Math.max(nowMs, due.at);
        due.work();
      }
      nowMs = until;
    },
    async answer(answer: SaveAnswer) {
      sent.at(-1)!.answer(answer);
      await Promise.resolve();
      await Promise.resolve();
    },
    leaveBeside: (source: string) => void (beside = source),
    breakStorage: () => void (storageWorks = false),
  };
}
const saved = (revision: number): SaveAnswer => ({ kind: 'saved', revision, savedAt: revision });
const theirs = (source: string, tab = 'another') => ({
  kind: 'diverged' as const,
  theirs: { tab, revision: 9, savedAt: 9, content: { language: 'typescript' as const, source, prose: null } },
});

test('every change is kept in the browser at once and sent after a pause, from the revision before', async () => {
  const { keeper, sent, copies, type, pass, answer } = bench();
  type('a');
  type('ab');
  expect(copies).toMatchObject([
    { source: 'a', unsaved: true },
    { source: 'ab', unsaved: true },
  ]);
  pass(1_999);
  expect(sent).toMatchObject([{ source: 'ab', base: 0 }]);
  await answer(saved(1));
  expect(keeper.current().sync).toMatchObject({ kind: 'saved', known: { revision: 1 } });
  expect(copies.at(-1)).toEqual({ source: 'ab', base: 1, unsaved: false });
  type('abc');
  pass(2_000);
  expect(sent[1]).toMatchObject({ source: 'abc', base: 1 });
});

test('text typed during a save goes with the next one, and saves never overlap', async () => {
  const { sent, type, pass, answer } = bench();
  type('a');
  pass(1_000);
  type('ab');
  pass(60_000);
  expect(sent).toHaveLength(1);
  await answer(saved(1));
  pass(2_000);
  expect(sent.map(({ source }) => source)).toEqual(['a', 'ab']);
});

test('a draft stays in the browser while offline, and is saved on reconnecting', async () => {
  const { keeper, sent, copies, type, pass, answer } = bench();
  type('a');
  pass(1_000);
  await answer({ kind: 'failed', trouble: { kind: 'unreachable' } });
  expect(keeper.current().sync).toMatchObject({ kind: 'offline' });
  expect(copies.at(-1)).toMatchObject({ source: 'a', unsaved: true });
  keeper.tryNow();
  pass(0);
  expect(sent).toHaveLength(2);
  await answer(saved(1));
  expect(keeper.current().sync).toMatchObject({ kind: 'saved' });
});

test('flushing waits for a save in flight, then saves at once', async () => {
  const { keeper, sent, type, pass, answer } = bench();
  type('a');
  pass(1_000);
  type('ab');
  const flushed = keeper.flush();
  await answer(saved(1));
  await Promise.resolve();
  expect(sent.map(({ source }) => source)).toEqual(['a', 'ab']);
  await answer(saved(2));
  expect(await flushed).toMatchObject({ kind: 'saved', known: { revision: 2 } });
  expect(await keeper.flush()).toBe(keeper.current().sync);
});

test('identical changes in two tabs are no conflict', async () => {
  const { keeper, type, pass, answer } = bench();
  type('same');
  pass(1_000);
  await answer(theirs('same'));
  expect(keeper.current().sync).toMatchObject({ kind: 'clean', known: { revision: 9 } });
});

test('a merge is saved over the other tab’s revision', async () => {
  const { keeper, sent, type, pass, answer } = bench();
  type('mine');
  pass(1_000);
  await answer(theirs('other'));
  pass(60_000);
  expect(sent).toHaveLength(1);
  type('merged');
  keeper.settle({ revision: 9, savedAt: 9 });
  pass(0);
  expect(sent[1]).toMatchObject({ source: 'merged', base: 9 });
});

test('work that was recovered after a crash is saved without a keystroke', () => {
  const { sent, pass } = bench({
    kind: 'dirty',
    known: { revision: 3, savedAt: 3 },
    unsaved: { firstAt: 0, lastAt: 0 },
  });
  pass(2_000);
  expect(sent).toMatchObject([{ base: 3 }]);
});

test('a browser that keeps nothing is said so', () => {
  const { keeper, type, breakStorage } = bench();
  breakStorage();
  type('a');
  expect(keeper.current().inBrowser).toBe(false);
});

test('nothing happens any more after the end', () => {
  const { keeper, sent, type, pass } = bench();
  type('a');
  keeper.stop();
  pass(60_000);
  expect(sent).toEqual([]);
});

test('a save whose answer was lost is no conflict: later typing continues from it', async () => {
  const { keeper, sent, type, pass, answer } = bench();
  type('a');
  pass(10_000);
  await answer({ kind: 'failed', trouble: { kind: 'unreachable' } });
  type('ab');
  pass(60_000);
  expect(sent.at(-1)).toMatchObject({ source: 'ab', base: 0 });
  await answer(theirs('a', 'mine'));
  expect(keeper.current().sync.kind).not.toBe('diverged');
  pass(60_000);
  expect(sent.at(-1)).toMatchObject({ source: 'ab', base: 9 });
  await answer(saved(10));
  expect(keeper.current().sync).toMatchObject({ kind: 'saved' });
});

test('a dead editor’s last save is no conflict for the editor that continues its work', async () => {
  const { keeper, sent, type, pass, answer } = bench();
  type('begun, reloaded, and gone on');
  pass(2_000);
  await answer(theirs('begun', 'before the crash'));
  expect(keeper.current().sync.kind).not.toBe('diverged');
  pass(2_000);
  expect(sent.at(-1)).toMatchObject({ source: 'begun, reloaded, and gone on', base: 9 });
  await answer(theirs('of somebody else', 'another'));
  expect(keeper.current().sync.kind).toBe('diverged');
});

test('unsaved text in another language is saved first, and the draft counts as saved only after both', async () => {
  const { keeper, sent, leaveBeside, type, pass, answer } = bench();
  leaveBeside('in the other language');
  type('here');
  pass(1_000);
  await answer(saved(1));
  expect(keeper.current().sync).toMatchObject({ kind: 'dirty', known: { revision: 1 } });
  pass(0);
  await answer(saved(2));
  expect(sent.map(({ source, base }) => [source, base])).toEqual([
    ['in the other language', 0],
    ['here', 1],
  ]);
  expect(keeper.current().sync).toMatchObject({ kind: 'saved', known: { revision: 2 } });
});

test('a flush ends once both languages are saved', async () => {
  const { keeper, sent, leaveBeside, type, answer } = bench();
  leaveBeside('in the other language');
  type('here');
  const flushed = keeper.flush();
  await answer(saved(1));
  expect(sent).toHaveLength(2);
  await answer(saved(2));
  expect(await flushed).toMatchObject({ kind: 'saved', known: { revision: 2 } });
});

test('if the other language turns out to be saved by another tab, this one is still saved', async () => {
  const { keeper, sent, leaveBeside, type, pass, answer } = bench();
  leaveBeside('the same');
  type('here');
  pass(1_000);
  const { theirs: other } = theirs('the same');
  await answer({ kind: 'diverged', theirs: { ...other, content: { ...other.content, language: 'javascript' } } });
  pass(0);
  expect(sent.at(-1)).toMatchObject({ source: 'here', base: 9 });
  await answer(saved(10));
  expect(keeper.current().sync).toMatchObject({ kind: 'saved', known: { revision: 10 } });
});

test('the editor leaves as long as a busy server asks, but keeps every change in the browser', async () => {
  const { type, pass, sent, copies, answer } = bench();
  type('a');
  pass(1000);
  await answer({ kind: 'saved', revision: 1, savedAt: 1, nextSaveMs: 8000 });
  type('ab');
  expect(copies.at(-1)).toEqual({ source: 'ab', base: 1, unsaved: true });
  pass(7999);
  expect(sent).toHaveLength(1);
  pass(1);
  // The wait does not count as typing time.
  expect(sent.map(({ unsavedMs }) => unsavedMs)).toEqual([1000, 1000]);

  await answer(saved(2));
  type('abc');
  pass(1000);
  expect(sent).toHaveLength(3);
});

test('the editor waits 10 s at most, and not at all when the learner submits or leaves', async () => {
  const { keeper, type, pass, sent, answer } = bench();
  type('a');
  pass(1000);
  await answer({ kind: 'saved', revision: 1, savedAt: 1, nextSaveMs: 1e9 });
  type('ab');
  pass(10_000);
  expect(sent).toHaveLength(2);

  await answer({ kind: 'saved', revision: 2, savedAt: 2, nextSaveMs: 10_000 });
  type('abc');
  void keeper.flush();
  expect(sent.map(({ source }) => source)).toEqual(['a', 'ab', 'abc']);
});
