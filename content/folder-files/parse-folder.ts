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
import { withOr } from '#contract/text/lists.ts';
import { type FolderSteps, folderSteps, problemsOfSteps } from '../kata-files/folder-steps.ts';
import { FolderError, type FolderFiles, hintsMax } from './layout.ts';
import { parseJson } from './parse-json.ts';
import { type Mutant, parseMutants, type Program } from './parse-mutants.ts';

/** All that the judge needs. */
export interface JudgedParts extends FolderSteps {
  description: Description;
  /** The text of suite.ts. */
  suite: string;
}

export interface WholeKata extends JudgedParts {
  prompt: string;
  /** Sorted by file. */
  solutions: Program[];
  /** The author's own, in the order of the languages. */
  starters: Program[];
  cheats: Program[];
  mutants: Mutant[];
  /** Each starts with its heading. */
  hints: string[];
  opening?: string;
}

/** Throws a `FolderError`. */
export const parseDescription = (files: FolderFiles): Description =>
  parseJson('kata.json', textOf(files, 'kata.json'), descriptionSchema);

/** Ignores the other files, so that an author can grade before those are written. Throws a `FolderError`. */
export function parseJudgedParts(files: FolderFiles): JudgedParts {
  const description = parseDescription(files);
  return { description, suite: textOf(files, 'suite.ts'), ...stepsIn(files, description) };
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
  };
}

/** All that a page can show. Throws a `FolderError`. */
export const parseWithoutMutants = (files: FolderFiles): Omit<WholeKata, 'mutants' | 'cheats'> => ({
  ...parseJudgedParts(files),
  solutions: solutionsIn(files),
  starters: parseStarters(files),
  prompt: textOf(files, 'prompt.md'),
  hints: hintsIn(textOf(files, 'hints.md')),
  opening: textOf(files, 'opening.md').trim() || undefined,
});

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

function stepsIn(files: FolderFiles, description: Description): FolderSteps {
  const markdown = textOf(files, 'steps.md');
  const hints = markdown === '' ? [] : hintsIn(textOf(files, 'hints.md'));
  const problems = problemsOfSteps(markdown, description, hints.length);
  if (problems.length > 0) throw new FolderError(...problems);
  return folderSteps(markdown, description);
}

function hintsIn(markdown: string): string[] {
  const hints = markdown.split(/^(?=## )/m).filter((section) => section.startsWith('## '));
  if (hints.length === 0 && markdown.trim() !== '')
    throw new FolderError('hints.md has no hint. Start each one with a heading, as in "## Count per node".');
  if (hints.length > hintsMax) throw new FolderError(`hints.md has ${hints.length} hints. Keep at most ${hintsMax}.`);
  return hints.map((hint) => hint.trim());
}
