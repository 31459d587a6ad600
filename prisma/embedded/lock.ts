import { createHash } from 'node:crypto';
import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { OperatorError } from '#contract/command/failure.ts';
import { findHolder } from './orphan.ts';
import { identifyFolder } from '../folder-identity.ts';
import { identifyProcess, isAlive } from '../process-identity.ts';

const holderSchema = z.object({ pid: z.int().positive(), began: z.string(), folder: z.string().optional() });

export class FolderInUse extends OperatorError {}

/**
 * Locks a folder for this process, so that two commands never share a data directory or a build. Returns a function
 * that unlocks it, or throws `FolderInUse`, which names the holder.
 *
 * The lock is a file with the holder's pid and start time, and the folder's identity. A killed process leaves its file
 * behind, but the lock is stale because no such process exists. A copied lock is stale because it names another folder.
 * Every step is atomic (link, remove), so two simultaneous starts cannot both win.
 *
 * proper-lockfile judges staleness by the file's age instead. A start after a kill would have to wait, and a suspended
 * holder would lose its lock.
 */
export function lockFolder(folder: string, platform: string = process.platform): () => void {
  const file = join(folder, 'lock');
  const mine = join(folder, `lock.${process.pid}`);
  const began = processBegan(process.pid, platform);
  const content = JSON.stringify({ pid: process.pid, began, folder: identifyFolder(folder) });
  try {
    writeFileSync(mine, content);
    for (;;) {
      try {
        linkSync(mine, file);
        break;
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      }
      removeVoidLock(folder, file, mine, platform);
    }
  } catch (error) {
    // A failed write names no file, and the operator needs to know which disk is full.
    if (!(error instanceof OperatorError)) (error as NodeJS.ErrnoException).path = folder;
    throw error;
  } finally {
    rmSync(mine, { force: true });
  }
  return () => {
    // The folder may have been moved, and another put in its place.
    if (readIfThere(file) === content) rmSync(file, { force: true });
  };
}

/** Whether the folder holds a lock that was taken on it, rather than none or a copied one. */
export function holdsOwnLock(folder: string): boolean {
  const holder = readHolder(readIfThere(join(folder, 'lock')) ?? '');
  // Older versions recorded no folder.
  return holder !== undefined && (holder.folder === undefined || holder.folder === identifyFolder(folder));
}

/** Removes the lock if its holder is gone, and throws otherwise. */
function removeVoidLock(folder: string, file: string, mine: string, platform: string): void {
  const seen = readIfThere(file);
  if (seen === undefined) return;
  const pid = livingHolder(seen, folder, platform);
  if (pid !== undefined)
    throw new FolderInUse(
      `${folder} is in use by another Quorum Dojo (process ${pid}); stop it first, or set DATA_DIR.`,
    );
  // Of all processes that saw the same stale lock, only the first to link this name removes it. Until then nobody can
  // replace it.
  const removing = `${file}.void.${createHash('sha256').update(seen).digest('hex').slice(0, 12)}`;
  try {
    linkSync(mine, removing);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    const other = readIfThere(removing);
    // That process was killed while removing it.
    if (other !== undefined && livingHolder(other, folder, platform) === undefined) rmSync(removing, { force: true });
    return;
  }
  try {
    if (readIfThere(file) === seen) rmSync(file);
  } finally {
    rmSync(removing, { force: true });
  }
}

function livingHolder(content: string, folder: string, platform: string): number | undefined {
  const holder = readHolder(content);
  if (holder === undefined || !isAlive(holder.pid)) return undefined;
  // Older versions recorded no folder, but their server shows where they run.
  const isCopied =
    holder.folder === undefined
      ? findHolder(join(folder, 'postgres'), platform).kind === 'other-server'
      : holder.folder !== identifyFolder(folder);
  if (isCopied) return undefined;
  // On systems without /proc, older versions recorded no start time.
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

/**
 * A string that distinguishes two processes with the same pid, or `''` if the system cannot tell. On Linux it is the
 * boot id and the start time in clock ticks (proc(5), field 22). The command may contain spaces and parentheses, so
 * fields are counted from the last `)`.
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
