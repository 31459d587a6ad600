/** Adjusts grades as the dialog does. */
import { findAssignment } from '#content/course/course.ts';
import { adjustmentSchema, type TypedAdjustment } from '#contract/teaching/adjustment.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { adjust } from '../adjust.ts';
import { adjustmentMark, gradeIn, readLearners } from '../read-learners.ts';

type Typed = Partial<Pick<TypedAdjustment, 'assignment' | 'points' | 'reason'>>;
type People = readonly { id: string }[];

/** What a dialog that opened now would send. The assignment is Raft, unless `typed` names another. */
export async function typedFor(cohort: string, people: People, typed: Typed): Promise<TypedAdjustment> {
  const fields = { cohort, assignment: 'raft-election', points: '', reason: 'Appeal upheld.', ...typed };
  const course = await readCourse(database(), cohort);
  const learners = await readLearners(database(), cohort, course);
  const assignment = findAssignment(course, fields.assignment);
  const seen = people.map(({ id }) => {
    const learner = learners.get(id);
    if (!learner || !assignment) return { id, mark: '', points: null };
    return { id, mark: adjustmentMark(learner, assignment), points: gradeIn(learner, assignment)?.points ?? null };
  });
  return { ...fields, learners: seen };
}

export const adjustAs = async (actor: Actor, cohort: string, people: People, typed: Typed): Promise<CohortDone> =>
  adjust(actor, adjustmentSchema.parse(await typedFor(cohort, people, typed)));
