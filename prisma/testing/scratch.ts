/** Folders, empty databases and commands for one test. They are gone when it has finished. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inject, onTestFinished } from 'vitest';
import { dropDatabase } from './drop-database.ts';
import './global-setup.ts';
import { query } from './tables.ts';

export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-backup-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export async function scratchDatabase(state: 'empty' | 'migrated'): Promise<string> {
  const template = new URL(inject('templateDatabaseUrl'));
  const [name, maintenance] = [`test_${randomBytes(6).toString('hex')}`, new URL('/postgres', template).href];
  await query(
    maintenance,
    `create database ${name} template ${state === 'empty' ? 'template0' : template.pathname.slice(1)}`,
  );
  onTestFinished(() => dropDatabase(maintenance, name));
  return new URL(`/${name}`, template).href;
}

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
      [join(import.meta.dirname, '../..', module), ...args],
      options,
      (error, stdout, stderr) => resolve({ code: error ? Number(error.code ?? -1) : 0, stdout, stderr }),
    );
  });
