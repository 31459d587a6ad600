/** What JavaScript could do that has left its isolate, tried inside a real sandbox process. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProbeFacts } from '../child-protocol.ts';

/** Whether Node let the attempt through to the system, whatever the system then said. */
function letThrough(attempt: () => unknown): boolean {
  try {
    attempt();
    return true;
  } catch (error) {
    return !['ERR_ACCESS_DENIED', 'ERR_DLOPEN_DISABLED'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** `folder` is the parent's, made for this. */
export const tryPermissions = (folder: string): Omit<ProbeFacts, 'environment' | 'realmHoles'> => ({
  mayWrite: letThrough(() => writeFileSync(join(folder, 'written'), '')),
  mayStartProcesses: letThrough(() => spawnSync(process.execPath, ['--version'])),
  // A new thread has a loader of its own.
  mayLoadNativeCode:
    letThrough(() => process.dlopen({ exports: {} }, join(folder, 'absent.node'))) ||
    (process.permission?.has('worker') ?? true),
});
