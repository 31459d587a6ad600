/** Tests, inside a real sandbox process, what JavaScript could do after escaping its isolate. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProbeFacts } from '../child-protocol.ts';

/** Whether Node passed the call on to the system, regardless of the system's answer. */
function letThrough(attempt: () => unknown): boolean {
  try {
    attempt();
    return true;
  } catch (error) {
    return !['ERR_ACCESS_DENIED', 'ERR_DLOPEN_DISABLED'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** The parent creates `folder` for this trial. */
export const tryPermissions = (folder: string): Omit<ProbeFacts, 'environment' | 'realmHoles'> => ({
  mayWrite: letThrough(() => writeFileSync(join(folder, 'written'), '')),
  mayStartProcesses: letThrough(() => spawnSync(process.execPath, ['--version'])),
  // A new thread has a loader of its own.
  mayLoadNativeCode:
    letThrough(() => process.dlopen({ exports: {} }, join(folder, 'absent.node'))) ||
    (process.permission?.has('worker') ?? true),
});
