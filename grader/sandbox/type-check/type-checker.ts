/**
 * Checks the types of folders' suites, one at a time. Checks are rare, so each gets a process of its own, which then
 * frees its memory and never sees another author's suite. The result is only advice, so nothing is tried twice.
 */
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { createHelper } from '../processes/helper.ts';
import { createLanes } from '../processes/lanes.ts';
import { openTypeProcess, type TypeProblem, type TypeProcess, type TypeQuestion } from './type-process.ts';

export type { TypeProblem } from './type-process.ts';

export interface TypeChecker {
  check(files: ReadonlyMap<string, string>): Promise<TypeProblem[] | undefined>;
  close(): Promise<void>;
}

/** Those of the tsconfig.json that authors get. A test compares the two. */
export const compilerOptions = {
  target: 'ESNext',
  lib: ['ESNext'],
  module: 'ESNext',
  moduleResolution: 'Bundler',
  types: [],
  strict: true,
  noEmit: true,
  allowJs: true,
  rootDirs: ['.', 'solutions', 'cheats', 'generated'],
  paths: { 'quorum-dojo/kit': ['./generated/types/kit.d.ts'] },
};

const typeFiles = ['types/kit.d.ts', 'types/shapes.d.ts', 'types/globals.d.ts'];
const problemsMax = 5;
const messageUnitsMax = 500;

/** `log` hears of our own failures. */
export function createTypeChecker(log: (line: string) => void, open: () => TypeProcess = openTypeProcess): TypeChecker {
  const helper = createHelper<TypeQuestion, TypeProblem[] | null, TypeProcess>(open);
  const turns = createLanes(1, () => helper);

  const ask = async (question: TypeQuestion): Promise<TypeProblem[] | undefined> => {
    try {
      const attempt = await (await helper.ready()).attempt(question);
      if (attempt.kind === 'lost') throw new Error(attempt.note);
      if (attempt.kind === 'exhausted') return undefined;
      return attempt.answer?.map(({ line, message }) => ({ line, message: printableLine(message, messageUnitsMax) }));
    } catch (error) {
      log(`A suite's types were not checked: ${(error as Error).message}`);
      return undefined;
    } finally {
      await helper.stop();
    }
  };

  return {
    async check(texts) {
      const suite = texts.get('suite.ts')!;
      if (Buffer.byteLength(suite) > sourceLimitBytes) return undefined;
      const types = typeFiles.map((path): [string, string] => [`/generated/${path}`, texts.get(path)!]);
      return turns.use(() => ask({ files: [['/suite.ts', suite], ...types], compilerOptions, problemsMax }));
    },
    close: helper.stop,
  };
}
