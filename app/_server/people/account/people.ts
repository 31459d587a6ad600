/** The data for the People page, where an operator searches all accounts. */
import { notFound } from 'next/navigation';
import { roleWords } from '#domain/account/role-words.ts';
import { now } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { countSubmissions } from '#domain/work/queue/figures.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { findPeople } from './find-people.ts';
import { mayManageAccounts } from './policy.ts';

export type PersonRow = {
  id: string;
  name: string;
  email: string;
  role: string;
  operator: boolean;
  demo: boolean;
  createdAt: Date;
  removedAt: Date | null;
  passwordAskedAt: Date | null;
  /** When their unused password link was created. */
  linkMadeAt: Date | null;
  /** How many submissions they have made. */
  submissions: number;
};

export type People = {
  /** Counts all accounts that are not removed, regardless of the search. */
  accounts: number;
  removed: number;
  /** How many people have asked for a new password since an operator last created a link for them. */
  waiting: number;
  /** How many people match the search. `rows` holds the first of them. */
  found: number;
  rows: PersonRow[];
};

/** Lists up to `most` people who match `find`. Anyone but an operator gets a 404. */
export async function listPeople(actor: Actor, { find, most }: { find: string; most: number }): Promise<People> {
  if (mayManageAccounts(actor).kind === 'denied') notFound();
  const [everybody, links] = await Promise.all([
    database().account.findMany({
      select: { id: true, name: true, email: true, removedAt: true, passwordAskedAt: true },
    }),
    database().passwordLink.findMany({
      where: { usedAt: null, mailed: false, expiresAt: { gt: now() } },
      select: { accountId: true, createdAt: true },
    }),
  ]);
  const linkMadeAt = new Map(links.map(({ accountId, createdAt }) => [accountId, createdAt]));
  const found = findPeople(everybody, find);
  const removed = everybody.filter(({ removedAt }) => removedAt !== null).length;
  const waits = ({ id, passwordAskedAt }: (typeof everybody)[number]): boolean =>
    passwordAskedAt !== null && passwordAskedAt > (linkMadeAt.get(id) ?? new Date(0));
  const shown = found.slice(0, most).map(({ id }) => id);
  return {
    accounts: everybody.length - removed,
    removed,
    waiting: everybody.filter(waits).length,
    found: found.length,
    rows: await readRows(shown, linkMadeAt),
  };
}

/** Returns the rows in the order of `ids`. */
async function readRows(ids: string[], linkMadeAt: ReadonlyMap<string, Date>): Promise<PersonRow[]> {
  const accounts = await database().account.findMany({
    where: { id: { in: ids } },
    include: {
      memberships: { where: { leftAt: null }, select: { role: true } },
    },
    omit: { passwordHash: true, sessionVersion: true },
  });
  const submissions = await countSubmissions(unrestricted(database(), 'queue'), ids);
  const byId = new Map(accounts.map((account) => [account.id, account]));
  return ids.flatMap((id) => {
    const account = byId.get(id);
    if (account === undefined) return [];
    const { memberships, ...row } = account;
    const role = roleWords({ operator: row.operator, memberships });
    return [{ ...row, role, linkMadeAt: linkMadeAt.get(id) ?? null, submissions: submissions.get(id) ?? 0 }];
  });
}
