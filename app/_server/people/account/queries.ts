/** Account queries for pages. */
import { hashToken } from '#domain/hash-token.ts';
import { database } from '#server/database.ts';

/** Whether only demo accounts exist so far. Until that changes, only the printed set-up link can create an account. */
export async function installationIsNew(): Promise<boolean> {
  return (await database().account.findFirst({ where: { demo: false }, select: { id: true } })) === null;
}

/** Returns the set-up link with this token, or null if it is no longer valid. */
export async function selectOptionalSetUpLink(token: string): Promise<{ expiresAt: Date } | null> {
  const link = await database().setUpLink.findUnique({
    where: { tokenHash: hashToken(token), usedAt: null, expiresAt: { gt: new Date() } },
    select: { expiresAt: true },
  });
  return link !== null && (await installationIsNew()) ? link : null;
}

/**
 * The demo instructor's email, or null without a demo. If someone has changed it to a real address, it stays private.
 */
export const selectOptionalDemo = (): Promise<{ email: string } | null> =>
  database().account.findUnique({
    where: { email: 'instructor@demo.invalid', demo: true, removedAt: null },
    select: { email: true },
  });
