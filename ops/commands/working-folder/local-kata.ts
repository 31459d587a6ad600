/** Reads a kata on this machine for a working folder: one that we ship, or an author's folder. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findKata } from '#content/catalogue.ts';
import { listFolder } from '#content/folder-files/list-folder.ts';
import { parseJudgedParts, parseStarters } from '#content/folder-files/parse-folder.ts';
import { readWholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import { folderCode } from '#content/kata-files/folder-texts.ts';
import { withFamilySteps } from '#content/kata-files/read-kata.ts';
import { readFinePrintPhrases, readFolderVocabulary, readVocabulary } from '#content/kata-files/read-vocabulary.ts';
import { wordAuthorsTexts, type Worded, wordOurTexts } from '#content/kata-files/worded.ts';
import { parsedText } from '#content/kata-text/parsed-text.ts';
import { taskMarkdown } from '#content/kata-text/plain-markdown.ts';
import type { Description } from '#contract/folder/description.ts';
import { shownPictures } from '#contract/folder/pictures.ts';
import { fileNameIn, type Language, languageTraits } from '#contract/language/languages.ts';
import {
  isLocalLanguage,
  languageName,
  type TerminalLanguage,
  terminalLanguages,
} from '#contract/language/local-languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { root } from '#ops/build/root.ts';
import { UsageError } from '../grade/exit-code.ts';
import { orProblems } from '../grade/kata-folder.ts';
import type { Code, Handout } from './handout.ts';
import type { WorkingFolder } from './working-folder.ts';

type Named = Pick<WorkingFolder, 'kata' | 'folder' | 'language'>;

const content = join(root, 'content');

const homeFolder = ({ kata, folder }: Named): string => folder ?? join(content, 'katas', kata);

const isHandBuilt = ({ kata, folder }: Named): boolean => folder === undefined && !findKata(kata)!.inFolder;

export const readLesson = (named: Named): Worded =>
  isHandBuilt(named) ? wordHandBuilt(named) : openKataFolder(named).worded;

/** Throws a `UsageError` if the folder is broken, or the kata lacks the language. */
export const readHandout = (named: Named): Handout =>
  isHandBuilt(named) ? handBuiltHandout(named) : folderHandout(named);

function wordHandBuilt(named: Named): Worded {
  const home = homeFolder(named);
  const read = (file: string): string => readFileSync(join(home, file), 'utf8');
  const files = withFamilySteps(home, { prompt: read('prompt.md'), hints: '', steps: read('steps.md') });
  return wordOurTexts(files, readVocabulary(home, named.language, 'texts'));
}

function handBuiltHandout(named: Named): Handout {
  const { kata, language } = named;
  const { title, languages } = findKata(kata)!;
  if (isLocalLanguage(language) || !languages.includes(language)) throw notOffered(named, languages);
  const read = (file: string): string => readFileSync(join(homeFolder(named), file), 'utf8');
  const { prompt, spelling } = wordHandBuilt(named);
  const code = {
    language,
    contract: read(languageTraits[language].contract),
    starter: read(fileNameIn(language, 'starter')),
  };
  return { slug: kata, name: kata, title, task: taskMarkdown(prompt, spelling), pictures: new Map(), code };
}

function openKataFolder(named: Named) {
  const { language } = named;
  const opened = orProblems(() => {
    const whole = readWholeFolder(listFolder(homeFolder(named)));
    const { description, steps } = parseJudgedParts(whole.files);
    const written = { description, steps, prompt: parsedText(whole.files, 'prompt.md'), hints: [] };
    const spelling = readFolderVocabulary(description, language, 'texts', content);
    const worded = wordAuthorsTexts(written, spelling, readFinePrintPhrases(language, content));
    return { ...whole, description, worded, starters: parseStarters(whole.files) };
  });
  if (opened.kind === 'problems') throw new UsageError(`Cannot read the kata. ${opened.problems.join(' ')}`);
  return opened.kata;
}

function folderHandout(named: Named): Handout {
  const { language } = named;
  const { description, worded, starters, pictures, pictureFiles } = openKataFolder(named);
  const offered = description.ownStarter ? starters.map((starter) => starter.language) : terminalLanguages;
  if (!offered.some((one) => one === language)) throw notOffered(named, offered);
  const inTask = shownPictures(pictures).filter(([, { namedIn }]) => namedIn.includes('prompt.md'));
  return {
    slug: description.slug,
    name: description.slug,
    title: description.title,
    task: taskMarkdown(worded.prompt, worded.spelling),
    pictures: new Map(inTask.map(([path]) => [path, pictureFiles.get(path)!])),
    code: isLocalLanguage(language) ? { language, description } : writtenCode(description, starters, language),
  };
}

function writtenCode(description: Description, own: ReturnType<typeof parseStarters>, language: Language): Code {
  const { contracts, starters } = folderCode(description, own);
  return { language, contract: contracts[language]!, starter: starters[language]! };
}

function notOffered(named: Named, offered: readonly TerminalLanguage[]): UsageError {
  const others = isHandBuilt(named) ? ' Only katas in folders, such as quorum-register, have Java and Rust.' : '';
  return new UsageError(
    `${named.kata} has no starter in ${languageName(named.language)}. Choose ${withOr(offered)}.${others}`,
  );
}
