/** A database of its own for a test file. */
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, inject } from 'vitest';
import { dropDatabase } from './drop-database.ts';
import './global-setup.ts';
import { query } from './tables.ts';

export interface TestDatabase {
  /** `begun` gets the URL of a migrated, empty database. `ending` must close every connection. */
  begun(databaseUrl: string): void | Promise<void>;
  ending(): Promise<void>;
}

/**
 * Makes the database before the file's first test and drops it after the last. Call it once, at the top of a
 * `*.database.test.ts`.
 */
export function withTestDatabase({ begun, ending }: TestDatabase): void {
  const template = new URL(inject('templateDatabaseUrl'));
  const name = `test_${randomBytes(6).toString('hex')}`;
  // A template must have no connections.
  const maintenance = new URL('/postgres', template).href;
  beforeAll(async () => {
    await query(maintenance, `create database ${name} template ${template.pathname.slice(1)}`);
    await begun(new URL(`/${name}`, template).href);
  });
  afterAll(async () => {
    await ending();
    await dropDatabase(maintenance, name);
  });
}
