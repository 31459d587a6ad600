import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { Newest } from './ask-newest.ts';
import { createDraftStore } from './draft-store.ts';
import { keepCopy, readCopies, type LocalCopy } from './local-copy.ts';
import type { SaveAnswer, SentDraft } from './send-draft.ts';
import { FakeStorage } from './testing/fake-storage.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const owner = { account: 'ada', attempt: 'one' };
const workOf = (typescript: string) => ({ language: 'typescript', sources: { typescript }, prose: null }) as const;
const nothing: Newest = { kind: 'nothing', attempt: null };
const crashed: LocalCopy = {
  tab: 'before the crash',
  base: 3,
  unsaved: true,
  changedAt: 1,
  ...workOf('begun'),
  beside: [],
};
const pass = (ms: number) => void vi.advanceTimersByTime(ms);
/** Lets promises settle while the timers stand still. */
const settled = () => new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)));

/** A store that has asked for the newest draft, in a browser that holds `left`. The test plays the server. */
function openingEditor(left?: LocalCopy, hasLocks = true) {
  const storage = new FakeStorage();
  if (left) keepCopy(storage, owner, left);
  const living = new Set<string>();
  const sent: (SentDraft & { source: string; answer(answer: SaveAnswer): void })[] = [];
  const asked: ((newest: Newest) => void)[] = [];
  const page = { server: null, work: workOf('starter') };
  const store = createDraftStore(owner, page, {
    copyStorage: () => storage,
    restoreCopies: () => Promise.resolve(),
    livingTabs: {
      canTell: () => hasLocks,
      join: (tab) => (living.add(tab), () => living.delete(tab)),
      list: () => Promise.resolve(new Set(living)),
    },
    sendDraft: (_, save) => new Promise((answer) => sent.push({ ...save, source: save.content.source, answer })),
    askNewest: () => new Promise((tell) => asked.push(tell)),
  });
  void store.open();
  return {
    store,
    storage,
    living,
    sent,
    asked,
    detach: store.attach(),
    stored: () => readCopies(storage, owner),
    type: (source: string) => store.writeSource('typescript', source),
    answer: (answer: SaveAnswer) => (sent.at(-1)!.answer(answer), settled()),
    tell: (newest: Newest) => (asked.at(-1)!(newest), settled()),
  };
}

/** An open store. `copies` lists every copy that it writes from now on. */
async function openEditor(left?: LocalCopy, hasLocks?: boolean) {
  const editor = openingEditor(left, hasLocks);
  await editor.tell(nothing);
  const copies: { source?: string; base: number; unsaved: boolean }[] = [];
  const { setItem } = editor.storage;
  editor.storage.setItem = (key, text) => {
    const { sources, base, unsaved } = JSON.parse(text) as LocalCopy;
    copies.push({ source: sources.typescript, base, unsaved });
    setItem(key, text);
  };
  return { ...editor, copies };
}

const saved = (revision: number): SaveAnswer => ({ kind: 'saved', revision, savedAt: revision });
const theirs = (source: string, tab = 'another') => ({
  kind: 'diverged' as const,
  theirs: { tab, revision: 9, savedAt: 9, content: { language: 'typescript' as const, source, prose: null } },
});

test('the editor keeps every change in the browser at once, and sends it after a pause', async () => {
  const { store, sent, copies, type, answer } = await openEditor();
  type('a');
  type('ab');
  expect(copies).toMatchObject([
    { source: 'a', unsaved: true },
    { source: 'ab', unsaved: true },
  ]);
  pass(1_999);
  expect(sent).toMatchObject([{ source: 'ab', base: 0 }]);
  await answer(saved(1));
  expect(store.current().sync).toMatchObject({ kind: 'saved', known: { revision: 1 } });
  expect(copies.at(-1)).toEqual({ source: 'ab', base: 1, unsaved: false });
  type('abc');
  pass(2_000);
  expect(sent[1]).toMatchObject({ source: 'abc', base: 1 });
});

test('text typed during a save goes with the next one, and saves never overlap', async () => {
  const { sent, type, answer } = await openEditor();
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
  const { store, sent, copies, type, answer } = await openEditor();
  type('a');
  pass(1_000);
  await answer({ kind: 'failed', trouble: { kind: 'unreachable' } });
  expect(store.current().sync).toMatchObject({ kind: 'offline' });
  expect(copies.at(-1)).toMatchObject({ source: 'a', unsaved: true });
  store.tryNow();
  pass(0);
  expect(sent).toHaveLength(2);
  await answer(saved(1));
  expect(store.current().sync).toMatchObject({ kind: 'saved' });
});

