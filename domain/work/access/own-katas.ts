/** The cohorts' own katas that a viewer may know, each in the version that serves them. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { ownKata, type OwnKataRow } from '#content/kata-definition/own-kata.ts';
import { ownKataColumns, versionFor } from '#domain/kata/own-rows.ts';
import { accessOf, type Ties } from '#domain/kata/policy.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { listClosedKatas, repeatsInCopy } from './closed-katas.ts';
import { knownKatas, listMemberships, ownCourses } from './own-courses.ts';
import type { Viewer } from './reader.ts';

const { sql } = Prisma;

export const selectOwnKata = async (viewer: Viewer, slug: string): Promise<Kata | undefined> =>
  (await readKnown(viewer, sql`k.slug = ${slug}`))[0];

/** Those that a course sets or has set, or that the viewer has tried. */
export function listOwnKatasInUse(viewer: Viewer): Promise<Kata[]> {
  const cohorts = viewer.operator
    ? sql`true`
    : sql`"cohortId" in (select "cohortId" from "Membership" where "accountId" = ${viewer.id}::uuid)`;
  const inUse = sql`k.slug in (select kata from "Assignment" where ${cohorts}
    union select "otherKata" from "ExamWindow" where ${cohorts} and "otherKata" is not null
    union select kata from "Attempt" where "accountId" = ${viewer.id}::uuid and contract is not null)`;
  return readKnown(viewer, inUse);
}

type Row = OwnKataRow &
  Pick<Ties, 'role' | 'hasWork' | 'hasClock'> & { newestVersion: number; isRepeated: boolean | null };

async function readKnown(viewer: Viewer, which: Prisma.Sql): Promise<Kata[]> {
  // The newest attempt keeps its contract while it takes work, which includes overtime.
  const contract = sql`case when newest."endedAt" is null or newest."end" = 'expired' and newest."examCohortId" is null
    then newest.contract end`;
  const rows = await viewer.select<Row[]>`
    select ${ownKataColumns(versionFor(contract))}, k.version as "newestVersion",
      m.role::text, newest.id is not null as "hasWork",
      newest."endedAt" is null and newest."deadlineAt" is not null as "hasClock",
      case when m.role = 'learner' and newest.id is null then ${repeatsInCopy(viewer.id)} end as "isRepeated"
    from "OwnKata" k
    left join "Membership" m on m."cohortId" = k."cohortId" and m."accountId" = ${viewer.id}::uuid and m."leftAt" is null
    left join lateral (
      select * from "Attempt" where "accountId" = ${viewer.id}::uuid and kata = k.slug order by number desc limit 1
    ) as newest on true
    where k.version is not null and ${which}`;
  const courses = rows.some(({ role }) => role === 'learner') ? ownCourses(await listMemberships(viewer)) : [];
  const set = knownKatas(courses);
  const closed = rows.some(({ hasWork }) => hasWork) ? await listClosedKatas(viewer) : [];
  return rows.flatMap((row) => {
    const wait = row.isRepeated ? 'copy' : closed.find(({ kata }) => kata === row.slug)?.awaits;
    const access = accessOf({ ...row, operator: viewer.operator, isSet: set.includes(row.slug), awaits: wait });
    const awaits = access === 'sat' ? wait : undefined;
    const kata = ownKata(row);
    const offersNewer = row.version !== row.newestVersion && !row.withdrawn;
    return access === null ? [] : { ...kata, own: { ...kata.own!, access, awaits, offersNewer } };
  });
}
