/** Changes that users make to their own account. Everyone who can see the user sees the new name at once. */
import type { PrismaClient } from '#prisma/generated/client.ts';

/** Stores the name as given, so parse it with `nameSchema` first. */
export async function changeName(database: PrismaClient, accountId: string, name: string): Promise<void> {
  await database.account.update({ where: { id: accountId }, data: { name } });
}
