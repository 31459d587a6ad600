/** A twin is a solution that makes the same calls as one in another language, and so must get the same trace hash. */
import { readList } from '../solution-files/read-solutions.ts';
import { type Program, solutionsOf } from './solutions.ts';

export interface Twins {
  python: Program;
  javascript: Program;
}

/** The first pair that solutions.json names. Undefined if it names none, or a file that does not exist. */
export async function findTwins(slug: string): Promise<Twins | undefined> {
  const entry = (await readList(slug)).find(({ twinOf }) => twinOf !== undefined);
  const python = solutionsOf(slug, 'python').find(({ file }) => file === entry?.file);
  const javascript = solutionsOf(slug).find(({ file }) => file === entry?.twinOf);
  return python && javascript && { python, javascript };
}
