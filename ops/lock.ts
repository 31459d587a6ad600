import { createHash } from 'node:crypto';
import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { identifyProcess } from '../prisma/process-identity.ts';
import { OperatorError } from '../contract/command/failure.ts';

const holderSchema = z.object({ pid: z.int().positive(), began: z.string() });

/**
 * Takes the data directory for this process, so that no two starts ever share it, and returns what gives it back.
 *
 * The lock is a file that names its process and when that process began. A killed process leaves its file behind; its lock
 * is void because no process of that number and beginning is alive. Every step is atomic in the file system (link, remove),
 * so that two starts at the same moment cannot both win. Throws an OperatorError that names the holder.
 */
export function lockDataDirectory(dataDir: string, platform: string = process.platform): () => void {
  const file = join(dataDir, 'lock');
  const mine = join(dataDir, `lock.${process.pid}`);
  writeFileSync(mine, JSON.stringify({ pid: process.pid, began: processBegan(process.pid, platform) }));
  try {
    for (;;) {
      try {
        linkSync(mine, file);
        break;
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      }
      removeVoidLock(dataDir, file, mine, platform);
    }
  } finally {
    rmSync(mine);
  }
  return () => rmSync(file, { force: true });
}

/** Removes the lock if its holder is gone; throws if it is not. */
function removeVoidLock(dataDir: string, file: string, mine: string, platform: string): void {
  const seen = readIfThere(file);
  if (seen === undefined) return;
  const pid = livingHolder(seen, platform);
  if (pid !== undefined)
    throw new OperatorError(
      `${dataDir} is in use by another Quorum Dojo (process ${pid}), or was copied from it while it ran; stop it first, or set DATA_DIR.`,
    );
  // Of many that saw the same void lock one removes it: whoever links this name first. Until then nobody can put another in its place.
  const removing = `${file}.void.${createHash('sha256').update(seen).digest('hex').slice(0, 12)}`;
  try {
    linkSync(mine, removing);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    const other = readIfThere(removing);
    // Killed in the middle of it.
    if (other !== undefined && livingHolder(other, platform) === undefined) rmSync(removing, { force: true });
    return;
  }
  try {
    if (readIfThere(file) === seen) rmSync(file);
  } finally {
    rmSync(removing, { force: true });
  }
}

function livingHolder(content: string, platform: string): number | undefined {
  const holder = readHolder(content);
  if (holder === undefined || !isAlive(holder.pid)) return undefined;
  // Without /proc, older versions noted no beginning.
  if (holder.began === '') return (identifyProcess(holder.pid)?.name ?? 'node') === 'node' ? holder.pid : undefined;
  const began = processBegan(holder.pid, platform);
  // A process that we cannot inspect may be the holder.
  return began === holder.began || began === '' ? holder.pid : undefined;
}

function readHolder(content: string): z.infer<typeof holderSchema> | undefined {
  try {
    return holderSchema.parse(JSON.parse(content));
  } catch {
    return undefined;
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // EPERM: alive, and another user's.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/**
 * A text that differs between two processes of the same number; `''` if the system does not tell. On Linux it is the boot id and the start
 * time in clock ticks (proc(5), field 22). The command may hold spaces and parentheses, so fields are counted from the last `)`.
 */
function processBegan(pid: number, platform: string): string {
  if (platform !== 'linux') return String(identifyProcess(pid)?.startedSeconds ?? '');
  const boot = readIfThere('/proc/sys/kernel/random/boot_id')?.trim() ?? '';
  const stat = readIfThere(`/proc/${pid}/stat`);
  return stat === undefined ? '' : `${boot} ${stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19]}`;
}

function readIfThere(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
