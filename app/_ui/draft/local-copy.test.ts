import { expect, test } from 'vitest';
import type { ServerDraft } from './draft-sync.ts';
import {
  dropCopy,
  keepCopy,
  otherSources,
  readCopies,
  recover,
  sameContent,
  savedElsewhere,
  sweepCopies,
  type DraftStorage,
  type LocalCopy,
} from './local-copy.ts';
import { FakeStorage } from './testing/fake-storage.ts';

const owner = { account: 'ada', attempt: 'one' };

const copy = (changes: Partial<LocalCopy> = {}): LocalCopy => ({
  tab: 'a',
  base: 3,
  unsaved: true,
  changedAt: 1_000,
  language: 'typescript',
  sources: { typescript: 'mine' },
  prose: null,
  beside: [],
  ...changes,
});
const server = (revision: number, source: string, tab = 'z'): ServerDraft => ({
  revision,
  tab,
  savedAt: 5_000,
  content: { language: 'typescript', source, prose: null },
});

test('copies outlive their tab, come newest first, and belong to one account and attempt', () => {
  const storage = new FakeStorage();
  keepCopy(storage, owner, copy());
  keepCopy(storage, owner, copy({ tab: 'b', changedAt: 2_000 }));
  expect(readCopies(storage, owner).map(({ tab }) => tab)).toEqual(['b', 'a']);
  expect(readCopies(storage, { ...owner, account: 'bob' })).toEqual([]);
  expect(readCopies(storage, { ...owner, attempt: 'two' })).toEqual([]);
  dropCopy(storage, owner, 'b');
  expect(readCopies(storage, owner).map(({ tab }) => tab)).toEqual(['a']);
});

test('the editor reports a storage that refuses, and skips unreadable copies', () => {
  const storage = new FakeStorage();
  for (const rubbish of ['', 'null', '{', '{"tab":1}', '[]', JSON.stringify({ ...copy(), base: -1 })])
    storage.setItem(`quorum-dojo/draft/ada/one/${rubbish.length}`, rubbish);
  expect(readCopies(storage, owner)).toEqual([]);
  const refuse = () => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  const full: DraftStorage = { length: 1, key: refuse, getItem: refuse, setItem: refuse, removeItem: refuse };
  expect(keepCopy(full, owner, copy())).toBe(false);
  expect(readCopies(full, owner)).toEqual([]);
  sweepCopies(full, owner);
});

test('a full storage makes room by deleting saved copies of other work', () => {
  const small = new FakeStorage();
  const set = small.setItem;
  small.setItem = (key, value) => {
    if (small.length === 2) throw new DOMException('full', 'QuotaExceededError');
    set(key, value);
  };
  keepCopy(small, { ...owner, attempt: 'saved' }, copy({ unsaved: false }));
  keepCopy(small, { ...owner, attempt: 'unsaved' }, copy());
  expect(keepCopy(small, owner, copy())).toBe(true);
  expect(readCopies(small, { ...owner, attempt: 'unsaved' })).toHaveLength(1);
});

test('the editor shows the server’s draft if the browser has nothing unsaved', () => {
  expect(recover(null, [])).toEqual({ kind: 'server' });
  expect(recover(server(4, 'theirs'), [copy({ unsaved: false })])).toEqual({ kind: 'server' });
});

test('text typed after a killed browser’s last save is restored', () => {
  const lost = copy({ base: 4 });
  expect(recover(server(4, 'older'), [lost])).toEqual({ kind: 'copy', copy: lost });
  expect(recover(null, [copy({ base: 0 })])).toMatchObject({ kind: 'copy' });
});

test('a save whose answer was lost does not count as another tab’s change', () => {
  const lost = copy({ base: 3, tab: 'a' });
  expect(recover(server(4, 'halfway', 'a'), [lost])).toEqual({ kind: 'copy', copy: lost });
  expect(recover(server(4, 'mine', 'a'), [lost])).toEqual({ kind: 'server' });
});

test('the learner must choose if both the copy and the server’s draft have changed', () => {
  const theirs = server(4, 'theirs', 'z');
  expect(recover(theirs, [copy({ base: 3 })])).toEqual({ kind: 'both', copy: copy({ base: 3 }), theirs });
});

test('a copy and a server draft with the same change do not conflict', () => {
  expect(recover(server(4, 'mine', 'z'), [copy({ base: 3 })])).toEqual({ kind: 'server' });
});

test('the browser’s copy survives a restore of the database to an earlier day', () => {
  expect(recover(server(2, 'older'), [copy({ base: 9 })])).toMatchObject({ kind: 'copy' });
});

