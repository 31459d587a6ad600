import { describe, expect, test } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import type { ServerDraft } from './draft-sync.ts';
import { keepCopy, onlyCopiesOf, readCopies, type LocalCopy } from './local-copy.ts';
import { openDraft, type Opening } from './open-draft.ts';
import { FakeStorage } from './testing/fake-storage.ts';

const owner = { account: 'ada', attempt: 'one' };
const copy = (changes: Partial<LocalCopy> = {}): LocalCopy => ({
  tab: 'dead',
  base: 3,
  unsaved: true,
  changedAt: 1_000,
  language: 'typescript',
  sources: { typescript: 'typed before the crash' },
  prose: null,
  beside: [],
  ...changes,
});
const server = (revision: number, source = 'saved', tab = 'dead'): ServerDraft => ({
  revision,
  tab,
  savedAt: 5_000,
  content: { language: 'typescript', source, prose: null },
});

function open(copies: readonly LocalCopy[], changes: Partial<Opening> = {}) {
  const storage = new FakeStorage();
  for (const one of copies) keepCopy(storage, owner, one);
  const given = changes.server === undefined ? server(3) : changes.server;
  const work = {
    language: 'typescript' as const,
    sources: { typescript: given?.content.source ?? 'starter', javascript: 'starter' },
    prose: null,
  };
  const opening = { storage, owner, tab: 'new', living: new Set<string>(), work, now: 50, wallNow: 9_000, ...changes };
  const opened = openDraft({ ...opening, server: given });
  return { opened, left: readCopies(storage, owner) };
}

test('an editor without a copy opens with the server’s work and nothing to save', () => {
  const { opened } = open([]);
  expect(opened.sources.typescript).toBe('saved');
  expect(opened.sync).toEqual({ kind: 'clean', known: { revision: 3, savedAt: 5_000 } });
  expect(opened).toMatchObject({ recovered: false, heirOf: null });
});

test('a new tab takes over a killed browser’s copy, and shows it as unsaved', () => {
  const { opened, left } = open([copy()]);
  expect(opened.sources.typescript).toBe('typed before the crash');
  expect(opened).toMatchObject({ sync: { kind: 'dirty', known: { revision: 3 } }, heirOf: 'dead' });
  expect(left).toMatchObject([{ tab: 'new', unsaved: true, sources: { typescript: 'typed before the crash' } }]);
});

test('the editor opens its own copy as a conflict if another editor has saved since', () => {
  const { opened, left } = open([copy()], { server: server(7, 'by another machine', 'elsewhere') });
  expect(opened.sources.typescript).toBe('typed before the crash');
  expect(opened.sync).toMatchObject({ kind: 'diverged', known: { revision: 3 }, theirs: { revision: 7 } });
  expect(left).toMatchObject([{ tab: 'new', base: 3, unsaved: true }]);
});

test('a living tab’s copy is left alone', () => {
  const { opened, left } = open([copy({ tab: 'alive' })], { living: new Set(['alive']) });
  expect(opened.recovered).toBe(false);
  expect(left.map(({ tab }) => tab).sort()).toEqual(['alive', 'new']);
});

test('recovering the newest copy leaves an older tab’s unsaved copy in the browser', () => {
  const older = copy({ tab: 'older', changedAt: 500, sources: { typescript: 'something else' } });
  const { opened, left } = open([copy(), older]);
  expect(opened.sources.typescript).toBe('typed before the crash');
  expect(left.map(({ tab }) => tab)).toEqual(['new', 'older']);
});

test('the browser restores another language’s work, unless the server’s is newer', () => {
  const beside = { typescript: 'saved', javascript: 'also written' };
  expect(open([copy({ unsaved: false, sources: beside })]).opened.sources.javascript).toBe('also written');
  expect(open([copy({ unsaved: false, base: 2, sources: beside })]).opened.sources.javascript).toBe('starter');
});

test('the editor deletes a copy that the server already has', () => {
  expect(open([copy({ unsaved: false }), copy({ tab: 'same', sources: { typescript: 'saved' } })]).left).toMatchObject([
    { tab: 'new', unsaved: false },
  ]);
});

test('a crash loses neither of two unsaved languages, even if another tab saved one', () => {
  const two = copy({ sources: { typescript: 'saved', javascript: 'left for TypeScript' }, beside: ['javascript'] });
  const { opened, left } = open([two]);
  expect(opened).toMatchObject({ sources: two.sources, beside: ['javascript'], sync: { kind: 'dirty' } });
  expect(left).toMatchObject([{ tab: 'new', unsaved: true, beside: ['javascript'], sources: two.sources }]);
});

test('a copy with a second language stays if a newer one is opened instead', () => {
  const two = copy({ tab: 'older', sources: { typescript: 'saved', javascript: 'only here' }, beside: ['javascript'] });
  const { left } = open([two, copy({ changedAt: 2_000 })]);
  expect(left.map(({ tab }) => tab).sort()).toEqual(['new', 'older']);
});

test('if the server has not answered, unsaved work continues from its own base revision', () => {
  const ahead = copy({ base: 7 });
  expect(open([ahead], { stale: true }).opened.sync).toMatchObject({ kind: 'dirty', known: { revision: 7 } });
  // The server has confirmed its revision, so the copy continues from there even if a restored backup forgot later
  // ones.
  expect(open([ahead]).opened.sync).toMatchObject({ kind: 'dirty', known: { revision: 3 } });
});

