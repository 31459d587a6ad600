import { expect, test } from 'vitest';
import { releasedHintMoves, releasedSteps } from './outline.ts';
import { readFolder } from './read-folder.ts';
import { hintMovesBetween, stepMoves, withWithdrawn } from './renumber.ts';

/** Each word is a passage: its title is the first character, and its text the second, or else the first again. */
const passages = (words: string) =>
  words.split(' ').map((word) => ({ title: word[0]!, text: word.at(-1)!, stage: 'calm' }));

test.each([
  ['inserted', 'a b', 'x a b', [2, 3], 1],
  ['reordered', 'a b c', 'c a b', [2, 3, 1], 0],
  ['given another text', 'a b', 'x a bx', [2, 3], 1],
  ['given another title', 'a b', 'a x yb', [1, 3], 1],
  ['removed from among its namesakes', 'a1 a2 a3', 'a1 a3', [1, 3, 2], 0],
  ['removed, and so goes beyond the last', 'a b c', 'b c', [3, 1, 2], 0],
  ['inserted, and the titles are renumbered', '1a 2b 3c', '1x 2a 3b 4c', [2, 3, 4], 1],
  ['removed, and the titles are renumbered', '1a 2b 3c', '1b 2c', [3, 1, 2], 0],
  ['rewritten in its place', 'a b c', 'x b c', [1, 2, 3], 0],
  ['rewritten behind an inserted one', 'a b c', 'x a y c', [2, 3, 4], 1],
  ['removed, and another is added elsewhere', 'a b', 'b x', [3, 1], 1],
])('hints keep their uses when one is %s', (_, earlier, next, numbers, shift) => {
  expect(hintMovesBetween(passages(earlier), passages(next))).toEqual({ numbers, shift });
});

test('a withdrawn hint gets its uses back when it returns, and a new hint in its place does not', () => {
  const earlier = withWithdrawn(passages('a b'), passages('a'));
  expect(hintMovesBetween(earlier, passages('b a')).numbers).toEqual([2, 1]);
  expect(hintMovesBetween(earlier, passages('a x')).numbers).toEqual([1, 3]);
});

test('steps without a text go by their titles', () => {
  const bare = (title: string) => ({ title, text: '', stage: 'calm' });
  expect(stepMoves([bare('a')], [bare('x'), ...passages('a')])?.held).toEqual({ calm: [1] });
});

test.each([
  ['stays at their step if one is inserted', 'a b c', 'x a y b c', [1, 3, 4]],
  ['stays at their step if the titles are renumbered', '1a 2b', '1x 2a 3b', [1, 2]],
  ['goes on to the next step if theirs is removed', 'a b c d', 'a d', [0, 1, 1, 1]],
  ['stays in the stage if its last step is removed', 'a b c', 'a b', [0, 1, 1]],
  ['stays at a step that is rewritten in its place', 'a b c', 'x a y c', [1, 2, 3]],
  ['keeps their number if every step is rewritten', 'a b', 'x y z', [0, 1]],
])('a learner %s', (_, earlier, next, calm) => {
  expect(stepMoves(passages(earlier), passages(next))?.held).toEqual({ calm });
});

test('nothing moves if steps are only reworded, or if either version has none', () => {
  expect(stepMoves(passages('a b c'), passages('ax y zc'))).toBeNull();
  expect(stepMoves(passages('a b'), [])).toBeNull();
  expect(stepMoves([], passages('a b'))).toBeNull();
});

const counter = readFolder(`${import.meta.dirname}/counter`);
const one = '## One\n\nFirst.\n\n';
const two = '## Two\n\nSecond.\n\n';

test.each([
  ['nothing odd', one + two, [1, 2]],
  ['a comment in its code', `${one}\`\`\`py\n## Merge\n\`\`\`\n\n${two}`, [1, 1, 2]],
  ['a hint that is commented out', `${one}<!--\n## Answer\n\nIt is 42.\n-->\n\n${two}`, [1, 3, 2]],
  ['such a hint with a marker', `${one}<!--\n## Answer\n<!-- rules: answered -->\n\n42.\n-->\n\n${two}`, [1, 3, 2]],
  ['such a hint first', `<!--\n## Answer\n-->\n\n${one}`, [2, 1]],
  ['a heading inside a spoiler', `${one}<details>\n\n## More\n\nText.\n\n</details>\n\n${two}`, [1, 1, 2]],
  ['a heading after a space', ` ${one}${two}`, [2]],
  ['a heading with a no-break space', `${one}##\u00a0Between\n\nText.\n\n${two}`, [1, 3]],
])('a released hints.md with %s is renumbered, also as Windows saves it', (_, markdown, numbers) => {
  for (const saved of [markdown, `\uFEFF${markdown.replaceAll('\n', '\r\n')}`])
    expect(releasedHintMoves(new Map(counter).set('hints.md', saved)).numbers).toEqual(numbers);
});

test('a released step has the stage that its comment names', () => {
  const markdown = '# Lost\n<!-- stage: calm -->\n\n## Count\n<!-- nodes: 1; stage : loss-->\nThe stage: last.\n';
  expect(releasedSteps(new Map([['steps.md', markdown]]))).toEqual([
    { title: 'Count', stage: 'loss', text: 'The stage: last.' },
  ]);
});
