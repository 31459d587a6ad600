import { expect, test } from 'vitest';
import { keepCopy, readCopies, type LocalCopy } from '#ui/draft/local-copy.ts';
import { openDraft } from '#ui/draft/open-draft.ts';
import { FakeStorage } from '#ui/draft/testing/fake-storage.ts';
import { dropLeft, handOver, listLeft } from './left-behind.ts';

const copy = (changes: Partial<LocalCopy> = {}): LocalCopy => ({
  tab: 'a',
  base: 3,
  unsaved: true,
  changedAt: 1_000,
  language: 'javascript',
  sources: { javascript: 'typed too late', typescript: 'older' },
  prose: null,
  beside: [],
  ...changes,
});
const nobody = new Set<string>();
const over = (...ids: string[]) => ids.map((id) => ({ id, takesWork: false }));

function shelfWith(copies: Record<string, LocalCopy[]>) {
  const storage = new FakeStorage();
  for (const [attempt, all] of Object.entries(copies))
    for (const one of all) keepCopy(storage, { account: 'ada', attempt }, one);
  return { storage, account: 'ada' };
}

test('unsaved copies are found, newest first, only for their own learner and kata', () => {
  const shelf = shelfWith({
    one: [copy(), copy({ tab: 'saved', unsaved: false })],
    two: [copy({ tab: 'b', changedAt: 2_000 })],
    'of-another-kata': [copy()],
  });
  expect(listLeft(shelf, over('one', 'two'), nobody).map(({ attempt, copy }) => [attempt, copy.tab])).toEqual([
    ['two', 'b'],
    ['one', 'a'],
  ]);
  expect(listLeft({ ...shelf, account: 'bob' }, over('one', 'two'), nobody)).toEqual([]);
});

test('a copy without text is ignored', () => {
  const shelf = shelfWith({
    one: [
      copy({ tab: 'blank', sources: { javascript: ' \n' } }),
      copy({ tab: 'unwritten', sources: {}, prose: { incident: 'github-2018', answers: ['', ''], quotation: '' } }),
      copy({ tab: 'prose', sources: {}, prose: { answers: ['', 'a partition'] } }),
    ],
  });
  expect(listLeft(shelf, over('one'), nobody).map(({ copy }) => copy.tab)).toEqual(['prose']);
});

test('an open editor’s copy is listed only once its attempt accepts no more saves', () => {
  const shelf = shelfWith({ one: [copy({ tab: 'alive' })] });
  const living = new Set(['alive']);
  expect(listLeft(shelf, [{ id: 'one', takesWork: true }], living)).toEqual([]);
  expect(listLeft(shelf, over('one'), living)).toHaveLength(1);
});

test('a copy is not deleted if it was rewritten after it was read', () => {
  const shelf = shelfWith({ one: [copy()] });
  const [left] = listLeft(shelf, over('one'), nobody);
  keepCopy(shelf.storage, { account: 'ada', attempt: 'one' }, copy({ sources: { javascript: 'typed since' } }));
  expect(dropLeft(shelf, left!)).toBe(false);
  expect(listLeft(shelf, over('one'), nobody)).toHaveLength(1);
  expect(dropLeft(shelf, listLeft(shelf, over('one'), nobody)[0]!)).toBe(true);
  expect(listLeft(shelf, over('one'), nobody)).toEqual([]);
});

test('a copy moved to a new attempt opens unsaved, beside the newest work in other languages', () => {
  const shelf = shelfWith({ one: [copy({ prose: { argument: 'why' } })] });
  const [left] = listLeft(shelf, over('one'), nobody);
  expect(handOver(shelf, left!, { attempt: 'next', tab: 'carrier', wallNow: 7_000 })).toBe(true);
  expect(listLeft(shelf, over('one'), nobody)).toEqual([]);
  const opened = openDraft({
    storage: shelf.storage,
    owner: { account: 'ada', attempt: 'next' },
    tab: 'editor',
    living: nobody,
    server: null,
    work: { language: 'typescript', sources: { typescript: 'newest', javascript: 'starter' }, prose: null },
    now: 0,
    wallNow: 8_000,
  });
  expect(opened).toMatchObject({
    language: 'javascript',
    sources: { javascript: 'typed too late', typescript: 'newest' },
    prose: { argument: 'why' },
    sync: { kind: 'dirty' },
    recovered: true,
  });
  expect(readCopies(shelf.storage, { account: 'ada', attempt: 'next' }).map(({ tab }) => tab)).toEqual(['editor']);
});

test('a copy stays with its old attempt if the browser refuses to move it', () => {
  const shelf = shelfWith({ one: [copy()] });
  const [left] = listLeft(shelf, over('one'), nobody);
  shelf.storage.setItem = () => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  expect(handOver(shelf, left!, { attempt: 'next', tab: 'carrier', wallNow: 7_000 })).toBe(false);
  expect(listLeft(shelf, over('one'), nobody)).toHaveLength(1);
});

test('unsaved text in a second language moves to the new attempt with the first', () => {
  const two = copy({ sources: { javascript: ' ', typescript: 'left for JavaScript' }, beside: ['typescript'] });
  const shelf = shelfWith({ one: [two] });
  const [left] = listLeft(shelf, over('one'), nobody);
  expect(handOver(shelf, left!, { attempt: 'two', tab: 'handed over', wallNow: 9_000 })).toBe(true);
  expect(readCopies(shelf.storage, { account: 'ada', attempt: 'two' })).toMatchObject([
    { unsaved: true, sources: two.sources, beside: ['typescript'] },
  ]);
});
