/** Whose points a change to a course or to verdicts would move. Pure. */
import type { Assignment } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';

/** A cohort's grades, live or final. */
interface Grades {
  course: { assignments: readonly Pick<Assignment, 'id' | 'kata' | 'title'>[] };
  learners: ReadonlyMap<string, { grades: readonly Grade[] }>;
}

export interface PointChange extends Pick<Grade, 'assignment' | 'kata' | 'title'> {
  accountId: string;
  /** An assignment that is not set earns 0. */
  from: number;
  to: number;
}

/** In the order of the account ids, for the learners who have grades on both sides. */
export function pointChanges(before: Grades, after: Grades): PointChange[] {
  const assignments = new Map([...before.course.assignments, ...after.course.assignments].map((one) => [one.id, one]));
  const ids = [...before.learners.keys()].filter((id) => after.learners.has(id)).toSorted();
  return ids.flatMap((accountId) =>
    [...assignments.values()].flatMap(({ id: assignment, kata, title }) => {
      const from = pointsIn(before.learners.get(accountId)!.grades, assignment);
      const to = pointsIn(after.learners.get(accountId)!.grades, assignment);
      return from === to ? [] : { accountId, assignment, kata, title, from, to };
    }),
  );
}

const pointsIn = (grades: readonly Grade[], assignment: string): number =>
  grades.find((grade) => grade.assignment === assignment)?.points ?? 0;
