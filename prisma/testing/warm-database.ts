/**
 * A database and a client that a process's test files take turns to use. New ones would cost more than most files'
 * tests: each connection reads the catalogue, and Prisma and PostgreSQL compile each statement.
 */
import { createPrisma } from '../client.ts';
import type { PrismaClient } from '../generated/client.ts';
import { queueSchema } from '../queue/schema.ts';
import { dropDatabase, newDatabase, urlOf } from './test-server.ts';

export interface WarmDatabase {
  name: string;
  client: PrismaClient;
  /** The result of `traitsOf` when it was new. */
  traits: string;
}

let spare: WarmDatabase | undefined;

/** It is migrated and empty. */
export async function borrowDatabase(): Promise<WarmDatabase> {
  const used = spare;
  spare = undefined;
  if (used === undefined) return create();
  if ((await traitsOf(used.client)) === used.traits) {
    await empty(used.client);
    return used;
  }
  await used.client.$disconnect();
  await dropDatabase(used.name);
  return create();
}

export function returnDatabase(used: WarmDatabase): void {
  spare = used;
}

async function create(): Promise<WarmDatabase> {
  const name = await newDatabase();
  const client = createPrisma(`${urlOf(name)}?application_name=warm`, 'site');
  return { name, client, traits: await traitsOf(client) };
}

/** What emptying cannot undo: changes to the schema and settings, other clients, and work that is still under way. */
async function traitsOf(client: PrismaClient): Promise<string> {
  const traits = await client.$queryRaw`
    select relname::text || relnatts from pg_class
    union all select conname from pg_constraint
    union all select tgname from pg_trigger
    union all select own::text from _prisma_migrations own
    union all select setconfig::text from pg_db_role_setting join pg_database on oid = setdatabase
      where datname = current_database()
    union all select query from pg_stat_activity
      where datname = current_database() and pid <> pg_backend_pid()
        and (application_name = 'warm' and state = 'idle') is not true
    order by 1`;
  return JSON.stringify(traits);
}

/** TRUNCATE takes longer than a new database, because it replaces every table's and index's file. */
async function empty(client: PrismaClient): Promise<void> {
  await client.$executeRaw`select setval(seqrelid, seqstart, false) from pg_sequence`;
  const filled = await client.$queryRaw<{ name: string }[]>`
    select oid::regclass::text as name from pg_class
    where relkind = 'r' and relnamespace::regnamespace::text in ('public', ${queueSchema})
      and relname not in ('_prisma_migrations', 'queue', 'version') and pg_relation_size(oid) > 0`;
  if (filled.length === 0) return;
  // One statement, so that foreign keys are checked only when all rows have gone.
  const deletes = filled.map(({ name }, index) => `step${index} as (delete from ${name})`);
  await client.$executeRawUnsafe(`with ${deletes.join(', ')} select`);
  // New rows then lie in the order of their insertion, as in a new table.
  await client.$executeRawUnsafe(`vacuum ${filled.map(({ name }) => name).join(', ')}`);
}
