/**
 * Keeps erased people erased, however the database was restored. The process that runs the site compares the ledgers
 * with the database before the site serves, and then every minute, which also gives each machine its own copy.
 */
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { addToLedger, readLedger } from '#domain/erasure/ledger.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { withConnection } from '#prisma/connect.ts';
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import type { Settings } from '../settings.ts';
import { withPrisma } from '../with-prisma.ts';
import { accountsAmong, ledgersOf, noteErased, readErased } from './erased-ids.ts';

interface Keeping {
  settings: Pick<Settings, 'backupDir' | 'dataDir'>;
  databaseUrl: string;
  log(line: string): void;
}

/** Throws if someone could not be erased again, so that the site does not start. `later` logs after the start. */
export async function keepErased(keeping: Keeping, later: Keeping['log']): Promise<Disposable> {
  let known = await settleErasures(keeping).catch((error: unknown) => {
    throw new OperatorError(`cannot check for erased accounts: ${reasonOf(error)}; mend that, then start again.`);
  });
  for (const problem of known) keeping.log(problem);
  const stopping = new AbortController();
  const timer = setTimeout(async () => {
    const problems = await settleErasures({ ...keeping, log: later }, stopping.signal).catch((error: unknown) => [
      `The check for erased accounts failed: ${reasonOf(error)}. It runs every minute.`,
    ]);
    if (stopping.signal.aborted) return;
    for (const problem of problems) if (!known.includes(problem)) later(problem);
    known = problems;
    timer.refresh();
  }, minuteMs).unref();
  return {
    [Symbol.dispose]() {
      stopping.abort();
      clearTimeout(timer);
    },
  };
}

/** A share that hangs keeps one of Node's four file threads, so it gets no further call until it answers. */
const unanswered = new Set<string>();

async function askFolder<T>(ledger: string, ask: (ledger: string) => Promise<T>): Promise<T> {
  const silence = 'the folder does not answer';
  if (unanswered.has(ledger)) throw new Error(silence);
  unanswered.add(ledger);
  return withIdleTimeout(
    ask(ledger).finally(() => unanswered.delete(ledger)),
    10_000,
    silence,
  );
}

/** Returns a line for each ledger that is out of reach. That stops nothing: BACKUP_DIR may be another program's. */
async function settleErasures(keeping: Keeping, signal?: AbortSignal): Promise<string[]> {
  const problems = new Set<string>();
  const inLedgers = <T>(ask: (ledger: string) => Promise<T>) =>
    Promise.all(
      ledgersOf(keeping.settings).map((ledger) =>
        askFolder(ledger, ask).catch((error: unknown) => {
          problems.add(
            `Warning: cannot use ${ledger} (${reasonOf(error)}), so a restore may bring erased people back.`,
          );
          return [];
        }),
      ),
    );
  await withConnection(
    keeping.databaseUrl,
    async (client) => {
      const stored = () => readErased(client);
      const decided = async () => [...(await inLedgers(readLedger)).flat(), ...(await stored())];
      const ids = await decided();
      if (ids.length === 0) return;
      const back = await accountsAmong(client, ids);
      if (back.length > 0) await eraseAll(keeping, back, decided);
      const unnoted = new Set(ids).difference(new Set([...back, ...(await stored())]));
      if (unnoted.size > 0) await noteErased(client, [...unnoted]);
      const all = await stored();
      await inLedgers((ledger) => addToLedger(ledger, all));
    },
    signal,
  );
  return [...problems];
}

async function eraseAll({ databaseUrl, log }: Keeping, ids: string[], decided: () => Promise<string[]>): Promise<void> {
  // Imported late: it needs the generated client.
  const { eraseAgain } = await import('#domain/erasure/erase.ts');
  await withPrisma(databaseUrl, async (database) => {
    let count = 0;
    for (const id of ids) if (await eraseAgain(database, id, decided)) count++;
    if (count === 0) return;
    log(`Erased ${counted(count, 'account')} again, after a restore or an interrupted erasure.`);
    if ((await database.account.count({ where: { operator: true, removedAt: null } })) === 0)
      log(`No operator is left. Appoint one with ${commandLine('operator', 'make-operator EMAIL')}.`);
  });
}
