/** What an attempt's stream says about its learner's cohorts, and how an announcement changes that. */
import type { Announcement, HeardCohort, Notice } from '../../../contract/announcements.ts';
import { Prisma } from '../../../prisma/generated/client.ts';
import { database } from '../database.ts';
import { isFromMemory, ownCohorts } from './audience.ts';

/** An expression for `HeardCohort.notesMark`. */
export const notesMark = (cohortId: Prisma.Sql, kata: string): Prisma.Sql => Prisma.sql`(
  select coalesce(md5(string_agg(rule || extract(epoch from "savedAt") || length(text), ' ' order by rule)), '')
  from "RuleNote" where "cohortId" = ${cohortId} and kata = ${kata})`;

export interface StoredNotice {
  notice: string | null;
  noticeAt: Date | null;
}

export const noticeOf = ({ notice, noticeAt }: StoredNotice): Notice | null =>
  notice === null || noticeAt === null ? null : { text: notice, at: noticeAt.getTime() };

type Row = Omit<HeardCohort, 'notice'> & StoredNotice;

/** The open cohorts in which this account learns, by name. Checks no session. */
export async function listHeardCohorts(accountId: string, kata: string): Promise<HeardCohort[]> {
  const rows = await database().$queryRaw<Row[]>`
    select id, name, notice, "noticeAt",
      case when not ${isFromMemory(accountId)} then ${notesMark(Prisma.sql`own.id`, kata)} end as "notesMark"
    from (${ownCohorts(accountId)}) as own
    order by name, id`;
  return rows.map((row) => ({ id: row.id, name: row.name, notice: noticeOf(row), notesMark: row.notesMark }));
}

/** The cohort after its announcement, for an attempt at `kata`. */
export function afterAnnouncement(cohort: HeardCohort, announced: Announcement, kata: string): HeardCohort {
  if (announced.kind === 'notice') return { ...cohort, notice: announced.notice };
  return announced.kata === kata && cohort.notesMark !== null ? { ...cohort, notesMark: announced.notesMark } : cohort;
}
