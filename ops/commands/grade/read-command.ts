/** Turns the command line and the files that it names into a request for the judge. */
import { resolve } from 'node:path';
import { findKata, judgedKatas } from '#content/catalogue.ts';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { isLaterKata } from '#content/reserved-slugs.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { type Flags, parseFlags } from '#contract/command/flags.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import { type GradeRequest, seedSchema } from '#contract/judge/request.ts';
import { findLanguageOfFile, languageTraits, languages } from '#contract/language/languages.ts';
import { isLocalLanguage, languageName, type LocalLanguage } from '#contract/language/local-languages.ts';
import { commandIn, findWorkingFolder, settingsFile, type WorkingFolder } from './working-folder.ts';
import { UsageError } from './exit-code.ts';
import { namesFolder, openFolder } from './kata-folder.ts';
import { chooseReplay, parseSaved, type Saved } from './read-replay.ts';
import { readSource, whyUnreadable } from './read-source.ts';

/** Without --silent, npm prints lines of its own before the verdict. */
export const gradeLine = (args: string): string => commandLine('grade', args).replace(/^npm run/, '$& --silent');

const startLine = commandLine('kata', 'start KATA --language NAME');

const usage = `Usage: ${gradeLine('<kata> <file>')} [--json] [--all] [--part NAME] [--seed N] [--schedules N] [--replay verdict.json [--rule ID]]. In place of <kata>, a folder names a kata of your own. In place of <file>, --exec 'COMMAND' judges a program in any language. In a folder from ${startLine}, leave out both.`;

/** What `--exec` asks for. It is no part of a `GradeRequest`, so that nobody can send one to a site. */
export type ExecRequest = Omit<GradeRequest, 'language' | 'source'> & { command: string };

/** A working folder in Java or Rust, which must be `built` first. */
export type LocalRequest = Omit<GradeRequest, 'language'> & { language: LocalLanguage; built: WorkingFolder };

export interface Command {
  request: GradeRequest | ExecRequest | LocalRequest;
  /** The kata, if the command names a folder instead of a slug. */
  folder?: JudgedKata;
  json: boolean;
  /** Whether to print every counterexample. */
  all: boolean;
  /** The source's path. Absent with `--exec` and in a replay. */
  file?: string;
  /** The suite that gave the verdict to be replayed. */
  replayedSuite?: string;
  /** Set if only that verdict names the kata, and an instructor's folder may have the same slug as ours. */
  mayMeanFolder?: boolean;
  /** Set if the command names a working folder, or runs in one without arguments. */
  working?: WorkingFolder;
  watches?: boolean;
}

const flagKinds = {
  json: 'switch',
  all: 'switch',
  exec: 'text',
  part: 'text',
  seed: 'text',
  schedules: 'text',
  replay: 'text',
  rule: 'text',
  watch: 'switch',
} as const;
type GradeFlags = Flags<typeof flagKinds>;

/** Throws a `UsageError` for any mistake in the arguments or files. */
export async function readCommand(args: string[]): Promise<Command> {
  const { flags, positionals } = parseFlags(args, {
    flags: flagKinds,
    allowPositionals: true,
    refusal: (problem) => new UsageError(`${problem} ${usage}`),
  });
  const working = flags.exec === undefined ? findWorkingFolder(positionals) : undefined;
  if (working) return readWorkingCommand(working, flags);
  if (flags.watch) throw new UsageError(`--watch needs a working folder. To write one: ${startLine}`);
  if (flags.exec !== undefined && positionals.length > 1)
    throw new UsageError(`--exec takes the place of a file. Put its whole command in quotes: --exec 'java Raft.java'.`);
  // The command stands where a file would.
  const named = flags.exec === undefined ? positionals : [...positionals, flags.exec];
  if (flags.exec?.trim() === '') throw new UsageError(`--exec needs a command, such as 'java Raft.java'.`);
  if (flags.replay !== undefined) return readReplayCommand(flags.replay, flags, named);
  const [kata, file, ...others] = named;
  if (!kata || !file || others.length > 0 || flags.rule !== undefined) throw new UsageError(usage);
  const folder = findFolder(kata);
  const solution = await readSolution(kata, flags, file, folder);
  const request = { ...solution, ...readSearch(flags) };
  return { json: flags.json, all: flags.all, file: positionals[1], folder, request };
}

const readSearch = (flags: GradeFlags): Pick<GradeRequest, 'seed' | 'schedules'> => ({
  seed: seedOf(flags),
  schedules: wholeNumber('--schedules', flags.schedules, 1, 10_000_000),
});

async function readWorkingCommand(working: WorkingFolder, flags: GradeFlags): Promise<Command> {
  const { kata, language, file, path } = working;
  if (isOwnKata(kata))
    throw new UsageError(`Only your site has this kata’s suite, so submit instead: ${commandIn(path, 'submit')}`);
  if (flags.rule !== undefined && flags.replay === undefined) throw new UsageError(usage);
  const folder = findFolder(working.folder);
  if (working.folder !== undefined && !folder)
    throw new UsageError(`Found no kata.json in ${working.folder}. If that folder has moved, correct ${settingsFile}.`);
  const saved = flags.replay === undefined ? undefined : await readSaved(flags.replay, flags);
  if (saved && saved.kata !== kata) throw wrongKata(flags.replay!, saved, kata);
  const { part = saved?.part } = flags;
  const chosen = { kata: checkedKata(kata, part, folder), part, source: await readFile(resolve(file)) };
  const search = readSearch(flags);
  const replay = saved && { seed: search.seed ?? saved.seed, replay: chooseReplay(saved, flags.replay!, flags.rule) };
  if (isLocalLanguage(language) && !folder && !findKata(kata)?.inFolder)
    throw new UsageError(`${kata} has no driver for ${languageName(language)}. Correct ${settingsFile}.`);
  const judged = isLocalLanguage(language) ? { language, built: working } : { language };
  const request = { ...chosen, ...search, ...replay, ...judged };
  return {
    json: flags.json,
    all: flags.all,
    watches: flags.watch,
    working,
    folder,
    request,
    replayedSuite: saved?.suite,
  };
}

