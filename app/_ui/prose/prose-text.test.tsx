import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { argumentLimit } from '#content/prose/argument.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { randomOf, type Random } from '#grader/sim/random.ts';
import { ProseText } from './prose-text.tsx';

const shown = (text: string): string => renderToStaticMarkup(<ProseText text={text} />);
const isAsTyped = (html: string): boolean => html.includes('class="as-typed"');

const paddedTable = (size: number, start = '', end = '\n'): string =>
  ['a|'.repeat(size), '-|'.repeat(size), ...Array<string>(size).fill('x')].map((row) => start + row + end).join('');

const section = `## Why a retry is safe

The handler **claims** the key with \`insert_claim(key)\` *before* it charges, as [[idempotency]] asks[^1]. It waits
for [0, 1) seconds, so a < b. See [the paper][paper], <https://example.org/a_b> and https://example.org/x?y=1.

> A timeout says ~~something~~ nothing.
> - It may have happened.

1. Claim the key.
   - If it is taken, wait.
     - Then read \`rows[0]\`.

| Fault | Answer |
|---|---|
| a lost reply | **the same** |

\`\`\`ts
const rows: Array<Row> = await query('select * from claims', [key]);
\`\`\`

[paper]: https://example.org/paper.pdf
[^1]: Within a day.

`;

test.each([
  ['a long text with every kind of markup', section.repeat(30), '<table>'],
  ['a table of 100 rows', `|a|b|c|d|\n|-|-|-|-|\n${'| `node` | **lost** | 20 ms | a retry |\n'.repeat(100)}`, '<td>'],
  ['a list of 150 items', '- **Claim:** the `key` is kept, as [[idempotency]] asks.\n'.repeat(150), '<li>'],
  ['one long paragraph', 'A retry *never* charges twice, since the [key](#key) is claimed first. '.repeat(250), '<em>'],
  ['150 lines of code', `~~~\n${'  const row_id = rows[index].id; // the claim\n'.repeat(150)}~~~`, '<pre'],
])('a reader sees %s as Markdown', (_, text, element) => {
  expect(shown(text)).toContain(element);
});

test.each([
  ['a padded table', paddedTable(80)],
  ['a padded table in a quotation', paddedTable(80, '> ')],
  ['a padded table in a list', `- a\n\n${paddedTable(80, '  ')}`],
  ['a padded table with carriage returns', paddedTable(80, '', '\r')],
  ['a padded table whose rows only look blank', paddedTable(80).replaceAll('x', '\u00a0')],
  ['a padded table between terminal colours', paddedTable(80, '\u001b[0m')],
  ['many small padded tables', `${paddedTable(20)}\n`.repeat(20)],
  ['nested quotations', '>'.repeat(3000)],
  ['nested lists', `${'- 1. '.repeat(50)}a`],
  ['lists nested by indentation', Array.from({ length: 50 }, (_, depth) => `${'  '.repeat(depth)}- a`).join('\n')],
  ['nested footnotes', `${'[^a]: '.repeat(50)}a`],
  ['nested emphasis', `${'*'.repeat(300)}a${'*'.repeat(300)}`],
  ['nested images', `${'!['.repeat(200)}a${'](b)'.repeat(200)}`],
  ['emphasis that never opens', 'a_ '.repeat(500)],
  ['brackets that never open', ']'.repeat(500)],
  ['brackets that open inside addresses', 'www.a.b/[ a] '.repeat(300)],
  ['many words after an open bracket', `[${'a '.repeat(2000)}`],
  ['HTML that never closes', 'a<?'.repeat(500)],
  ['a quotation that runs on without its marker', `> a\n${'b\n'.repeat(900)}`],
  ['an address full of stops', `www.a${'.'.repeat(2000)}b`],
  ['many references to a long address', `[a]: ${'b'.repeat(1000)}\n\n${'[a] '.repeat(200)}`],
  ['many references to an address with spaces', `[a]:\n<${'b '.repeat(500)}>\n\n${'[a] '.repeat(200)}`],
  ['ever longer runs of backticks', Array.from({ length: 150 }, (_, length) => '`'.repeat(length)).join('a')],
])('a reader sees %s as typed', (_, text) => {
  expect(isAsTyped(shown(text))).toBe(true);
});

test('a text that appears as typed is whole, and its HTML and hidden characters have no effect', () => {
  const table = paddedTable(80);
  expect(shown(`<b>\u202e\n\n${table}`)).toContain(`>&lt;b&gt;⟨U+202E⟩\n\n${table}</p>`);
});

const containers = ['', '> ', '>', '- ', '1. ', '  ', '\t', '[^a]: '];
const marks = ['*', '**', '_', '~~', '`', '[', ']', '![', '](b)', '<', '|', '\\', '# ', '[[quorums]]', 'a@b.c '];
const units = [...containers, ...marks, '[a]', '[^a]', 'a', ' ', '\n', '\n\n', '\r'];

function someMarkup(random: Random): string {
  const oneOf = (list: readonly string[]): string => list[random.below(list.length)]!;
  const times = 2 ** random.below(10);
  const run = (): string => (oneOf(units) + oneOf(units)).repeat(times);
  return oneOf([
    `${run()}a${run()}`,
    `${oneOf(containers).repeat(times)}a\n\n`.repeat(1 + random.below(20)),
    paddedTable(times, oneOf(containers), oneOf(['\n', '\r', '\r\n'])),
    `[a]: ${'b'.repeat(times)}\n[^a]: b\n\n${oneOf(['[a] ', '[^a] ']).repeat(times)}`,
  ]);
}

test('the HTML of nested and repeated markup grows no faster than its text', () => {
  const fallbacks = new Set<boolean>();
  for (let seed = 1; seed <= byDepth(100, 1000); seed += 1) {
    const random = randomOf(seed);
    const parts = Array.from({ length: 1 + random.below(3) }, () => someMarkup(random));
    const text = parts.join('\n\n').slice(0, argumentLimit);
    const html = shown(text);
    expect(html.length, `Seed ${seed}`).toBeLessThan(50_000 + 15 * text.length);
    fallbacks.add(isAsTyped(html));
  }
  expect(fallbacks).toEqual(new Set([true, false]));
}, 120_000);
