import { expect, test } from 'vitest';
import { shownFolder } from './testing/shown-folder.tsx';

const hinted = (written: string) => shownFolder({ 'hints.md': written });
const titlesIn = (hints: readonly string[]) => hints.map((hint) => /^<h3>(.*?)</.exec(hint)?.[1]);

test.each<[what: string, written: string, titles: string[]]>([
  ['a comment', '## One\n\nThink.\n\n<!--\n## Secret\nRepeat.\n-->\n\n## Two\n\nMore.', ['One', 'Two']],
  [
    'a comment around a marker',
    '## One\n\n<!--\n## Two\n<!-- rules: answered -->\n\nSecret\n-->\n## Three',
    ['One', 'Three'],
  ],
  ['words after a nested comment', '## One\n\n<!--\n## Two\n<!-- rules: answered -->\nSecret\n--> See.', ['One']],
  ['a comment that begins in a paragraph', '## One\n\nThink. <!--\n\n## Secret\n\n-->\n\n## Two', ['One', 'Two']],
  [
    'a comment that quotes a marker',
    '## One\n<!-- TODO: add <!-- rules: x -->\n\n## Two\n\nA --> B\n\n<!--\n## Old\n<!-- rules: answered -->\nSecret\n-->',
    ['One', 'Two'],
  ],
  ['HTML directly above a heading', '## 1\n\n<details><summary>More</summary>\nSums.\n</details>\n## 2', ['1', '2']],
  ['a comment that ends in code', '## One\n\n<!--\n## Old\n<!-- given -->\n\n    Secret -->\n\n## Two', ['One', 'Two']],
  ['a mark of direction', '## One\n\u200f## Two', ['One', 'Two']],
  ['a comment around them all', '<!--\n## Secret\n-->', []],
  ['a comment in code', '## One\n\n```py\n## count\n```\n\n## Two', ['One', 'Two']],
  ['a title', '# Hints\n\n## One', ['One']],
  ['one # before a marker', '# One\n<!-- rules: answered -->\n\nThink.\n\n## Two', ['One', 'Two']],
  ['one # throughout', '# One\n\nThink.\n\n# Two', ['One', 'Two']],
  ['odd spaces', ' ## One\n\n##\u00a0Two', ['One', 'Two']],
  ['a rule below a paragraph', '## One\n\nThink.\n---\n\nMore.', ['One']],
  ['markers in other spellings', '## One\n<!-- rules: answered, all-counted -->\n<!-- rule: answered -->', ['One']],
])('hints.md with %s gives the hints that its author meant', (_what, written, titles) => {
  const { hints, notes } = hinted(written);
  expect(titlesIn(hints)).toEqual(titles);
  expect(hints.join('')).not.toContain('Secret');
  expect(notes).toEqual([]);
});

test('each hint has its footnotes and addresses, from anywhere in the file', () => {
  const { hints } = hinted(
    '## One\n\n[a][1][^n]\n\n[1]: https://one.test\n\n## Two\n\n[b][1][^n]\n\n[1]: https://two.test\n[^n]: Noted.',
  );
  expect(hints).toEqual([expect.stringMatching(/one\.test.*Noted/s), expect.stringMatching(/two\.test.*Noted/s)]);
});

test('a paragraph that is too costly to format neither reveals a comment nor joins two hints', () => {
  const { hints } = hinted(`## One\n${'[ *a\n'.repeat(2_000)}<!--\n## Secret\n-->\n## Two\n\n_More._`);
  expect(titlesIn(hints)).toEqual(['One', 'Two']);
  expect(hints.join('')).not.toContain('Secret');
  expect(hints[1]).toContain('<em>More.</em>');
});

test('a hint in a hidden element is not served', () => {
  const { hints } = hinted('## One\n\n<div hidden>\n\n## Two\n\nSecret\n\n</div>\n\n## Three');
  expect(titlesIn(hints)).toEqual(['One', 'Three']);
  expect(hints.join('')).not.toContain('Secret');
});

test('each hint keeps a footnote that it defines above its use', () => {
  const { hints } = hinted('## One\n\n[^1]: Mine.\n\nSo.[^1]\n\n## Two\n\n[^1]: Secret.\n\nSo.[^1]');
  expect(hints).toEqual([expect.stringContaining('Mine.'), expect.stringContaining('Secret.')]);
});

