import { createHash, randomBytes } from 'node:crypto';
import { minuteMs } from '#contract/time-units.ts';
import { withConnection } from '#prisma/connect.ts';

const minutesValid = 30;

/**
 * Creates the one-time link for the first account, so that no stranger can be first. Returns undefined once a real
 * account exists. The database keeps only the token's SHA-256. Earlier links stay valid until they expire or one is
 * used.
 */
export async function createSetUpLink(databaseUrl: string, publicUrl: string, now: Date): Promise<string | undefined> {
  // Prisma would cost the start a second, and stay in its memory.
  return withConnection(databaseUrl, async (client) => {
    const accounts = await client.query('select from "Account" where not demo limit 1');
    if (accounts.rows.length > 0) return undefined;
    const token = randomBytes(32).toString('base64url');
    await client.query('delete from "SetUpLink" where "expiresAt" < $1', [now]);
    await client.query('insert into "SetUpLink" ("tokenHash", "expiresAt") values ($1, $2)', [
      createHash('sha256').update(token).digest(),
      new Date(now.getTime() + minutesValid * minuteMs),
    ]);
    return `${publicUrl}/set-up?token=${token}`;
  });
}
