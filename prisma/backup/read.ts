/** Reads a backup file, and tells a damaged one from one that never was a backup. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { OperatorError } from '#contract/command/failure.ts';
import { beginChecksum, endOfTable, format, type Manifest, manifestSchema, sealBytes, sealOf } from './format.ts';
import { LineReader } from './line-reader.ts';
import { reasonOf } from './reason.ts';
import { isGzipped, readPart, wrappingOf } from './wrapping.ts';

export interface BackupSummary {
  manifest: Manifest;
  /** In all tables together. */
  rows: number;
  accounts: number;
  submissions: number;
  bytes: number;
  /** False for an older backup that lost its seal, and with it its only checksum. It has all its tables. */
  checked: boolean;
}

interface OpenBackup extends Disposable {
  manifest: Manifest;
  /** The two lines before the first table, as they are in the file. */
  head: string;
  reader: LineReader;
}

const advice = 'copy it again, or use another backup.';
const mismatch = (file: string) => new OperatorError(`${file} is damaged: its checksum does not match; ${advice}`);

/**
 * Checks every byte against the seal, if there is one, and every row against the manifest's checksum. Needs no
 * database. Throws an OperatorError that says what is wrong. `withoutChecksum` accepts a backup that has neither.
 */
export async function verifyBackup(
  file: string,
  signal?: AbortSignal,
  { withoutChecksum = false } = {},
): Promise<BackupSummary> {
  try {
    const { bytes, sealed } = await checkFile(file, signal);
    const contents = await checkText(file, signal).catch((error: NodeJS.ErrnoException) => {
      if (sealed || error instanceof OperatorError || error.syscall !== undefined) throw error;
      throw new OperatorError(`${file} is cut short or damaged; ${advice}`);
    });
    const checked = sealed || contents.manifest.sha256 !== undefined;
    if (!checked && !withoutChecksum)
      throw new OperatorError(
        `${file} is an older backup that was unpacked or packed again, which removed its checksum. It has all its tables, but damage inside them would go unnoticed; use the original file, or add --without-checksum.`,
      );
    return { ...contents, bytes, checked };
  } catch (error) {
    signal?.throwIfAborted();
    throw error instanceof OperatorError ? error : new OperatorError(`cannot read ${file}: ${reasonOf(error)}.`);
  }
}

/** Returns the manifest, and a reader positioned at the first table's rows. It checks no checksum. */
export async function openBackup(file: string, signal?: AbortSignal): Promise<OpenBackup> {
  const packed = isGzipped(await readPart(file, 0, 2));
  const bytes = createReadStream(file, { signal });
  // An error in either stream reaches the text's reader.
  const text = packed ? pipeline(bytes, createGunzip({ chunkSize: 256 * 1024 }), () => {}) : bytes;
  try {
    const reader = new LineReader(text);
    const title = await reader.line();
    const json = await reader.line();
    const parsed = manifestSchema.safeParse(JSON.parse(json));
    if (!parsed.success) throw new Error('its manifest is not valid');
    return { manifest: parsed.data, head: `${title}\n${json}\n`, reader, [Symbol.dispose]: () => void text.destroy() };
  } catch (error) {
    text.destroy();
    throw error;
  }
}

/** Refuses what is no backup of ours, and a backup whose seal is broken. */
async function checkFile(file: string, signal?: AbortSignal): Promise<{ bytes: number; sealed: boolean }> {
  const found = await stat(file);
  if (!found.isFile()) throw new OperatorError(`${file} is not a file; name one backup.`);
  const { size } = found;
  const start = await readPart(file, 0, 4096);
  const wrapping = wrappingOf(start);
  if (wrapping.kind === 'archive')
    throw new OperatorError(`${file} is ${wrapping.name}; unpack it, and name the backup inside.`);
  if (wrapping.kind === 'backup' && wrapping.format > format)
    throw new OperatorError(
      `${file} has format ${wrapping.format}, from a newer version of Quorum Dojo; use that version.`,
    );
  const tail = await readPart(file, Math.max(0, size - sealBytes), sealBytes);
  // The last row of an unpacked backup could say anything.
  const isText = wrapping.kind === 'backup' && !isGzipped(start);
  const sealed = !isText && size > sealBytes && tail.includes('sha256:');
  if (wrapping.kind === 'unknown' && !sealed) throw new OperatorError(`${file} is not a Quorum Dojo backup.`);
  if (sealed) {
    const hash = createHash('sha256');
    for await (const chunk of createReadStream(file, { end: size - sealBytes - 1, signal })) hash.update(chunk);
    if (!sealOf(hash.digest('hex')).equals(tail)) throw mismatch(file);
  }
  return { bytes: size, sealed };
}

/** Reads every row, and compares the text with the manifest's checksum if it has one. */
async function checkText(file: string, signal?: AbortSignal): Promise<Omit<BackupSummary, 'bytes' | 'checked'>> {
  using backup = await openBackup(file, signal);
  const { manifest, head, reader } = backup;
  const checksum = beginChecksum(head);
  const counts = new Map<string, number>();
  for (const table of manifest.tables) {
    const before = reader.rows;
    for await (const batch of reader.tableRows()) checksum.update(batch);
    checksum.update(endOfTable);
    counts.set(table.name, reader.rows - before);
  }
  await reader.requireEnd();
  if (manifest.sha256 !== undefined && manifest.sha256 !== checksum.digest('hex')) throw mismatch(file);
  const accounts = counts.get('Account') ?? 0;
  const submissions = counts.get('Submission') ?? 0;
  return { manifest, rows: reader.rows, accounts, submissions };
}
