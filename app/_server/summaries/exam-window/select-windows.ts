/** What the dialog for an exam's other windows shows. */
import { findKata } from '#content/catalogue.ts';
import type { ExamKey } from '#contract/teaching/exam-window.ts';
import { now } from '#domain/clock.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { archived } from '../adjustment/hold-grades.ts';
import { readLearnerHolders, readSectionHolders, type LearnerHolder, type SectionHolder } from './read-holders.ts';

export interface Windows {
  kind: 'found';
  title: string;
  minutes: number;
  zone: string;
  /** Wall-clock times in that zone. */
  today: string;
  usual: { opens: string; closes: string };
  sections: readonly SectionHolder[];
  learners: readonly (LearnerHolder & { section: string | null })[];
}

export const noExam = refused('This kata isn’t an exam in this cohort.');

export async function selectWindows(actor: Actor, key: ExamKey): Promise<Windows | Refused> {
  const cohort = await selectManagedCohort(actor, key.cohort);
  if (cohort === null) return refused(missing.cohort);
  if (cohort.archived) return archived;
  const { katas, zone } = await readCourse(database(), cohort.id);
  const set = katas.find(({ kata }) => kata === key.kata);
  if (!set?.exam) return noExam;
  const [sections, learners, sectionOf] = await Promise.all([
    readSectionHolders(database(), key),
    readLearnerHolders(database(), key),
    readSections(cohort.id),
  ]);
  return {
    kind: 'found',
    title: findKata(set.kata)!.title,
    minutes: set.exam.minutes,
    zone,
    today: wallAt(now().getTime(), zone),
    usual: { opens: set.opens!, closes: set.due! },
    sections,
    learners: learners.map((learner) => ({ ...learner, section: sectionOf.get(learner.id) ?? null })),
  };
}
