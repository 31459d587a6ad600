/** How much room there is for what people write. */
import { statfs } from 'node:fs/promises';
import { database } from '../database.ts';
import { dataDirectory, isDatabaseBuiltIn } from '../settings.ts';

export interface Disk {
  freeBytes: number;
  totalBytes: number;
  /** There is little room left, and time to do something about it. */
  filling: boolean;
}

/** Of the built-in database; null where the database is on a server of the operator's, whose disk nobody sees from here. */
export async function readDisk(): Promise<Disk | null> {
  if (!isDatabaseBuiltIn()) return null;
  const { bavail, blocks, bsize } = await statfs(dataDirectory());
  const [freeBytes, totalBytes] = [bavail * bsize, blocks * bsize];
  return { freeBytes, totalBytes, filling: isFilling(freeBytes, totalBytes) };
}

/** On disk, indexes included. */
export async function databaseBytes(): Promise<number> {
  const [row] = await database().$queryRaw<{ bytes: number }[]>`
    select pg_database_size(current_database())::float8 as bytes`;
  return row!.bytes;
}

const gigabyte = 1e9;

/** With 5 GB left, as many as eighteen accounts that use up their daily quota (attempt/quota.ts) leave an operator a day. */
export const isFilling = (freeBytes: number, totalBytes: number): boolean =>
  freeBytes < Math.min(5 * gigabyte, totalBytes / 10);
