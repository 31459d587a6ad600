/**
 * The thread in which esbuild's service is started for submissions. A service inherits the environment of whoever starts it, and esbuild
 * keeps one for all its callers: a thread has an environment and an esbuild of its own. It ends when the service does.
 */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { parentPort } from 'node:worker_threads';
import * as esbuild from 'esbuild';

export type Parsed =
  | { kind: 'parsed'; code: string; map: string }
  /** What is wrong and where: line from 1, column from 0 in bytes, as esbuild counts. */
  | { kind: 'malformed'; text: string; line?: number; columnBytes?: number; lineText?: string }
  /** The source killed the parser, outlasted it or outgrew it, or it prints as far more than it is. */
  | { kind: 'unparsable' };

export interface ParserText {
  source: string;
  options: esbuild.TransformOptions;
}
export type ThreadMessage =
  | { kind: 'started'; pid: number }
  /** It has parsed something harmless. */
  | { kind: 'ready' }
  | { kind: 'answered'; answer: Parsed }
  /** The service is gone: its exit code, or the signal that ended it. */
  | { kind: 'ended'; code: number | null; signal: string | null; note: string };

/** UTF-16 units of printed code. Plain TypeScript prints shorter than it was written; enums and namespaces up to four times as long. */
const printedUnitsMax = 512 * 1024;

const port = parentPort!;
const tell = (message: ThreadMessage): void => port.postMessage(message);

let note = '';
const started = Promise.withResolvers<ChildProcess>();
// esbuild keeps the process to itself; Node tells of each that is started.
subscribe('child_process', (message) => started.resolve((message as { process: ChildProcess }).process));

const parsed = ({ code, map }: esbuild.TransformResult): Parsed =>
  code.length > printedUnitsMax ? { kind: 'unparsable' } : { kind: 'parsed', code, map };

function malformed({ errors: [first] }: esbuild.TransformFailure): Parsed {
  const at = first?.location;
  return {
    kind: 'malformed',
    text: first?.text ?? 'Your code could not be parsed',
    ...(at ? { line: at.line, columnBytes: at.column, lineText: at.lineText } : {}),
  };
}

const isTransformFailure = (error: unknown): error is esbuild.TransformFailure =>
  error instanceof Error && Array.isArray((error as Partial<esbuild.TransformFailure>).errors);

const harmless = esbuild.transform('export {}');
const service = await started.promise;
service.once('exit', (code, signal) => {
  tell({ kind: 'ended', code, signal, note });
  port.close();
});
tell({ kind: 'started', pid: service.pid! });
await harmless;
port.on('message', ({ source, options }: ParserText) => {
  esbuild.transform(source, options).then(
    (result) => tell({ kind: 'answered', answer: parsed(result) }),
    (error: unknown) => {
      if (isTransformFailure(error)) return tell({ kind: 'answered', answer: malformed(error) });
      // The service is dying, or of no more use. How it ends is told above.
      note = String(error);
      service.kill('SIGKILL');
    },
  );
});
tell({ kind: 'ready' });
