/** What an attempt's stream says about its learner's cohorts, and how an announcement changes that. */
import type { Announcement, HeardCohort, Notice } from '#contract/teaching/announcements.ts';
import type { StoredNotice } from '#domain/work/access/own-courses.ts';

export const noticeOf = ({ notice, noticeAt }: StoredNotice): Notice | null =>
  notice === null || noticeAt === null ? null : { text: notice, at: noticeAt.getTime() };

/** The cohort after its announcement, for an attempt at `kata`. */
export function afterAnnouncement(cohort: HeardCohort, announced: Announcement, kata: string): HeardCohort {
  if (announced.kind === 'notice') return { ...cohort, notice: announced.notice };
  return announced.kata === kata && cohort.notesMark !== null ? { ...cohort, notesMark: announced.notesMark } : cohort;
}
