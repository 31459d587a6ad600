/**
 * The program behind global-setup.ts: a migrated PostgreSQL in a temporary directory. It prints its URL, and cleans up
 * when its standard input closes. As a separate process, it does so even if vitest is killed.
 */
import { once } from 'node:events';
import { withScratchPostgres } from '../embedded/server.ts';
import { applyMigrations } from '../upgrade/migrate.ts';
import { query } from './tables.ts';

await withScratchPostgres(
  async (databaseUrl) => {
    // Tests open thousands of connections, and each would hash the password 4,096 times.
    const { password } = new URL(databaseUrl);
    await query(databaseUrl, `set scram_iterations = 1; alter role current_user password '${password}'`);
    await applyMigrations(databaseUrl, null);
    console.log(databaseUrl);
    await once(process.stdin.resume(), 'end');
  },
  { disposable: true },
);
