/**
 * A warm isolate: the judge stays compiled in one context, and each submission gets a freshly hardened context of its
 * own.
 *
 * Submissions still share the heap, the stack and the judge's optimised code. A program notices these only by running
 * out of something, and here it cannot catch that. So the answer stands only if the submission passed or failed and
 * nothing was thrown on the way.
 *
 * A submission can still slow later ones down, by deoptimising the judge or breaking a protector that V8 does not
 * report. And a program that is over four times faster with one module instance may pass here, although a fresh isolate
 * would stop it for time.
 */
import type ivm from 'isolated-vm';
import type { ChildReply, WarmReply, WarmRequest } from '../child-protocol.ts';
import type { Outcome } from '../outcome.ts';
import { goOn, type RealmReply, waiting } from '../realm-protocol.ts';
import { openSuiteIsolate, type SuiteIsolate } from './suite-isolate.ts';
import { warmModuleOf } from '../warm/warm-module.ts';
import { type Ask, driveRealm } from './drive-realm.ts';
import { compileProgram, enter, type Entry, link, type LoadedScript } from './isolate.ts';
import { protectorsHold, roomyIsolate } from './v8-flags.ts';

type Report = (progress: ChildReply) => void;
export type WarmJudge = (request: WarmRequest, report: Report) => Promise<WarmReply>;

interface WarmIsolate {
  isolate: ivm.Isolate;
  /** The judge's context and its entry function. */
  context: ivm.Context;
  entry: Entry;
  ownRealm: ivm.Script;
  submissions: number;
}

/** MiB of heap and buffers, garbage included, above which an isolate retires. */
const heapMibMax = 64;
const nurseryMib = 16;

/** Judges one kata's submissions, one at a time. It opens an isolate when it needs one. */
export function createWarmJudge(script: LoadedScript, ownRealm: string): WarmJudge {
  let kept: WarmIsolate | undefined;
  return async (request, report) => {
    const module = request.program.kind === 'module' && warmModuleOf(request.program.code);
    if (!module) return { kind: 'declined', reason: 'ineligible' };
    const warm = kept ?? (await open(script, ownRealm, request.limits.memoryMib));
    kept = undefined;
    warm.submissions += 1;
    const suite = script.suite && openSuiteIsolate(script.suite);
    try {
      if (suite) link(warm.entry, suite);
      const outcome = await judgeInOwnRealm(warm, module.code, request, report, suite);
      if (outcome.kind !== 'explored' && outcome.kind !== 'counted') return { kind: 'declined', reason: 'void' };
      if (warm.submissions < request.submissionsMax && isUnworn(warm)) kept = warm;
      return { kind: 'judged-warm', outcome, nth: warm.submissions, shared: module.shared };
    } finally {
      suite?.dispose();
      if (!kept && !warm.isolate.isDisposed) warm.isolate.dispose();
    }
  };
}

async function open(script: LoadedScript, ownRealm: string, memoryMib: number): Promise<WarmIsolate> {
  const isolate = roomyIsolate(memoryMib, nurseryMib);
  const { context, entry } = await enter(isolate, script);
  return {
    isolate,
    context,
    entry,
    ownRealm: await isolate.compileScript(ownRealm, { filename: 'judge' }),
    submissions: 0,
  };
}

function isUnworn({ isolate, context }: WarmIsolate): boolean {
  const heap = isolate.getHeapStatisticsSync();
  return heap.used_heap_size + heap.externally_allocated_size <= heapMibMax * 2 ** 20 && protectorsHold(context);
}

/** Throws if the isolate ran out of memory. The pool then replaces the process. */
async function judgeInOwnRealm(
  { isolate, entry, ownRealm }: WarmIsolate,
  code: string,
  request: WarmRequest,
  report: Report,
  suite: SuiteIsolate | undefined,
): Promise<Outcome> {
  const context = isolate.createContextSync();
  const takeIn = ownRealm.runSync(context, { reference: true }) as ivm.Reference<(module: unknown) => object>;
  const compiled = await compileProgram(isolate, context, code);
  if (compiled.kind === 'uncompilable') return compiled;
  const realm = takeIn.applySync(undefined, [compiled.module.derefInto()], { result: { reference: true } });
  // On Linux the main thread has an eighth of a fresh isolate's stack, so a recursion that fits here also fits there.
  // That may not hold if threads get under 1 MiB, as on macOS.
  const ask: Ask = async (command, submission) => {
    let text = entry.applySync(undefined, [JSON.stringify(command), submission?.derefInto()]) as unknown as string;
    while (text === waiting) text = entry.applySync(undefined, [goOn]) as unknown as string;
    return JSON.parse(text) as RealmReply;
  };
  const outcome = await driveRealm(isolate, ask, realm, request, report, suite);
  for (const handle of [realm, compiled.module, takeIn, context]) handle.release();
  return outcome;
}
