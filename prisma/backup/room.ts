/**
 * Keeps a backup from filling its disk, because nobody can save their work while the database's disk is full. The rule
 * covers every disk: volumes and datasets that share their space look like separate devices, and an operator's own
 * server may keep its files anywhere.
 */
import { statfs } from 'node:fs/promises';

const megabyte = 1e6;

/**
 * Twice the free space at which the operator's page calls the disk full. A small disk keeps a tenth, but at least two
 * files of PostgreSQL's write-ahead log.
 */
const reserveBytes = (totalBytes: number): number => Math.min(200 * megabyte, Math.max(40 * megabyte, totalBytes / 10));

/**
 * Throws unless `bytes` more leave the reserve free. A backup asks before each piece, because its size is unknown until
 * the end, and others write to the disk meanwhile.
 */
export async function requireRoom(folder: string, bytes: number): Promise<void> {
  const disk = await statfs(folder).catch(() => undefined);
  // Some network shares report no size.
  if (!disk?.blocks) return;
  const reserve = reserveBytes(disk.blocks * disk.bsize);
  if (disk.bavail * disk.bsize - bytes < reserve)
    throw new Error(
      `it would leave less than ${Math.round(reserve / megabyte)} MB free on that disk; free up space, or use another disk`,
    );
}
