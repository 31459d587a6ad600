/** Takes a cohort's own katas along to its copy. Checks no policy. */
import { Prisma } from '#prisma/generated/client.ts';
import { now } from '../clock.ts';
import { newOwnSlug } from './own-rows.ts';
import { hashesIn } from './stored-pictures.ts';

/**
 * Copies those that are fit and not withdrawn, each with its newest version and its pictures. A suite's failure stays
 * behind, because it may quote a learner's program. Solutions start hidden, as the new learners have the kata
 * still ahead. Returns the new slugs by the old.
 */
export async function copyOwnKatas(
  transaction: Prisma.TransactionClient,
  from: string,
  to: string,
): Promise<Map<string, string>> {
  const taken = await transaction.$queryRaw<{ slug: string }[]>`
    select slug from "OwnKata" where "cohortId" = ${from}::uuid and version is not null and "withdrawnAt" is null
    for key share`;
  const slugs = new Map(taken.map(({ slug }) => [slug, newOwnSlug()]));
  const at = now();
  // One statement per kata, because hundreds of megabytes could outlast a single statement's time limit.
  for (const [slug, copy] of slugs)
    await transaction.$executeRaw`
      with source as (
        select k.*, v.files, v.pictures, v."weakSpots", v."solutionCosts", v.opening
        from "OwnKata" k join "KataVersion" v on v.kata = k.slug and v.number = k.version
        where k.slug = ${slug}
      ), copied as (
        insert into "Picture" ("cohortId", hash, type, bytes)
        select ${to}::uuid, hash, type, bytes from "Picture"
        where "cohortId" = ${from}::uuid and hash in (select ${hashesIn(Prisma.sql`pictures`)} from source)
        on conflict do nothing
      ), katas as (
        insert into "OwnKata" (slug, "cohortId", name, version, listing, "showsSolutions", "createdAt")
        select ${copy}, ${to}::uuid, name, 1, listing, false, ${at}::timestamptz from source)
      insert into "KataVersion"
        (kata, number, contract, files, pictures, "weakSpots", "solutionCosts", opening, "createdAt")
      select ${copy}, 1, 1, files, pictures, "weakSpots", "solutionCosts", opening, ${at}::timestamptz from source`;
  return slugs;
}
