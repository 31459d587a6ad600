/** Inspects a real sandbox process and its realm from inside, to tell the operator whether those walls hold. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ivm from 'isolated-vm';
import type { ProbeFacts } from '../child-protocol.ts';
import { programFile } from '../module-wrapper.ts';
import { enter, type LoadedScript } from './isolate.ts';

/** Whether Node passed the call on to the system, regardless of the system's answer. */
function letThrough(attempt: () => unknown): boolean {
  try {
    attempt();
    return true;
  } catch (error) {
    return !['ERR_ACCESS_DENIED', 'ERR_DLOPEN_DISABLED'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** Tries what JavaScript could do after escaping its isolate. The parent creates `folder` for this trial. */
export const probeWalls = async (script: LoadedScript, folder: string): Promise<ProbeFacts> => ({
  environment: Object.keys(process.env),
  mayWrite: letThrough(() => writeFileSync(join(folder, 'written'), '')),
  mayStartProcesses: letThrough(() => spawnSync(process.execPath, ['--version'])),
  // A new thread has a loader of its own.
  mayLoadNativeCode:
    letThrough(() => process.dlopen({ exports: {} }, join(folder, 'absent.node'))) ||
    (process.permission?.has('worker') ?? true),
  realmHoles: await probeRealm(script),
});

/** Lists what the realm should not have. Empty if it is sound. */
async function probeRealm(script: LoadedScript): Promise<string[]> {
  const isolate = new ivm.Isolate({ memoryLimit: 64 });
  try {
    const { context } = await enter(isolate, script);
    const probe = await isolate.compileScript(probeSource, { filename: programFile });
    return JSON.parse((await probe.run(context)) as string) as string[];
  } finally {
    isolate.dispose();
  }
}

const probeSource = `(() => { 'use strict';
  const holes = [];
  for (const name of ['eval', 'WebAssembly', 'SharedArrayBuffer', 'Atomics', 'WeakRef', 'FinalizationRegistry', 'Intl', 'process', 'require'])
    if (name in globalThis) holes.push(name);
  for (const make of [function () {}, function* () {}, async function () {}, async function* () {}])
    try { Object.getPrototypeOf(make).constructor('return 1'); holes.push('code from text'); } catch {}
  for (const one of [globalThis, Object, Object.prototype, Array.prototype, Function.prototype, Promise.prototype, Object.getPrototypeOf(function* () {})])
    if (!Object.isFrozen(one)) holes.push('unfrozen ' + Object.prototype.toString.call(one));
  return JSON.stringify(holes);
})()`;
