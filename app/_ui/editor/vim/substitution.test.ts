import { describe, expect, it } from 'vitest';
import { changesFor, type Earlier, readSubstitution } from './substitution.ts';

const nothingEarlier: Earlier = { pattern: null, replacement: null };

function substituted(text: string, written: string, { first = 0, last = Infinity, earlier = nothingEarlier } = {}) {
  return changesFor(text, first, last, readSubstitution(written, earlier)).reduceRight(
    (result, { from, to, text }) => result.slice(0, from) + text + result.slice(to),
    text,
  );
}

/** Each result is what Vim 9 gives for `:%s`. */
const asInVim = [
  ['/term/t/g', 'term currentTerm', 't currentTerm'],
  ['/term/t/gi', 'term currentTerm', 't currentt'],
  ['/\\cterm/t/g', 'term currentTerm', 't currentt'],
  ['/a/b/', 'aa\naa', 'ba\nba'],
  ['/a/b/g', 'aaa', 'bbb'],
  ['/f(a)/g', 'f(a) fa', 'g fa'],
  ['/a+b?|{/x/', 'aab a+b?|{', 'aab x'],
  ['/\\<id\\>/key/g', 'id grid ids id', 'key grid ids key'],
  ['/\\(\\w\\+\\), \\(\\w\\+\\)/\\2, \\1/', 'f(one, two)', 'f(two, one)'],
  ['/\\v<(a|b){2}>\\(/\\1/', 'ab( abb(', 'b abb('],
  ['/a\\{-1,}/x/', 'aaa', 'xaa'],
  ['/[]a-c]/x/g', 'a]d', 'xxd'],
  ['/[^a]/x/g', 'ab\nb', 'ax\nx'],
  ['/a\\[0]/x/', 'a[0]', 'x'],
  ['/\\s*$/;/g', 'a  \nb', 'a;\nb;'],
  ['/x*/-/g', 'axb', '-a-b'],
  ['/^/# /', 'a\n\nb', '# a\n# \n# b'],
  ['/a^$b/x/', 'a^$b', 'x'],
  ['/a/$1 $& \\&/', 'a', '$1 $a &'],
  ['/\\(a.\\)\\(c.\\)/\\u\\1\\U\\2\\Ee/', 'abcd', 'AbCDe'],
  ['/, /,\\r/g', 'a, b', 'a,\nb'],
  ['/,\\n/, /', 'a,\nb', 'a, b'],
  ['#//#\\##', '// a', '# a'],
  ['/\\//', 'a/b', 'ab'],
] as const;

describe('Vim’s substitute command', () => {
  it.each(asInVim)(':s%s changes %j as Vim does', (written, before, after) => {
    expect(substituted(before, written)).toBe(after);
  });

  it('a substitution stays inside its range', () => {
    expect(substituted('a\na\na', '/a/b/', { first: 1, last: 1 })).toBe('a\nb\na');
    expect(substituted('a\na\na', '/a/b/', { first: 0, last: 0 })).toBe('b\na\na');
  });

  it('a substitution can reuse the last search and replacement, and still matches case', () => {
    const earlier = { pattern: /\bnode\b/im, replacement: 'peer' };
    expect(substituted('Node node', '//~s/', { earlier })).toBe('Node peers');
    expect(substituted('Node node', '', { earlier })).toBe('Node peer');
  });

  it.each([
    ['/a\\zsb/c/', '\\z isn’t supported, so nothing changed'],
    ['/[[:alpha:]]/c/', '[[:alpha:]] isn’t supported, so nothing changed'],
    ['/a/b/gc', 'The flag c isn’t supported, so nothing changed'],
    ['/a/\\=1/', '\\= isn’t supported, so nothing changed'],
    ['/\\(a/b/', 'Invalid pattern: \\(a'],
    ['//b/', 'There is no earlier pattern to repeat'],
    [' a/b/', 'Write it as :s/old/new/'],
  ])('the editor refuses :s%s rather than guess', (written, message) => {
    expect(() => readSubstitution(written, nothingEarlier)).toThrow(message);
  });
});