test('flushing waits for a save in flight, then saves at once', async () => {
  const { store, sent, type, answer } = await openEditor();
  type('a');
  pass(1_000);
  type('ab');
  const flushed = store.flush();
  await answer(saved(1));
  await Promise.resolve();
  expect(sent.map(({ source }) => source)).toEqual(['a', 'ab']);
  await answer(saved(2));
  expect(await flushed).toMatchObject({ kind: 'saved', known: { revision: 2 } });
  expect(await store.flush()).toBe(store.current().sync);
});

test('identical changes in two tabs are no conflict', async () => {
  const { store, type, answer } = await openEditor();
  type('same');
  pass(1_000);
  await answer(theirs('same'));
  expect(store.current().sync).toMatchObject({ kind: 'clean', known: { revision: 9 } });
});

test('a merge is saved over the other tab’s revision', async () => {
  const { store, sent, type, answer } = await openEditor();
  type('mine');
  pass(1_000);
  await answer(theirs('other'));
  pass(60_000);
  expect(sent).toHaveLength(1);
  store.keepMerged({ language: 'typescript', source: 'merged', prose: null });
  pass(0);
  expect(sent[1]).toMatchObject({ source: 'merged', base: 9 });
});

test('work that was recovered after a crash is saved without a keystroke', async () => {
  const { sent } = await openEditor(crashed);
  pass(2_000);
  expect(sent).toMatchObject([{ base: 3 }]);
});

test('the editor reports a browser that cannot store its copy', async () => {
  const { store, type, storage } = await openEditor();
  storage.setItem = () => {
    throw new Error('The storage is full.');
  };
  type('a');
  expect(store.current().inBrowser).toBe(false);
});

test('the editor never saves a discarded draft', async () => {
  const { store, sent, type } = await openEditor();
  type('a');
  store.discard();
  pass(60_000);
  expect(sent).toEqual([]);
});

test('a save whose answer was lost is no conflict: later typing continues from it', async () => {
  const { store, sent, type, answer } = await openEditor();
  type('a');
  pass(10_000);
  await answer({ kind: 'failed', trouble: { kind: 'unreachable' } });
  type('ab');
  pass(60_000);
  expect(sent.at(-1)).toMatchObject({ source: 'ab', base: 0 });
  await answer(theirs('a', sent[0]!.tab));
  expect(store.current().sync.kind).not.toBe('diverged');
  pass(60_000);
  expect(sent.at(-1)).toMatchObject({ source: 'ab', base: 9 });
  await answer(saved(10));
  expect(store.current().sync).toMatchObject({ kind: 'saved' });
});

test('a dead editor’s last save is no conflict for the editor that continues its work', async () => {
  const { store, sent, type, answer } = await openEditor(crashed);
  type('begun, reloaded, and gone on');
  pass(2_000);
  await answer(theirs('begun', 'before the crash'));
  expect(store.current().sync.kind).not.toBe('diverged');
  pass(2_000);
  expect(sent.at(-1)).toMatchObject({ source: 'begun, reloaded, and gone on', base: 9 });
  await answer(theirs('of somebody else', 'another'));
  expect(store.current().sync.kind).toBe('diverged');
});

test('the editor saves another language’s unsaved text first, and reports success after both', async () => {
  const { store, sent, type, answer } = await openEditor();
  store.writeSource('javascript', 'in the other language');
  type('here');
  pass(1_000);
  await answer(saved(1));
  expect(store.current().sync).toMatchObject({ kind: 'dirty', known: { revision: 1 } });
  pass(0);
  await answer(saved(2));
  expect(sent.map(({ source, base }) => [source, base])).toEqual([
    ['in the other language', 0],
    ['here', 1],
  ]);
  expect(store.current().sync).toMatchObject({ kind: 'saved', known: { revision: 2 } });
});

test('a flush ends once both languages are saved', async () => {
  const { store, sent, type, answer } = await openEditor();
  store.writeSource('javascript', 'in the other language');
  type('here');
  const flushed = store.flush();
  await answer(saved(1));
  expect(sent).toHaveLength(2);
  await answer(saved(2));
  expect(await flushed).toMatchObject({ kind: 'saved', known: { revision: 2 } });
});

