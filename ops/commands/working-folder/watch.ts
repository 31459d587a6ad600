/** `grade --watch`: grades a working folder again at each save. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { stopSignal } from '#ops/server/stop-signal.ts';
import { sourceFiles, type WorkingFolder } from '../grade/working-folder.ts';

/** Polling also works on WSL's and containers' mounts, and for editors that save by renaming. */
const pollMs = 150;

/** Each verdict gets a process of its own, so a save can end the one before. Rejects once we are told to stop. */
export async function watch(folder: WorkingFolder, args: readonly string[]): Promise<never> {
  const signal = stopSignal();
  let seen = readStamp(folder);
  for (;;) {
    // This keeps the earlier verdicts in the scrollback.
    if (process.stdout.isTTY) process.stdout.write(`${'\n'.repeat(process.stdout.rows)}\u001b[H`);
    const grading = spawn(process.execPath, [process.argv[1]!, ...args], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    const exited = once(grading, 'exit').then(() => {
      if (!grading.killed && !signal.aborted) console.error(`\nWatching ${folder.file}. Press Ctrl C to stop.`);
    });
    try {
      seen = await awaitSave(folder, seen, signal);
    } finally {
      grading.kill();
      await exited;
    }
  }
}

/** Waits until the files differ from `seen`, and then until they rest, because a save may take several writes. */
async function awaitSave(folder: WorkingFolder, seen: string, signal: AbortSignal): Promise<string> {
  for (let last = seen; ;) {
    await pause(pollMs, undefined, { signal });
    const stamp = readStamp(folder);
    if (stamp !== seen && stamp === last) return stamp;
    last = stamp;
  }
}

const readStamp = (folder: WorkingFolder): string =>
  JSON.stringify(
    sourceFiles(folder).map((file) => {
      const stats = statSync(join(folder.path, file), { throwIfNoEntry: false });
      return [file, stats?.mtimeMs, stats?.size];
    }),
  );
