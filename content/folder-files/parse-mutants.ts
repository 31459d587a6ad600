/** A folder's mutants.json: solutions with one deliberate bug each, which the suite must catch. */
import { z } from 'zod';
import type { Description } from '#contract/folder/description.ts';
import { fileBytesMax } from '#contract/folder/files.ts';
import { fileNameIn, type Language, languageTraits } from '#contract/language/languages.ts';
import { applied, mutantTooLarge, withoutHead } from './edits.ts';
import { editsMax, FolderError, mutantsMax } from './layout.ts';
import { parseJson } from './parse-json.ts';

export interface Program {
  /** Its name, without a folder. */
  file: string;
  language: Language;
  source: string;
}

export interface Mutant extends Program {
  name: string;
  /** The rule that must kill it. Without one, any failure or crash does. */
  killedBy?: string;
}

const code = z.union([z.string(), z.array(z.string())], 'must be text, or a list of lines');
/** An empty start occurs everywhere. */
const part = code.refine((lines) => Boolean(lines[0]), 'must not start with an empty text');

const change = z.strictObject({
  of: z.string(),
  killedBy: z.string().optional(),
  bug: z.string().trim().min(1).max(300).regex(/^.*$/, 'must be one line of text'),
  edits: z
    .array(z.tuple([part, code], 'must be a pair, as in ["part", "replacement"]'))
    .min(1)
    .max(editsMax),
});

const name = z
  .string()
  .max(60)
  .regex(/^[a-z\d]+(-[a-z\d]+)*$/, 'must be lower-case words with hyphens, such as "never-saves"');

const changesSchema = z
  .record(name, change)
  .refine((changes) => Object.keys(changes).length <= mutantsMax, `must have at most ${mutantsMax} mutants`);

/** In the file's order, with their edits applied. Throws a `FolderError`. */
export function parseMutants(text: string, { rules }: Description, solutions: readonly Program[]): Mutant[] {
  const mutants: Mutant[] = [];
  const problems: string[] = [];
  for (const [name, { of, killedBy, bug, edits }] of Object.entries(parseJson('mutants.json', text, changesSchema))) {
    const solution = solutions.find(({ file }) => file === of);
    if (!solution) problems.push(`${name}.of must name a solution: ${solutions.map(({ file }) => file).join(', ')}.`);
    else if (killedBy !== undefined && !Object.hasOwn(rules, killedBy))
      problems.push(`${name}.killedBy must name a rule: ${Object.keys(rules).join(', ')}.`);
    else
      try {
        const { language } = solution;
        const source = `${languageTraits[language].comments.line} ${bug}\n${applied(edits, withoutHead(solution.source))}`;
        if (Buffer.byteLength(source) > fileBytesMax) throw new Error(mutantTooLarge);
        mutants.push({ name, killedBy, file: fileNameIn(language, name), language, source });
      } catch (error) {
        problems.push(`${name}.edits do not fit solutions/${of}, because ${(error as Error).message}`);
      }
  }
  if (problems.length > 0) throw new FolderError(...problems.map((problem) => `mutants.json: ${problem}`));
  return mutants;
}