async function readSaved(verdictFile: string, { schedules }: GradeFlags): Promise<Saved> {
  if (schedules !== undefined) throw new UsageError('--replay plays one given schedule, so it takes no --schedules.');
  return parseSaved(await readFile(verdictFile), verdictFile);
}

const wrongKata = (verdictFile: string, saved: Saved, kata: string): UsageError =>
  new UsageError(`${verdictFile} is for ${JSON.stringify(saved.kata)}, not for ${kata}.`);

/** Undefined unless the word names a kata's folder. */
function findFolder(typed: string | undefined): JudgedKata | undefined {
  if (typed === undefined || !namesFolder(typed)) return undefined;
  const opened = openFolder(typed, parseJudgedParts);
  if (opened.kind === 'problems') throw new UsageError(`Cannot grade with ${typed}. ${opened.problems.join(' ')}`);
  return judgedForAuthor(opened.kata);
}

/** The verdict names its kata, so the command need name only a folder. */
async function readReplayCommand(verdictFile: string, flags: GradeFlags, positionals: string[]): Promise<Command> {
  const [file, kata, ...others] = positionals.toReversed();
  if (!file) throw new UsageError(`A verdict holds no source, so name the file to replay it on. ${usage}`);
  if (others.length > 0) throw new UsageError(usage);
  const saved = await readSaved(verdictFile, flags);
  const folder = findFolder(kata);
  if (kata !== undefined && (folder?.slug ?? kata) !== saved.kata) throw wrongKata(verdictFile, saved, kata);
  const seed = seedOf(flags) ?? saved.seed;
  const request = {
    seed,
    ...(await readSolution(saved.kata, { ...flags, part: flags.part ?? saved.part }, file, folder)),
    replay: chooseReplay(saved, verdictFile, flags.rule),
  };
  const mayMeanFolder = kata === undefined && isLaterKata(saved.kata);
  return { json: flags.json, all: flags.all, folder, request, replayedSuite: saved.suite, mayMeanFolder };
}

/** Returns the slug, unless there is no such kata or part. */
function checkedKata(named: string, part: string | undefined, folder?: JudgedKata): string {
  const kata = folder?.slug ?? named;
  // A folder may have the slug of a kata of ours, without being that kata.
  const listed = folder ? undefined : findKata(kata);
  const open = judgedKatas.map(({ slug }) => slug);
  if (!folder && !open.includes(kata))
    throw new UsageError(
      `Cannot grade kata ${JSON.stringify(kata)}. Choose one of: ${open.join(', ')}. Or name a folder that has a kata.json.`,
    );
  const known = folder ? Object.keys(folder.parts ?? {})[0] : listed?.fromMemory?.part;
  if (part !== undefined && part !== known)
    throw new UsageError(
      `${kata} has no part ${JSON.stringify(part)}. ${known ? `Use --part ${known}, or leave it out.` : 'Leave out --part.'}`,
    );
  return kata;
}

async function readSolution(
  named: string,
  { part, exec }: GradeFlags,
  file: string,
  folder?: JudgedKata,
): Promise<GradeRequest | ExecRequest> {
  const kata = checkedKata(named, part, folder);
  if (exec !== undefined) return { kata, part, command: exec };
  const language = findLanguageOfFile(file);
  if (!language)
    throw new UsageError(
      `${unknownLanguage(file)} For another language, use --exec. Java and Rust have a starter: ${startLine}`,
    );
  const offered = folder ? languages : findKata(kata)!.languages;
  if (!offered.includes(language)) {
    const names = offered.map((one) => languageTraits[one].name).join(' or ');
    throw new UsageError(`Cannot grade ${kata} in ${languageTraits[language].name}. Write it in ${names}.`);
  }
  return { kata, part, language, source: await readFile(file) };
}

export function unknownLanguage(file: string): string {
  const endings = languages.flatMap((one) => languageTraits[one].endings).join(', ');
  return `Cannot detect the language of ${file}. Use one of these extensions: ${endings}.`;
}

export const readFile = (file: string): Promise<string> =>
  readSource(file).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(`Cannot read ${file}: ${whyUnreadable(error)}.`);
  });

const seedOf = ({ seed }: GradeFlags): number | undefined => wholeNumber('--seed', seed, 0, seedSchema.maxValue ?? 0);

export function wholeNumber(flag: string, text: string | undefined, least: number, most: number): number | undefined {
  if (text === undefined) return undefined;
  const number = /^\d{1,10}$/.test(text) ? Number(text) : NaN;
  if (number >= least && number <= most) return number;
  throw new UsageError(`${flag} must be a whole number from ${least} to ${most}, not ${JSON.stringify(text)}.`);
}
