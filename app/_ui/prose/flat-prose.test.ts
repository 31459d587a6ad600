import { expect, test } from 'vitest';
import { proseText } from './flat-prose.ts';

test('flattened prose heads each field with its name, and numbers the answers', () => {
  expect(proseText({ incident: 'gitlab', answers: ['One.', 'Two.'], quotation: null })).toBe(
    'Incident\n\ngitlab\n\n\nAnswers\n\n1. One.\n\n2. Two.\n\n\nQuotation\n\n',
  );
});

test('a draft without prose gives an empty text', () => {
  expect(proseText(null)).toBe('');
});
