/** What an attempt's stream says about its learner's cohorts, and how an announcement changes that. */
import type { Announcement, HeardCohort } from '#contract/teaching/announcements.ts';

/** The cohort after its announcement, for an attempt at `kata`. */
export function afterAnnouncement(cohort: HeardCohort, announced: Announcement, kata: string): HeardCohort {
  if (announced.kind === 'notice') return { ...cohort, notice: announced.notice };
  return announced.kata === kata && cohort.notesMark !== null ? { ...cohort, notesMark: announced.notesMark } : cohort;
}
