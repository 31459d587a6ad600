// @slow
import { globSync, readdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import { expect, it } from 'vitest';
import { type Locked, ToyClone, toyNpm } from './testing/toy-clone.ts';

const version = '1.0.0';
const locked: Locked = {
  node: { version: process.versions.node },
  zod: { version },
  next: { version, dependencies: { zod: '2' } },
  'next/node_modules/zod': { version: '2.0.0' },
  vitest: { version, dependencies: { zod: '1' } },
};

const asked = (clone: ToyClone): string[] => clone.read('asked').trim().split('\n');

/** Changes if one of the site's files is removed, moved or written. */
const sitesFiles = (clone: ToyClone) =>
  globSync('node_modules/{node,zod,next}/**', { cwd: clone.root }).map((path) => {
    const { ino, ctimeMs } = statSync(clone.at(path));
    return { path, ino, ctimeMs };
  });

it('each command adds only the packages that it lacks, and changes no tracked file', async () => {
  const clone = new ToyClone(locked);
  const tracked = () => clone.read('package.json') + clone.read('package-lock.json');
  const before = tracked();
  for (const command of ['grade', 'start', 'test', 'grade'] as const) expect((await clone.run(command)).code).toBe(0);
  expect(asked(clone)).toEqual(['node zod', 'next next/zod', 'vitest']);
  expect(tracked()).toBe(before);
});

it('a failed or interrupted install spares the site’s files, and the next command mends it', async () => {
  const clone = new ToyClone(locked);
  await clone.run('start');
  const before = sitesFiles(clone);
  const endings = [
    { after: 'process.exit(1);', code: 1 },
    { after: `process.kill(process.ppid, 'SIGINT'); return setInterval(() => {}, 1000);`, code: 130 },
    { after: `return process.kill(process.ppid, 'SIGKILL');`, code: null },
  ];
  for (const { after, code } of endings) {
    clone.write('npm-cli.js', toyNpm({ after }));
    expect(await clone.run('test')).toMatchObject({ code, stdout: '' });
    expect(clone.read('node_modules/vitest/package.json')).toBe('');
  }
  clone.write('npm-cli.js', toyNpm());
  expect((await clone.run('test')).code).toBe(0);
  expect(readdirSync(clone.at('node_modules'))).toEqual(['.package-lock.json', 'next', 'node', 'vitest', 'zod']);
  expect(sitesFiles(clone)).toEqual(before);
});

it('a command replaces the packages that are outdated, deleted or half unpacked, and no others', async () => {
  const clone = new ToyClone(locked);
  await clone.run('start');
  clone.lock({ ...locked, 'next/node_modules/zod': { version: '2.1.0' } });
  rmSync(clone.at('node_modules/zod'), { recursive: true });
  clone.write('node_modules/vitest/package.json', { version });
  await clone.run('test');
  expect(asked(clone).at(-1)).toBe('next next/zod vitest zod');
  expect(clone.read('node_modules/next/node_modules/zod/package.json')).toContain('2.1.0');
});

it('an upgrade that is killed while it moves packages in leaves none under the wrong version', async () => {
  const clone = new ToyClone(locked);
  await clone.run('grade');
  clone.lock({ ...locked, zod: { version: '1.1.0' } });
  clone.write(
    'machine.cjs',
    `const { renameSync } = require('fs');
    require('fs').renameSync = (from, to) => {
      renameSync(from, to);
      if (to.endsWith('/zod')) process.kill(process.pid, 'SIGKILL');
    };`,
  );
  expect((await clone.run('grade')).code).toBeNull();
  clone.write('machine.cjs', '');
  clone.lock(locked);
  await clone.run('grade');
  expect(clone.read('node_modules/zod/package.json')).toContain(version);
});

it('three commands at once fetch each package once', async () => {
  const clone = new ToyClone(locked);
  const runs = await Promise.all([clone.run('test'), clone.run('start'), clone.run('grade')]);
  expect(runs.map(({ code }) => code)).toEqual([0, 0, 0]);
  expect(asked(clone).join(' ').split(' ').toSorted()).toEqual(['next', 'next/zod', 'node', 'vitest', 'zod']);
});

it('a command does not wait for an old install whose process id is in use again', async () => {
  const clone = new ToyClone(locked);
  const scratch = `node_modules/.install-${process.pid}-old`;
  clone.write(`${scratch}/held`, '');
  utimesSync(clone.at(scratch), 0, 0);
  expect((await clone.run('grade')).code).toBe(0);
});

it('a command that has lost its turn moves nothing in', async () => {
  const clone = new ToyClone(locked);
  clone.write('npm-cli.js', toyNpm({ after: `fs.rmSync(prefix + '/../held');` }));
  expect((await clone.run('grade')).stderr).toContain('another command took over');
  expect(readdirSync(clone.at('node_modules'))).toEqual([]);
});

it('a command keeps its compiled code, and runs as well if it cannot', async () => {
  const clone = new ToyClone(locked);
  await clone.run('grade');
  expect(globSync('*/*', { cwd: clone.at('.data-compiled') })).not.toEqual([]);
  rmSync(clone.at('.data-compiled'), { recursive: true });
  clone.write('.data-compiled', 'not a folder');
  expect(await clone.run('grade')).toMatchObject({ code: 0, stderr: '' });
});
