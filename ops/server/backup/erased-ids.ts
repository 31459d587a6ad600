/** Carries erased ids between the ledgers and a database, without the generated client. */
import { dirname } from 'node:path';
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { addToLedger, entriesOf, ledgerIn, readLedger } from '#domain/erasure/ledger.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import type { Settings } from '../settings.ts';

type Folders = Pick<Settings, 'backupDir' | 'dataDir'>;

/** One travels with the backups, and one stays if they are lost or BACKUP_DIR changes. */
export const ledgersOf = ({ backupDir, dataDir }: Folders): string[] => [
  ...new Set([backupDir, dataDir].map(ledgerIn)),
];

const entries = `(
  select split_part(entry, '_', 1)::uuid as id, nullif(split_part(entry, '_', 2), '')::uuid as invitation
  from unnest($1::text[]) as entry) as entries`;

/** The erased accounts that are back, or whose unused roster entry is. */
export async function accountsAmong(client: pg.Client, ids: readonly string[]): Promise<string[]> {
  // The first release had no rosters.
  const isInvited = (await hasTable(client, 'Invitation'))
    ? 'invitation in (select id from "Invitation" where "accountId" is null)'
    : 'false';
  const { rows } = await client.query<{ id: string }>(
    `select distinct id from ${entries} where id in (select id from "Account") or ${isInvited}`,
    [ids],
  );
  return rows.map(({ id }) => id);
}

const hasTable = async (client: pg.Client, name: string): Promise<boolean> =>
  (await client.query('select where to_regclass(quote_ident($1)) is not null', [name])).rowCount === 1;

/** The database's list, spelt as a ledger's. */
export async function readErased(client: pg.Client): Promise<string[]> {
  const { rows } = await client.query<{ id: string; invitations: string[] }>('select id, invitations from "Erasure"');
  return rows.flatMap(({ id, invitations }) => [id, ...entriesOf(id, invitations)]);
}

export async function noteErased(client: pg.Client, ids: readonly string[]): Promise<void> {
  await client.query(
    `insert into "Erasure" (id, invitations)
    select id, array_remove(array_agg(distinct invitation), null) from ${entries} group by id
    on conflict (id) do update set invitations = array(select distinct unnest("Erasure".invitations || excluded.invitations))`,
    [ids],
  );
}

/**
 * The last step of a restore: hands the next start every erased id, including those beside the backup, which are all
 * that a new machine has. The start erases, because an older backup must be migrated first. Returns how many it will,
 * or null if no ledger lists anybody.
 */
export async function carryErasures(client: pg.Client, folders: Folders, file: string): Promise<number | null> {
  const own = ledgersOf(folders);
  const beside = ledgerIn(dirname(file));
  const ids = await readLedger(beside).catch((error: unknown) => {
    throw new OperatorError(`cannot read ${beside}: ${reasonOf(error)}. Nothing was restored.`);
  });
  // The start warns of these if it cannot read them.
  for (const ledger of own) ids.push(...(await readLedger(ledger).catch(() => [])));
  if (ids.length === 0) return null;
  // The site may start on another machine, so the database gets them too, unless its schema is too old.
  const hasList = await hasTable(client, 'Erasure');
  if (hasList) await noteErased(client, ids);
  const written = await Promise.allSettled(own.map((ledger) => addToLedger(ledger, ids)));
  if (!hasList && written.every(({ status }) => status === 'rejected'))
    throw new OperatorError(`cannot write to ${own.join(' or ')}; set BACKUP_DIR. Nothing was restored.`);
  return (await accountsAmong(client, ids)).length;
}
