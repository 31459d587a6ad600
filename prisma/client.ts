import { hash } from 'node:crypto';
import { PrismaPg } from '@prisma/adapter-pg';
import { poolMs, poolOptions, poolSize, type Program } from './connection.ts';
import { PrismaClient } from './generated/client.ts';

type PrismaPgOptions = ConstructorParameters<typeof PrismaPg>[1];

/** A long list of values gives a statement a text that may never come again. */
const preparedValuesMax = 60;

/**
 * PostgreSQL parses a named statement once per connection, and keeps it. An empty name keeps nothing. Idle connections
 * stay open for their statements' sake, and old ones are replaced so that these cannot pile up.
 */
const preparing: PrismaPgOptions = {
  statementNameGenerator: ({ sql, args }) => (args.length > preparedValuesMax ? '' : hash('sha1', sql, 'base64url')),
};
const lasting = { idleTimeoutMillis: 120_000, maxLifetimeSeconds: 1800 };

/** A client with its own pool of at most ten connections, opened on first use. End it with `$disconnect()`. */
export const createPrisma = (databaseUrl: string, program: Program = 'command'): PrismaClient =>
  new PrismaClient({
    adapter:
      program === 'command'
        ? new PrismaPg({ ...poolOptions(databaseUrl, program), max: poolSize })
        : new PrismaPg({ ...poolOptions(databaseUrl, program), max: poolSize, ...lasting }, preparing),
    // Prisma's own 2 s would refuse saves and submissions just when a whole class is at work.
    transactionOptions: { maxWait: poolMs },
  });
