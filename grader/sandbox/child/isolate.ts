/**
 * Judges a submission in a fresh isolate. Its outcome is authoritative: a warm isolate (warm-judge.ts) may only reach
 * the same one sooner.
 */
import ivm from 'isolated-vm';
import type { AdmittedSuite } from '../bundle.ts';
import type { ChildReply, JudgeRequest } from '../child-protocol.ts';
import { programFile } from '../module-wrapper.ts';
import type { Outcome } from '../outcome.ts';
import { type RealmCommand, type RealmReply, rejected, type SuiteDescription, waiting } from '../realm-protocol.ts';
import { openSuiteIsolate, type SuiteIsolate } from './suite-isolate.ts';
import { type Ask, driveRealm } from './drive-realm.ts';
import { hostProgram } from './host-program.ts';
import { type Pulse, startPulse } from './pulse.ts';
import { describeThrownOut } from './thrown-out.ts';
import { hostingIsolate, roomyIsolate } from './v8-flags.ts';

export interface LoadedScript {
  code: string;
  /** V8's compiled form, made once per process. */
  cachedData: ivm.ExternalCopy<ArrayBuffer> | undefined;
  suite?: AdmittedSuite | undefined;
}

export type Entry = ivm.Reference<(command?: string, module?: unknown, counter?: unknown, check?: unknown) => string>;

/** Compiles a judge script and asks it to describe its suite. Throws if either fails. */
export async function loadScript(
  code: string,
  suite?: AdmittedSuite,
): Promise<{ script: LoadedScript; description: SuiteDescription }> {
  const isolate = new ivm.Isolate({ memoryLimit: 64 });
  try {
    const compiled = await isolate.compileScript(code, { filename: 'judge', produceCachedData: true });
    const context = await isolate.createContext();
    const entry = (await compiled.run(context, { reference: true })) as Entry;
    const description = await ask(isolate, entry, { kind: 'describe' });
    if (description.kind !== 'described')
      throw new Error(`The suite failed to describe itself: ${JSON.stringify(description)}`);
    return {
      script: {
        code,
        suite,
        cachedData: (compiled as ivm.Script & { cachedData?: ivm.ExternalCopy<ArrayBuffer> }).cachedData,
      },
      description,
    };
  } finally {
    isolate.dispose();
  }
}

/**
 * Judges one submission. Anything that comes out of the isolate counts as the submission's doing. Throws only for a
 * failure before the submission entered.
 */
export async function judgeInIsolate(
  script: LoadedScript,
  request: JudgeRequest,
  report: (progress: ChildReply) => void,
): Promise<Outcome> {
  const isolate = await isolateFor(script, request);
  const suite = script.suite && openSuiteIsolate(script.suite, request.tellsTurns && turnTeller(request, report));
  const pulse = startPulse(report, suite?.allowance);
  try {
    const { entry, compiled } = await enterWith(isolate, script, request, suite);
    if (compiled.kind === 'uncompilable') return compiled;
    const askRealm: Ask = async (command, module) => {
      const reply = await ask(isolate, entry, command, module, pulse);
      if (suite && reply.kind === 'advanced') report({ kind: 'finished', schedules: reply.schedules });
      return reply;
    };
    return await driveRealm(isolate, askRealm, compiled.module, request, report, suite);
  } catch (error) {
    if (isolate.isDisposed) return { kind: 'exhausted', resource: 'memory', limit: request.limits.memoryMib };
    throw error;
  } finally {
    pulse.stop();
    suite?.dispose();
    if (!isolate.isDisposed) isolate.dispose();
  }
}

/** Once the submission has taken half of the memory, running out is its fault even in the suite's turn. */
function turnTeller({ limits }: JudgeRequest, report: (progress: ChildReply) => void): (isSuites: boolean) => void {
  const residentMax = process.memoryUsage.rss() + (limits.memoryMib / 2) * 2 ** 20;
  return (isSuites) => report({ kind: 'turn', isSuites: isSuites && process.memoryUsage.rss() < residentMax });
}

