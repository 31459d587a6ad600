/** How a class did in an assignment: the spread of its points, what cost it points, and its times. Pure. */
import type { Course } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';
import { isUndecided, type Measured } from '#content/course/measure.ts';
import { roundPoints } from '#content/course/points.ts';
import { requirementOf } from '#content/course/requirements.ts';
import { ofAssignment } from '#content/course/scope.ts';
import { isWhole } from '#content/standing/evidence.ts';
import { standingOn } from '#content/standing/standard.ts';
import type { WhyNot } from '#content/standing/standing.ts';
import type { AttemptItem } from '#content/standing/work.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Deciding } from '#domain/work/standing/verdicts.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';

/** Holds the values from `from` up to the next bar's. */
export interface Bar {
  from: number;
  learners: number;
}

export const histogramBars = (values: readonly number[], starts: readonly number[]): Bar[] =>
  starts.map((from, index) => ({
    from,
    learners: values.filter((value) => value >= from && value < (starts[index + 1] ?? Infinity)).length,
  }));

export interface Distribution {
  /** The last holds full points. */
  bars: readonly Bar[];
  /** How many learners the bars hold, and below it their median. */
  graded: number;
  median: number | null;
  /** These two are in the bars. */
  late: number;
  overdue: number;
  /** These two are not, because their 0 says nothing about how hard the assignment was. */
  absent: number;
  undecided: number;
}

/** Besides the one for full points. More would not fit a phone. */
const barsMax = 10;

const isAbsent = ({ exam, adjusted }: Grade): boolean => exam?.state === 'missed' && adjusted === 'no';

export function pointDistribution(grades: readonly Grade[], outOf: number): Distribution {
  const graded = grades.filter((grade) => !isUndecided(grade) && !isAbsent(grade));
  const points = graded.map((grade) => grade.points);
  const median = medianOf(points);
  const step = Math.max(1, Math.ceil(outOf / barsMax));
  const starts = [...Array.from({ length: Math.ceil(outOf / step) }, (_, index) => index * step), outOf];
  return {
    bars: histogramBars(points, starts),
    graded: graded.length,
    median: median && roundPoints(median),
    late: graded.filter(({ lateness }) => lateness === 'late').length,
    overdue: graded.filter(({ lateness }) => lateness === 'overdue').length,
    absent: grades.filter(isAbsent).length,
    undecided: grades.filter(isUndecided).length,
  };
}

export interface Result {
  /** The account's id. */
  id: string;
  name: string;
  grade: Grade;
  deciding?: Deciding | undefined;
}

export interface Mistake {
  /** Null if no rule is to blame. */
  rule: string | null;
  /** Code is in backticks. */
  title: string;
  /** The points that its learners lack between them. */
  lost: number;
  learners: readonly Result[];
}

const otherTitles = {
  absent: 'Absent',
  early: 'Started before it opened',
  'after-close': 'Submitted after it closed',
  adjusted: 'Points lowered by an instructor',
  marks: 'Marks on written work',
  writing: 'Only writing is missing',
  'another-pass': 'Passed, but another pass is needed',
  unsubmitted: 'No judged submission in time',
  'no-rule': 'Unfinished, or stopped by an error',
};

/** Homework without a clock counts any submission in its window, whenever its attempt began. */
const untimedTitles = { ...otherTitles, early: 'Submitted before it opened', unsubmitted: 'No judged submission' };

type Cause = { rule: string } | keyof typeof otherTitles;

/** Groups learners by what cost them points. The costliest mistake comes first, and each keeps its learners' order. */
export function costlyMistakes(lacking: readonly Result[], titleOf: TitleOfRule, hasClock = true): Mistake[] {
  return [...Map.groupBy(lacking, (result) => JSON.stringify(lossCause(result))).values()]
    .map((learners): Mistake => {
      const cause = lossCause(learners[0]!);
      const lost = roundPoints(learners.reduce((sum, { grade }) => sum + grade.outOf - grade.points, 0));
      if (typeof cause === 'string')
        return { rule: null, title: (hasClock ? otherTitles : untimedTitles)[cause], lost, learners };
      const language = commonestLanguage(learners.map(({ deciding }) => deciding!.language));
      return { rule: cause.rule, title: titleOf(learners[0]!.grade.kata, cause.rule, language), lost, learners };
    })
    .toSorted((one, other) => other.lost - one.lost);
}

function lossCause({ grade, deciding }: Result): Cause {
  const { exam, outside, state, missing } = grade;
  if (isAbsent(grade)) return 'absent';
  if (outside) return outside;
  if (grade.marked && state !== 'open' && grade.points >= grade.earned) return 'marks';
  if (state === 'met') return 'adjusted';
  if (!exam && !missing.includes('pass')) return missing.includes('from-memory') ? 'another-pass' : 'writing';
  if (deciding === undefined) return 'unsubmitted';
  if (deciding.rule !== null) return { rule: deciding.rule };
  return deciding.passed ? 'another-pass' : 'no-rule';
}

/** One time per learner who passed the whole kata within its limit. */
export interface Times {
  limitMs: number;
  /** Ascending. */
  timesMs: readonly number[];
  medianMs: number | null;
}

/** `index` is the assignment's place in the course. */
export function passTimes(learners: readonly Measured[], course: Course, index: number): Times {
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
  const { exam, opensMs, closesMs, regraded, state } = grades[index]!;
  // A regrade has given or taken the pass, and the verdicts do not show that.
  if (regraded) {
    const pass = state === 'open' ? undefined : work.find(({ id }) => id === regraded.submission);
    return pass?.usedMs ?? null;
  }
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
