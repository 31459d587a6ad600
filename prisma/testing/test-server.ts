/** Creates and drops databases on the tests' PostgreSQL. */
import { randomBytes } from 'node:crypto';
import { inject } from 'vitest';
import { withConnection } from '../connect.ts';
import './global-setup.ts';
import { query } from './tables.ts';

const migrated = (): URL => new URL(inject('templateDatabaseUrl'));

export const urlOf = (name: string): string => new URL(`/${name}`, migrated()).href;

/** A template must have no connections, so we copy it from here. */
export const maintenanceUrl = (): string => urlOf('postgres');

/** Returns the name of a copy of `template`, which by default is migrated and empty. */
export async function newDatabase(template = migrated().pathname.slice(1)): Promise<string> {
  const name = `test_${randomBytes(6).toString('hex')}`;
  // The default strategy also writes every page to the log.
  await query(maintenanceUrl(), `create database ${name} template ${template} strategy file_copy`);
  return name;
}

/**
 * Drops a test's database, even with clients connected. `with (force)` sometimes fails, because our role may not
 * terminate an autovacuum worker. A plain drop stops those by itself.
 */
export const dropDatabase = (name: string): Promise<void> =>
  withConnection(maintenanceUrl(), async (client) => {
    await client.query(`alter database ${name} allow_connections false`);
    for (let tries = 1; ; tries += 1) {
      const ours = `datname = '${name}' and usename = current_user`;
      await client.query(`select pg_terminate_backend(pid) from pg_stat_activity where ${ours}`);
      try {
        return void (await client.query(`drop database ${name}`));
      } catch (error) {
        // Still in use after five seconds, by a connection that was just being opened.
        if ((error as { code?: string }).code !== '55006' || tries === 5) throw error;
      }
    }
  });