/**
 * Room for the judge's garbage saves 6 % of a verdict in Python or Go, whose heaps have smaller limits of their own,
 * and as much in a folder's kata, which copies every message. Elsewhere it saves little, and it comes out of the
 * submission's memory.
 */
async function isolateFor({ suite }: LoadedScript, { program, limits, room }: JudgeRequest): Promise<ivm.Isolate> {
  const memoryLimit = limits.memoryMib + (room?.heapMib ?? 0);
  if (program.kind !== 'module') return hostingIsolate(memoryLimit, 8, 48);
  return suite ? roomyIsolate(memoryLimit, 8, 48) : new ivm.Isolate({ memoryLimit });
}

/** A hardened realm with the submission in it: a module, or the transport to a hosted program. */
export async function enterWith(
  isolate: ivm.Isolate,
  script: LoadedScript,
  { program, limits }: Pick<JudgeRequest, 'program' | 'limits'>,
  suite: SuiteIsolate | undefined,
): Promise<{ entry: Entry; compiled: Compiled }> {
  const { context, entry } = await enter(isolate, script);
  if (suite) link(entry, suite);
  if (program.kind === 'module') return { entry, compiled: await compileProgram(isolate, context, program.code) };
  return { entry, compiled: { kind: 'module', module: await hostProgram(isolate, program, limits) } };
}

/** Gives the realm its line to a folder kata's own suite. */
export function link(entry: Entry, suite: SuiteIsolate): void {
  const command: RealmCommand = { kind: 'link' };
  entry.applySync(undefined, [JSON.stringify(command), new ivm.Callback(suite.ask)]);
}

/** A hardened realm in a new context, with its entry function. */
export async function enter(
  isolate: ivm.Isolate,
  script: LoadedScript,
): Promise<{ context: ivm.Context; entry: Entry }> {
  const context = await isolate.createContext();
  const compiled = await isolate.compileScript(script.code, {
    filename: 'judge',
    ...(script.cachedData ? { cachedData: script.cachedData } : {}),
  });
  const entry = (await compiled.run(context, { reference: true })) as Entry;
  return { context, entry };
}

type Compiled = { kind: 'module'; module: ivm.Reference } | Extract<Outcome, { kind: 'uncompilable' }>;

export async function compileProgram(isolate: ivm.Isolate, context: ivm.Context, code: string): Promise<Compiled> {
  try {
    const script = await isolate.compileScript(code, { filename: programFile });
    return { kind: 'module', module: (await script.run(context, { reference: true })) as ivm.Reference };
  } catch (error) {
    if (isolate.isDisposed) throw error;
    return { kind: 'uncompilable', ...describeThrownOut(error) };
  }
}

/** Asks on one of isolated-vm's threads, which have far more stack than V8 allows the main one. */
async function ask(
  isolate: ivm.Isolate,
  entry: Entry,
  command: RealmCommand,
  module?: ivm.Reference,
  pulse?: Pulse,
): Promise<RealmReply> {
  // These go in once, with the submission.
  const { counter, checker } = (module && pulse) ?? {};
  let escaped: { thrown: unknown } | undefined;
  /** The realm catches every error during a call, so this one is a rejection that a microtask left unhandled. */
  const escaping = (thrown: unknown): string => {
    if (isolate.isDisposed) throw thrown;
    escaped = { thrown };
    return waiting;
  };
  const first = entry.apply(undefined, [JSON.stringify(command), module?.derefInto(), counter, checker]);
  let text = (await first.catch(escaping)) as unknown as string;
  // Every return from the isolate runs the program's microtasks, and there are hundreds of thousands of returns. An
  // asynchronous call takes 30 times as long, and so does a call with a time limit, for which isolated-vm starts a
  // timer. If a call never returns, the parent kills the process.
  while (text === waiting) {
    pulse?.check();
    const before = escaped;
    escaped = undefined;
    try {
      const rejection = before && rejected + JSON.stringify(describeThrownOut(before.thrown));
      text = entry.applySync(undefined, rejection ? [rejection] : undefined) as unknown as string;
    } catch (thrown) {
      text = escaping(thrown);
    }
    if (text === rejected) throw before!.thrown;
  }
  return JSON.parse(text) as RealmReply;
}
