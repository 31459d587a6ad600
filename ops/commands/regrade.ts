/**
 * Judges again the submissions that an older suite failed, and adds any passes, dated at submission. A failure gets the
 * stages that its verdict lacks, and an internal error gets its verdict. It never removes a pass or lowers points.
 *
 *     npm run regrade                            shows who would gain a pass or points; changes nobody's standing
 *     npm run regrade -- --apply                 shows the same, then stores the verdicts
 *     npm run regrade -- --kata raft-election --since 2026-11-01 --json
 *
 * It may run beside the site. After Ctrl-C, the next run continues where this one stopped.
 */
import { constants, setPriority } from 'node:os';
import { judgedKatas } from '#content/catalogue.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { exitWith, OperatorError, runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { counted } from '#contract/text/counted.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { ensure, prismaClient } from '../build/products.ts';
import { withExistingDatabase } from '../server/database/reach-database.ts';
import { readSettings } from '../server/settings.ts';
import { stopSignal } from '../server/stop-signal.ts';
import { withPrisma } from '../server/with-prisma.ts';

interface Flags {
  apply: boolean;
  json: boolean;
  katas: readonly string[];
  since: Date | null;
}

const slugs = judgedKatas.map(({ slug }) => slug);
const log = (line: string): void => console.error(line);

async function main(): Promise<void> {
  const flags = readFlags();
  const settings = readSettings(process.env, { signs: false });
  const signal = stopSignal();
  await ensure(prismaClient, log, signal);
  await withExistingDatabase(settings, (url) =>
    withPrisma(url, async (database) => {
      await requireSchema(database);
      await regrade(database, flags, signal);
    }),
  );
}

async function regrade(database: PrismaClient, { apply, json, ...scope }: Flags, signal: AbortSignal): Promise<void> {
  // The judge's processes inherit this priority, so all other work on the machine goes first.
  setPriority(constants.priority.PRIORITY_LOW);
  const [{ createJudge }, { readSeedKey }, { changedBy, countedPasses, findGains, reportText }, { applyVerdicts }] =
    await Promise.all([
      import('#grader/judge.ts'),
      import('#domain/seed-key.ts'),
      import('./regrade/regrade.ts'),
      import('#domain/work/regrade/waiting.ts'),
    ]);
  const judge = createJudge({ katas: suiteFiles(), children: 1, log, seedKey: () => readSeedKey(database) });
  const report = await findGains({ ...scope, database, judge, signal, log }).finally(() => judge.close());
  if (!json) console.log(reportText(report));
  const ids = changedBy(report);
  // An interrupted run has not shown everything yet.
  const applied = await applyVerdicts(unrestricted(database, 'regrade'), apply && !signal.aborted ? ids : []);
  const { pass: added, settled: replaced, stages: supplied } = applied;
  if (json) return console.log(JSON.stringify({ ...report, added, supplied }, null, 2));
  if (added > 0) console.log(`Added ${countedPasses(added)}, backdated to when the work was submitted.`);
  if (replaced > 0) console.log(`Replaced ${counted(replaced, 'internal error')} with a failing verdict.`);
  if (supplied > 0) console.log(`Supplied the stages of ${counted(supplied, 'submission')}.`);
  if (added + replaced + supplied === 0 && ids.length > 0)
    console.log(
      `Nothing was changed. To add these ${ids.length > report.gains.length ? 'verdicts' : 'passes'}: ${commandLine('regrade', '--apply')}`,
    );
}

function readFlags(): Flags {
  const usage = `usage: ${commandLine('regrade', '[--apply]')} [--json] [--kata ${slugs.join('|')}] [--since YYYY-MM-DD]`;
  const { flags } = parseFlags(process.argv.slice(2), {
    flags: { apply: 'switch', json: 'switch', kata: 'text', since: 'text' },
    refusal: () => new OperatorError(usage),
  });
  const { apply, json, kata } = flags;
  const since = flags.since === undefined ? null : new Date(flags.since);
  if ((kata !== undefined && !slugs.includes(kata)) || (since !== null && !isDay(flags.since!, since)))
    throw new OperatorError(usage);
  return { apply, json, katas: kata === undefined ? slugs : [kata], since };
}

/** JavaScript reads 31 February as a day in March, and 1 as a year. */
const isDay = (text: string, day: Date): boolean =>
  !Number.isNaN(day.getTime()) && day.toISOString().slice(0, 10) === text;

/** A running site has migrated the database only to its own version, which may be older. */
async function requireSchema(database: PrismaClient): Promise<void> {
  const [row] = await database.$queryRaw<{ there: boolean }[]>`
    select exists (select from information_schema.columns
      where table_schema = current_schema() and table_name = 'Submission' and column_name = 'comparison') as there`;
  if (!row!.there) throw new OperatorError('the site is running an older version. Restart it with this version first.');
}

await runCommand(main);
await exitWith(0); // `stopSignal` keeps the channel to the bootstrap open.
