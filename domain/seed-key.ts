/** The secret that goes into every seed, shared by all of an installation's workers. grader/judge.ts explains why. */
import { randomBytes } from 'node:crypto';
import type { PrismaClient } from '#prisma/generated/client.ts';

const name = 'seed';

/** Reads the 32-byte key, which the first caller creates. It never changes, so a source keeps its verdict. */
export async function readSeedKey(database: Pick<PrismaClient, 'secret'>): Promise<Uint8Array> {
  await database.secret.createMany({ data: [{ name, value: randomBytes(32) }], skipDuplicates: true });
  return (await database.secret.findUniqueOrThrow({ where: { name } })).value;
}
