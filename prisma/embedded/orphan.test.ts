// @slow
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { identifyProcess, parseIdentity } from '../process-identity.ts';
import { stopOrphan } from './orphan.ts';

let folder: string;
let directory: string;
let child: ChildProcess | undefined;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-orphan-'));
  mkdirSync((directory = join(folder, 'my data')));
});
afterEach(() => {
  child?.kill('SIGKILL');
  rmSync(folder, { recursive: true });
});

/** Starts an idle program called `name` in `cwd`, and puts its number into the data directory's postmaster.pid. */
async function leaveBehind(name: string, cwd: string, { fileOlderBySeconds = 0 } = {}) {
  copyFileSync('/bin/sh', join(folder, name));
  const started = (child = spawn(join(folder, name), ['-c', 'echo; read line'], { cwd }));
  await once(started.stdout, 'data');
  const noted = identifyProcess(started.pid!)!.startedSeconds - fileOlderBySeconds;
  writeFileSync(join(directory, 'postmaster.pid'), `${started.pid}\n${cwd}\n${noted}\n5432\n`);
  const ended = once(started, 'exit');
  /** The signal that ends the program: our own SIGKILL if it was left alone. */
  return async () => {
    started.kill('SIGKILL');
    return (await ended)[1];
  };
}

const isFileThere = () => existsSync(join(directory, 'postmaster.pid'));

describe.each([...new Set([process.platform, 'darwin'])])('a start after a crash on %s', (platform) => {
  it('a start stops the server that still runs on its data', async () => {
    const ending = await leaveBehind('postgres', directory);
    await stopOrphan(directory, platform);
    expect(await ending()).toBe('SIGINT');
  });

  it('a start spares another program with the old server’s pid, and removes the stale file', async () => {
    const ending = await leaveBehind('editor', directory);
    await stopOrphan(directory, platform);
    expect([await ending(), isFileThere()]).toEqual(['SIGKILL', false]);
  });

  it('a start spares another PostgreSQL with the old server’s pid', async () => {
    const ending = await leaveBehind('postgres', folder, { fileOlderBySeconds: 3600 });
    await stopOrphan(directory, platform);
    expect([await ending(), isFileThere()]).toEqual(['SIGKILL', false]);
  });

  it('a start on copied data spares the original’s server', async () => {
    const ending = await leaveBehind('postgres', folder);
    await stopOrphan(directory, platform);
    expect([await ending(), isFileThere()]).toEqual(['SIGKILL', false]);
  });

  it('a start refuses a data folder that links to a running database, and spares its server', async () => {
    const ending = await leaveBehind('postgres', directory);
    symlinkSync(directory, join(folder, 'link'));
    await expect(stopOrphan(join(folder, 'link'), platform)).rejects.toThrow('is a link to a database that is running');
    expect([await ending(), isFileThere()]).toEqual(['SIGKILL', true]);
  });

  it.each(['', '\0\0\0\0', '0\n'])('a start leaves a torn pid file %j to PostgreSQL', async (content) => {
    writeFileSync(join(directory, 'postmaster.pid'), content);
    await stopOrphan(directory, platform);
    expect(isFileThere()).toBe(true);
  });
});

it('a process is identified by what ps prints on macOS', () => {
  expect(parseIdentity('Thu Mar  5 09:41:07 2020     /opt/My Programs/bin/postgres\n')).toEqual({
    name: 'postgres',
    startedSeconds: Date.UTC(2020, 2, 5, 9, 41, 7) / 1000,
  });
  expect(parseIdentity('')).toBeUndefined();
});