test('the editor recovers the newest of several dead tabs', () => {
  const copies = [copy({ tab: 'b', base: 4, changedAt: 2_000, sources: { typescript: 'newer' } }), copy({ base: 4 })];
  expect(recover(server(4, 'theirs'), copies)).toMatchObject({ kind: 'copy', copy: { tab: 'b' } });
});

test('the editor also recovers text in another language', () => {
  const older = copy({ sources: { typescript: 'old', javascript: 'kept' } });
  expect(otherSources([copy({ sources: { typescript: 'new' } }), older])).toEqual({
    typescript: 'new',
    javascript: 'kept',
  });
});

test('two drafts with equal prose count as the same', () => {
  const content = (prose: Record<string, string> | null) => ({ language: 'typescript' as const, source: '', prose });
  expect(sameContent(content(null), content({ argument: '' }))).toBe(true);
  expect(sameContent(content({ a: '1', b: '2' }), content({ b: '2', a: '1' }))).toBe(true);
  expect(sameContent(content({ argument: 'x' }), content({ argument: 'y' }))).toBe(false);
});

test('a sweep deletes other attempts’ saved copies, but never unsaved ones', () => {
  const storage = new FakeStorage();
  keepCopy(storage, { account: 'ada', attempt: 'saved' }, copy({ unsaved: false }));
  keepCopy(storage, { account: 'ada', attempt: 'unsaved' }, copy({ changedAt: 0 }));
  keepCopy(storage, owner, copy({ unsaved: false }));
  storage.setItem('quorum-dojo/draft/ada/unsaved/of-a-later-version', '{"shape":2}');
  storage.setItem('quorum-dojo/theme', 'dark');
  sweepCopies(storage, owner);
  expect([...storage.entries.keys()]).toEqual([
    'quorum-dojo/draft/ada/unsaved/a',
    'quorum-dojo/draft/ada/one/a',
    'quorum-dojo/draft/ada/unsaved/of-a-later-version',
    'quorum-dojo/theme',
  ]);
});

test('a sweep of attempts’ copies leaves standalone drafts alone', () => {
  const storage = new FakeStorage();
  const sentence = { account: 'ada', standalone: { kind: 'explanation', kata: 'raft-election' } } as const;
  const again = { account: 'ada', standalone: { kind: 'again', writing: 'w1' } } as const;
  keepCopy(storage, sentence, copy());
  keepCopy(storage, again, copy({ tab: 'b', unsaved: false }));
  expect(readCopies(storage, sentence).map(({ tab }) => tab)).toEqual(['a']);
  expect(readCopies(storage, owner)).toEqual([]);
  sweepCopies(storage, owner);
  expect(readCopies(storage, again)).toHaveLength(1);
  sweepCopies(storage, sentence);
  expect(readCopies(storage, again)).toEqual([]);
  expect(readCopies(storage, sentence)).toHaveLength(1);
});

test('a storage event reports only another tab’s save of the same work', () => {
  const sentence = { account: 'ada', standalone: { kind: 'explanation', kata: 'raft-election' } } as const;
  const hear = (of: typeof owner | typeof sentence, changes: Partial<LocalCopy>) => {
    const storage = new FakeStorage();
    keepCopy(storage, of, copy(changes));
    return savedElsewhere(sentence, { key: storage.key(0), storageArea: storage as unknown as Storage });
  };
  expect(hear(sentence, { base: 4, unsaved: false })).toEqual({ revision: 4, tab: 'a' });
  expect(hear(sentence, { base: 4, unsaved: true })).toBeNull();
  expect(hear(owner, { base: 4, unsaved: false })).toBeNull();
  expect(savedElsewhere(sentence, { key: null, storageArea: null })).toBeNull();
});

test('an older copy without a list of other languages still opens', () => {
  const storage = new FakeStorage();
  const { beside: _none, ...old } = copy();
  storage.setItem('quorum-dojo/draft/ada/one/a', JSON.stringify(old));
  expect(readCopies(storage, owner)).toEqual([copy()]);
});

test.each<Partial<LocalCopy>>([
  { language: 'javascript', sources: { javascript: 'mine' } },
  { prose: { argument: 'why' } },
  { sources: { typescript: '' } },
  { beside: ['python'] },
])('the editor recovers a copy that differs from the server’s draft only in %j', (change) => {
  expect(recover(server(3, 'mine'), [copy(change)])).toEqual({ kind: 'copy', copy: copy(change) });
});
