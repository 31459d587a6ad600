/** A backup has another name until it is whole. A killed process leaves that file behind, with private data in it. */
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readlinkSync } from 'node:fs';
import { lstat, readdir, rm } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { dayMs } from '#contract/time-units.ts';
import { isAlive } from '../process-identity.ts';

/** Tells apart the machines and containers that share a folder, because each numbers its own processes. */
function machine(): string {
  const container = existsSync('/proc/self/ns/pid') ? readlinkSync('/proc/self/ns/pid') : '';
  return createHash('sha256').update(`${hostname()} ${container}`).digest('hex').slice(0, 8);
}

/** A new name beside `file` that says which process writes it. */
export const partialName = (file: string): string =>
  `${file}.${machine()}-${process.pid}-${randomBytes(4).toString('hex')}.partial`;

/**
 * Removes the partial files beside `file` that nobody will finish, whichever backup they were for: a cron job gives
 * each a new name. Another machine's file stays for a day. Never throws, because the new backup matters more.
 */
export async function removeAbandoned(file: string, now: Date): Promise<void> {
  const folder = dirname(file);
  for (const name of await readdir(folder).catch(() => [])) {
    const [, writer, pid] = /\.([0-9a-f]{8})-(\d+)-[0-9a-f]{8}\.partial$/.exec(name) ?? [];
    if (writer === undefined && !isFromEarlierRelease(name, basename(file))) continue;
    const found = await lstat(join(folder, name)).catch(() => undefined);
    const isOld = found !== undefined && now.getTime() - found.mtimeMs > dayMs;
    if (isOld || (writer === machine() && !isAlive(Number(pid)))) await rm(join(folder, name)).catch(() => {});
  }
}

/** Other programs end their names in this way too, so the start must be ours. */
function isFromEarlierRelease(name: string, ownName: string): boolean {
  const meant = /^(.+)\.[0-9a-f]{8}\.partial$/.exec(name)?.[1];
  return meant !== undefined && (meant === ownName || /^(daily|before-upgrade)-.+\.dojo\.gz$/.test(meant));
}
