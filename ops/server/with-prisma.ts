import type { Database } from '#prisma/client.ts';

/** Lends `work` a client. It imports the client late, because a command may have only just generated it. */
export async function withPrisma<T>(databaseUrl: string, work: (database: Database) => Promise<T>): Promise<T> {
  const database = (await import('#prisma/client.ts')).createPrisma(databaseUrl);
  return work(database).finally(() => database.$disconnect());
}
