/** Writes a backup so that a file with its name is always whole. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { link, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { OperatorError } from '#contract/command/failure.ts';
import { withConnection } from '../connect.ts';
import { sealOf } from './format.ts';
import { partialName, removeAbandoned } from './partial-files.ts';
import { type BackupSummary, verifyBackup } from './read.ts';
import { reasonOf } from './reason.ts';
import { requireRoom } from './room.ts';
import { snapshotText } from './snapshot.ts';
import { syncFolder } from './sync-folder.ts';

export interface BackupOptions {
  databaseUrl: string;
  /** Absolute, in a folder that exists. */
  file: string;
  authSecret: string | null;
  now: Date;
  /** Whether the caller holds the migration lock. */
  locked?: boolean;
  /** The operator chose the place, which may be a small stick, so the backup may take its last space. */
  byHand?: boolean;
  signal?: AbortSignal | undefined;
}

/**
 * Never replaces a file, and fills no disk unless it is made by hand. Unless it was aborted, it fails with an
 * OperatorError; either way it leaves nothing behind.
 */
export async function writeBackup(options: BackupOptions): Promise<BackupSummary> {
  const { databaseUrl, file, authSecret, now, locked = false, byHand = false, signal } = options;
  requireFreeName(file);
  await removeAbandoned(file, now);
  const partial = partialName(file);
  const askRoom = byHand ? undefined : (bytes: number) => requireRoom(dirname(file), bytes);
  try {
    await askRoom?.(0);
    await withConnection(
      databaseUrl,
      (client) => writeSealed(partial, snapshotText(client, { authSecret, now, locked }), signal, askRoom),
      signal,
    );
    // Verify it first, because older backups are deleted once this one exists.
    const summary = await verifyBackup(partial, signal);
    await giveName(partial, file);
    await syncFolder(dirname(file));
    return summary;
  } catch (error) {
    signal?.throwIfAborted();
    throw error instanceof OperatorError ? error : new OperatorError(`cannot write ${file}: ${reasonOf(error)}.`);
  } finally {
    await rm(partial, { force: true }).catch(() => {});
  }
}

export function requireFreeName(file: string): void {
  if (existsSync(file)) throw new OperatorError(`${file} already exists; choose another name, or remove it first.`);
}

/**
 * Compresses `text` into a new file that only its owner can read, seals it and flushes it to disk. `askRoom` is called
 * before each piece, and throws to stop.
 */
export async function writeSealed(
  file: string,
  text: AsyncIterable<Buffer>,
  signal?: AbortSignal,
  askRoom?: (bytes: number) => Promise<void>,
): Promise<void> {
  await using handle = await open(file, 'wx', 0o600);
  const hash = createHash('sha256');
  const keep = async (compressed: AsyncIterable<Buffer>): Promise<void> => {
    for await (const chunk of compressed) {
      await askRoom?.(chunk.length);
      hash.update(chunk);
      await handle.appendFile(chunk);
    }
  };
  await pipeline(text, createGzip({ chunkSize: 256 * 1024 }), keep, { signal });
  await handle.appendFile(sealOf(hash.digest('hex')));
  await handle.sync();
}

/**
 * A link fails if the name was taken meanwhile, where a rename would replace the file. Some shares and sticks have no
 * links, though.
 */
async function giveName(partial: string, file: string): Promise<void> {
  try {
    await link(partial, file);
  } catch {
    requireFreeName(file);
    await rename(partial, file);
  }
}
