/** What an attempt's stream says about its learner's cohorts, and how an announcement changes that. */
import type { Announcement, HeardCohort, Notice } from '#contract/teaching/announcements.ts';
import { hasJoined, ownCohorts, type StoredNotice } from '#domain/work/access/own-courses.ts';
import { isUnaided, sitsElsewhere } from '#domain/work/access/read-hidings.ts';
import { Prisma } from '#prisma/generated/client.ts';

/** An expression for `HeardCohort.notesMark`. */
export const notesMark = (cohortId: Prisma.Sql, kata: string | Prisma.Sql): Prisma.Sql => Prisma.sql`(
  select coalesce(md5(string_agg(rule || extract(epoch from "savedAt") || length(text), ' ' order by rule)), '')
  from "RuleNote" where "cohortId" = ${cohortId} and kata = ${kata})`;

export const noticeOf = ({ notice, noticeAt }: StoredNotice): Notice | null =>
  notice === null || noticeAt === null ? null : { text: notice, at: noticeAt.getTime() };

/**
 * An expression for the `HeardCohort`s in which this account learns, by name. Null if it has joined none. During an
 * exam, it hears only the exam's cohort.
 */
export const heardCohorts = (accountId: Prisma.Sql, kata: Prisma.Sql): Prisma.Sql => Prisma.sql`
  case when ${hasJoined(accountId)} then (
    select coalesce(json_agg(json_build_object('id', own.id, 'name', name,
      'notice', case when notice is not null and "noticeAt" is not null
        then json_build_object('text', notice, 'at', (extract(epoch from "noticeAt") * 1000)::bigint) end,
      'notesMark', case when not ${isUnaided(accountId)} then ${notesMark(Prisma.sql`own.id`, kata)} end
    ) order by name, own.id), '[]')
    from (${ownCohorts(accountId)}) as own where not ${sitsElsewhere(accountId, Prisma.sql`own.id`)}) end`;

/** The cohort after its announcement, for an attempt at `kata`. */
export function afterAnnouncement(cohort: HeardCohort, announced: Announcement, kata: string): HeardCohort {
  if (announced.kind === 'notice') return { ...cohort, notice: announced.notice };
  return announced.kata === kata && cohort.notesMark !== null ? { ...cohort, notesMark: announced.notesMark } : cohort;
}
