/** Prepares this process to run a solution: its console, its globals, and the errors that escape it. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { inspect } from 'node:util';
import { runInThisContext } from 'node:vm';
import { absentHolder } from '#grader/sandbox/absent-globals.ts';
import { programFile } from '#grader/sandbox/module-wrapper.ts';
import { linesMax, type SolutionReport } from './reports.ts';

const stackOf = (error: unknown): string => (error instanceof Error ? String(error.stack) : '');

export function thrown(error: unknown): Extract<SolutionReport, { kind: 'threw' }> {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
  return { kind: 'threw', error: text.slice(0, 2_000), stack: stackOf(error).slice(-10_000) };
}

/** Ends the process for an error that is ours or a library's. The command reports an internal error. */
export const giveUp = (error: unknown): void => void process.stderr.write(stackOf(error), () => process.exit(1));

/** Returns a function that makes a fresh instance of the admitted module. `owner` names the export that we call. */
export function host<Exports>(code: string, owner: string, report: (report: SolutionReport) => void): () => Exports {
  // The judge lacks these globals, and a timer of Node's own would bypass the environment's clock.
  const get = (_: object, name: string): never => {
    throw new ReferenceError(`${name} does not exist here. Use the environment that your ${owner} is given.`);
  };
  Object.assign(globalThis, { console: consoleFor(report), [absentHolder]: new Proxy({}, { get }) });
  process.on('unhandledRejection', (error) => report(thrown(error)));
  process.on('uncaughtException', (error) => {
    if (!(error instanceof Error) || stackOf(error).includes(`${programFile}:`)) report(thrown(error));
    else giveUp(error);
  });
  // Our clients' libraries need the real `AbortSignal.timeout`, so only the solution gets this stand-in.
  const signals = new Proxy(AbortSignal, {
    get: (real, name): unknown => (name === 'timeout' ? undefined : Reflect.get(real, name)),
  });
  type Module = (signals: object) => () => Exports;
  return () => (runInThisContext(`(AbortSignal)=>${code}`, { filename: programFile }) as Module)(signals)();
}

function consoleFor(report: (report: SolutionReport) => void): Console {
  let lines = 0;
  const write = (chunk: Buffer, _encoding: string, done: () => void): void => {
    // The line after the last tells the command that there were more.
    for (const line of String(chunk)
      .replace(/\n$/, '')
      .split('\n', linesMax + 1))
      if (lines++ <= linesMax) report({ kind: 'printed', line: line.slice(0, 500) });
    if (lines > linesMax) for (const name of Object.keys(console)) Object.assign(console, { [name]: () => {} });
    done();
  };
  const console = new Console(new Writable({ write }));
  return console;
}
