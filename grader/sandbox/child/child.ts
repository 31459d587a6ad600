/**
 * The sandbox process: reads judge scripts and submissions from stdin, and answers on stdout. It has no credentials, no
 * network and nowhere to write. The parent enforces its time and memory limits by killing it.
 */
import { createInterface } from 'node:readline';
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import type { ChildReply, ChildRequest } from '../child-protocol.ts';
import { findEndless } from './find-endless.ts';
import { judgeInIsolate, loadScript, type LoadedScript } from './isolate.ts';
import { probeWalls } from './probe-walls.ts';
import { reply } from './reply.ts';
import { createWarmJudge, type WarmJudge } from './warm-judge.ts';

type Script = LoadedScript & { judgeWarm: WarmJudge };
const scripts = new Map<string, Script>();

async function handle(request: ChildRequest): Promise<ChildReply> {
  switch (request.kind) {
    case 'load': {
      const { script, description } = await loadScript(request.code, request.suite);
      scripts.set(request.hash, { ...script, judgeWarm: createWarmJudge(script, request.ownRealm) });
      return { kind: 'loaded', description };
    }
    case 'judge':
      return { kind: 'judged', outcome: await judgeInIsolate(scriptOf(request.hash), request, reply) };
    case 'judge-warm':
      return scriptOf(request.hash).judgeWarm(request, reply);
    case 'find-endless':
      return { kind: 'found', endless: await findEndless(scriptOf(request.hash), request, reply) };
    case 'probe':
      return { kind: 'probed', facts: await probeWalls(scriptOf(request.hash), request.folder) };
  }
}

function scriptOf(hash: string): Script {
  const script = scripts.get(hash);
  if (!script) throw new Error(`The judge script ${hash} was never loaded`);
  return script;
}

function refuse(): never {
  throw Object.assign(new Error('The sandbox process loads no more native code'), { code: 'ERR_DLOPEN_DISABLED' });
}
// Node's permission model allows all native libraries or none. The imports have loaded isolated-vm, and no other is
// needed. Its own loader cannot be removed; the defence against that is that the process cannot write a library.
Object.defineProperty(process, 'dlopen', { value: refuse, writable: false, configurable: false });

// Threads are allowed only if the kernel will not end this process with its parent.
if (process.permission?.has('worker') ?? true) new Worker(new URL('./watch-parent.ts', import.meta.url));

const lines = createInterface({ input: process.stdin, crlfDelay: Infinity });
// Compiles the judge's functions once per process, when its script loads, so that later isolates get them from V8's
// code cache. By default only functions that are called immediately are cached. This saves 8 ms per submission, a
// twelfth of one that fails early. On the command line, the flag would also compile all of Node's own functions.
setFlagsFromString('--no-lazy');
lines.on('line', (line) => {
  void handle(JSON.parse(line) as ChildRequest)
    .catch((error: unknown): ChildReply => ({
      kind: 'failed',
      note: error instanceof Error ? String(error.stack) : String(error),
    }))
    .then(reply);
});
// An isolate in an endless loop would block a normal exit.
lines.on('close', () => {
  process.kill(process.pid, 'SIGKILL');
  // The first process in a PID namespace ignores its own signals.
  process.exit();
});
