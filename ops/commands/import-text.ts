/** Stores the text of a publisher's page, so that quotations can be checked against it. */
import { exitWith, runCommand } from '#contract/command/failure.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { ensureGenerated } from '../build/products.ts';
import { stopSignal } from '../server/stop-signal.ts';
import { withPrisma } from '../server/with-prisma.ts';
import { readReport } from './import-text/read-report.ts';
import { openTerminal } from './import-text/terminal.ts';

async function main(): Promise<void> {
  await ensureGenerated((line) => console.error(line));
  // Imported late, because they need the generated incidents and client.
  const { parseArguments } = await import('./import-text/arguments.ts');
  const { list, remove, show, store, undo } = await import('./import-text/commands.ts');
  const command = parseArguments(process.argv.slice(2));
  switch (command.kind) {
    case 'list':
      return printFromDatabase(list);
    case 'show':
    case 'undo':
    case 'remove':
      return printFromDatabase((database) => ({ show, undo, remove })[command.kind](database, command.incident.slug));
    case 'store': {
      const report = await readReport(command.path);
      return printFromDatabase((database, signal) => store(database, { ...command, report }, openTerminal(signal)));
    }
  }
}

/** Loads the database's modules late: they are slow to load, and a wrong name or file needs none of them. */
async function printFromDatabase(
  work: (database: PrismaClient, signal: AbortSignal) => Promise<string>,
): Promise<void> {
  const settings = (await import('../server/settings.ts')).readSettings();
  const signal = stopSignal();
  const { withDatabase } = await import('../server/database/reach-database.ts');
  await withDatabase(settings, (url) => withPrisma(url, async (database) => console.log(await work(database, signal))));
}

// `--show | head` closes the pipe early.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});
await runCommand(main);
await exitWith(0); // `stopSignal` keeps the channel to the bootstrap open.
