import { createHash, randomBytes } from 'node:crypto';
import { withPrisma } from '../with-prisma.ts';

const minutesValid = 30;

/**
 * Creates the one-time link for the first account, so that no stranger can be first. Returns undefined once a real
 * account exists. The database keeps only the token's SHA-256. Earlier links stay valid until they expire or one is
 * used.
 */
export async function createSetUpLink(databaseUrl: string, publicUrl: string, now: Date): Promise<string | undefined> {
  return withPrisma(databaseUrl, async (prisma) => {
    if ((await prisma.account.count({ where: { demo: false } })) > 0) return undefined;
    const token = randomBytes(32).toString('base64url');
    await prisma.setUpLink.deleteMany({ where: { expiresAt: { lt: now } } });
    await prisma.setUpLink.create({
      data: {
        tokenHash: createHash('sha256').update(token).digest(),
        expiresAt: new Date(now.getTime() + minutesValid * 60_000),
      },
    });
    return `${publicUrl}/set-up?token=${token}`;
  });
}
