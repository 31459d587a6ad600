/** `npm run --silent grade -- <kata> <file> [--json] [--seed N] [--schedules N]`: the same judge from a terminal, without database or server. */
import { extname } from 'node:path';
import { parseArgs } from 'node:util';
import { catalogue } from '../content/catalogue.ts';
import { suiteFiles } from '../content/kata-files/suite-files.ts';
import { type Language } from '../contract/languages.ts';
import { exitCodeOf, exitCodes } from './grade/exit-code.ts';
import { readSource, whyUnreadable } from './grade/read-source.ts';
import { verdictText } from './grade/verdict-text.ts';
import { commandLine } from '../contract/command/command-line.ts';
import { gradeRequestSchema, seedSchema, type GradeRequest } from '../contract/request.ts';
import { createJudge } from '../grader/judge.ts';
import { whyNoJudge } from '../grader/sandbox/why-no-judge.ts';

// Without --silent, npm prints lines of its own before the verdict.
const usage = `Usage: ${commandLine('grade', '<kata> <file>').replace('npm run', 'npm run --silent')} [--json] [--seed N] [--schedules N]`;

const languages: Record<string, Language> = {
  '.ts': 'typescript',
  '.mts': 'typescript',
  '.js': 'javascript',
  '.mjs': 'javascript',
};

/** Something that whoever typed the command can put right; its message is one line. */
class UsageError extends Error {}

interface Command {
  request: GradeRequest;
  json: boolean;
}

async function readCommand(args: string[]): Promise<Command> {
  const { values, positionals } = parseFlags(args);
  const [kata, file, ...others] = positionals;
  if (!kata || !file || others.length > 0) throw new UsageError(usage);

  const open = catalogue.filter((one) => one.status === 'open' && one.languages.length > 0).map(({ slug }) => slug);
  if (!open.includes(kata))
    throw new UsageError(`Cannot grade kata ${JSON.stringify(kata)}. Choose one of: ${open.join(', ')}.`);
  const language = languages[extname(file).toLowerCase()];
  if (!language)
    throw new UsageError(
      `Cannot detect the language of ${file}. Use one of these extensions: ${Object.keys(languages).join(', ')}.`,
    );
  const source = await readSource(file).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(`Cannot read ${file}: ${whyUnreadable(error)}.`);
  });
  const seed = values.seed === undefined ? undefined : wholeNumber('--seed', values.seed, 0, seedSchema.maxValue ?? 0);
  const schedules =
    values.schedules === undefined ? undefined : wholeNumber('--schedules', values.schedules, 1, 10_000_000);
  return { json: values.json, request: gradeRequestSchema.parse({ kata, language, source, seed, schedules }) };
}

function parseFlags(args: string[]) {
  try {
    return parseArgs({
      args,
      allowPositionals: true,
      options: { json: { type: 'boolean', default: false }, seed: { type: 'string' }, schedules: { type: 'string' } },
    });
  } catch (error) {
    throw new UsageError(`${(error as Error).message.split(/\.(?:\s|$)/)[0]}. ${usage}`);
  }
}

function wholeNumber(flag: string, text: string, least: number, most: number): number {
  const number = /^\d{1,10}$/.test(text) ? Number(text) : NaN;
  if (number >= least && number <= most) return number;
  throw new UsageError(`${flag} must be a whole number from ${least} to ${most}, not ${JSON.stringify(text)}.`);
}

async function main(args: string[]): Promise<number> {
  const { request, json } = await readCommand(args);
  const judge = createJudge({ katas: suiteFiles(), children: 1, log: (line) => process.stderr.write(`${line}\n`) });
  try {
    const verdict = await judge.grade(request);
    const colours = process.stdout.isTTY && !process.env.NO_COLOR;
    const text = json ? JSON.stringify(verdict) : verdictText(verdict, { colours });
    await new Promise<void>((resolve) => process.stdout.write(`${text}\n`, () => resolve()));
    const cause = verdict.kind === 'internal-error' ? whyNoJudge() : undefined;
    if (cause !== undefined) process.stderr.write(`quorum-dojo: ${cause}\n`);
    return exitCodeOf(verdict.kind);
  } finally {
    await judge.close();
  }
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${error instanceof UsageError ? error.message : String((error as Error).stack)}\n`);
  process.exitCode = error instanceof UsageError ? exitCodes.usage : exitCodes.internalError;
}
