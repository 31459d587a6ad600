/** What the dialog for an assignment's other dates shows. */
import { findAssignment, type WallDates } from '#content/course/course.ts';
import type { DateName } from '#content/course/terms.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import {
  readLearnerHolders,
  readSectionHolders,
  type LearnerHolder,
  type SectionHolder,
} from '#server/cohorts/other-dates/holders.ts';
import { dateNamesOf, firstDates } from '#server/cohorts/other-dates/other-dates.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { archived, notSet } from '../adjustment/hold-grades.ts';

export interface Windows {
  kind: 'found';
  title: string;
  /** An exam's duration. Null for homework. */
  minutes: number | null;
  /** The dates that can differ. */
  names: readonly DateName[];
  zone: string;
  /** Wall-clock times in that zone. */
  today: string;
  usual: WallDates;
  /** Null for an assistant, who may set only a learner's dates. */
  sections: readonly SectionHolder[] | null;
  learners: readonly (LearnerHolder & { section: string | null })[];
}

export async function selectWindows(actor: Actor, key: AssignmentKey): Promise<Windows | Refused> {
  const cohort = await selectManagedCohort(actor, key.cohort);
  if (cohort === null) return refused(missing.cohort);
  if (cohort.archived) return archived;
  const course = await readCourse(database(), cohort.id);
  const assignment = findAssignment(course, key.assignment);
  if (assignment === undefined) return notSet;
  const [sections, learners, sectionOf] = await Promise.all([
    cohort.leads ? readSectionHolders(asCohort(cohort.id), assignment) : null,
    readLearnerHolders(asCohort(cohort.id), assignment),
    readSections(cohort.id),
  ]);
  return {
    kind: 'found',
    title: assignment.title,
    minutes: assignment.examMinutes,
    names: dateNamesOf(assignment),
    zone: course.zone,
    today: wallAt(now().getTime(), course.zone),
    usual: firstDates([assignment]),
    sections,
    learners: learners.map((learner) => ({ ...learner, section: sectionOf.get(learner.id) ?? null })),
  };
}
