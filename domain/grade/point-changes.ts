/** Whose points a change to a course or to verdicts would move. Pure. */
import type { Grade } from '#content/course/grade.ts';

/** A cohort's grades, live or final. */
interface Grades {
  course: { katas: readonly { kata: string }[] };
  learners: ReadonlyMap<string, { grades: readonly Grade[] }>;
}

export interface PointChange {
  accountId: string;
  kata: string;
  /** A kata that is not set earns 0. */
  from: number;
  to: number;
}

/** In the order of the account ids, for the learners who have grades on both sides. */
export function pointChanges(before: Grades, after: Grades): PointChange[] {
  const katas = [...new Set([...before.course.katas, ...after.course.katas].map(({ kata }) => kata))];
  const ids = [...before.learners.keys()].filter((id) => after.learners.has(id)).toSorted();
  return ids.flatMap((accountId) =>
    katas.flatMap((kata) => {
      const from = pointsIn(before.learners.get(accountId)!.grades, kata);
      const to = pointsIn(after.learners.get(accountId)!.grades, kata);
      return from === to ? [] : { accountId, kata, from, to };
    }),
  );
}

const pointsIn = (grades: readonly Grade[], kata: string): number =>
  grades.find((grade) => grade.kata === kata)?.points ?? 0;
