/**
 * Reads the solutions that a kata shows after a pass. It checks no policy, so pages must go through
 * app/_server/work/solution.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { z } from 'zod';
import { type Language, findLanguageOfFile, languageOfFile } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { visibleText } from '../words/visible-text.ts';
import { headingOf, withoutHeading } from './heading.ts';

/** A kata's solutions.json. Solutions that only test the suite's fairness are left out of it. */
const listSchema = z.array(
  z.strictObject({
    /** In the kata's `solutions` folder. */
    file: z.string().regex(/^[a-z0-9-]+\.[a-z]+$/),
    title: z.string().min(1),
    /** A word or two. */
    style: z.string().min(1),
    /** One sentence on what sets it apart, with code in backticks. */
    differs: z.string().min(1),
    /** The lines that the sentence is about, starting at the only line that contains `from`. */
    theirs: z.strictObject({ from: z.string().min(1), lines: z.int().positive() }),
    /** Lines of the learner's code that contain one of these deal with the same thing. */
    yours: z.array(z.string().min(1)),
    /** The solution in another language that this one follows call by call. Tests demand the same trace hash. */
    twinOf: z.string().optional(),
    /** The same, if it keeps that solution's design but follows its own language's habits. */
    portOf: z.string().optional(),
  }),
);

export interface KataSolution {
  /** Unique in its kata, and fit for an address. */
  id: string;
  title: string;
  style?: string;
  differs: string;
  language: Language;
  source: string;
  /** Line numbers, from 1. A kata in a folder marks none. */
  marked: number[];
  yours: string[];
}

const folderOf = (slug: string): string => join(/* turbopackIgnore: true */ process.cwd(), 'content', 'katas', slug);

export const readList = async (slug: string): Promise<z.infer<typeof listSchema>> =>
  listSchema.parse(JSON.parse(await readFile(join(folderOf(slug), 'solutions.json'), 'utf8')));

/** In the order listed. Throws if the list does not match the files. */
export async function readSolutions({ slug, inFolder }: Pick<Kata, 'slug' | 'inFolder'>): Promise<KataSolution[]> {
  if (inFolder) return readUnlisted(join(folderOf(slug), 'solutions'));
  const list = await readList(slug);
  return Promise.all(
    list.map(async ({ file, title, style, differs, theirs, yours }): Promise<KataSolution> => {
      const language = languageOfFile(file);
      const source = withoutHeading(await readFile(join(folderOf(slug), 'solutions', file), 'utf8'), language);
      const [first, ...more] = source.split('\n').flatMap((line, at) => (line.includes(theirs.from) ? [at + 1] : []));
      if (first === undefined || more.length > 0)
        throw new Error(`${slug}/solutions.json: “${theirs.from}” must occur on exactly one line of ${file}`);
      const marked = Array.from({ length: theirs.lines }, (_, offset) => first + offset);
      return { id: parse(file).name, title, style, differs, language, source, marked, yours };
    }),
  );
}

/** A kata in a folder has no list. It shows every solution, by file name, as its first comment describes it. */
async function readUnlisted(folder: string): Promise<KataSolution[]> {
  const files = (await readdir(folder)).filter((file) => findLanguageOfFile(file) !== undefined).sort();
  return Promise.all(files.map(async (file) => unlistedSolution(file, await readFile(join(folder, file), 'utf8'))));
}

/** `text` may be an instructor's. */
export function unlistedSolution(file: string, text: string): KataSolution {
  const language = languageOfFile(file);
  const { title, differs } = headingOf(text, language);
  return {
    id: file.replaceAll(/\W/g, '-'),
    title: visibleText(title || file),
    differs: visibleText(differs),
    language,
    source: withoutHeading(text, language),
    marked: [],
    yours: [],
  };
}
