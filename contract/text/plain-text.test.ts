import { expect, test } from 'vitest';
import { plainText, plainTextOrEmpty } from './plain-text.ts';

const comment = plainText('a comment', 20);
const refusalOf = (given: unknown) => comment.safeParse(given).error?.issues[0]?.message;

test('a text keeps its line breaks and indentation, and loses the space around it', () => {
  expect(comment.parse('\n if x:  \r\n\treturn\r\n\n\n\nWhy? ')).toBe('if x:\n\treturn\n\nWhy?');
});

test('a text loses the characters that PostgreSQL refuses', () => {
  expect(comment.parse('a\u0000b\u001b\ud800c')).toBe('ab\ufffdc');
});

test('a text of invisible characters counts as empty', () => {
  for (const given of ['', ' \n', '\u200b\u202e', '\u3164\u2800', '\u0000', undefined, 7])
    expect(refusalOf(given)).toBe('Write a comment first.');
  expect(plainTextOrEmpty('a notice', 20).parse(' \u200b')).toBe('');
});

test('the limit counts a form’s line break once', () => {
  expect(comment.parse(`${'a\r\n'.repeat(9)}ab`)).toHaveLength(20);
  for (const length of [21, 1_000_000])
    expect(refusalOf('a'.repeat(length))).toBe('Keep a comment to 20 characters or fewer.');
});
