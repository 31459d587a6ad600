/** How long a cohort's learners took to pass an assignment. Pure. */
import type { Course } from '#content/course/course.ts';
import type { Measured } from '#content/course/measure.ts';
import { requirementOf } from '#content/course/requirements.ts';
import { ofAssignment } from '#content/course/scope.ts';
import { isWhole } from '#content/standing/evidence.ts';
import { standingOn } from '#content/standing/standard.ts';
import type { WhyNot } from '#content/standing/standing.ts';
import type { AttemptItem } from '#content/standing/work.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';
import { minuteMs } from '#contract/time-units.ts';

/** One time per learner who passed the whole kata within its limit. */
export interface Times {
  limitMs: number;
  /** Ascending. */
  timesMs: readonly number[];
  medianMs: number | null;
}

/** `index` is the assignment's place in the course. */
export function timesOf(learners: readonly Measured[], course: Course, index: number): Times {
  const { definition, examMinutes } = course.assignments[index]!;
  const timesMs = learners
    .flatMap((learner) => fastestMs(learner, course, index) ?? [])
    .toSorted((one, other) => one - other);
  return { limitMs: (examMinutes ?? definition.limitMinutes) * minuteMs, timesMs, medianMs: medianOf(timesMs) };
}

/** A pass in time still sets a time if it only lacks the argument that the requirement also asks for. */
const lacksArgument: readonly WhyNot[] = ['no-argument', 'argument-in-overtime', 'argument-too-short'];

function fastestMs({ work, grades }: Measured, course: Course, index: number): number | null {
  const assignment = course.assignments[index]!;
  const { evidence } = standingOn(requirementOf(assignment), ofAssignment(work, assignment, course), [
    assignment.definition,
  ]);
  const { exam, opensMs, closesMs } = grades[index]!;
  const belongs = ({ id, startedAt }: AttemptItem): boolean => {
    if (exam) return id === exam.attempt;
    const isInWindow = startedAt.getTime() >= (opensMs ?? 0) && startedAt.getTime() < (closesMs ?? Infinity);
    return isInWindow && grades.every((other) => other.exam?.attempt !== id);
  };
  const times = evidence.flatMap((one) => {
    const { counting } = one;
    const inTime =
      counting.kind === 'counts' || (counting.kind === 'does-not-count' && lacksArgument.includes(counting.why));
    if (!inTime || !isWhole(one) || one.kind === 'explanation' || !belongs(one.attempt)) return [];
    return one.kind === 'attempt' ? one.submission.usedMs : one.usedMs;
  });
  return times.length > 0 ? Math.min(...times) : null;
}
