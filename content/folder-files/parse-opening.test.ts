import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openingSections } from '../kata-text/prompt-outline.ts';
import { sectionSource } from '../kata-text/sections.ts';
import { proofread } from './check/proofread.ts';
import { parseFolder } from './parse-folder.ts';
import { readFolder } from './read-folder.ts';
import { withSlug } from './template.ts';

const counter = readFolder(join(import.meta.dirname, 'counter'));
const ending = (text: string) => new Map(counter).set('opening.md', `Likes spread.\n\n${text}\n`);

test('the pick, the title and the captions follow the comment, and none is part of the text', () => {
  const files = ending(`<!-- execution; solution: gossip.ts; nodes: 2; requests: add + add, read; stage: calm -->
## Two *likes*
- Event 2: Node 0 calls \`send\`.
- Event 5: Node 1
  counts it.`);
  const { execution, opening } = parseFolder(files);
  expect(execution).toEqual({
    solution: 'gossip.ts',
    pick: { stage: 'calm', nodes: 2, requests: 'add+add,read' },
    title: 'Two likes',
    steps: [
      { event: 1, sentence: 'Node 0 calls `send`.' },
      { event: 4, sentence: 'Node 1 counts it.' },
    ],
  });
  expect(openingSections(opening).map(sectionSource)).toEqual(['Likes spread.']);
  expect(proofread(files, {})).toEqual([]);
});

test('the bare comment leaves everything to the kit', () => {
  expect(parseFolder(ending('<!-- execution -->')).execution).toEqual({ pick: { stage: 'restarts' } });
});

test.each([
  '',
  '<!-- execution: draw one some day -->',
  '<!-- solution: use a majority -->',
  '```\n<!-- execution -->\n```',
  '## An execution\n\n- Event 1: It begins.',
])('an opening that ends in %j asks for no execution', (text) => {
  expect(parseFolder(ending(text)).execution).toBeUndefined();
});

test('a copy of one of our katas asks for none', () => {
  const register = readFolder(join(import.meta.dirname, '../katas/quorum-register'));
  expect(parseFolder(register).execution).toBeDefined();
  const copy = parseFolder(withSlug(register, 'our-register'));
  expect(copy.execution).toBeUndefined();
  expect(copy.opening.source).toContain('A **register** is');
});

const captions = (...numbers: number[]) =>
  `<!-- execution -->\n${numbers.map((one) => `- Event ${one}: On.`).join('\n')}`;

test.each([
  ['<!-- execution; seed: 3 -->', 'line 3: there is no setting “seed”. Use one of solution, nodes,'],
  ['<!-- execution; solution: a.ts -->', 'there is no solution “a.ts”. Use one of acknowledged.js, gossip.ts.'],
  ['<!-- execution; nodes: 9 -->', 'nodes must be a number from'],
  ['<!-- execution; requests: like -->', 'there is no operation "like". Use one of add, read.'],
  [`<!-- execution; requests: add${', add'.repeat(10)} -->`, 'Keep at most 10.'],
  ['<!-- execution; scene: constructor -->', 'there is no scene "constructor". kata.json has none.'],
  ['<!-- execution; stage: crashes -->', 'there is no stage "crashes".'],
  ['<!-- execution --> Look.', 'line 3: only a heading and a list of captions may follow'],
  ['<!-- execution -->\nMore text.', 'line 4: only a heading and a list of captions may follow'],
  [`<!-- execution -->\n## ${'a'.repeat(61)}`, 'title must have 1 to 60 characters.'],
  ['<!-- execution -->\n- It begins.', 'line 4: write a caption as one paragraph, such as “- Event 3:'],
  [`<!-- execution -->\n- Event 1: ${'a'.repeat(161)}`, 'keep a caption to 160 characters.'],
  [captions(2, 2), 'line 5: list the captions in the order of their events, from 1.'],
  [captions(0), 'from 1.'],
  [captions(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11), 'keep at most 10 captions.'],
])('%j is refused', (text, problem) => {
  expect(() => parseFolder(ending(text))).toThrow(problem);
});
