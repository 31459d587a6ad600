/** The page of people: everybody with an account, as its operator looks for them. */
import { notFound } from 'next/navigation';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import type { Actor } from './actor.ts';
import { findPeople } from './find-people.ts';
import { mayManageAccounts } from './policy.ts';
import { roleWords } from '../../../records/account/role-words.ts';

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
  /** Of the link for a new password that they have not used yet. */
  linkMadeAt: Date | null;
  /** How many they have handed in. */
  submissions: number;
};

export type People = {
  /** Of everybody, whoever is looked for. */
  accounts: number;
  removed: number;
  /** Those who asked for a new password since an operator last made them a link. */
  waiting: number;
  /** How many are found, of whom `rows` holds the first. */
  found: number;
  rows: PersonRow[];
};

/** At most `most` of those who are found by `find`. Does not exist for anyone but an operator. */
export async function listPeople(actor: Actor, { find, most }: { find: string; most: number }): Promise<People> {
  if (mayManageAccounts(actor).kind === 'denied') notFound();
  const [everybody, links] = await Promise.all([
    database().account.findMany({
      select: { id: true, name: true, email: true, removedAt: true, passwordAskedAt: true },
    }),
    database().passwordLink.findMany({
      where: { usedAt: null, expiresAt: { gt: now() } },
      select: { accountId: true, createdAt: true },
    }),
  ]);
  const linkMadeAt = new Map(links.map(({ accountId, createdAt }) => [accountId, createdAt]));
  const found = findPeople(everybody, find);
  const removed = everybody.filter(({ removedAt }) => removedAt !== null).length;
  const waits = ({ id, passwordAskedAt }: (typeof everybody)[number]): boolean =>
    passwordAskedAt !== null && passwordAskedAt > (linkMadeAt.get(id) ?? new Date(0));
  return {
    accounts: everybody.length - removed,
    removed,
    waiting: everybody.filter(waits).length,
    found: found.length,
    rows: await rowsOf(found.slice(0, most).map(({ id }) => id), linkMadeAt), // prettier-ignore
  };
}

/** In the order of the ids. */
async function rowsOf(ids: readonly string[], linkMadeAt: ReadonlyMap<string, Date>): Promise<PersonRow[]> {
  const accounts = await database().account.findMany({
    where: { id: { in: [...ids] } },
    include: {
      memberships: { where: { leftAt: null }, select: { role: true } },
      _count: { select: { submissions: true } },
    },
    omit: { passwordHash: true, sessionVersion: true },
  });
  const byId = new Map(accounts.map((account) => [account.id, account]));
  return ids.flatMap((id) => {
    const account = byId.get(id);
    if (account === undefined) return [];
    const { memberships, _count, ...row } = account;
    const role = roleWords({ operator: row.operator, memberships });
    return [{ ...row, role, linkMadeAt: linkMadeAt.get(id) ?? null, submissions: _count.submissions }];
  });
}
