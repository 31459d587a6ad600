/** Reads the task and the steps of a kata on this machine, in a working folder's language. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findKata } from '#content/catalogue.ts';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { withFamilySteps } from '#content/kata-files/read-kata.ts';
import { readFinePrintPhrases, readFolderVocabulary, readVocabulary } from '#content/kata-files/read-vocabulary.ts';
import { wordAuthorsTexts, type Worded, wordOurTexts } from '#content/kata-files/worded.ts';
import { parsedText } from '#content/kata-text/parsed-text.ts';
import type { TerminalLanguage } from '#contract/language/local-languages.ts';
import { root } from '#ops/build/root.ts';
import { UsageError } from '../grade/exit-code.ts';
import { orProblems } from '../grade/kata-folder.ts';
import type { WorkingFolder } from '../grade/working-folder.ts';

/** A kata that we ship, or an author's folder. */
export type Named = Pick<WorkingFolder, 'kata' | 'folder' | 'language'>;

/** The site's own readers start from the current directory, which here is the learner's. */
const content = join(root, 'content');

export const homeFolder = ({ kata, folder }: Named): string => folder ?? join(content, 'katas', kata);

export const isHandBuilt = ({ kata, folder }: Named): boolean => folder === undefined && !findKata(kata)!.inFolder;

/** It has no hints. */
export function readWorded(named: Named): Worded {
  const home = homeFolder(named);
  if (!isHandBuilt(named)) return readingFolder(() => wordFolder(readFolder(home), named.language));
  const read = (file: string): string => readFileSync(join(home, file), 'utf8');
  const files = withFamilySteps(home, { prompt: read('prompt.md'), hints: '', steps: read('steps.md') });
  return wordOurTexts(files, readVocabulary(home, named.language, 'texts'));
}

export function wordFolder(files: FolderFiles, language: TerminalLanguage): Worded {
  const { description, steps } = parseJudgedParts(files);
  const written = { description, steps, prompt: parsedText(files, 'prompt.md'), hints: [] };
  const spelling = readFolderVocabulary(description, language, 'texts', content);
  return wordAuthorsTexts(written, spelling, readFinePrintPhrases(language, content));
}

/** Turns a mistake in an author's folder into a `UsageError`. */
export function readingFolder<Read>(read: () => Read): Read {
  const opened = orProblems(read);
  if (opened.kind === 'problems') throw new UsageError(`Cannot read the kata. ${opened.problems.join(' ')}`);
  return opened.kata;
}
