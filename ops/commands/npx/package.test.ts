import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { prismaClient, ruleWords, site, texts } from '#ops/build/products.ts';
import { root } from '#ops/build/root.ts';

const require = createRequire(import.meta.url);
const { commands, readCommand } = require('./commands.cjs');
const { removeOldCopies } = require('./copies.cjs');
const { sourcesOf } = require('./fill-copy.cjs');
const json = (file: string) => JSON.parse(readFileSync(join(root, file), 'utf8'));
const manifest = json('package.json');

const read = (line: string, env = {}) => readCommand(line.split(' '), { env, cwd: '/class', home: '/home/dojo' });

describe('the command', () => {
  it.each([
    ['start', {}, '/home/dojo/data'],
    ['start', { DATA_DIR: '' }, '/home/dojo/data'],
    ['start', { DATA_DIR: 'mine' }, '/class/mine'],
    ['start --data /given', { DATA_DIR: 'mine' }, '/given'],
    ['--data=given backup file', {}, '/class/given'],
  ])('the command "%s" with %o keeps its data in %s', (line, env, folder) => {
    expect(read(line, env).env.DATA_DIR).toBe(folder);
  });

  it('the command takes its own flags and passes the others on', () => {
    expect(read('start --port 4000 web')).toMatchObject({ args: ['ops/start.ts', 'web'], env: { PORT: '4000' } });
    expect(read('grade raft-election a.ts --seed 7')).toMatchObject({
      needs: 'judge',
      args: ['ops/commands/grade.ts', 'raft-election', 'a.ts', '--seed', '7'],
    });
  });

  it.each([
    ['strat', 'unknown command strat'],
    ['constructor', 'unknown command'],
    ['start --port', '--port needs a number'],
    ['start --port 70000', '--port needs a number'],
    ['start --data --port 1', '--data needs a folder'],
    ['start --prot 1', 'usage: npx quorum-dojo start'],
    ['start --data node_modules/quorum-dojo/.data', 'an upgrade would delete'],
    ['start --data /home/dojo/programs/data', 'an upgrade would delete'],
  ])('the command refuses "%s" before it installs anything', (line, words) => {
    expect(read(line)).toEqual({ kind: 'mistake', message: expect.stringContaining(words) });
  });

  it('the command does not guess which of two databases to restore into', () => {
    expect(read('restore file --data given', { DATABASE_URL: 'postgresql://own' }).kind).toBe('mistake');
  });

  it('each command runs the same module as the npm script with its name', () => {
    for (const name of Object.keys(commands))
      expect(manifest.scripts[name]).toBe(`exec node ops/bootstrap.cjs ${commands[name].runs.join(' ')}`);
  });
});

describe('the package', () => {
  it('npm installs no dependencies with the package, and runs none of its scripts', () => {
    const eager = ['preinstall', 'install', 'postinstall', 'prepack', 'prepare'];
    expect(eager.filter((name) => name in manifest.scripts)).toEqual([]);
    expect(manifest.dependencies).toBeUndefined();
  });

  it('the package holds all of the site’s sources', () => {
    const inputs = [prismaClient, ruleWords, texts, site()].flatMap((product) => product.inputs);
    // npm packs a lockfile only if a field such as `browser` names it.
    const packed = [...manifest.files, manifest.browser, 'package.json', 'node_modules'];
    expect(inputs.filter((input) => !packed.includes(input.split('/')[0]))).toEqual([]);
  });

  it('a working copy gets Python’s sources, but no memory image', () => {
    const files: string[] = sourcesOf(root);
    const kata = ['api.pyi', 'python/driver.py', 'words/python.json'].map(
      (file) => `content/katas/raft-election/${file}`,
    );
    expect(files).toEqual(expect.arrayContaining([...kata, 'grader/sandbox/python/image/boot.py']));
    expect(files.filter((file) => /\.(image|wasm)$/.test(file))).toEqual([]);
  });

  it('no command of the package installs the tests’ tools', () => {
    expect(new Set(Object.keys(commands).map((name) => read(name).needs))).toEqual(
      new Set(['site', 'judge', 'author', 'live']),
    );
  });
});

it('cleaning up spares the last two working copies, those in use and other people’s files', () => {
  const programs = mkdtempSync(join(tmpdir(), 'quorum-dojo-copies-'));
  onTestFinished(() => rmSync(programs, { recursive: true }));
  const gone = spawnSync('true').pid;
  const names = [1, 2, 3, 4].map((age) => `site-${String(age).repeat(12)}`);
  [gone, gone, gone, process.pid].forEach((user, index) => {
    const users = join(programs, names[index]!, '.users');
    mkdirSync(users, { recursive: true });
    writeFileSync(join(users, String(user)), '');
    utimesSync(users, 100 - index, 100 - index);
  });
  for (const name of [`growing-${gone}`, `growing-${process.ppid}`, 'site-notes']) mkdirSync(join(programs, name));
  removeOldCopies(programs, 'site');
  expect(readdirSync(programs)).toEqual([`growing-${process.ppid}`, names[0], names[1], names[3], 'site-notes']);
});
