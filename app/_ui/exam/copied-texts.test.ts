import { expect, test } from 'vitest';
import { FakeStorage } from '../draft/testing/fake-storage.ts';
import { copiedTexts } from './copied-texts.ts';

function afterCopying(...texts: string[]) {
  const storage = new FakeStorage();
  const open = (attempt = 'exam') => copiedTexts(attempt, () => storage);
  for (const text of texts) open().add(text);
  return { storage, open };
}

test('a copied text is known after a reload, but not in another attempt, and is not stored', () => {
  const { storage, open } = afterCopying('charge(card)');
  expect(open().has('charge(card)')).toBe(true);
  expect(open('resit').has('charge(card)')).toBe(false);
  expect([...storage.entries.values()].join()).not.toContain('charge');
});

test('a clipboard may change a text’s line ends and spaces, but nothing else', () => {
  const { has } = afterCopying('let\u00a0a;\nlet b;\n').open();
  expect(has('let a;\r\nlet b;\r\n')).toBe(true);
  expect(['let b;\nlet a;\n', 'let a;', 'let a;\nlet b;\nmore'].filter(has)).toEqual([]);
});

test('a copied blank line can be pasted, and a file cannot', () => {
  expect(['\r\n', ''].map(afterCopying('\n').open().has)).toEqual([true, false]);
});

test('the browser remembers the last hundred texts', () => {
  const { has } = afterCopying(...Array.from({ length: 101 }, (_, index) => `text ${index}`)).open();
  expect(['text 0', 'text 1', 'text 100'].map(has)).toEqual([false, true, true]);
});

test('a learner can cut and paste in a browser that refuses storage', () => {
  const copied = copiedTexts('exam', () => {
    throw new Error('No storage.');
  });
  copied.add('own');
  expect(['own', 'foreign'].map(copied.has)).toEqual([true, false]);
});
