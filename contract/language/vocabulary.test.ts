import { expect, test } from 'vitest';
import { spellCodeSpans } from './vocabulary.ts';

test('a language respells an author’s code spans, and neither prose nor paths', () => {
  const vocabulary = { null: 'None', '`read`': '`Read`' };
  expect(spellCodeSpans('Bei null gibt `read` nur `[null]`, nie `/dev/null`.', vocabulary)).toBe(
    'Bei null gibt `Read` nur `[None]`, nie `/dev/null`.',
  );
});
