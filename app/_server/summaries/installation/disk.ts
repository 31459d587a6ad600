/** Measures the disk space left for users' work. */
import { statfs } from 'node:fs/promises';
import { database } from '#server/database.ts';
import { dataDirectory, isDatabaseBuiltIn } from '#server/settings.ts';

export interface Disk {
  freeBytes: number;
  totalBytes: number;
  /** Space is low, but there is still time to act. */
  filling: boolean;
}

/** Measures the built-in database's disk. Returns null for an external database, whose disk we cannot see. */
export async function readDisk(): Promise<Disk | null> {
  if (!isDatabaseBuiltIn()) return null;
  const { bavail, blocks, bsize } = await statfs(dataDirectory());
  const freeBytes = bavail * bsize;
  const totalBytes = blocks * bsize;
  return { freeBytes, totalBytes, filling: isFilling(freeBytes, totalBytes) };
}

/** The database's size on disk, including indexes. */
export async function databaseBytes(): Promise<number> {
  const [row] = await database().$queryRaw<{ bytes: number }[]>`
    select pg_database_size(current_database())::float8 as bytes`;
  return row!.bytes;
}

const gigabyte = 1e9;

/** 5 GB gives an operator a day to act, even if eighteen accounts use up their daily quota (limit/quota.ts). */
export const isFilling = (freeBytes: number, totalBytes: number): boolean =>
  freeBytes < Math.min(5 * gigabyte, totalBytes / 10);
