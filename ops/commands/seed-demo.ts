/**
 * Fills an installation with a believable term: two cohorts, an instructor to sign in as, and made-up learners.
 *
 *     npm run seed:demo                                             40 learners
 *     npm run seed:demo -- --learners 600 --submissions 40000       for benchmarks
 *     npm run seed:demo -- --remove                                 removes all of it, and nothing else
 */
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { ensureGenerated } from '../build/products.ts';
import { withDatabase, withExistingDatabase } from '../server/database/reach-database.ts';
import { readSettings } from '../server/settings.ts';
import { stopSignal } from '../server/stop-signal.ts';
import { withPrisma } from '../server/with-prisma.ts';
import { instructorEmail } from './demo/names.ts';

interface Flags {
  remove: boolean;
  beside: boolean;
  learners: number;
  submissions: number | undefined;
}

async function main(): Promise<void> {
  const flags = readFlags();
  const settings = readSettings();
  await ensureGenerated((line) => console.error(line), stopSignal());
  await (flags.remove ? withExistingDatabase : withDatabase)(settings, (url) =>
    withPrisma(url, async (database) => (flags.remove ? remove(database) : seed(database, flags, settings.publicUrl))),
  );
}

function readFlags(): Flags {
  const usage = `usage: ${commandLine('seed:demo', '[--learners N] [--submissions N] [--beside]')}, or ${commandLine('seed:demo', '--remove')}`;
  const { flags } = parseFlags(process.argv.slice(2), {
    flags: { remove: 'switch', beside: 'switch', learners: 'text', submissions: 'text' },
    refusal: () => new OperatorError(usage),
  });
  const count = (text: string, most: number): number => {
    if (!/^\d+$/.test(text) || Number(text) < 2 || Number(text) > most) throw new OperatorError(usage);
    return Number(text);
  };
  const { submissions } = flags;
  return {
    ...flags,
    learners: count(flags.learners ?? '40', 5000),
    submissions: submissions === undefined ? undefined : count(submissions, 1_000_000),
  };
}

async function remove(database: PrismaClient): Promise<void> {
  const { removeDemo } = await import('#domain/erasure/remove-demo.ts');
  const accounts = await removeDemo(database);
  console.log(
    accounts === 0 ? 'No demo data to remove.' : `Removed the demo: ${accounts} accounts and all their work.`,
  );
}

async function seed(database: PrismaClient, flags: Flags, publicUrl: string): Promise<void> {
  if ((await database.account.count({ where: { demo: true } })) > 0)
    throw new OperatorError(`demo data already exists. To remove it: ${commandLine('seed:demo', '--remove')}`);
  const people = await database.account.count();
  if (people > 0 && !flags.beside)
    throw new OperatorError(
      `this installation already has ${people === 1 ? '1 account' : `${people} accounts`}. To add 2 cohorts and ${flags.learners} learners anyway, marked as demo data: ${commandLine('seed:demo', '--beside')}`,
    );
  // Imported late, as the judge takes a second to load.
  const [{ judgeApproaches }, { seedDemo }] = await Promise.all([
    import('./demo/programs.ts'),
    import('./demo/seed.ts'),
  ]);
  const approaches = await judgeApproaches((judged, of) => {
    if (judged % 10 === 0 || judged === of) console.error(`Judged ${judged} of ${of} programs.`);
  });
  const { password, submissions } = await seedDemo(database, flags, approaches);
  console.log(`Added 2 cohorts with ${flags.learners} learners and ${submissions.toLocaleString('en-GB')} submissions.
Sign in at ${publicUrl}/sign-in as their instructor:

  Email     ${instructorEmail}
  Password  ${password}

To remove the demo: ${commandLine('seed:demo', '--remove')}`);
}

await runCommand(main);
process.exit(0); // `stopSignal` keeps the channel to the bootstrap open.
