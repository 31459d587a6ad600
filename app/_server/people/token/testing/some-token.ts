import type { Scope } from '#contract/api/token.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { createToken } from '../tokens.ts';

/** Creates a token named Laptop, which lasts 90 days. Throws if that is refused. */
export async function someToken(database: PrismaClient, { id }: { id: string }, scope: Scope): Promise<string> {
  const account = await database.account.findUniqueOrThrow({ where: { id } });
  const made = await createToken(database, account, { name: 'Laptop', scope, days: 90 });
  if (made.kind === 'refused') throw new Error(made.message);
  return made.token;
}
