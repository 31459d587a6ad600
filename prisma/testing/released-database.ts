import { restoreBackup } from '../backup/restore.ts';
import { withConnection } from '../connect.ts';
import { scratchCopy } from './scratch.ts';
import { backupOfRelease } from './tables.ts';
import { maintenanceUrl, newDatabase, urlOf } from './test-server.ts';

/** A release's data for one test, not yet upgraded. The first test of a run restores it, and the others copy that. */
export async function releasedDatabase(release: string): Promise<string> {
  const template = `release_${release}`;
  await withConnection(maintenanceUrl(), async (client) => {
    await client.query('select pg_advisory_lock(hashtext($1))', [template]);
    if ((await client.query('select from pg_database where datname = $1', [template])).rowCount === 1) return;
    const growing = await newDatabase('template0');
    await restoreBackup(urlOf(growing), backupOfRelease(release));
    await client.query(`alter database ${growing} rename to ${template}`);
  });
  return scratchCopy(template);
}
