/** A twin is a solution that makes the same calls as one in JavaScript, and so must get the same trace hash. */
import { readList } from '../solution-files/read-solutions.ts';
import { type EngineKind, type Program, solutionsOf } from './solutions.ts';

export interface Twins {
  twin: Program;
  /** In JavaScript or TypeScript. */
  original: Program;
}

/** The engine's first pair in solutions.json. Undefined if it names none, or a file that does not exist. */
export async function findTwins(slug: string, engine: EngineKind): Promise<Twins | undefined> {
  const list = await readList(slug);
  const originalOf = ({ file }: Program) => list.find((entry) => entry.file === file)?.twinOf;
  const twin = solutionsOf(slug, engine).find(originalOf);
  const original = twin && solutionsOf(slug).find(({ file }) => file === originalOf(twin));
  return original && { twin, original };
}
