// @slow
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { OperatorError } from '#contract/command/failure.ts';
import { lockFolder } from './lock.ts';

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-lock-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const holder = `import { lockFolder } from ${JSON.stringify(join(import.meta.dirname, 'lock.ts'))};
lockFolder(process.argv[1]);
console.log('locked');
setInterval(() => {}, 1000);`;
const holdElsewhere = () =>
  spawn(process.execPath, ['--input-type=module', '-e', holder, folder], { stdio: ['ignore', 'pipe', 'ignore'] });

describe('the data directory’s lock', () => {
  it('the lock refuses a second start, in one line that names the first', () => {
    lockFolder(folder);
    expect(() => lockFolder(folder)).toThrow(OperatorError);
    expect(() => lockFolder(folder)).toThrow(`is in use by another Quorum Dojo (process ${process.pid})`);
  });

  it('a released lock leaves no file, and can be taken again', () => {
    const unlock = lockFolder(folder);
    unlock();
    lockFolder(folder)();
    expect(readdirSync(folder)).toEqual([]);
  });

  it('a lock holds while its process lives, and is void once that is killed', async () => {
    const other = holdElsewhere();
    await once(other.stdout, 'data');
    expect(() => lockFolder(folder)).toThrow(`(process ${other.pid})`);
    other.kill('SIGKILL');
    await once(other, 'exit');
    expect(existsSync(join(folder, 'lock'))).toBe(true);
    lockFolder(folder);
    expect(JSON.parse(readFileSync(join(folder, 'lock'), 'utf8'))).toMatchObject({ pid: process.pid });
  });

  it.each([...new Set([process.platform, 'darwin'])])(
    'a lock is void on %s if a younger process has its pid',
    (platform) => {
      writeFileSync(join(folder, 'lock'), JSON.stringify({ pid: process.pid, began: '1583401267' }));
      lockFolder(folder, platform);
      expect(() => lockFolder(folder, platform)).toThrow(`(process ${process.pid})`);
    },
  );

  it('an older version’s lock on macOS is void if another program has its pid', async () => {
    const other = spawn('/bin/sh', ['-c', 'echo; read line']);
    await once(other.stdout, 'data');
    writeFileSync(join(folder, 'lock'), JSON.stringify({ pid: other.pid, began: '' }));
    lockFolder(folder, 'darwin')();
    other.kill();
    expect(readdirSync(folder)).toEqual([]);
  });

  it('a lock is void in a copy of the folder, but holds through a link and after a move', () => {
    const [original, copy, link, moved] = ['original', 'copy', 'link', 'moved'].map((name) => join(folder, name));
    mkdirSync(original!);
    const unlock = lockFolder(original!);
    cpSync(original!, copy!, { recursive: true });
    lockFolder(copy!);
    symlinkSync(original!, link!);
    expect(() => lockFolder(link!)).toThrow('is in use');
    renameSync(original!, moved!);
    expect(() => lockFolder(moved!)).toThrow('is in use');
    renameSync(copy!, original!);
    unlock();
    expect(() => lockFolder(original!)).toThrow('is in use');
  });

  it('a half-written lock is void', () => {
    writeFileSync(join(folder, 'lock'), '{"pi');
    lockFolder(folder)();
  });

  it('exactly one of many simultaneous starts takes over a void lock', () => {
    writeFileSync(join(folder, 'lock'), JSON.stringify({ pid: 1 << 30, began: '' }));
    const race = Array.from({ length: 6 }, () => 'node "$@" & ').join('');
    // The winner holds the lock until all have tried. Otherwise the last contender would find a stale lock and rightly
    // take it.
    const contender = `import { readdirSync, writeFileSync } from 'node:fs';
import { lockFolder } from ${JSON.stringify(join(import.meta.dirname, 'lock.ts'))};
const folder = process.argv[1];
try {
  lockFolder(folder);
  console.log('locked');
} finally {
  writeFileSync(folder + '/tried.' + process.pid, '');
}
setInterval(() => readdirSync(folder).filter((name) => name.startsWith('tried.')).length === 6 && process.exit(), 10);`;
    const ran = spawnSync('/bin/sh', ['-c', `${race} wait`, 'sh', '--input-type=module', '-e', contender, folder], {
      env: { ...process.env, PATH: `${join(process.execPath, '..')}:${process.env.PATH}` },
      encoding: 'utf8',
    });
    expect(ran.stdout).toBe('locked\n');
  });
});