test('the check names text before the first hint', () => {
  expect(hinted('# One\n\nThink.\n\n## Two').notes).toEqual([expect.stringMatching(/^Line 3: “Think.” is not shown/)]);
});

test('a folder stays fit if an eighth hint is newly found', () => {
  const { hints, notes } = hinted(`${'## One\n\n'.repeat(7)} ## Eighth`);
  expect([hints.length, notes]).toEqual([7, [expect.stringContaining('hints.md has 8 hints.')]]);
});

const step = (heading: string, settings: string): string => `${heading}\n<!-- ${settings} -->\n\nWrite it.\n\n`;
const later = ['reordering', 'duplicates', 'loss', 'restarts'].map((id) => step(`## ${id}`, `stage: ${id}`)).join('');
const add = step('## Add', 'stage: calm; nodes: 1');
const share = step('## Share', 'stage: calm');
const withdrawn = (text: string): string => `<!--\n${text}-->\n\n`;

test.each<[what: string, first: string, titles: string[], note?: string]>([
  ['one #', add.slice(1) + share, ['Add', 'Share']],
  ['indented settings', add.replace('<!--', '    <!--') + share, ['Add', 'Share']],
  ['a word processor’s line ends', add.replaceAll('\n', '\u2028') + share, ['Add', 'Share']],
  ['a withdrawn step', withdrawn(add) + share, ['Share']],
  ['a withdrawn last step', add + withdrawn(share), ['Add']],
  ['a newly found step with a mistake', step('# Add', 'stage: clam') + share, ['Share'], 'there is no stage "clam"'],
  ['HTML directly above a heading', `${add}</div>\n${share}`, ['Add', 'Share']],
])('steps.md with %s stays fit', (_what, first, titles, note) => {
  const { steps, notes } = shownFolder({ 'steps.md': first + later });
  expect(steps.map(({ title }) => title).slice(0, -4)).toEqual(titles);
  expect(steps.map(({ body }) => body)).toEqual(steps.map(() => '<p>Write it.</p>'));
  expect(notes.slice(-1)).toEqual(note ? [expect.stringContaining(note)] : []);
});

test('a step loses only its hint if that was withdrawn', () => {
  const { steps, notes } = shownFolder({
    'steps.md': step('## Share', 'stage: calm; hint: 2') + later,
    'hints.md': `## One\n\n${withdrawn('## Two\n')}`,
  });
  expect(steps[0]).toMatchObject({ title: 'Share', hint: null });
  expect(notes).toEqual([expect.stringContaining('there is no hint "2"')]);
});

test('a stage whose only step was withdrawn gets one of ours, and the others stay', () => {
  const { steps, notes } = shownFolder({ 'steps.md': withdrawn(share) + later });
  expect(steps.map(({ body }) => body).slice(0, 2)).toEqual(['<p>Make this stage hold too.</p>', '<p>Write it.</p>']);
  expect(notes).toEqual([expect.stringContaining('the stage calm has no step')]);
});

test('a step whose title is only a picture stays fit', () => {
  const { notes } = shownFolder({ 'steps.md': step('## ![](one.png)', 'stage: calm') + later });
  expect(notes).toEqual([expect.stringContaining('Line 1: this title can hold only words and code.')]);
});

test('the check asks about a hint’s number if a withdrawn hint comes before it', () => {
  const hints = `## One\n\n${withdrawn('## Old\n')}## Three\n\n## Four`;
  const { notes } = shownFolder({ 'steps.md': step('## Share', 'stage: calm; hint: 3') + later, 'hints.md': hints });
  expect(notes).toEqual([expect.stringContaining('step 1: its hint 3 is “Four”.')]);
});

test('a step’s sentence on what to look at stands apart, in the reader’s language', () => {
  const written = '## Share\n<!-- stage: calm -->\n\nWatch `setTimer`. <!-- look -->\n\nWrite it.\n\n';
  const { steps, notes } = shownFolder({ 'steps.md': written + later });
  expect(steps[0]).toMatchObject({ look: expect.stringMatching(/^<p>Watch .*set_timer/), body: '<p>Write it.</p>' });
  expect(notes).toEqual([]);
});

test('the check says where that sentence belongs', () => {
  const written = '## Share\n<!-- stage: calm -->\n\nWrite it.\n\nWatch. <!-- look -->\n\n';
  const { notes } = shownFolder({ 'steps.md': written + later });
  expect(notes).toEqual([expect.stringContaining('Line 6: <!-- look --> counts only at the end of a step’s first')]);
});
