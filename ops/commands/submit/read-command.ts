/** Turns the command line, its file and the environment into a request for a site. */
import { resolve } from 'node:path';
import { isLaterKata, qualifiedName } from '#content/reserved-slugs.ts';
import { type Practice, sourceTooLarge } from '#contract/api/submissions.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { findLanguageOfFile } from '#contract/language/languages.ts';
import { isLocalLanguage, languageName } from '#contract/language/local-languages.ts';
import { byteLength } from '#contract/text/codec.ts';
import { UsageError } from '../grade/exit-code.ts';
import { readFile, unknownLanguage } from '../grade/read-command.ts';
import { findWorkingFolder, type WorkingFolder } from '../grade/working-folder.ts';
import { type Environment, readSite, refuseTokenAmong } from './read-site.ts';

export interface Command {
  /** Without a trailing slash. */
  origin: string;
  token: string;
  practice: Practice;
  json: boolean;
}

const usage = `Usage: ${commandLine('submit', '<kata> <file>')} [--json], with QUORUM_DOJO_URL and QUORUM_DOJO_TOKEN set. In a folder from \`kata start\`, leave out both.`;

/** Throws a `UsageError` for any mistake. The site checks the kata, because it may have katas of its own. */
export async function readCommand(args: string[], env: Environment): Promise<Command> {
  refuseTokenAmong(args);
  const { flags, positionals } = parseFlags(args, {
    flags: { json: 'switch' },
    allowPositionals: true,
    refusal: (problem) => new UsageError(`${problem} ${usage}`),
  });
  const working = findWorkingFolder(positionals);
  const [kata, file, ...others] = working ? argumentsFor(working) : positionals;
  if (!kata || !file || others.length > 0) throw new UsageError(usage);
  const { origin, token } = readSite(env);
  const language = findLanguageOfFile(file);
  if (!language) throw new UsageError(unknownLanguage(file));
  const source = await readFile(file);
  if (byteLength(source) > sourceLimitBytes) throw new UsageError(sourceTooLarge);
  return { origin, token, practice: { kata, language, source }, json: flags.json };
}

/** A cohort's own kata must not take the work on ours, if both have one name. */
function argumentsFor({ kata, folder, language, file }: WorkingFolder): string[] {
  if (isLocalLanguage(language))
    throw new UsageError(
      `A site cannot judge ${languageName(language)}, so nothing was submitted. For points, use TypeScript, JavaScript, Python or Go.`,
    );
  return [folder === undefined && isLaterKata(kata) ? qualifiedName(kata) : kata, resolve(file)];
}
