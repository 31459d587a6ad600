import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderMaterial } from '../kata-files/material.ts';
import { FolderError } from './layout.ts';
import { parseFolder } from './parse-folder.ts';
import { readFolder } from './read-folder.ts';

const counter = readFolder(join(import.meta.dirname, 'counter'));
const step = (title: string, settings: string): string => `## ${title}\n\n<!-- ${settings} -->\n\nCall \`send\`.\n\n`;
const steps = [
  '# Steps\n\n',
  step('Count alone', 'stage: calm; nodes: 1; requests: add + add, read; rules: answered, all-counted'),
  step('Tell the others', 'stage: calm; hint: 1'),
  ...['reordering', 'duplicates', 'loss', 'restarts'].map((stage) => step(`Bear ${stage}`, `stage: ${stage}`)),
].join('');
const withSteps = (text: string) => parseFolder(new Map(counter).set('steps.md', text));

test('steps.md yields the lesson in each language’s words, and checks with their rules worst first', () => {
  const kata = withSteps(steps.replace('Tell the others', 'Tell with `send`'));
  expect(kata.checks).toEqual([
    { step: 1, stage: 'calm', nodes: 1, requests: 'add+add,read', rules: ['all-counted', 'answered'] },
  ]);
  const worded = folderMaterial(kata).textsIn('go').steps;
  expect(worded).toHaveLength(6);
  expect(worded[1]).toMatchObject({ title: 'Tell with `Send`', stage: 'calm', hint: 1 });
});

test('a stage’s last step may have a check too', () => {
  const { checks } = withSteps(steps.replace('stage: loss', 'stage: loss; nodes: 2'));
  expect(checks?.at(-1)).toMatchObject({ step: 5, stage: 'loss', nodes: 2, isLast: true });
});

test('a file from Windows reads the same, and a blank one gives no lesson', () => {
  const bare = steps.replace('# Steps\n\n', '');
  expect(withSteps(`\uFEFF${bare.replaceAll('\n', '\r\n')}`)).toEqual(withSteps(bare));
  expect(withSteps(' \n')).toEqual({ ...parseFolder(counter), steps: [], checks: undefined });
});

test('one step per stage is a lesson without checks', () => {
  expect(withSteps(steps.replace(/## Count alone[^#]*/, '')).checks).toEqual([]);
});

test.each([
  [
    'stage: calm; hint',
    'stage: quiet; hint',
    'step 2 ("Tell the others"): there is no stage "quiet". Use one of calm,',
  ],
  ['stage: loss', 'stage: crashes', 'step 5 ("Bear loss"): there is no stage "crashes".'],
  ['<!-- stage: loss -->', '', 'step 5 ("Bear loss"): it has no stage.'],
  ['calm; hint', 'calm, hint', 'step 2 ("Tell the others"): put a semicolon between its settings.'],
  ['nodes', '__proto__', 'step 1 ("Count alone"): there is no setting "__proto__". Use one of stage, hint,'],
  ['hint: 1', 'hint: 3', 'there is no hint "3". hints.md has 2 hints'],
  ['nodes: 1', 'nodes: 4', 'nodes must be a number from 1 to 3'],
  ['nodes: 1', 'nodes:', 'nodes must be a number from 1 to 3'],
  ['add + add', 'add + toString', 'there is no operation "toString". Use one of add, read.'],
  ['add + add', 'add +', 'there is no operation "".'],
  ['add + add', `${'add, '.repeat(9)}add`, 'it has 11 requests. Keep at most 10.'],
  ['all-counted', 'counted', 'there is no rule "counted". Use one of never-too-high,'],
  ['stage: duplicates', 'stage: calm', 'step 4 ("Bear duplicates"): its stage comes too late. The order is calm,'],
  [/## Bear loss[^#]*/, '', 'steps.md: the stage loss has no step.'],
  [/; nodes.*counted/, '', 'step 1 ("Count alone"): it needs a check'],
  ['stage: restarts', 'stage: restarts; nodes: 2', 'so it takes no check. Remove nodes.'],
  ['Count alone', 'x'.repeat(61), `("${'x'.repeat(40)}…"): its title must have 1 to 60 characters.`],
  ['Call `send`.', '', 'step 1 ("Count alone"): it has no text.'],
  ['Call `send`.', 'x'.repeat(1_001), 'its text has 1,001 characters.'],
  ['# Steps\n', '## More\n'.repeat(15), 'steps.md has 21 steps. Keep at most 20.'],
  [/## /g, '### ', 'steps.md has no step.'],
])('in steps.md, a mistake about %s is explained (%#)', (part, replacement, sentence) => {
  const parsing = () => withSteps(steps.replace(part, replacement));
  expect(parsing).toThrow(FolderError);
  expect(parsing).toThrow(sentence);
});
