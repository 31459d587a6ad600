/** Narrows an export to the work that a cohort sees. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { joinShown } from '#domain/work/access/sharing.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Member } from '#server/cohorts/cohort/queries.ts';

export interface NamedWork {
  kata: string;
  /** Null unless the kata is this cohort's own. */
  kataName: string | null;
}

/** Whether it is on another cohort's own kata, so that this one sees only that the attempt exists. */
export const isElsewhere = ({ kata, kataName }: NamedWork): boolean => kataName === null && isOwnKata(kata);

/** Joins the attempts `a` to what the cohort sees of them. An attempt at one of its own katas has `kataName`. */
export const joinExported = (learners: readonly Member[], cohortId: string): Prisma.Sql => Prisma.sql`
  join "Membership" m on m."accountId" = a."accountId" and m."cohortId" = ${cohortId}::uuid
    and m."accountId" = any(${learners.map(({ id }) => id)}::uuid[])
  left join (select slug as "ownSlug", name as "kataName" from "OwnKata" where "cohortId" = ${cohortId}::uuid) as own
    on "ownSlug" = a.kata ${joinShown}`;
