/** The real judge chooses executions for openings. @slow */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playOpening } from '#content/folder-files/check/play-opening.ts';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { root } from '#ops/build/root.ts';
import { template } from './new-kata.ts';

const drafts = join(root, 'content/families/folder/testing/katas');
const counter = readFolder(template);

function played(files: FolderFiles, settings = '') {
  const kata = parseFolder(new Map(files).set('opening.md', `<!-- execution${settings} -->`));
  return playOpening(kata, kata.execution!, judge);
}

const edited = (file: string, part: string | RegExp, replacement: string): FolderFiles =>
  new Map(counter).set(file, counter.get(file)!.replace(part, replacement));

test.each(readdirSync(drafts))('the kit’s own choice for %s is short, and has each operation', async (slug) => {
  const files = readFolder(join(drafts, slug));
  const { trace, steps } = (await played(files)).example!;
  expect(trace.nodes).toBe(3);
  expect(trace.events.length).toBeGreaterThanOrEqual(8);
  expect(trace.events.length).toBeLessThanOrEqual(25);
  const told = steps.map(({ sentence }) => sentence).join(' ');
  for (const operation of Object.keys(parseFolder(files).description.operations))
    expect(told).toContain(`gets the request \`${operation}(`);
});

test('it waits for a value that spreads on a timer, and chooses the same again', async () => {
  const first = await played(counter);
  expect(first.example!.steps.at(-1)!.sentence).toMatch(/^Node 1 gets the request `read\(\)`. It answers with `[1-9]/);
  expect(await played(counter)).toEqual(first);
});

test('it adds a telling fault, unless the author’s stage has none', async () => {
  const broadcast = readFolder(join(root, 'content/katas/causal-broadcast'));
  const title = async (settings: string) => (await played(broadcast, settings)).example!.caption;
  expect(await title('')).toBe('3 nodes, 2 requests and a lost message');
  expect(await title('; stage: reordering')).toBe('3 nodes, 2 requests and a slow message');
  expect(await title('; stage: calm; nodes: 2; requests: broadcast')).toBe('2 nodes and 1 request');
});

test('a scene plays as written, up to the limit on events, and one with many nodes is refused', async () => {
  const { example } = await played(readFolder(join(drafts, 'kafka-log')), '; scene: many-logs');
  expect(example!.caption).toBe('Three nodes get ten appends to each of 24 logs.');
  expect(example!.trace.events).toHaveLength(40);
  expect(() => played(readFolder(join(drafts, 'efficient-broadcast')), '; scene: load')).toThrow('has 25 nodes');
});

test('it keeps nothing of the solution’s fields, disk, output or file', async () => {
  const source = `export class Node {
    constructor(environment) { this.secretEnvironment = environment; this.secretTotal = 0; }
    add(request, amount) {
      console.log('secret output');
      this.secretEnvironment.disk.save({ secretField: 'secret text' });
      for (const peer of this.secretEnvironment.peers) this.secretEnvironment.send(peer, { type: 'added', amount });
      this.secretTotal += amount;
      this.secretEnvironment.reply(request, null);
    }
    read(request) { this.secretEnvironment.reply(request, this.secretTotal); }
    receive(from, { amount }) { this.secretTotal += amount; }
  }`;
  const { example } = await played(new Map(counter).set('solutions/secret.js', source), '; solution: secret.js');
  expect(JSON.stringify(example)).toMatch(/saves to its disk, sends `added`/);
  expect(JSON.stringify(example)).not.toMatch(/secret|"lines"|"variables"/i);
});

test.each([
  ['solution throws', edited('solutions/gossip.ts', /read\(.*\{/, "$& throw new Error('Oh');"), /Oh/],
  ['suite throws', edited('suite.ts', '({ requests }) {', "$& throw new Error('Oh');"), /^suite.ts fails.*Oh/],
  ['solution breaks a rule', edited('suite.ts', '({ requests }) {', "$& return 'No.';"), /It breaks never-too-high/],
])('the check says so if the %s', async (_what, files, why) => {
  expect(await played(files)).toEqual({
    line: { mark: 'bad', text: 'The opening’s execution of gossip.ts fails.', details: [expect.stringMatching(why)] },
  });
});
