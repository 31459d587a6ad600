/** Reads a backup file, and tells a damaged one from one that never was a backup. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { constants, createGunzip, gunzipSync } from 'node:zlib';
import { OperatorError } from '../../contract/command/failure.ts';
import { format, formatPrefix, type Manifest, manifestSchema, sealBytes, sealOf } from './format.ts';
import { LineReader } from './line-reader.ts';
import { reasonOf } from './reason.ts';

export interface BackupSummary {
  manifest: Manifest;
  /** In all tables together. */
  rows: number;
  accounts: number;
  submissions: number;
  bytes: number;
}

/**
 * Checks every byte against the seal, then reads every row. Needs no database. Throws an OperatorError that says what
 * is wrong.
 */
export async function verifyBackup(file: string, signal?: AbortSignal): Promise<BackupSummary> {
  try {
    const bytes = await requireSealed(file, signal);
    using backup = await openBackup(file, signal);
    const counts = new Map<string, number>();
    for (const table of backup.manifest.tables) {
      const before = backup.reader.rows;
      for await (const batch of backup.reader.tableRows()) void batch;
      counts.set(table.name, backup.reader.rows - before);
    }
    await backup.reader.requireEnd();
    const [accounts = 0, submissions = 0] = [counts.get('Account'), counts.get('Submission')];
    return { manifest: backup.manifest, rows: backup.reader.rows, accounts, submissions, bytes };
  } catch (error) {
    signal?.throwIfAborted();
    throw error instanceof OperatorError ? error : new OperatorError(`cannot read ${file}: ${reasonOf(error)}.`);
  }
}

/** Returns the manifest, and a reader positioned at the first table's rows. It does not check the seal. */
export async function openBackup(
  file: string,
  signal?: AbortSignal,
): Promise<Disposable & { manifest: Manifest; reader: LineReader }> {
  // An error in either stream reaches the text's reader.
  const text = pipeline(createReadStream(file, { signal }), createGunzip({ chunkSize: 256 * 1024 }), () => {});
  try {
    const reader = new LineReader(text);
    await reader.line();
    const parsed = manifestSchema.safeParse(JSON.parse(await reader.line()));
    if (!parsed.success) throw new Error('its manifest is not valid');
    return { manifest: parsed.data, reader, [Symbol.dispose]: () => void text.destroy() };
  } catch (error) {
    text.destroy();
    throw error;
  }
}

/** Returns the file's size. */
async function requireSealed(file: string, signal?: AbortSignal): Promise<number> {
  const found = await stat(file);
  if (!found.isFile()) throw new OperatorError(`${file} is not a file; name one backup.`);
  const { size } = found;
  const stated = statedFormat(await readPart(file, 0, 4096));
  const tail = await readPart(file, Math.max(0, size - sealBytes), sealBytes);
  const hasSeal = size > sealBytes && tail.includes('sha256:');
  if (stated === undefined && !hasSeal) throw new OperatorError(`${file} is not a Quorum Dojo backup.`);
  if (stated !== undefined && stated > format)
    throw new OperatorError(`${file} has format ${stated}, from a newer version of Quorum Dojo; use that version.`);
  if (!hasSeal)
    throw new OperatorError(`${file} is cut short or damaged at its end; copy it again, or use another backup.`);
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(file, { end: size - sealBytes - 1, signal })) hash.update(chunk);
  if (!sealOf(hash.digest('hex')).equals(tail))
    throw new OperatorError(`${file} is damaged: its checksum does not match; copy it again, or use another backup.`);
  return size;
}

async function readPart(file: string, position: number, length: number): Promise<Buffer> {
  await using handle = await open(file, 'r');
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}

/** The format that a file's first bytes announce, if they are a backup's. */
function statedFormat(start: Buffer): number | undefined {
  try {
    const text = gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH }).toString('latin1', 0, 100);
    return text.startsWith(formatPrefix) ? parseInt(text.slice(formatPrefix.length), 10) : undefined;
  } catch {
    return undefined;
  }
}
