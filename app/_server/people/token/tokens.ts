/** An account's personal tokens. The database holds only a token's SHA-256, which is enough for 32 random bytes. */
import { randomBytes } from 'node:crypto';
import { type Scope, scopes, tokenPrefix, tokensMax, usualScopes } from '#contract/api/token.ts';
import { dayMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { hashToken } from '#domain/hash-token.ts';
import type { Account, PrismaClient } from '#prisma/generated/client.ts';
import { database as siteDatabase } from '#server/database.ts';
import { refused, signedOut, type Refused } from '#server/refusal.ts';

export interface OwnToken {
  id: string;
  name: string;
  scope: Scope;
  expiresAt: Date;
  expired: boolean;
  usedAt: Date | null;
}

/** Only people with a cohort to push to get that scope. Each push checks their rights again. */
export async function listOfferedScopes({ id, operator }: Pick<Account, 'id' | 'operator'>): Promise<readonly Scope[]> {
  const leading = { role: 'instructor', assistant: false, leftAt: null, cohort: { archivedAt: null } } as const;
  const leads = operator || (await siteDatabase().membership.count({ where: { accountId: id, ...leading } })) > 0;
  return leads ? scopes : usualScopes;
}

/**
 * Also deletes the account's expired tokens. `sessionVersion` is that of the session which asks: a token must not slip
 * in behind the new password or the removal that has just ended the others.
 */
export function createToken(
  database: PrismaClient,
  { id: accountId, sessionVersion }: Pick<Account, 'id' | 'sessionVersion'>,
  { name, scope, days }: { name: string; scope: Scope; days: number },
): Promise<{ kind: 'created'; token: string } | Refused> {
  const token = tokenPrefix + randomBytes(32).toString('hex');
  const createdAt = now();
  const expiresAt = new Date(createdAt.getTime() + days * dayMs);
  return database.$transaction(async (transaction) => {
    const locked = await transaction.$queryRaw<unknown[]>`
      select id from "Account" where id = ${accountId}::uuid and "sessionVersion" = ${sessionVersion} for no key update`;
    if (locked.length === 0) return signedOut;
    await transaction.personalToken.deleteMany({ where: { accountId, expiresAt: { lte: createdAt } } });
    if ((await transaction.personalToken.count({ where: { accountId } })) >= tokensMax)
      return refused(`You can have up to ${tokensMax} tokens. Revoke one first.`);
    await transaction.personalToken.create({
      data: { accountId, tokenHash: hashToken(token), name, scope, createdAt, expiresAt },
    });
    return { kind: 'created', token };
  });
}

/** Oldest first. */
export async function listOwnTokens(accountId: string): Promise<OwnToken[]> {
  const tokens = await siteDatabase().personalToken.findMany({
    where: { accountId },
    select: { id: true, name: true, scope: true, expiresAt: true, usedAt: true },
    orderBy: { id: 'asc' },
  });
  return tokens.map((token) => ({ ...token, expired: token.expiresAt <= now() }));
}

/** Returns whether the account had this token. */
export const revokeToken = async (accountId: string, id: string): Promise<boolean> =>
  (await siteDatabase().personalToken.deleteMany({ where: { id, accountId } })).count > 0;
