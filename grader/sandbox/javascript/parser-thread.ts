/**
 * The thread that starts esbuild's service for submissions. esbuild starts one service itself and shares it among all
 * callers. A thread gets its own esbuild, and its own `spawn`, which we can make confine the service. The thread ends
 * when the service does.
 */
import childProcess from 'node:child_process';
import { once } from 'node:events';
import { resolve as absolute } from 'node:path';
import { parentPort } from 'node:worker_threads';
import * as esbuild from 'esbuild';
import { keepLastWords } from '../confine/last-words.ts';
import { startConfined, type Confined } from '../confine/start-confined.ts';
import type { ConfinementStep } from '../confine/steps.ts';

export type Parsed =
  | { kind: 'parsed'; code: string; map: string }
  /** A syntax error. Lines count from 1 and columns from 0 in bytes, as in esbuild. */
  | { kind: 'malformed'; text: string; line?: number; columnBytes?: number; lineText?: string }
  /** The source killed the parser, exceeded its time or memory, or printed to far more than its own size. */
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

/**
 * UTF-16 units of printed code. Plain TypeScript prints shorter than it was written; enums and namespaces up to four
 * times as long.
 */
const printedUnitsMax = 512 * 1024;

const port = parentPort!;
const tell = (message: ThreadMessage): void => port.postMessage(message);

let note = '';
const [{ step, environment }] = (await once(port, 'message')) as [
  { step: ConfinementStep; environment: Record<string, string> },
];

/** esbuild has no setting for how to start its service, so this intercepts its one call to `spawn`. */
function confineNextSpawn(): Promise<Confined> {
  const { spawn } = childProcess;
  return new Promise((resolve) => {
    childProcess.spawn = ((binary: string, args: string[]) => {
      childProcess.spawn = spawn;
      const confined = startConfined(step, { command: [absolute(binary), ...args], env: environment, reads: [] });
      resolve(confined);
      return confined.child;
    }) as typeof spawn;
  });
}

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

const started = confineNextSpawn();
const harmless = esbuild.transform('export {}');
const service = await started;
const lastWords = keepLastWords(service.child.stderr);
void service.ended.then(({ code, signal }) => {
  tell({ kind: 'ended', code, signal, note: `${note} ${lastWords()}`.trim() });
  port.close();
});
tell({ kind: 'started', pid: await service.pid });
await harmless;
port.on('message', ({ source, options }: ParserText) => {
  esbuild.transform(source, options).then(
    (result) => tell({ kind: 'answered', answer: parsed(result) }),
    (error: unknown) => {
      if (isTransformFailure(error)) return tell({ kind: 'answered', answer: malformed(error) });
      // The service is dying or unusable. The code above reports how it ends.
      note = String(error);
      service.kill();
    },
  );
});
tell({ kind: 'ready' });
