/** A whole installation with data of its own, started by `npm start` as an operator would. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { minuteMs } from '#contract/time-units.ts';
import { choosePort } from '#prisma/free-port.ts';
import { type NpmCommand, runNpm } from './npm-command.ts';

export const started = 'Ctrl-C stops everything.';

export interface NpmStart {
  command: NpmCommand;
  url: string;
  dataDir: string;
  /** Signals npm alone, and expects every process to end and the database to shut down cleanly. */
  expectCleanEnd(signal: NodeJS.Signals): Promise<void>;
  /** Runs `npm start` again, on the same data and port. */
  startAgain(): NpmCommand;
  /** Kills what is left, and removes the data. */
  clear(): void;
}

/** This asserts no speed: a stopping site waits for open requests, and a worker for its current jobs. */
export const expectNothingLeft = (command: NpmCommand): Promise<void> =>
  expect.poll(() => command.processes(), { timeout: minuteMs }).toEqual([]);

/** Reads the `state` field of PostgreSQL's control file. 1 means "shut down", after a final checkpoint. */
const endOfPostgres = (dataDir: string): number =>
  readFileSync(join(dataDir, 'postgres/global/pg_control')).readUInt32LE(16);

/** The caller's settings must not leak into this installation. */
const unset = { DATABASE_URL: '', BACKUP_DIR: '', AUTH_SECRET: '', SIGN_UP: '', TRUST_PROXY: '', HOST: '' };

/** Resolves at once. Wait until the command has printed `started`. */
export async function npmStart(): Promise<NpmStart> {
  const dataDir = mkdtempSync(join(tmpdir(), 'quorum-dojo-start-'));
  const port = await choosePort();
  const url = `http://127.0.0.1:${port}`;
  const settings = { PORT: String(port), PUBLIC_URL: url, DATA_DIR: dataDir, JUDGE_CHILDREN: '1' };
  const commands: NpmCommand[] = [];
  const start = (): NpmCommand => {
    commands.push(runNpm('start', { ...unset, ...settings }));
    return commands.at(-1)!;
  };
  const command = start();
  return {
    startAgain: start,
    command,
    url,
    dataDir,
    async expectCleanEnd(signal) {
      const sandboxed = expect.arrayContaining([expect.stringContaining('grader/sandbox/child/child.ts')]);
      await expect.poll(() => command.processes(), { timeout: minuteMs }).toEqual(sandboxed);
      command.signal(signal);
      await expectNothingLeft(command);
      expect(endOfPostgres(dataDir)).toBe(1);
    },
    clear() {
      for (const each of commands) each.clear();
      rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
