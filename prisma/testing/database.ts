/** A database of its own for a test file. */
import { afterAll, beforeAll } from 'vitest';
import { dropDatabase, newDatabase, urlOf } from './test-server.ts';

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
  let name: string;
  beforeAll(async () => {
    name = await newDatabase();
    await begun(urlOf(name));
  });
  afterAll(async () => {
    await ending();
    await dropDatabase(name);
  });
}
