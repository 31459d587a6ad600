/** The folder that `kata start` writes. Its dojo.json lets `grade` and `submit` do without arguments. */
import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { z } from 'zod';
import { decodeSource } from '#content/folder-files/decode-source.ts';
import { FolderError } from '#content/folder-files/layout.ts';
import { parseJson } from '#content/folder-files/parse-json.ts';
import { slugSchema } from '#contract/api/submissions.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { fileNameIn } from '#contract/language/languages.ts';
import {
  isLocalLanguage,
  localTraits,
  type TerminalLanguage,
  terminalLanguages,
} from '#contract/language/local-languages.ts';
import { root } from '#ops/build/root.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { UsageError } from './exit-code.ts';
import { shown } from './paint.ts';

export const settingsFile = 'dojo.json';
const settingsBytesMax = 8_192;
/** What `grade` keeps between its runs. */
export const stateFolder = '.dojo';
export const verdictFile = 'verdict.json';

const settingsSchema = z.object({
  format: z.literal(1, 'must be 1, the only format that this version reads'),
  /** A slug of ours, that of a cohort's own kata, or the one in `folder`. */
  kata: slugSchema,
  language: z.enum(terminalLanguages),
  /** Set if the kata is an author's folder on this machine. It starts from the working folder. */
  folder: z.string().optional(),
});
export type Settings = z.infer<typeof settingsSchema>;

export interface WorkingFolder extends Omit<Settings, 'format'> {
  /** It is absolute, and so is `folder`. */
  path: string;
  /** The learner's file, from the current directory. */
  file: string;
}

export const solutionFile = (language: TerminalLanguage): string =>
  isLocalLanguage(language) ? localTraits[language].solution : fileNameIn(language, 'solution');

const isWorkingFolder = (path: string): boolean => existsSync(join(path, settingsFile));

/** The one that a command's only argument names, or without arguments the one around us. Throws a `UsageError`. */
export function findWorkingFolder(positionals: readonly string[]): WorkingFolder | undefined {
  const [named, ...others] = positionals;
  if (named !== undefined) return others.length === 0 && isWorkingFolder(named) ? read(resolve(named)) : undefined;
  for (let path = process.cwd(); ; path = dirname(path)) {
    if (isWorkingFolder(path)) return read(path);
    if (path === dirname(path)) return undefined;
  }
}

function read(path: string): WorkingFolder {
  const file = join(path, settingsFile);
  const stats = statSync(file);
  if (!stats.isFile() || stats.size > settingsBytesMax)
    throw new UsageError(`Cannot read ${shown(file)}, because \`kata start\` did not write it.`);
  try {
    const text = decodeSource(readFileSync(file)).replace(/^\uFEFF/, '');
    const { kata, language, folder } = parseJson(settingsFile, text, settingsSchema);
    const solution = relative('.', join(path, solutionFile(language)));
    return { path, kata, language, file: solution, ...(folder !== undefined && { folder: resolve(path, folder) }) };
  } catch (error) {
    throw error instanceof FolderError ? new UsageError(shown(error.message)) : error;
  }
}

const sourcePatterns: Partial<Record<TerminalLanguage, string[]>> = {
  java: ['*.java', '*/*.java'],
  rust: ['Cargo.toml', 'src/**/*.rs'],
};

/** The files on which its verdict depends, by their paths within it. */
export const sourceFiles = ({ path, language }: WorkingFolder): string[] =>
  globSync(sourcePatterns[language] ?? solutionFile(language), { cwd: path }).sort();

/** How to type one of our commands in `folder`. Outside a clone, npm must be told where that is. */
export function commandIn(folder: string, script: string, args = ''): string {
  const isInClone = (resolve(folder) + sep).startsWith(root + sep);
  return commandLine(script, args).replace(
    /^npm run/,
    `npm ${isInClone ? '' : `--prefix ${shellWord(root)} `}run --silent`,
  );
}
