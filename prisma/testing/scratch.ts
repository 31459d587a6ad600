/** Folders, empty databases and commands for one test. They are gone when it has finished. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { dropDatabase, newDatabase, urlOf } from './test-server.ts';

export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-backup-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Returns the URL of a copy of `template`. */
export async function scratchCopy(template?: string): Promise<string> {
  const name = await newDatabase(template);
  onTestFinished(() => dropDatabase(name));
  return urlOf(name);
}

export const scratchDatabase = (state: 'empty' | 'migrated'): Promise<string> =>
  state === 'empty' ? scratchCopy('template0') : scratchCopy();

export interface Ended {
  code: number;
  stdout: string;
  stderr: string;
}

/** Runs a module of ours with none of the caller's settings, except those that lead to PostgreSQL's programs. */
export const runModule = ([module, ...args]: [string, ...string[]], env: Record<string, string>): Promise<Ended> =>
  new Promise((resolve) => {
    const { PATH, HOME, QUORUM_DOJO_HOME, POSTGRES_BIN, NODE_COMPILE_CACHE } = process.env;
    const kept = { PATH, HOME, QUORUM_DOJO_HOME, POSTGRES_BIN, NODE_COMPILE_CACHE };
    const options = { env: { ...kept, ...env } as unknown as NodeJS.ProcessEnv };
    execFile(
      process.execPath,
      // Optimising Prisma's WebAssembly would take longer than the command.
      ['--liftoff-only', join(import.meta.dirname, '../..', module), ...args],
      options,
      (error, stdout, stderr) => resolve({ code: error ? Number(error.code ?? -1) : 0, stdout, stderr }),
    );
  });
