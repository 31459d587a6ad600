import { expect, test } from 'vitest';
import { printable, wellFormed, wellFormedJson } from './sanitise.ts';

test('text for the database has no U+0000 or half surrogate pair, even after a cut', () => {
  expect(wellFormed('a\u0000b\ud800c', 100)).toBe('a\ufffdb\ufffdc');
  expect(wellFormed('ab😀', 3)).toBe('ab\ufffd…');
});

test('text for people shows control characters and overrides of the writing direction', () => {
  expect(printable('\u001b[2J red\u202eder\n\ttab\u0007', 100)).toBe('␛[2J red\ufffdder\n\ttab␇');
});

test('sanitising replaces invalid characters throughout a JSON value, including keys and __proto__', () => {
  const value = JSON.parse('{"__proto__": {"a": "\\u0000"}, "k\\ud800": ["\\udc00", 1, null, true]}') as unknown;
  const mended = JSON.stringify(wellFormedJson(value));
  expect(mended).toBe('{"__proto__":{"a":"\ufffd"},"k\ufffd":["\ufffd",1,null,true]}');
});

test('sanitising cuts long strings', () => {
  expect(wellFormedJson({ a: 'x'.repeat(5_000) }).a).toHaveLength(4_001);
});

test('sanitising cuts a value that is nested too deeply for the stack', () => {
  const deep = JSON.parse(`${'['.repeat(50_000)}${']'.repeat(50_000)}`) as unknown;
  const text = JSON.stringify(wellFormedJson({ body: deep, next: { a: 1 } }));
  expect(text).toBe(`{"body":${'['.repeat(99)}"…"${']'.repeat(99)},"next":{"a":1}}`);
});

test('a key named __proto__ stays an ordinary key', () => {
  const safe = wellFormedJson(JSON.parse('{"__proto__":{"polluted":1}}'));
  expect(JSON.stringify(safe)).toBe('{"__proto__":{"polluted":1}}');
  expect(safe.polluted).toBeUndefined();
});
