/** Reads the handout of a kata on this machine: one that we ship, or an author's folder. */
import { findKata } from '#content/catalogue.ts';
import { listFolder } from '#content/folder-files/list-folder.ts';
import { parseDescription, parseStarters } from '#content/folder-files/parse-folder.ts';
import { readWholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import { folderCode } from '#content/kata-files/folder-texts.ts';
import { readContract, readStarter } from '#content/kata-files/read-code.ts';
import { taskMarkdown } from '#content/kata-text/plain-markdown.ts';
import type { Description } from '#contract/folder/description.ts';
import { shownPictures } from '#contract/folder/pictures.ts';
import type { Language } from '#contract/language/languages.ts';
import {
  isLocalLanguage,
  languageName,
  type TerminalLanguage,
  terminalLanguages,
} from '#contract/language/local-languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { UsageError } from '../grade/exit-code.ts';
import type { Code, Handout } from './handout.ts';
import { homeFolder, isHandBuilt, type Named, readingFolder, readWorded, wordFolder } from './read-worded.ts';

/** Throws a `UsageError` if the folder is broken, or the kata lacks the language. */
export const readHandout = (named: Named): Handout =>
  isHandBuilt(named) ? handBuiltHandout(named) : readingFolder(() => folderHandout(named));

function handBuiltHandout(named: Named): Handout {
  const { kata, language } = named;
  const { title, languages } = findKata(kata)!;
  if (isLocalLanguage(language) || !languages.includes(language)) throw notOffered(named, languages);
  const home = homeFolder(named);
  const { prompt, spelling } = readWorded(named);
  const code = { language, contract: readContract(home, language), starter: readStarter(home, language) };
  return { slug: kata, name: kata, title, task: taskMarkdown(prompt, spelling), pictures: new Map(), code };
}

function folderHandout(named: Named): Handout {
  const { language } = named;
  const { files, pictures, pictureFiles } = readWholeFolder(listFolder(homeFolder(named)));
  const description = parseDescription(files);
  const starters = parseStarters(files);
  const worded = wordFolder(files, language);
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
