/** `npm run kata -- start KATA` for a learner, and `new FOLDER`, `check FOLDER` and `push FOLDER` for an author. */
import { usualSeeds } from '#content/folder-files/check/check-kata.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { exitWith } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { exitCodes, UsageError } from './grade/exit-code.ts';
import { explain } from './grade/explain.ts';
import { folderWord } from './grade/kata-folder.ts';
import { wholeNumber } from './grade/read-command.ts';
import { showStatus } from './grade/status-line.ts';
import { checkFolder } from './kata/check-folder.ts';
import { newKata } from './kata/new-kata.ts';
import { pushKata } from './kata/push-kata.ts';
import { refuseTokenAmong } from './submit/read-site.ts';
import { processTerminal } from './submit/terminal.ts';
import { startKata } from './working-folder/start.ts';

const usage = `Usage: ${commandLine('kata', 'start KATA')} [FOLDER] [--language NAME], ${commandLine('kata', 'new FOLDER')} [--from SLUG], ${commandLine('kata', 'check FOLDER')} [--seeds N], or ${commandLine('kata', 'push FOLDER')} [--cohort COHORT].`;

async function main(args: string[]): Promise<number> {
  refuseTokenAmong(args);
  const { flags, positionals } = parseFlags(args, {
    flags: { from: 'text', seeds: 'text', cohort: 'text', language: 'text' },
    allowPositionals: true,
    refusal: (problem) => new UsageError(`${problem} ${usage}`),
  });
  const [action, folder, ...others] = positionals;
  const { from, seeds, cohort, language } = flags;
  const hasStrayFlag =
    (language !== undefined && action !== 'start') ||
    (from !== undefined && action !== 'new') ||
    (seeds !== undefined && action !== 'check') ||
    (cohort !== undefined && action !== 'push');
  if (!folder || others.length > (action === 'start' ? 1 : 0) || hasStrayFlag) throw new UsageError(usage);
  if (action === 'start') return startKata({ kata: folder, folder: others[0], language }, processTerminal);
  if (action === 'check') return checkFolder(folder, wholeNumber('--seeds', seeds, 1, 1_000) ?? usualSeeds);
  if (action === 'push') return pushKata({ folder, cohort }, { ...processTerminal, showStatus });
  if (action !== 'new') throw new UsageError(usage);
  const slug = newKata(folder, from);
  const written = from === undefined ? 'a replicated counter' : `a copy of ${from}`;
  console.log(`Wrote ${written}, with the slug ${slug}. Make it your own, starting with kata.json and suite.ts.`);
  console.log(`To check it: ${commandLine('kata', `check ${folderWord(folder)}`)}`);
  return exitCodes.passed;
}

await exitWith(await main(process.argv.slice(2)).catch(explain));
