/** Turns a folder's files into a kata. It runs none of them, and trusts none. */
import { type Description, descriptionSchema } from '#contract/folder/description.ts';
import { languageOfFile } from '#contract/language/languages.ts';
import {
  fileBytesMax,
  isProgramIn,
  optionalFiles,
  type ProgramFolder,
  requiredFiles,
  starterFiles,
  tooLarge,
  tooManyPrograms,
} from '#contract/folder/files.ts';
import type { TextFile } from '#contract/folder/pictures.ts';
import type { JudgedPart } from '#contract/folder/task.ts';
import { withOr } from '#contract/text/lists.ts';
import type { FolderSteps } from '../kata-files/folder-steps.ts';
import type { KataText } from '../kata-text/parse-text.ts';
import { parsedText } from '../kata-text/parsed-text.ts';
import type { Section } from '../kata-text/sections.ts';
import { FolderError, type FolderFiles } from './layout.ts';
import { parseJson } from './parse-json.ts';
import { parseHints, parseSteps } from './parse-lesson.ts';
import { type Mutant, parseMutants, type Program } from './parse-mutants.ts';
import { parseExecution, type WrittenExecution } from './parse-opening.ts';

/** All that the judge needs. */
export interface JudgedParts extends FolderSteps {
  description: Description;
  /** The text of suite.ts. */
  suite: string;
}

export interface WholeKata extends JudgedParts {
  prompt: KataText;
  /** Sorted by file. */
  solutions: Program[];
  /** The author's own, in the order of the languages. */
  starters: Program[];
  cheats: Program[];
  mutants: Mutant[];
  hints: Section[];
  opening: KataText;
  /** Set if opening.md asks for an execution. */
  execution?: WrittenExecution | undefined;
  /** Released versions did not read these parts of this folder, so the check only warns of what they get wrong. */
  warnsOnly?: readonly JudgedPart[];
}

/** Throws a `FolderError`. */
export const parseDescription = (files: FolderFiles): Description =>
  parseJson('kata.json', textOf(files, 'kata.json'), descriptionSchema);

/** Ignores the other files, so that an author can grade before those are written. Throws a `FolderError`. */
export function parseJudgedParts(files: FolderFiles): JudgedParts {
  const description = parseDescription(files);
  const suite = textOf(files, 'suite.ts');
  const { steps, checks } = stepsIn(files, description);
  return { description, suite, steps, checks };
}

/** Throws a `FolderError`. */
export function parseStarters(files: FolderFiles): Program[] {
  if (!parseDescription(files).ownStarter) return [];
  const paths = starterFiles.filter((path) => files.has(path));
  if (paths.length === 0) throw new FolderError(`kata.json has \`ownStarter\`. Add ${withOr(starterFiles)} beside it.`);
  return paths.map((path) => programAt(files, path));
}

/** Throws a `FolderError`. */
export function parseFolder(files: FolderFiles): WholeKata {
  const kata = parseWithoutMutants(files);
  const text = textOf(files, 'mutants.json').trimEnd() || '{}';
  return {
    ...kata,
    cheats: programsIn(files, 'cheats'),
    mutants: parseMutants(text, kata.description, kata.solutions),
    execution: parseExecution(kata.opening, kata.description, kata.solutions),
  };
}

/** All that a page can show. Throws a `FolderError`. */
export const parseWithoutMutants = (files: FolderFiles): Omit<WholeKata, 'mutants' | 'cheats'> => ({
  ...parseJudgedParts(files),
  solutions: solutionsIn(files),
  starters: parseStarters(files),
  prompt: markdownIn(files, 'prompt.md'),
  hints: parseHints(markdownIn(files, 'hints.md')).hints,
  opening: markdownIn(files, 'opening.md'),
});

/** The mistakes in hints.md and steps.md that do not make the folder unfit. Throws a `FolderError` for the others. */
export const lessonWarnings = (files: FolderFiles): string[] => [
  ...parseHints(markdownIn(files, 'hints.md')).warnings,
  ...stepsIn(files, parseDescription(files)).warnings,
];

/** Without a byte order mark, and with Unix line ends, so that edits match. A missing optional file is empty. */
function textOf(files: FolderFiles, path: string): string {
  const saved = files.get(path) ?? '';
  if (Buffer.byteLength(saved) > fileBytesMax) throw new FolderError(tooLarge(path));
  const text = saved.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  if (text.trim() !== '' || optionalFiles.includes(path)) return text;
  if (files.has(path)) throw new FolderError(`${path} is empty. Write it.`);
  throw new FolderError(`${path} is missing. A kata's folder needs ${requiredFiles.join(', ')} and a solution.`);
}

function solutionsIn(files: FolderFiles): Program[] {
  const solutions = programsIn(files, 'solutions');
  if (solutions.length === 0) throw new FolderError('solutions has no program. Add a .ts, .js, .py or .go file there.');
  return solutions;
}

function programsIn(files: FolderFiles, folder: ProgramFolder): Program[] {
  const paths = [...files.keys()].filter((path) => isProgramIn(folder, path)).sort();
  const tooMany = tooManyPrograms(paths);
  if (tooMany) throw new FolderError(tooMany);
  return paths.map((path) => programAt(files, path));
}

const programAt = (files: FolderFiles, path: string): Program => ({
  file: path.split('/').at(-1)!,
  language: languageOfFile(path),
  source: textOf(files, path),
});

function markdownIn(files: FolderFiles, path: TextFile): KataText {
  // This refuses a file that is missing or too large.
  textOf(files, path);
  return parsedText(files, path);
}

const stepsIn = (files: FolderFiles, description: Description) =>
  parseSteps(markdownIn(files, 'steps.md'), () => markdownIn(files, 'hints.md'), description);
