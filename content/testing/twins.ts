/**
 * A twin is a solution with the design of one in JavaScript, which the benchmark compares it with. An exact twin also
 * makes the same calls, and so must get the same trace hash.
 */
import { readList } from '../solution-files/read-solutions.ts';
import { type EngineKind, type Program, solutionsOf } from './solutions.ts';

export interface Twins {
  twin: Program;
  /** In JavaScript or TypeScript. */
  original: Program;
  isExact: boolean;
}

/** The engine's first pair in solutions.json. Undefined if it names none that exists. */
export async function findTwins(slug: string, engine: EngineKind): Promise<Twins | undefined> {
  const list = await readList(slug);
  for (const twin of solutionsOf(slug, engine)) {
    const { twinOf, portOf = twinOf } = list.find(({ file }) => file === twin.file) ?? {};
    const original = solutionsOf(slug).find(({ file }) => file === portOf);
    if (original) return { twin, original, isExact: twinOf !== undefined };
  }
  return undefined;
}
