/** What an installation keeps beside its database: its password, its secret, and where things were last time. */
import { randomBytes } from 'node:crypto';
import { accessSync, constants, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';

/**
 * Creates the data directory if it is missing, readable only by its owner. Throws an OperatorError if it is not
 * writable.
 */
export function openDataDirectory(path: string): void {
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 });
    accessSync(path, constants.R_OK | constants.W_OK | constants.X_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOSPC' || code === 'EDQUOT') throw error;
    throw new OperatorError(
      `user ${userInfo().username} cannot use the data directory ${path} (${code}); set DATA_DIR to a different directory.`,
    );
  }
}

/** Returns the secret of 64 hex digits in the named file. Creates it, with mode 0600, on first use. */
export function keepSecret(dataDir: string, name: string): string {
  const file = join(dataDir, name);
  try {
    writeFileSync(file, `${randomBytes(32).toString('hex')}\n`, { flag: 'wx', mode: 0o600, flush: true });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    // A full disk takes the file but not its content, and an empty secret would stop every later start.
    if (syscall !== 'open') rmSync(file, { force: true });
    if (code !== 'EEXIST') throw error;
  }
  const secret = readFileSync(file, 'utf8').trim();
  if (secret === '') throw new OperatorError(`${file} is empty; restore it from a backup.`);
  return secret;
}

/** Reads a note from the previous start, such as a port. Undefined if there is none. */
export function readNote(dataDir: string, name: string): string | undefined {
  try {
    return readFileSync(join(dataDir, name), 'utf8').trim();
  } catch {
    return undefined;
  }
}

export const writeNote = (dataDir: string, name: string, note: string): void =>
  writeFileSync(join(dataDir, name), `${note}\n`, { mode: 0o600 });
