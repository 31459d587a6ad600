/**
 * The Python engine: CPython as WebAssembly, inside the isolate. Only the interpreter can parse a source. npm installs
 * Pyodide (Mozilla Public License 2.0) with CPython (Python Software Foundation License); the repository holds neither.
 */
import { createHash } from 'node:crypto';
import type { JudgedKata, PythonKata } from '#contract/judge/judged-kata.ts';
import { bundleExpression } from '../bundle.ts';
import type { Engine, SourcePositions } from '../engine.ts';
import { hostedCpuFactor } from '../limits.ts';
import { memoise } from '../memoise.ts';
import { explainRefusal } from './explain-refusal.ts';
import { ensureImages, imageFilesOf } from './image/images.ts';

/** `katas` are all that the judge knows, because building their images together takes no longer than building one. */
export function createPythonEngine(katas: readonly JudgedKata[]): Engine {
  const offering = katas.flatMap(({ python }) => (python ? [python] : []));
  const built = memoise(() => ensureImages(offering));
  const prepare = async (kata: PythonKata) => {
    const images = offering.some(({ module }) => module === kata.module) ? built('all') : ensureImages([kata]);
    const [transport] = await Promise.all([bundleExpression('./python/transport/index.ts'), images]);
    const { hash, ...files } = imageFilesOf(kata);
    return { transport, ...files, version: createHash('sha256').update(`${hash}\n${transport}`).digest('hex') };
  };
  // By image. Katas in folders share one, which holds nothing of theirs: each job brings its kata's binding.
  const made = new Map<string, ReturnType<typeof prepare>>();
  const prepared = ({ slug, python }: JudgedKata): ReturnType<typeof prepare> => {
    if (!python) throw new Error(`${slug} has no driver for Python`);
    return memoise(() => prepare(python), made)(python.module);
  };
  return {
    cpuFactor: hostedCpuFactor,
    versionFor: async (kata) => (await prepared(kata)).version,
    explain: explainRefusal,
    async admit({ kata, source }) {
      const { transport, module, image } = await prepared(kata);
      const own = kata.python?.own ? [kata.python.own.module, kata.python.own.binding] : [];
      const program = { kind: 'hosted', transport, module, image, source, own } as const;
      return { kind: 'admitted', program, positions: ownPositions(source) };
    },
  };
}

/** Python runs the learner's own text, so its positions need no map. They are hostile, though. */
function ownPositions(source: string): SourcePositions {
  const lines = source.split(/\r\n|[\n\r]/);
  const defined = new Set(Array.from(source.matchAll(/\b(?:def|class)\s+(\p{ID_Continue}+)/gu), ([, name]) => name));
  // A facade names the contract's functions as JavaScript does.
  const nameOf = (name: string): string | undefined =>
    [name, name.replace(/[A-Z]/g, (capital) => `_${capital.toLowerCase()}`)].find((one) => defined.has(one));
  const onlyLine = (fits: (text: string) => boolean): number | undefined =>
    lines.filter(fits).length === 1 ? lines.findIndex(fits) + 1 : undefined;
  return {
    original: (line, column) => ({ line: Math.min(line, lines.length), column }),
    rewrite: (text) => text,
    nameOf,
    // Two classes may each have a method of that name.
    definitionOf: (name) => onlyLine((text) => text.includes(`def ${nameOf(name)}(`)),
    classLineOf: (name) => onlyLine((text) => /^class\s+(\w+)/.exec(text)?.[1] === name),
  };
}
