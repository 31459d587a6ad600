/**
 * Test accounts, created and removed directly in the database and signed in with a forged cookie, so that no page is
 * involved.
 */
import { randomUUID } from 'node:crypto';
import type { BrowserContext } from '@playwright/test';
import { hash } from '@node-rs/argon2';
import { encode } from 'next-auth/jwt';
import { daySeconds } from '#contract/time-units.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { InstallationUnderTest } from '../installation/installation.ts';

export interface TestAccount {
  id: string;
  name: string;
  email: string;
  password: string;
  operator: boolean;
}

/** Uses a cheap password hash, because the account guards nothing. */
export async function makeAccount(database: PrismaClient, operator: boolean): Promise<TestAccount> {
  const id = randomUUID();
  const account = { id, name: 'Ada Learner', email: `ada.${id.slice(0, 8)}@example.test`, operator };
  const password = 'correct horse battery staple';
  const passwordHash = await hash(password, { memoryCost: 1024, timeCost: 1, parallelism: 1 });
  await database.account.create({ data: { ...account, passwordHash } });
  return { ...account, password };
}

/** Removes an account and all its work. Retries if a page's last request is still arriving. */
export async function removeAccount(database: PrismaClient, { id }: Pick<TestAccount, 'id'>): Promise<void> {
  // Stops the site from accepting more of their work.
  await database.account.updateMany({ where: { id }, data: { removedAt: new Date() } });
  for (let left = 5; ; left--)
    try {
      return await removeRows(database, id);
    } catch (error) {
      if (left === 0 || (error as { code?: string }).code !== brokenReference) throw error;
    }
}

/** Prisma's code for a row that another one still refers to. */
const brokenReference = 'P2003';

async function removeRows(database: PrismaClient, id: string): Promise<void> {
  const owned = { where: { accountId: id } };
  const ofAttempts = { where: { attempt: { accountId: id } } };
  await database.review.deleteMany({ where: { OR: [{ reviewerId: id }, { writing: { accountId: id } }] } });
  await database.writing.deleteMany(owned);
  await database.run.deleteMany(owned);
  await database.conversation.deleteMany({
    where: { OR: [{ submission: { accountId: id } }, { comments: { some: { authorId: id } } }] },
  });
  await database.submission.deleteMany(owned);
  await database.draft.deleteMany(ofAttempts);
  await database.hintUse.deleteMany(ofAttempts);
  await database.grant.deleteMany({ where: { OR: [{ grantedById: id }, ofAttempts.where] } });
  await database.attempt.deleteMany(owned);
  await database.membership.deleteMany(owned);
  await database.spotting.deleteMany(owned);
  await database.win.deleteMany(owned);
  await database.ownIncident.deleteMany(owned);
  await database.completionRecord.deleteMany(owned);
  await database.standaloneDraft.deleteMany(owned);
  await database.account.deleteMany({ where: { id } });
}

/** The cookie that signing in gives, now or at an earlier time (app/_server/entrances/sign-in/auth-options.ts). */
export async function sessionCookie(
  site: Pick<InstallationUnderTest, 'authSecret'>,
  account: TestAccount,
  daysAgo = 0,
): Promise<{ name: string; value: string }> {
  const token = { sub: account.id, version: 1 };
  const value = await encode({ token, secret: site.authSecret, maxAge: (30 - daysAgo) * daySeconds });
  return { name: 'quorum-dojo', value };
}

/** Gives the browser that session. */
export async function signIn(
  context: BrowserContext,
  site: Pick<InstallationUnderTest, 'url' | 'authSecret'>,
  account: TestAccount,
  daysAgo = 0,
): Promise<void> {
  const cookie = await sessionCookie(site, account, daysAgo);
  await context.addCookies([{ ...cookie, url: site.url, httpOnly: true, sameSite: 'Lax' }]);
}
