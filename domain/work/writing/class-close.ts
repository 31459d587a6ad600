/** When homework has closed for a whole class. */
import type { Assignment } from '#content/course/course.ts';
import { lastCloseMs } from '#content/course/keys.ts';
import { readBulk } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { enrolmentColumns, parseEnrolments, type EnrolmentRow } from '../access/enrolments.ts';
import type { CohortReader } from '../access/reader.ts';

/** The latest close of any present learner, whether or not they share their work. Only that date leaves this function. */
export async function readLastCloseMs(
  cohort: CohortReader,
  zone: string,
  closing: readonly Assignment[],
): Promise<number> {
  const rows = await readBulk<EnrolmentRow>(
    cohort.database,
    Prisma.sql`select * from (
        select ${enrolmentColumns(cohort)} from "Membership" m
        where m."cohortId" = ${cohort.id}::uuid and m.role = 'learner' and m."leftAt" is null) as learner
      where windows is not null or granted is not null or "extraPercent" > 0 or "extraMinutes" > 0`,
  );
  return lastCloseMs(closing, parseEnrolments(cohort.id, zone, rows));
}