test('the editor still saves the current language if another tab saved the other one', async () => {
  const { store, sent, type, answer } = await openEditor();
  store.writeSource('javascript', 'the same');
  type('here');
  pass(1_000);
  const { theirs: other } = theirs('the same');
  await answer({ kind: 'diverged', theirs: { ...other, content: { ...other.content, language: 'javascript' } } });
  pass(0);
  expect(sent.at(-1)).toMatchObject({ source: 'here', base: 9 });
  await answer(saved(10));
  expect(store.current().sync).toMatchObject({ kind: 'saved', known: { revision: 10 } });
});

test('the editor waits as long as a busy server asks, but keeps every change in the browser', async () => {
  const { type, sent, copies, answer } = await openEditor();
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

test('a busy server delays a save by 10 s at most, and never delays a flush', async () => {
  const { store, type, sent, answer } = await openEditor();
  type('a');
  pass(1000);
  await answer({ kind: 'saved', revision: 1, savedAt: 1, nextSaveMs: 1e9 });
  type('ab');
  pass(10_000);
  expect(sent).toHaveLength(2);

  await answer({ kind: 'saved', revision: 2, savedAt: 2, nextSaveMs: 10_000 });
  type('abc');
  void store.flush();
  expect(sent.map(({ source }) => source)).toEqual(['a', 'ab', 'abc']);
});

const newest = (source: string): Newest => ({
  kind: 'known',
  draft: theirs(source).theirs,
  work: workOf(source),
  attempt: null,
});

describe('an opening editor', () => {
  test('a stale page shows this browser’s last save at once, then opens with the server’s', async () => {
    const { store, tell } = openingEditor({ ...crashed, unsaved: false });
    expect(store.current()).toMatchObject({ stage: 'unopened', work: workOf('begun') });
    await tell(newest('newer'));
    expect(store.current()).toMatchObject({ stage: 'open', work: workOf('newer'), recovered: false });
  });

  test('an opening editor leaves alone the copy of one that started during its request', async () => {
    const { store, living, stored, tell } = openingEditor(crashed);
    living.add(crashed.tab);
    await tell({ kind: 'unanswered' });
    expect(store.current().recovered).toBe(false);
    expect(stored()).toContainEqual(crashed);
  });

  test.each(['a silent server', 'another tab’s save'])(
    'an editor catches up after %s at its opening',
    async (cause) => {
      const { store, tell } = openingEditor();
      if (cause === 'another tab’s save') await store.follow({ revision: 9, tab: 'another' });
      await tell(cause === 'a silent server' ? { kind: 'unanswered' } : nothing);
      await tell(newest('newer'));
      expect(store.current()).toMatchObject({ work: workOf('newer'), loads: 1, sync: { kind: 'clean' } });
    },
  );

  test('an editor that React mounts twice opens once and still saves', async () => {
    const { store, detach, asked, sent, type, tell } = openingEditor();
    detach();
    void store.open();
    store.attach();
    await tell(nothing);
    type('a');
    pass(1000);
    expect([asked.length, sent.length]).toEqual([1, 1]);
  });

  test('an editor that loads a second time keeps its recovered text', async () => {
    const { store } = await openEditor(crashed);
    await store.open();
    expect(store.current()).toMatchObject({ stage: 'open', work: workOf('begun'), recovered: true });
  });

  test('the page learns whether the attempt’s state came before the learner could type', async () => {
    const news: AttemptNews = {
      state: { kind: 'open' },
      deadlineAt: 5,
      minutesGranted: [],
      draft: null,
      current: null,
    };
    const { store, tell } = openingEditor();
    await tell({ kind: 'nothing', attempt: news });
    expect(store.current().told).toEqual({ news, beforeTyping: true });
    void store.follow('newest');
    await tell({ kind: 'nothing', attempt: news });
    expect(store.current().told).toEqual({ news, beforeTyping: false });
  });

  test('unsaved changes to a text that was submitted elsewhere stay in the browser', async () => {
    const { store, stored, tell } = openingEditor(crashed);
    await tell({ kind: 'ended' });
    expect(await store.flush()).toMatchObject({ kind: 'ended' });
    expect(stored()).toMatchObject([{ unsaved: true, ...workOf('begun') }]);
  });

  test('a restored page stays locked until the server answers, for two seconds at most', async () => {
    const { store, tell } = await openEditor();
    void store.recheck();
    expect(store.current().stage).toBe('checking');
    await tell(newest('newer'));
    expect(store.current()).toMatchObject({ stage: 'open', work: workOf('newer') });
    void store.recheck();
    await vi.advanceTimersByTimeAsync(2000);
    expect(store.current().stage).toBe('open');
  });
});

describe('a closing editor', () => {
  test('a page that closes while its editor opens touches no copy', async () => {
    const { detach, living, stored, tell } = openingEditor(crashed);
    detach();
    await tell(nothing);
    expect([stored(), living.size]).toEqual([[crashed], 0]);
  });

  test('a closing editor sends its last change and leaves its copy to the next one', async () => {
    const { detach, living, sent, stored, type, answer } = await openEditor();
    type('a');
    detach();
    await answer(saved(1));
    expect(sent).toMatchObject([{ source: 'a' }]);
    expect([stored(), living.size]).toMatchObject([[{ unsaved: true, ...workOf('a') }], 0]);
  });

  test('a submitted text leaves no copy behind', async () => {
    const { store, detach, stored } = await openEditor(crashed);
    store.discard();
    detach();
    expect(stored()).toEqual([]);
  });

  test('viewing another language is remembered in the browser, and sends no save', async () => {
    const { store, sent, stored } = await openEditor();
    store.show('python');
    pass(60_000);
    expect([stored(), sent]).toMatchObject([[{ shown: 'python', language: 'typescript', unsaved: false }], []]);
  });
});

describe('conflicts', () => {
  test('without Web Locks, a save by the tab that wrote a recovered copy counts as a conflict', async () => {
    const { store, answer } = await openEditor(crashed, false);
    pass(1000);
    await answer(theirs('still typing', crashed.tab));
    expect(store.current().sync.kind).toBe('diverged');
  });

  test('the other version replaces a learner’s text only once the history has that text', async () => {
    const { store, sent, type, answer } = await openEditor();
    type('mine');
    pass(1000);
    await answer(theirs('other'));
    const refusal = store.takeTheirs();
    await answer({ kind: 'failed', trouble: { kind: 'unreachable' } });
    expect(await refusal).toContain('Both versions are safe');
    expect(store.current().work).toMatchObject(workOf('mine'));
    void store.takeTheirs();
    await answer(saved(10));
    pass(0);
    expect(sent.slice(2)).toMatchObject([
      { source: 'mine', base: 9 },
      { source: 'other', base: 10 },
    ]);
    expect(sent[2]!.tab).not.toBe(sent[3]!.tab);
  });
});

test.each<[string, SaveAnswer]>([
  ['changed again elsewhere', theirs('a third')],
  ['Too large.', { kind: 'too-large', message: 'Too large.' }],
  ['Sign in.', { kind: 'failed', trouble: { kind: 'refused', message: 'Sign in.' } }],
])('a learner keeps their text if taking the other version fails with “%s”', async (words, failure) => {
  const { store, type, answer } = await openEditor();
  type('mine');
  pass(1000);
  await answer(theirs('other'));
  const refusal = store.takeTheirs();
  await answer(failure);
  expect(await refusal).toContain(words);
  expect(store.current()).toMatchObject({ work: workOf('mine'), sync: { kind: 'diverged' } });
});

test('the browser keeps an oversized text as unsaved after another language is saved', async () => {
  const { store, stored, type, answer } = await openEditor();
  store.writeSource('python', 'x'.repeat(300_000));
  type('small');
  pass(1000);
  await answer(saved(1));
  expect(store.current().sync.kind).toBe('saved');
  expect(stored()).toMatchObject([{ unsaved: true, beside: ['python'] }]);
});

test('an editor fetches only another tab’s newer revision', async () => {
  const { store, sent, asked, type, answer } = await openEditor();
  type('mine');
  pass(1000);
  await answer(saved(2));
  void store.follow({ revision: 3, tab: sent[0]!.tab });
  void store.follow({ revision: 2, tab: 'another' });
  await settled();
  expect(asked).toHaveLength(1);
  void store.follow({ revision: 3, tab: 'another' });
  expect(asked).toHaveLength(2);
});
