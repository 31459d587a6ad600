/**
 * Tries Python's own walls. It takes a second of CPU time, so only `doctor` does it, and a starting worker does not.
 */
import { readFileSync } from 'node:fs';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { RunRequest } from '#contract/judge/request.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import { defaultLimits } from '../limits.ts';
import { ensureImages, type ImageFiles, imageFilesOf } from '../python/image/images.ts';
import { readImage } from '../python/transport/image.ts';
import { runtime, startInterpreter } from '../python/transport/interpreter.ts';
import { wall, type Wall } from './walls.ts';

const heapMib = defaultLimits.memoryMib / 2;

/** These run as the module is evaluated, so they suit any kata. */
const computes = 'raise ValueError(sum(range(100)))';
const hoards = `hoard = bytes(${heapMib + 1} << 20)\nraise ValueError("it fitted")`;
const shares = 'import json\njson.note = 1\nraise ValueError("it wrote")';
const pries = 'raise ValueError(getattr(print, "__globals__"))';

/** Empty if no kata offers Python. */
export async function tryPython(
  katas: readonly JudgedKata[],
  run: (request: RunRequest) => Promise<RunReport>,
): Promise<Wall[]> {
  const { slug, python } = katas.find((kata) => kata.python) ?? {};
  if (!slug || !python) return [];
  try {
    await ensureImages(katas.flatMap((kata) => kata.python ?? []));
  } catch (error) {
    return [{ name: 'Python runs', holds: false, note: (error as Error).message }];
  }
  const ran = (source: string) => run({ kata: slug, language: 'python', source, seed: 1 });
  const computed = await ran(computes);
  const runs = computed.kind === 'crashed' && computed.error.startsWith('ValueError: 4950');
  const running = wall('Python runs', !runs, {
    holds: 'A small Python program gives the right answer in the sandbox.',
    fails: `A small Python program gave no right answer, but ended as ${computed.kind}.`,
  });
  if (!runs) return [running];

  const reached = reachedFrom(imageFilesOf(python));
  const hoarded = await ran(hoards);
  const stopped = [await ran(shares), await ran(pries)].map(
    (report) => report.kind === 'crashed' && report.error.startsWith('AttributeError'),
  );
  return [
    running,
    wall('Python’s guard', stopped.includes(false), {
      holds: 'Python cannot change a module that nodes share, or reach the judge’s own variables.',
      fails: 'Python changed a module that nodes share, or reached the judge’s own variables.',
    }),
    wall('Python cut off', reached && reached.length > 0, {
      holds: 'Even without its guard, Python reaches no files, sockets, processes or JavaScript.',
      fails: `These trials succeeded in Python: ${reached?.join(', ')}.`,
    }),
    wall('Python’s heap', !(hoarded.kind === 'exhausted' && hoarded.resource === 'memory'), {
      holds: `Python’s heap cannot grow beyond ${heapMib} MiB.`,
      fails: `Python was not stopped when it asked for more than ${heapMib} MiB.`,
    }),
  ];
}

/**
 * The trials of runtime/trials.py that succeed, or undefined if the trials do not work. They run in this process,
 * so that no other wall can hide a hole.
 */
function reachedFrom(files: ImageFiles): string[] | undefined {
  const module = new WebAssembly.Module(readFileSync(files.module));
  const image = readImage(Uint8Array.from(readFileSync(files.image)).buffer);
  const succeeds = (trial: string, argument: string): unknown => {
    let succeeded: unknown = false;
    try {
      startInterpreter(module, image, heapMib).enter(runtime, ['try', 0, trial, argument], ([, answer]) => {
        succeeded = answer;
        return undefined;
      });
    } catch {
      // It called an import that does not work, which stopped the interpreter.
    }
    return succeeded;
  };
  const trials = { read: import.meta.filename, write: '/dev/null', socket: '', process: 'exit 0', javascript: '' };
  const answers = Object.entries(trials).map(([trial, argument]) => ({ trial, answer: succeeds(trial, argument) }));
  if (succeeds('compute', '') !== true || answers.some(({ answer }) => answer === null)) return undefined;
  return answers.filter(({ answer }) => answer).map(({ trial }) => trial);
}
