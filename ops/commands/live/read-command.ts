/** Turns the command line into a request: a solution, and a server on this machine to run it against. */
import { commandLine } from '#contract/command/command-line.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { findLanguageOfFile, type Language, languageTraits, languages } from '#contract/language/languages.ts';
import { UsageError } from '../grade/exit-code.ts';
import { readSource, whyUnreadable } from '../grade/read-source.ts';
import { type Installed, type Machine, thisMachine } from './servers/installed.ts';
import { type Family, liveKatas } from './servers/products.ts';

// Without --silent, npm prints lines of its own before the result.
const usage = `Usage: ${commandLine('live', '<kata> <file>').replace('npm run', 'npm run --silent')} [--json] [--keep]`;
const runnable = languages.filter((language) => languageTraits[language].engine.kind === 'javascript');

export interface LiveRequest {
  kata: string;
  language: Language;
  source: string;
  installed: Installed;
  /** Whether to stay up after the result. */
  keep: boolean;
}

/** Throws a `UsageError` for any mistake in the arguments or the file, and if the server is not installed. */
export async function readCommand(
  args: string[],
  machine: Machine = thisMachine,
): Promise<LiveRequest & { json: boolean; family: Family }> {
  const { flags, positionals } = parseFlags(args, {
    flags: { json: 'switch', keep: 'switch' },
    allowPositionals: true,
    refusal: (problem) => new UsageError(`${problem} ${usage}`),
  });
  const [kata, file, ...others] = positionals;
  if (!kata || !file || others.length > 0) throw new UsageError(usage);
  const { family, product } = liveKatas.get(kata) ?? refuseKata(kata);
  if (flags.keep && family !== 'payments')
    throw new UsageError('An election serves no requests, so there is nothing to keep. Leave out --keep.');
  const language = findLanguageOfFile(file);
  if (!language || !runnable.includes(language)) {
    const endings = runnable.flatMap((one) => languageTraits[one].endings).join(', ');
    const why = language ? ': live runs only TypeScript and JavaScript' : '';
    throw new UsageError(`Cannot run ${file}${why}. Use one of these extensions: ${endings}.`);
  }
  const source = await readSource(file).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(`Cannot read ${file}: ${whyUnreadable(error)}.`);
  });
  const [installed] = product.find(machine);
  if (!installed) throw new UsageError(product.whyMissing(machine));
  return { kata, language, source, installed, family, ...flags };
}

function refuseKata(kata: string): never {
  const why = kata === 'payments-on-dynamodb' ? ': DynamoDB runs only at Amazon' : '';
  const choice = [...liveKatas.keys()].join(', ');
  throw new UsageError(
    `Cannot run kata ${JSON.stringify(kata)} against a real server${why}. Choose one of: ${choice}.`,
  );
}
