/** Tells what a file is from its first bytes. Browsers, mail programs and people unpack backups and pack them again. */
import { open } from 'node:fs/promises';
import { constants, gunzipSync } from 'node:zlib';
import { formatPrefix } from './format.ts';

export type Wrapping =
  | { kind: 'backup'; format: number }
  /** It may hold a backup. `name` completes "is …". */
  | { kind: 'archive'; name: string }
  | { kind: 'unknown' };

const archives = [
  { name: 'a zip archive', at: 0, mark: 'PK\x03\x04' },
  { name: 'a 7-Zip archive', at: 0, mark: '7z\xbc\xaf' },
  { name: 'a RAR archive', at: 0, mark: 'Rar!' },
  { name: 'a tar archive', at: 257, mark: 'ustar' },
  { name: 'compressed with bzip2', at: 0, mark: 'BZh' },
  { name: 'compressed with xz', at: 0, mark: '\xfd7zXZ' },
  { name: 'compressed with zstd', at: 0, mark: '\x28\xb5\x2f\xfd' },
  // Seen only after one layer of gzip has come off.
  { name: 'gzipped twice', at: 0, mark: '\x1f\x8b' },
];

export const isGzipped = (start: Buffer): boolean => start[0] === 0x1f && start[1] === 0x8b;

export function wrappingOf(start: Buffer): Wrapping {
  const text = (isGzipped(start) ? unpackStart(start) : start).toString('latin1', 0, 512);
  if (text.startsWith(formatPrefix)) return { kind: 'backup', format: parseInt(text.slice(formatPrefix.length), 10) };
  const archive = archives.find(({ at, mark }) => text.startsWith(mark, at));
  return archive ? { kind: 'archive', name: archive.name } : { kind: 'unknown' };
}

function unpackStart(start: Buffer): Buffer {
  try {
    return gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return Buffer.alloc(0);
  }
}

export async function readPart(file: string, position: number, length: number): Promise<Buffer> {
  await using handle = await open(file, 'r');
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}
