import { expect, test } from 'vitest';
import { afterSave, nextUnsaved, unsavedIn, writeIn, type EditorWork } from './unsaved-languages.ts';

const begun: EditorWork = {
  language: 'typescript',
  sources: { typescript: 'ts', javascript: 'js' },
  prose: null,
  beside: [],
};
const typed = (writing: EditorWork, language: 'typescript' | 'javascript', source: string, unsaved = true) =>
  writeIn(writing, { language, source }, unsaved);
const sources = (writing: EditorWork) => unsavedIn(writing).map(({ source }) => source);

test('unsaved text in one language survives writing in another', () => {
  const both = typed(typed(begun, 'typescript', 'ts 2', false), 'javascript', 'js 2');
  expect(sources(both)).toEqual(['ts 2', 'js 2']);
});

test('text that was saved before switching language is not saved again', () => {
  expect(sources(typed(begun, 'javascript', 'js 2', false))).toEqual(['js 2']);
});

test('a learner who switches back has both languages to save, the latest one last', () => {
  const back = typed(typed(typed(begun, 'typescript', 'ts 2', false), 'javascript', 'js 2'), 'typescript', 'ts 3');
  expect(sources(back)).toEqual(['js 2', 'ts 3']);
});

test('a save takes its language off the list, unless that text changed after it was sent', () => {
  const both = typed(typed(begun, 'typescript', 'ts 2', false), 'javascript', 'js 2');
  const [sent] = unsavedIn(both);
  expect(sources(afterSave(both, sent!))).toEqual(['js 2']);
  const meanwhile = typed(typed(both, 'typescript', 'ts 3'), 'javascript', 'js 3');
  expect(sources(afterSave(meanwhile, sent!))).toEqual(['ts 3', 'js 3']);
});

test('an oversized text in one language does not block saving another', () => {
  const large = typed(begun, 'typescript', 'x'.repeat(262_145), false);
  expect(nextUnsaved(large).language).toBe('typescript');
  const both = typed(large, 'javascript', 'js 2');
  expect(nextUnsaved(both).source).toBe('js 2');
  expect(afterSave(both, nextUnsaved(both)).beside).toEqual(['typescript']);
  const smaller = typed(typed(both, 'typescript', 'ts 3'), 'javascript', 'js 3');
  expect(nextUnsaved(smaller).source).toBe('ts 3');
});

test('a text that is too large to submit is still saved in its turn', () => {
  const large = typed(begun, 'typescript', 'x'.repeat(262_144), false);
  expect(nextUnsaved(typed(large, 'javascript', 'js 2')).language).toBe('typescript');
});
