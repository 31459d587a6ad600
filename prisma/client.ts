import { PrismaPg } from '@prisma/adapter-pg';
import { poolMs, poolOptions, type Program } from './connection.ts';
import { PrismaClient } from './generated/client.ts';

/** A client with its own pool of at most ten connections, opened on first use. End it with `$disconnect()`. */
export const createPrisma = (databaseUrl: string, program: Program = 'command'): PrismaClient =>
  new PrismaClient({
    adapter: new PrismaPg({ ...poolOptions(databaseUrl, program), max: 10 }),
    // Prisma's own 2 s would refuse saves and submissions just when a whole class is at work.
    transactionOptions: { maxWait: poolMs },
  });
