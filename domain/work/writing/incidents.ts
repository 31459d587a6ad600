/** Who has started and analysed which incidents, and what they claimed. */
import { uuids } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesWork } from '../access/content.ts';
import type { CohortReader, Viewer } from '../access/reader.ts';
import { isLearning } from '../access/sharing.ts';

/** The slugs of the incidents at which the viewer has an attempt. */
export async function listStartedIncidents({ database, id: accountId }: Viewer): Promise<string[]> {
  const rows = await database.attempt.groupBy({ by: ['incident'], where: { accountId } });
  return rows.flatMap(({ incident }) => incident ?? []);
}

/** The slugs of the incidents of which the viewer has submitted an analysis. */
export async function listAnalysedIncidents({ database, id: accountId }: Viewer): Promise<string[]> {
  const rows = await database.writing.groupBy({ by: ['incident'], where: { accountId } });
  return rows.flatMap(({ incident }) => incident ?? []);
}

/** For each incident, how many of the cohort's learners have submitted an analysis. Practice counts if `inPractice`. */
export const countAnalysers = (
  cohort: CohortReader,
  { inPractice }: { inPractice: boolean },
): Promise<{ slug: string; learners: number }[]> => cohort.database.$queryRaw`
  select w.incident as slug, count(distinct w."accountId")::int as learners
  from "Membership" m
  join "Account" learner on learner.id = m."accountId" and learner."removedAt" is null
  join "Writing" w on w."accountId" = m."accountId" and w.kind = 'analysis' and w.complete
  join "Attempt" a on a.id = w."attemptId" and (${inPractice} or a.mode <> 'practice')
  where m."cohortId" = ${cohort.id}::uuid and ${isLearning}
  group by w.incident`;

export interface MadeClaims {
  incident: string;
  claims: string[];
}

/** The claims in each learner's first analysis per incident, among the analyses with these `ids`. */
export const listFirstClaims = (cohort: CohortReader, ids: readonly string[]): Promise<MadeClaims[]> => cohort.database
  .$queryRaw`
  select distinct on (w.incident, w."accountId") w.incident, claims
  from "Writing" w, json_extract_path(convert_from(text, 'UTF8')::json, 'claims') as claims
  where w.id = any(${uuids(ids)}) and claims is not null
    and ${seesWork(cohort, { attempt: Prisma.sql`w."attemptId"`, at: Prisma.sql`w."createdAt"` })}
  order by w.incident, w."accountId", w."createdAt"`;
