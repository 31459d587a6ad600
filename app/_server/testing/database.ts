/** Points the server at an empty database for the duration of a test file. */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll } from 'vitest';
import { urlOf } from '#prisma/testing/test-server.ts';
import { borrowDatabase, returnDatabase, type WarmDatabase } from '#prisma/testing/warm-database.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { database } from '../database.ts';

/** Call it once, at the top of a `*.database.test.ts`. */
export function withServerDatabase(): void {
  let borrowed: WarmDatabase;
  beforeAll(async () => {
    borrowed = await borrowDatabase();
    process.env['DATABASE_URL'] = urlOf(borrowed.name);
    Object.assign(globalThis, { quorumDojoDatabase: borrowed.client });
  });
  afterAll(async () => {
    await siteNews().close();
    returnDatabase(borrowed);
  });
}

/** Creates an account that no password can sign in to. */
export async function someActor(operator = false): Promise<Actor> {
  const id = randomUUID();
  const account = { id, name: 'Somebody', email: `${id}@example.test`, operator };
  await database().account.create({ data: { ...account, passwordHash: '' } });
  return account;
}

/** The same, with a confirmed address. */
export async function someConfirmedActor(): Promise<Actor> {
  const actor = await someActor();
  await database().account.update({ where: { id: actor.id }, data: { emailConfirmedAt: new Date() } });
  return actor;
}

/** A session that an account of `someActor` could have in its cookie. */
export const sessionFor = (actor: Actor | null): Session | null =>
  actor && { id: actor.id, accountId: actor.id, version: 1, endsAt: new Date(8e15) };
