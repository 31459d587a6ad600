/** `kata start KATA [FOLDER] [--language NAME]`: writes a working folder. It never overwrites a file. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { judgedKatas } from '#content/catalogue.ts';
import { parseDescription } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { isReservedSlug, laterKatas, qualifiedName } from '#content/reserved-slugs.ts';
import { slugSchema } from '#contract/api/submissions.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import {
  isLocalLanguage,
  languageName,
  type TerminalLanguage,
  terminalLanguages,
} from '#contract/language/local-languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { exitCodes, UsageError } from '../grade/exit-code.ts';
import { namesFolder, namesIn } from '../grade/kata-folder.ts';
import { shown, shownTitle } from '../grade/paint.ts';
import { whyUnreadable } from '../grade/read-source.ts';
import { giveUp, type Terminal } from '../submit/terminal.ts';
import { fetchHandout } from './fetch-handout.ts';
import { asJson, type Handout, handoutFiles, taskFile } from './handout.ts';
import { readHandout } from './read-handout.ts';
import { readingFolder } from './read-worded.ts';
import { commandIn, findWorkingFolder, type Settings, settingsFile, solutionFile } from '../grade/working-folder.ts';

export interface StartRequest {
  /** A slug, the name of a cohort's own kata, or an author's folder. */
  kata: string;
  folder?: string | undefined;
  language?: string | undefined;
}

/** Resolves to the exit code. */
export async function startKata(request: StartRequest, terminal: Terminal): Promise<number> {
  try {
    await start(request, terminal);
    return exitCodes.passed;
  } catch (error) {
    return giveUp(terminal, error);
  }
}

async function start(request: StartRequest, terminal: Terminal): Promise<void> {
  const language = readLanguage(request.language ?? 'typescript');
  const isAuthors = namesFolder(request.kata);
  const handout = isAuthors
    ? authorsHandout(request.kata, language)
    : await findHandout(request.kata, language, terminal);
  const folder = request.folder ?? usualFolder(handout, language);
  const settings: Settings = {
    format: 1,
    kata: handout.slug,
    language,
    ...(isAuthors && { folder: relative(folder, request.kata) }),
  };
  write(folder, { ...handoutFiles(handout), [settingsFile]: asJson(settings) }, handout.pictures);
  terminal.print(welcome(folder, handout, language));
}

function readLanguage(typed: string): TerminalLanguage {
  const language = terminalLanguages.find((one) => one === typed.toLowerCase());
  if (language) return language;
  throw new UsageError(`--language must be ${withOr(terminalLanguages)}, not ${JSON.stringify(typed)}.`);
}

function authorsHandout(folder: string, language: TerminalLanguage): Handout {
  const { slug } = readingFolder(() => parseDescription(readFolder(folder)));
  return readHandout({ kata: slug, folder, language });
}

/** A name means what it would mean to `submit`. */
async function findHandout(name: string, language: TerminalLanguage, terminal: Terminal): Promise<Handout> {
  const qualified = laterKatas.find(({ slug }) => qualifiedName(slug) === name);
  const mayBeOwn = !qualified && !isReservedSlug(name) && slugSchema.safeParse(name).success;
  const own = mayBeOwn && terminal.env['QUORUM_DOJO_TOKEN'] ? await fetchHandout(name, language, terminal) : undefined;
  if (own) return own;
  const ours = qualified ?? judgedKatas.find(({ slug }) => slug === name);
  if (ours) return readHandout({ kata: ours.slug, language });
  throw new UsageError(
    `Cannot start ${JSON.stringify(name)}. Choose one of: ${judgedKatas.map(({ slug }) => slug).join(', ')}. For your cohort’s own kata, set QUORUM_DOJO_URL and QUORUM_DOJO_TOKEN.`,
  );
}

/** Each kata is meant to be done twice, so a second language gets a folder beside the first. */
function usualFolder({ name, slug }: Handout, language: TerminalLanguage): string {
  const first = findWorkingFolder([name]);
  const isSame = first?.kata === slug && first.language === language;
  return existsSync(name) && !isSame ? `${name}-${language}` : name;
}

/** A site chooses a picture's path, which must not plant a file that a tool would read or run. */
const isPicturePath = (path: string): boolean =>
  /\.(png|jpe?g|gif|webp|svg)$/i.test(path) &&
  path.split('/').every((name) => /^[^.\\\p{Cc}][^\\\p{Cc}]*$/u.test(name));

/** The folder may exist, if it holds only hidden files such as .git. */
function write(folder: string, texts: Record<string, string>, pictures: Handout['pictures']): void {
  if (namesIn(folder).some((name) => !name.startsWith('.')))
    throw new UsageError(
      `Nothing was written, because ${folder} is not empty. Name a new one: ${commandLine('kata', 'start KATA FOLDER')}`,
    );
  const files = [...Object.entries(texts), ...[...pictures].filter(([path]) => isPicturePath(path))];
  try {
    for (const [path, content] of files) {
      if (path === '.gitignore' && existsSync(join(folder, path))) continue;
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content, { flag: 'wx' });
    }
  } catch (error) {
    const failure = error as NodeJS.ErrnoException;
    const reason = ['ENOTDIR', 'EEXIST'].includes(failure.code ?? '') ? 'a file is in the way' : whyUnreadable(failure);
    throw new UsageError(`Cannot write ${folder}: ${reason}.`);
  }
}

function welcome(folder: string, { slug, title }: Handout, language: TerminalLanguage): string {
  const name = languageName(language);
  const isOwn = isOwnKata(slug);
  return [
    `Started “${shownTitle(title)}” in ${name}. Read ${taskFile}, and write ${solutionFile(language)}.`,
    ...(isLocalLanguage(language)
      ? [`${name} runs on this machine, without a sandbox, and you cannot submit it to a site.`]
      : []),
    '',
    isOwn ? 'Only your site can judge this kata:' : 'For your first step, and after each change:',
    `  cd ${shown(shellWord(folder))}`,
    `  ${commandIn(folder, isOwn ? 'submit' : 'grade')}`,
  ].join('\n');
}
