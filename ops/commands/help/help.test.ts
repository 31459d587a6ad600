// @slow
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { root } from '#ops/build/root.ts';

const require = createRequire(import.meta.url);
const { commands } = require('../npx/commands.cjs');
const { usages } = require('./usages.cjs');
const { scripts, bin } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** It has no lockfile, no libraries and none of the commands' modules, so a command that tries to work fails. */
let copy: string;
beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), 'quorum-dojo-help-'));
  for (const path of globSync(['package.json', 'ops/**/*.cjs'], { cwd: root }))
    cpSync(join(root, path), join(copy, path));
});
afterAll(() => rmSync(copy, { recursive: true }));

/** Runs a line as npm does, with an invalid setting. Throws unless it exits 0. */
function run(line: string): string {
  const env = { ...process.env, PATH: dirname(process.execPath), QUORUM_DOJO_HOME: join(copy, 'home'), PORT: 'none' };
  const printed = execFileSync('/bin/sh', ['-c', line], { cwd: copy, env, encoding: 'utf8' });
  expect(readdirSync(copy)).toEqual(['ops', 'package.json']);
  return printed;
}
const npx = (args: string): string => run(`node ${bin['quorum-dojo']} ${args}`);

it('every npm script has a usage, and every usage a script', () => {
  expect(Object.keys(usages).toSorted()).toEqual(Object.keys(scripts).toSorted());
});

it.each(Object.keys(scripts))('the npm script %s answers --help with its own usage', (name) => {
  expect(run(`${scripts[name]} --help`)).toMatch(new RegExp(`^Usage: npm (run )?${name}\\s`));
});

it.each(Object.keys(commands))('the package’s command %s answers --help with its own usage', (name) => {
  expect(npx(`${name} --help`)).toMatch(new RegExp(`^Usage: npx quorum-dojo ${name}\\s`));
});

it('only a developer’s command warns that its new options may change', () => {
  expect(run(`${scripts.bench} --help`)).toContain('This command is for developers.');
  expect(run(`${scripts.grade} --help`)).not.toContain('developers');
});

it('a command answers -h too, even among other arguments', () => {
  expect(run(`${scripts.restore} dojo.gz -h --wrong`)).toContain('--without-checksum');
  expect(npx('start web -h --port none')).toMatch(/--port N[^]+--data DIR/);
});

it('the package’s help lists all commands, unless it is asked about one', () => {
  expect(npx('--help')).toContain('Usage: npx quorum-dojo COMMAND');
  expect(npx('help grade')).toMatch(/^Usage: npx quorum-dojo grade KATA FILE/);
});
