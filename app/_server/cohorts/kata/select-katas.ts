/** The one way in which the site looks a kata up. It answers for a reader, who may know some cohorts' own katas. */
import { cache } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { ownKata, type OwnKataRow } from '#content/kata-definition/own-kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { knownKatasWith, publicKatas, type KnownKatas } from '#domain/kata/known-katas.ts';
import { ownKataColumns, versionFor } from '#domain/kata/own-rows.ts';
import { mayUseKata, accessOf, type Ties } from '#domain/kata/policy.ts';
import { assignmentsOn } from '#domain/work/access/own-courses.ts';
import { listStillOn } from '#domain/work/access/read-hidings.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listOwnCourses } from '../cohort/own-memberships.ts';

const { sql } = Prisma;

type Reader = Pick<Actor, 'id' | 'operator' | 'siteHasOwnKatas'>;

/** `slug` may be any string. Undefined if the reader may not know of it. One of ours costs no statement. */
export const selectKata = async (reader: Reader, slug: string): Promise<Kata | undefined> =>
  isOwnKata(slug) ? (await readOne(reader.id, reader.operator, slug))[0] : publicKatas.find(slug);

/**
 * For lists and titles. Of the own katas, it has only those that a course sets or has set, or that the reader has tried.
 * Read once per page.
 */
export const selectKatas = async (reader: Reader): Promise<KnownKatas> =>
  reader.siteHasOwnKatas === false ? publicKatas : readAll(reader.id, reader.operator);

/** The same for the reader's own pages, on which an operator has no use for other cohorts' katas. */
export const selectPersonalKatas = (reader: Reader): Promise<KnownKatas> => selectKatas({ ...reader, operator: false });

/** The katas that "Go to" offers. */
export async function listOpenKatas(reader: Reader): Promise<Pick<Kata, 'slug' | 'title'>[]> {
  return (await selectPersonalKatas(reader)).all
    .filter((kata) => mayUseKata(kata).kind === 'allowed')
    .map(({ slug, title }) => ({ slug, title }));
}

/** As `KnownKatas.titleOf`, for a page about one kata. */
export const selectKataTitle = async (reader: Reader, slug: string): Promise<string> =>
  (await selectKata(reader, slug))?.title ?? publicKatas.titleOf(slug);

const readOne = cache((accountId: string, operator: boolean, slug: string) =>
  readKnown(accountId, operator, sql`k.slug = ${slug}`),
);

const readAll = cache(async (accountId: string, operator: boolean) => {
  const cohorts = operator
    ? sql`true`
    : sql`"cohortId" in (select "cohortId" from "Membership" where "accountId" = ${accountId}::uuid)`;
  const inUse = sql`k.slug in (select kata from "Assignment" where ${cohorts}
    union select kata from "Attempt" where "accountId" = ${accountId}::uuid and contract is not null)`;
  return knownKatasWith(await readKnown(accountId, operator, inUse));
});

type Row = OwnKataRow & Pick<Ties, 'role' | 'hasWork' | 'hasClock'> & { newestVersion: number };

async function readKnown(accountId: string, operator: boolean, which: Prisma.Sql): Promise<Kata[]> {
  // The newest attempt keeps its contract while it takes work, which includes overtime.
  const contract = sql`case when newest."endedAt" is null or newest."end" = 'expired' and newest."examCohortId" is null
    then newest.contract end`;
  const rows = await database().$select<Row[]>`
    select ${ownKataColumns(versionFor(contract))}, k.version as "newestVersion",
      m.role::text, newest.id is not null as "hasWork",
      newest."endedAt" is null and newest."deadlineAt" is not null as "hasClock"
    from "OwnKata" k
    left join "Membership" m on m."cohortId" = k."cohortId" and m."accountId" = ${accountId}::uuid and m."leftAt" is null
    left join lateral (
      select * from "Attempt" where "accountId" = ${accountId}::uuid and kata = k.slug order by number desc limit 1
    ) as newest on true
    where k.version is not null and ${which}`;
  const courses = rows.some(({ role }) => role === 'learner') ? await listOwnCourses(accountId) : [];
  const closed = rows.some(({ hasWork }) => hasWork) ? await listStillOn(asViewer({ id: accountId })) : [];
  return rows.flatMap((row) => {
    const isSet = assignmentsOn(courses, row.slug).length > 0;
    const access = accessOf({ ...row, operator, isSet, hasSat: closed.some(({ kata }) => kata === row.slug) });
    const kata = ownKata(row);
    const offersNewer = row.version !== row.newestVersion && !row.withdrawn;
    return access === null ? [] : { ...kata, own: { ...kata.own!, access, offersNewer } };
  });
}
