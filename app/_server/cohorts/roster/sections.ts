/** Reads each learner's cell in the roster's column of sections, which may list several. Checks no policy. */
import { database } from '#server/database.ts';

/**
 * By account id. An account may have used two invitations. As in `listStudents`, the one that the roster still
 * lists decides, and then the newer.
 */
export async function readSections(cohortId: string): Promise<Map<string, string>> {
  const rows = await database().$queryRaw<{ section: string; ids: string }[]>`
    select section, string_agg("accountId"::text, ',') as ids from (
      select distinct on ("accountId") "accountId", section from "Invitation"
      where "cohortId" = ${cohortId}::uuid and "accountId" is not null
      order by "accountId", "unlistedAt" desc nulls first, "invitedAt" desc, id desc) as entry
    where section <> '' group by section`;
  return new Map(rows.flatMap(({ section, ids }) => ids.split(',').map((id) => [id, section])));
}
