import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { findKata } from '../../../../content/catalogue.ts';
import { RepetitionLine } from './repetition-line.tsx';

test.each([
  ['python', '?start=timed&amp;language=python"', '</a> in Python '],
  [null, '?start=from-memory"', '</a> from memory '],
] as const)('home offers a repeat whose missing language is %s', (language, query, words) => {
  const kata = findKata('raft-election')!;
  const html = renderToStaticMarkup(<RepetitionLine {...{ kata, language }} dueAt={0} now={new Date(0)} />);
  expect(html).toContain(`href="/katas/raft-election${query}`);
  expect(html).toContain(words);
});
