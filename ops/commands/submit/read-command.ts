/** Turns the command line, its file and the environment into a request for a site. */
import { type Practice, sourceTooLarge } from '#contract/api/submissions.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { findLanguageOfFile } from '#contract/language/languages.ts';
import { byteLength } from '#contract/text/codec.ts';
import { UsageError } from '../grade/exit-code.ts';
import { readFile, unknownLanguage } from '../grade/read-command.ts';
import { type Environment, readSite, refuseTokenAmong } from './read-site.ts';

export interface Command {
  /** Without a trailing slash. */
  origin: string;
  token: string;
  practice: Practice;
  json: boolean;
}

const usage = `Usage: ${commandLine('submit', '<kata> <file>')} [--json], with QUORUM_DOJO_URL and QUORUM_DOJO_TOKEN set.`;

/** Throws a `UsageError` for any mistake. The site checks the kata, because it may have katas of its own. */
export async function readCommand(args: string[], env: Environment): Promise<Command> {
  refuseTokenAmong(args);
  const { flags, positionals } = parseFlags(args, {
    flags: { json: 'switch' },
    allowPositionals: true,
    refusal: (problem) => new UsageError(`${problem} ${usage}`),
  });
  const [kata, file, ...others] = positionals;
  if (!kata || !file || others.length > 0) throw new UsageError(usage);
  const { origin, token } = readSite(env);
  const language = findLanguageOfFile(file);
  if (!language) throw new UsageError(unknownLanguage(file));
  const source = await readFile(file);
  if (byteLength(source) > sourceLimitBytes) throw new UsageError(sourceTooLarge);
  return { origin, token, practice: { kata, language, source }, json: flags.json };
}
