/** Changes that users make to their own account. Everyone who can see the user sees the new name and email at once. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';

/** Stores the name as given, so parse it with `nameSchema` first. */
export async function changeName(database: PrismaClient, accountId: string, name: string): Promise<void> {
  await database.account.update({ where: { id: accountId }, data: { name } });
}

/** Returns whether the email was free. A removed account's email is not, because the account may be restored. */
export async function changeEmail(database: PrismaClient, accountId: string, email: string): Promise<boolean> {
  try {
    await database.account.update({ where: { id: accountId }, data: { email } });
    return true;
  } catch (error) {
    if ((error as { code?: string }).code === uniqueViolation) return false;
    throw error;
  }
}

/** Prisma's error code. */
const uniqueViolation = 'P2002';
