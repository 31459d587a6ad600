/** Reads the rows of cohorts' own katas. Checks no policy. */
import { randomBytes } from 'node:crypto';
import type { Kata } from '#content/kata-definition/kata.ts';
import { ownKata, type OwnKataRow } from '#content/kata-definition/own-kata.ts';
import { isOwnKata, ownPrefix } from '#contract/folder/own-slug.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { publicKatas } from './known-katas.ts';

const { sql } = Prisma;

export const newOwnSlug = (): string => ownPrefix + randomBytes(6).toString('hex');

/**
 * The number of the version of the kata `k` that serves an attempt with this contract. A null contract gets the newest.
 */
export const versionFor = (contract: Prisma.Sql): Prisma.Sql =>
  sql`coalesce((select max(number) from "KataVersion" v where v.kata = k.slug and v.contract = ${contract}), k.version)`;

/** An `OwnKataRow` of the kata `k`. */
export const ownKataColumns = (version = sql`k.version`): Prisma.Sql => sql`k.slug, k."cohortId" as cohort, k.name,
  ${version} as version, k.listing, k."withdrawnAt" is not null as withdrawn, k."showsSolutions"`;

/** A kata as an attempt has it. Without a contract, it names the newest version. */
export interface AttemptedKata {
  kata: string;
  contract?: number | null;
}

/** For work that is already allowed. Undefined if there is no such kata. One of ours costs no statement. */
export async function readKata(reading: Reading, { kata, contract = null }: AttemptedKata): Promise<Kata | undefined> {
  if (!isOwnKata(kata)) return publicKatas.find(kata);
  const [row] = await reading.$queryRaw<OwnKataRow[]>`
    select ${ownKataColumns(versionFor(sql`${contract}::int`))} from "OwnKata" k
    where slug = ${kata} and version is not null`;
  return row && ownKata(row);
}

/**
 * The newest version's contract, for a new attempt. Null for a kata of ours. The lock makes a new version or a deletion
 * wait for `transaction`, so that each sees the attempt. Throws if the kata has just been deleted.
 */
export async function holdContract(transaction: Reading, kata: string): Promise<number | null> {
  if (!isOwnKata(kata)) return null;
  await transaction.$queryRaw`select slug from "OwnKata" where slug = ${kata} for key share`;
  const [newest] = await transaction.$queryRaw<{ contract: number }[]>`
    select contract from "KataVersion" where kata = ${kata} order by number desc limit 1`;
  if (newest === undefined) throw new Error(`The kata ${kata} no longer exists.`);
  return newest.contract;
}
