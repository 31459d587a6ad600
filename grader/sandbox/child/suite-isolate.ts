/**
 * Runs a folder kata's suite in a fresh isolate of its own, with its own limits. It thus shares nothing with the
 * submission, and cannot use up the submission's time or memory.
 */
import ivm from 'isolated-vm';
import type { AskSuite, SuiteReply } from '#contract/judge/suite-link.ts';
import type { CrashSite } from '#contract/judge/judge-session.ts';
import type { AdmittedSuite } from '../bundle.ts';
import type { SuiteUse } from '../outcome.ts';
import { callMs, SuiteAllowance, tooSlow } from './suite-allowance.ts';
import { describeThrownOut } from './thrown-out.ts';
import { programFile } from '../module-wrapper.ts';

export interface SuiteIsolate {
  ask: AskSuite;
  allowance: SuiteAllowance;
  use(): SuiteUse;
  dispose(): void;
}

const memoryMib = 64;
const answerUnitsMax = 1_000_000;
/** A call's wall-clock time at its first try. A starved call gets twice as much at each further try. */
const wall = { firstMs: 1.25 * callMs, maxMs: 16_000 };

type Entry = ivm.Reference<(question: string, module?: unknown) => string>;

/** Runs none of the suite's code until the first question. `onTurn` hears when each call begins and ends. */
export function openSuiteIsolate(suite: AdmittedSuite, onTurn?: (isSuites: boolean) => void): SuiteIsolate {
  const { code } = suite;
  const isolate = new ivm.Isolate({ memoryLimit: memoryMib });
  const context = isolate.createContextSync();
  const entry = compileKit(isolate, suite).runSync(context, { reference: true }) as Entry;
  const allowance = new SuiteAllowance();
  let isLoaded = false;
  /** Once the suite has exceeded a limit, this answers every question. */
  let lastWords: string | undefined;
  let firstFailure: CrashSite | undefined;

  function call(question: string, timeout: number): { searchSteps: number; text: string } {
    const module = isLoaded ? undefined : context.evalSync(code, { filename: programFile, reference: true, timeout });
    isLoaded = true;
    const both = entry.applySync(undefined, [question, module?.derefInto()], { timeout }) as unknown as string;
    const space = both.indexOf(' ');
    return { searchSteps: Number(both.slice(0, space)), text: both.slice(space + 1) };
  }

  const stopped = (failure: CrashSite): string => (lastWords = failed(failure));

  /** The isolate's timeout reads the wall clock, so on a busy machine it may stop a call that is not at fault. */
  function answer(question: string, wallMs: number): string {
    const before = threadCpuMs();
    try {
      const { searchSteps, text } = call(question, wallMs);
      allowance.charge(threadCpuMs() - before, searchSteps);
      if (allowance.isSpent) return stopped({ error: tooSlow });
      return text.length > answerUnitsMax ? failed({ error: 'The suite’s answer is too long.' }) : text;
    } catch (thrown) {
      const cpuMs = threadCpuMs() - before;
      if (isolate.isDisposed) return stopped({ error: `The suite used more than ${memoryMib} MiB of memory.` });
      const site = describeThrownOut(thrown);
      if (!site.error.includes('Script execution timed out')) return stopped(site);
      const { searchSteps, text: doing } = interrupted();
      if (allowance.allowsCall(cpuMs, searchSteps) && wallMs < wall.maxMs) return answer(question, 2 * wallMs);
      return stopped({ ...site, error: `${doing} did not finish within ${callMs / 1_000} s.` });
    }
  }

  function interrupted(): ReturnType<typeof call> {
    try {
      return isLoaded ? call('', callMs) : unknownWork;
    } catch {
      return unknownWork;
    }
  }

  return {
    ask(question) {
      if (lastWords !== undefined) return lastWords;
      allowance.earn(question.length);
      onTurn?.(true);
      const reply = answer(question, wall.firstMs);
      onTurn?.(false);
      if (reply.startsWith('{"failure"')) firstFailure ??= (JSON.parse(reply) as SuiteReply).failure;
      return reply;
    },
    allowance,
    use: () => ({ share: allowance.peakShare, failure: firstFailure }),
    dispose: () => void (isolate.isDisposed || isolate.dispose()),
  };
}

/** V8's compiled form of each kit, made before any suite has run beside it. */
const compiledKits = new WeakMap<AdmittedSuite, ivm.ExternalCopy<ArrayBuffer>>();

function compileKit(isolate: ivm.Isolate, suite: AdmittedSuite): ivm.Script {
  const cachedData = compiledKits.get(suite);
  if (cachedData) return isolate.compileScriptSync(suite.kit, { filename: 'judge', cachedData });
  const script = isolate.compileScriptSync(suite.kit, { filename: 'judge', produceCachedData: true });
  compiledKits.set(suite, (script as ivm.Script & { cachedData: ivm.ExternalCopy<ArrayBuffer> }).cachedData);
  return script;
}

const unknownWork = { searchSteps: 0, text: 'The suite' };

const failed = (failure: CrashSite): string => JSON.stringify({ failure } satisfies SuiteReply);

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}
