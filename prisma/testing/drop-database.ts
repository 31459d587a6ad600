import { query } from './tables.ts';

/**
 * Drops a test's database, even with clients connected. `with (force)` sometimes fails, because our role may not
 * terminate an autovacuum worker. A plain drop stops those by itself.
 */
export async function dropDatabase(maintenanceUrl: string, name: string): Promise<void> {
  await query(maintenanceUrl, `alter database ${name} allow_connections false`);
  for (let tries = 1; ; tries += 1) {
    const ours = `datname = '${name}' and usename = current_user`;
    await query(maintenanceUrl, `select pg_terminate_backend(pid) from pg_stat_activity where ${ours}`);
    try {
      return void (await query(maintenanceUrl, `drop database ${name}`));
    } catch (error) {
      // Still in use after five seconds, by a connection that was just being opened.
      if ((error as { code?: string }).code !== '55006' || tries === 5) throw error;
    }
  }
}
