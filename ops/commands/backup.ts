/**
 * Backups by hand, whether the site runs or not. docs/operate/backups.md describes them.
 *
 *     node ops/commands/backup.ts backup FILE     writes the whole installation to a new file
 *     node ops/commands/backup.ts verify FILE     checks a file, without a database
 *     node ops/commands/backup.ts restore FILE    fills an empty DATA_DIR or DATABASE_URL from it
 */
import { dirname } from 'node:path';
import { commandLine } from '#contract/command/command-line.ts';
import { exitWith, OperatorError, runCommand } from '#contract/command/failure.ts';
import { takeSwitches } from '#contract/command/flags.ts';
import { userPath } from '#contract/command/user-path.ts';
import { counted } from '#contract/text/counted.ts';
import { ledgerIn } from '#domain/erasure/ledger.ts';
import { verifyBackup } from '#prisma/backup/read.ts';
import { type LastStep, refuseNewerBackup, restoreBackup } from '#prisma/backup/restore.ts';
import { requireFreeName, writeBackup } from '#prisma/backup/write.ts';
import { ownSchemaVersion } from '#prisma/schema-version.ts';
import { contentsOf, momentOf } from '../server/backup/describe.ts';
import { carryErasures } from '../server/backup/erased-ids.ts';
import { secretToKeep } from '../server/backup/precautions.ts';
import { restoreBuiltIn } from '../server/backup/restore-built-in.ts';
import { withUnchangedDatabase } from '../server/database/reach-database.ts';
import { readSettings } from '../server/settings.ts';
import { stopSignal } from '../server/stop-signal.ts';

async function backup(file: string, signal: AbortSignal): Promise<void> {
  const settings = readSettings(process.env, { signs: false });
  requireFreeName(file);
  const summary = await withUnchangedDatabase(settings, (databaseUrl) =>
    writeBackup({ databaseUrl, file, authSecret: secretToKeep(settings), now: new Date(), byHand: true, signal }),
  );
  console.log(`Backed up to ${file}: ${contentsOf(summary)}.`);
  console.log('Keep it private, and copy it to another machine.');
}

async function verify(file: string, signal: AbortSignal, withoutChecksum: boolean): Promise<void> {
  const summary = await verifyBackup(file, signal, { withoutChecksum });
  await refuseNewerBackup(file, summary.manifest);
  const kind = summary.checked ? 'an intact' : 'an unchecked';
  console.log(`${file} is ${kind} backup from ${momentOf(summary)}: ${contentsOf(summary)}.`);
}

async function restore(file: string, signal: AbortSignal, withoutChecksum: boolean): Promise<void> {
  const settings = readSettings(process.env, { signs: false });
  const summary = await verifyBackup(file, signal, { withoutChecksum });
  const { authSecret, migrations } = summary.manifest;
  await refuseNewerBackup(file, summary.manifest);
  const { databaseUrl, dataDir } = settings;
  let erased = null as number | null;
  const lastStep: LastStep = async (client) => {
    erased = await carryErasures(client, settings, file);
  };
  const foreign = await (databaseUrl === undefined
    ? restoreBuiltIn({ dataDir, file, authSecret, signal, lastStep })
    : restoreBackup(databaseUrl, file, signal, lastStep));
  const place = databaseUrl === undefined ? dataDir : new URL(databaseUrl).host + new URL(databaseUrl).pathname;
  console.log(`Restored the backup from ${momentOf(summary)} into ${place}: ${contentsOf(summary)}.`);
  if (erased === null)
    console.log(
      `Found no list of erasures at ${ledgerIn(dirname(file))}, so anyone who was erased after this backup is back. If the old installation has that folder, copy it into ${settings.backupDir} before you start.`,
    );
  else if (erased > 0)
    console.log(
      `It holds ${counted(erased, 'erased account')}, which the next start erases again before the site opens.`,
    );
  if (foreign.length > 0) console.log(`These are not Quorum Dojo’s, and came back as text: ${foreign.join(', ')}.`);
  if (authSecret === null || (settings.authSecret ?? authSecret) !== authSecret)
    console.log('People stay signed in only if AUTH_SECRET is the old installation’s secret.');
  const isOlder = migrations.length < (await ownSchemaVersion()).migrations.length;
  const folder = databaseUrl === undefined && process.env.DATA_DIR ? `DATA_DIR=${JSON.stringify(dataDir)} ` : '';
  console.log(
    `Start the site with ${folder}${commandLine('start')}${isOlder ? ', which will migrate this older data' : ''}.`,
  );
}

const verbs = new Map(Object.entries({ backup, verify, restore }));

async function main(): Promise<void> {
  const [name = '', ...words] = process.argv.slice(2);
  const verb = verbs.get(name);
  if (!verb) throw new OperatorError('use backup, verify or restore, followed by a file.');
  const usage = commandLine(name, 'FILE');
  const { switches, rest: given } = takeSwitches(words, name === 'backup' ? [] : ['without-checksum']);
  const option = given.find((argument) => argument.startsWith('-'));
  if (option !== undefined) throw new OperatorError(`unknown option ${option}; use ${usage}`);
  if (given.length !== 1 || given[0] === '') throw new OperatorError(`name one file: ${usage}`);
  await verb(userPath(given[0]!), stopSignal(), switches.includes('without-checksum'));
}

await runCommand(main);
await exitWith(0);
