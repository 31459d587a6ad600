/** Guesses what an author meant by a file that the format ignores. Pure. */
import { namedFiles, type ProgramFolder, starterFiles } from '#contract/folder/files.ts';
import { shortPath } from '#contract/folder/pick-files.ts';
import { findLanguageOfFile } from '#contract/language/languages.ts';
import type { FolderFiles } from '../layout.ts';

/** Completes "hint.md is ignored.", or is undefined if the file resembles none of the format's. `files` were read. */
export function remedyForNearMiss(path: string, files: FolderFiles): string | undefined {
  const names = path.toLowerCase().split('/');
  const name = names.at(-1)!;
  const isOnTop = names.length === 1;
  if (isOnTop && files.has(name)) return `Keep either it or ${name}, which was read.`;
  const folder = programFolderLike(stem(names[0]!));
  if (folder) return programRemedy(path, folder);
  if (!isOnTop && resembles(names[0]!, 'mutants') && findLanguageOfFile(name))
    return 'Write each mutant as edits in mutants.json.';

  const meant = namedFiles.find((file) => !files.has(file) && isMeantBy(file, name, isOnTop));
  if (meant === undefined) return undefined;
  return isOnTop ? `If you mean ${meant}, give it that name.` : `If you mean ${meant}, put it beside kata.json.`;
}

const programFolderLike = (name: string): ProgramFolder | undefined =>
  resembles(name, 'solutions') ? 'solutions' : resembles(name, 'cheats') ? 'cheats' : undefined;

const otherLanguages = /\.(java|kt|scala|rs|c|cc|cpp|cs|rb|ex|exs|erl|hs|clj|swift|ipynb)$/i;

function programRemedy(path: string, folder: ProgramFolder): string | undefined {
  const name = path.split('/').at(-1)!;
  if (otherLanguages.test(name)) return 'The judge takes only .ts, .js, .py and .go files.';
  const program = name.replace(/\.txt$/i, '');
  if (program.endsWith('.d.ts') || !findLanguageOfFile(program)) return undefined;
  return `To have it judged, make it ${folder}/${shortPath(program)}.`;
}

/** Names that courses commonly give to the same text. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  'prompt.md': ['readme', 'task', 'assignment', 'instructions', 'problem', 'description'],
  'opening.md': ['intro', 'introduction'],
};

/** Any other ending, such as .png or .bak, is no slip. */
const textEndings = /^[^.]*$|\.(md|mdx|markdown|txt|rtf|docx?|json[c5]?|ya?ml|[cm]?[jt]s|py|go)$/;

function isMeantBy(file: string, name: string, isOnTop: boolean): boolean {
  if (!isOnTop) return name === file;
  if (!textEndings.test(name) || name.endsWith('.d.ts')) return false;
  if (starterFiles.includes(file))
    return (
      resembles(stem(name), 'starter') && findLanguageOfFile(name.replace(/\.txt$/, '')) === findLanguageOfFile(file)
    );
  return resembles(stem(name), stem(file)) || (otherNames[file]?.includes(stem(name)) ?? false);
}

/** Without endings, and without the mark of a copy, as in "hints (1).md". */
const stem = (name: string): string => name.trimStart().split(/[. ]/, 1)[0]!;

/** Whether they differ by at most one slip: a letter too many, too few or wrong, or two letters swapped. */
function resembles(typed: string, meant: string): boolean {
  // In a short word, a wrong letter makes another word, such as "data".
  if (meant.length < 5) return typed === meant || typed === `${meant}s`;
  let at = 0;
  while (at < meant.length && typed[at] === meant[at]) at += 1;
  const restsAgree = (typedSkip: number, meantSkip: number): boolean =>
    typed.slice(at + typedSkip) === meant.slice(at + meantSkip);
  const isSwapped = typed[at] === meant[at + 1] && typed[at + 1] === meant[at] && restsAgree(2, 2);
  return restsAgree(1, 0) || restsAgree(0, 1) || restsAgree(1, 1) || isSwapped;
}