test('a draft that an older version of the site left in this browser still opens', () => {
  const written = { tab: 'dead', base: 3, unsaved: true, changedAt: 1_000, language: 'typescript' };
  for (const [owner, key, old] of [
    [
      { account: 'ada', attempt: 'one' },
      'quorum-dojo/draft/ada/one/dead',
      { ...written, sources: { typescript: 'of an attempt' }, prose: null },
    ],
    [
      { account: 'ada', standalone: { kind: 'explanation', kata: 'raft-election' } },
      'quorum-dojo/leisure/ada/explanation/raft-election/dead',
      { ...written, sources: {}, prose: { sentence: 'a sentence' }, beside: [] },
    ],
  ] as const) {
    const storage = new FakeStorage();
    storage.setItem(key, JSON.stringify(old));
    const language = 'attempt' in owner ? ('typescript' as const) : null;
    const work = { language, sources: {}, prose: null };
    const opening = { storage, owner, tab: 'new', living: new Set<string>(), server: null, work, now: 50, wallNow: 9 };
    expect(openDraft(opening)).toMatchObject({ language, sources: old.sources, prose: old.prose, recovered: true });
  }
});

describe.each([
  ['that an older version labelled TypeScript', { sources: { typescript: '' }, shown: 'typescript' as const }],
  ['without a language', { language: null, sources: {}, shown: null }],
])('a copy of prose %s', (_name, label) => {
  const prose = { sentence: 'typed before the crash' };
  const openOver = (revision: number, sentence: string) =>
    open([copy({ ...label, prose })], {
      server: { ...server(revision, '', 'another'), content: { language: null, source: '', prose: { sentence } } },
      work: { language: null, sources: {}, prose: { sentence } },
    });

  test('a prose copy opens unsaved, and is then kept without a language', () => {
    const { opened, left } = openOver(3, 'saved');
    expect(opened).toMatchObject({ language: null, shown: null, prose, sync: { kind: 'dirty' } });
    expect(left).toMatchObject([{ tab: 'new', language: null, prose, unsaved: true }]);
  });

  test('a prose copy is no conflict if the server already has its text', () => {
    const { opened, left } = openOver(4, prose.sentence);
    expect(opened).toMatchObject({ recovered: false, sync: { kind: 'clean' } });
    expect(left.map(({ tab }) => tab)).toEqual(['new']);
  });

  test('a prose copy is offered for merging if the server has a newer draft', () => {
    expect(openOver(4, 'written elsewhere').opened).toMatchObject({ prose, sync: { kind: 'diverged' } });
  });
});

test('the editor opens in the language last viewed, unless the draft has changed since', () => {
  const looked = copy({ unsaved: false, shown: 'javascript' });
  expect(open([looked]).opened).toMatchObject({ language: 'typescript', shown: 'javascript' });
  expect(open([looked], { server: server(4) }).opened.shown).toBe('typescript');
});

test('the language last viewed survives a reload during a save', () => {
  const unsent = copy({ shown: 'javascript' });
  expect(open([unsent]).opened).toMatchObject({ language: 'typescript', shown: 'javascript', recovered: true });
  const arrived = open([unsent], { server: server(4, 'typed before the crash') }).opened;
  expect(arrived).toMatchObject({ language: 'typescript', shown: 'javascript', recovered: false });
});

test('the chosen language survives a reload before any typing, unless a link asks for another', () => {
  const untouched = { base: 0, unsaved: false };
  expect(open([copy({ ...untouched, shown: 'javascript' })], { server: null }).opened.shown).toBe('javascript');
  const work = { language: 'javascript' as const, sources: {}, prose: null };
  expect(open([copy({ ...untouched, shown: 'typescript' })], { server: null, work }).opened.shown).toBe('javascript');
});

test('saved copies of other work stay for a day', () => {
  const storage = new FakeStorage();
  const other = { account: 'ada', attempt: 'two' };
  keepCopy(storage, other, copy({ tab: 'yesterday', unsaved: false, changedAt: 9_000 }));
  keepCopy(storage, other, copy({ tab: 'today', unsaved: false, changedAt: 9_001 }));
  const work = { language: 'typescript' as const, sources: {}, prose: null };
  const living = new Set<string>();
  openDraft({ storage, owner, tab: 'new', living, server: null, work, now: 0, wallNow: dayMs + 9_001 });
  expect(readCopies(storage, other).map(({ tab }) => tab)).toEqual(['today']);
});

test('a dead tab’s copy stays if the browser has no room for the new tab’s', () => {
  const storage = new FakeStorage();
  keepCopy(storage, owner, copy());
  storage.setItem = () => {
    throw new Error('full');
  };
  expect(open([], { storage }).opened.recovered).toBe(true);
  expect(readCopies(storage, owner)).toEqual([copy()]);
});

test('an exam’s editor recovers its own copy, and leaves even an old saved copy of other work', () => {
  const storage = new FakeStorage();
  const practice = { ...owner, attempt: 'practice' };
  keepCopy(storage, practice, copy({ unsaved: false }));
  keepCopy(storage, owner, copy());
  const { opened } = open([], { storage: onlyCopiesOf(storage, owner), wallNow: 48 * 3600_000 });
  expect(opened.sources.typescript).toBe('typed before the crash');
  expect(readCopies(storage, practice)).toEqual([copy({ unsaved: false })]);
});
