/** A learner's grades as their own pages get them. None holds its assignment's id, which names the kata. Pure. */
import { findAssignment } from '#content/course/course.ts';
import { earnsByStages, knowsKata, shownTitle, type ExamState } from '#content/course/exam.ts';
import { gradesOf, owesWork, type Grade } from '#content/course/grade.ts';
import type { Regraded } from '#content/course/regraded.ts';
import type { Shares } from '#content/course/shares.ts';
import { isPast } from '#content/course/window.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { dayMs } from '#contract/time-units.ts';
import { hasGoals } from '#contract/verdict/stages.ts';
import { withholdsWork } from '#domain/kata/policy.ts';
import {
  assignmentLabel,
  dateIn,
  examsOver,
  isCalledOff,
  ownExams,
  type CourseExam,
  type DateAt,
  type OwnCourse,
} from '#domain/work/access/own-courses.ts';
import { earningWords } from './earning-languages.ts';

/** An adjustment that is in force. */
export interface InForce {
  /** Null during an attempt from memory or an exam, and until its verdicts are released, because it may describe the work. */
  reason: string | null;
}

export interface OwnGrade extends Pick<
  Grade,
  | 'title'
  | 'points'
  | 'outOf'
  | 'state'
  | 'missing'
  | 'lateness'
  | 'movedMinutes'
  | 'outside'
  | 'marked'
  | 'late'
  | 'untimed'
> {
  /** Null while it is secret: an exam's until the start, and a cohort's own until its homework opens. */
  kata: string | null;
  /** The title, unless the kata's own says as much. */
  label: string | null;
  cohortId: string;
  /** The cohort's name. Null for a learner with only one. */
  cohort: string | null;
  /** Null without partial credit. */
  shares: (Pick<Shares, 'held' | 'stages'> & { hasGoals?: true }) | null;
  /** "TypeScript or Python". Null if every language earns the points. */
  languages: string | null;
  /** The learner's own window for homework. An exam has its own. */
  opens: DateAt | null;
  due: DateAt | null;
  closes: DateAt | null;
  /** Under the earlier rules an opening limits no points, so `opens` lacks it. Learners still see it. */
  listedOpens: DateAt | null;
  phase: 'early' | 'open' | 'closed';
  /** Homework asks for no more work once an instructor has set its points or exempted the learner, and after its close only for a revision. */
  followsWork: boolean;
  /** Whether some of the work that the due time covers is not submitted yet. */
  owed: boolean;
  adjustedPoints: InForce | null;
  exemption: InForce | null;
  adjustedDue: InForce | null;
  /** Whether an attempt would earn points now, with a clock unless it is `untimed`. `urgent`: they are due within a day, or overdue. */
  clock: 'needless' | 'needed' | 'urgent';
  /** Set if a regrade has changed the points. It names no submission and no rule while reasons are hidden. */
  regraded?: (Omit<Regraded, 'submission' | 'kata'> & { submission: string | null }) | undefined;
  /** Null for homework. */
  exam: ExamProgress | null;
  /** When the server read it, in ms since 1970. */
  readMs: number;
}

interface Reader {
  /** Whether they learn in several cohorts. */
  inSeveral: boolean;
  attempts: readonly AttemptItem[];
  exams: readonly CourseExam[];
  /** As the reader knows them. Only the own ones matter. */
  katas: readonly Kata[];
  nowMs: number;
}

/** In the courses' order, which follows the katas. So pick a kata's grades, or sort them, before a page gets them. */
export function ownGrades(
  courses: readonly OwnCourse[],
  { work, attempts }: { work: readonly WorkItem[]; attempts: readonly AttemptItem[] },
  nowMs: number,
  katas: readonly Kata[],
): OwnGrade[] {
  const reader = { inSeveral: courses.length > 1, attempts, exams: ownExams(courses, nowMs), katas, nowMs };
  return courses.flatMap((course) =>
    gradesOf(work, course, course.enrolment, nowMs).map((grade) => ownGrade(grade, course, reader)),
  );
}

function ownGrade(grade: Grade, course: OwnCourse, reader: Reader): OwnGrade {
  const { points, outOf, state, missing, lateness, movedMinutes, outside, shares, adjustments } = grade;
  const { nowMs } = reader;
  const assignment = findAssignment(course, grade.assignment)!;
  const kata = knowsKata(assignment, course, course.enrolment, nowMs) ? grade.kata : null;
  const title = shownTitle(assignment, course, course.enrolment, nowMs);
  const ownExam = reader.exams.find((one) => one.assignment === assignment && one.course === course);
  const exam = ownExam ? examProgress(grade, ownExam, nowMs) : null;
  const phase = exam ? 'open' : windowPhase(grade, nowMs);
  const dated = (atMs: number | null) => (exam || atMs === null ? null : dateIn(course, atMs));
  const inForce = (reason?: string) => ({ reason: hidesReasons(kata, reader) ? null : (reason ?? null) });
  const set = grade.exempt ? undefined : adjustments.findLast((one) => one.points !== null);
  const goals = hasGoals(assignment.definition) && { hasGoals: true as const };
  return {
    kata,
    title,
    label: kata === null ? title : assignmentLabel({ course, assignment }),
    points,
    outOf,
    state,
    missing,
    lateness,
    movedMinutes,
    outside,
    cohortId: course.enrolment.cohortId,
    cohort: reader.inSeveral ? course.cohort : null,
    shares: kata !== null && shares ? { held: shares.held, stages: shares.stages, ...goals } : null,
    marked: grade.marked,
    late: grade.late,
    untimed: grade.untimed,
    languages: kata && earningWords(assignment, assignment.definition),
    opens: dated(grade.opensMs),
    due: dated(grade.dueMs),
    closes: dated(grade.closesMs),
    listedOpens: dated(grade.opensMs ?? assignment.opensMs),
    phase,
    followsWork: !exam && !set && !grade.exempt && (phase !== 'closed' || state === 'returned'),
    owed: owesWork(grade, nowMs),
    // A resit will replace them.
    adjustedPoints: !set || (exam?.isResit && exam.state !== 'sat') ? null : inForce(set.reason),
    exemption: grade.exempt ? inForce(adjustments.findLast((one) => one.exempt)!.reason) : null,
    adjustedDue: grade.isPersonal ? inForce(adjustments.findLast((one) => one.dueMs !== null)?.reason) : null,
    clock: exam || phase !== 'open' ? 'needless' : clockNeed(grade, nowMs),
    regraded: shownRegrade(grade, kata, reader),
    exam,
    readMs: nowMs,
  };
}

function shownRegrade({ regraded, points, earned }: Grade, kata: string | null, reader: Reader): OwnGrade['regraded'] {
  // An instructor's adjustment replaces what the work earns.
  if (!regraded || points !== earned) return undefined;
  // An earlier sitting may have asked another kata.
  const { kata: judged, ...shown } = regraded;
  return kata === null || hidesReasons(judged, reader) ? { ...shown, submission: null, ruleTitle: null } : shown;
}

const windowPhase = ({ opensMs, closesMs }: Grade, nowMs: number): OwnGrade['phase'] =>
  nowMs < (opensMs ?? 0) ? 'early' : isPast(closesMs, nowMs) ? 'closed' : 'open';

/** A secret exam could be on any kata, so its reasons are hidden while any kata's are. */
const hidesReasons = (kata: string | null, { exams, attempts, katas }: Reader): boolean =>
  katas.some(({ slug, own }) => slug === (kata ?? slug) && withholdsWork(own?.awaits)) ||
  (kata === null ? exams : examsOver(exams, kata)).some(({ state }) => ['due', 'running'].includes(state.kind)) ||
  attempts.some((one) => one.kata === (kata ?? one.kata) && one.mode === 'from-memory' && one.end === null);

function clockNeed(
  { points, outOf, adjusted, exempt, state, dueMs, excused }: Grade,
  nowMs: number,
): OwnGrade['clock'] {
  if (points >= outOf || adjusted !== 'no' || exempt || state !== 'open') return 'needless';
  return dueMs !== null && !excused && dueMs - nowMs < dayMs ? 'urgent' : 'needed';
}

/** Homework that is worth nothing has no points to show, unless an instructor gave it some. An exam always shows. */
export const isWorthShowing = ({ points, outOf, exam }: OwnGrade): boolean => outOf > 0 || points > 0 || exam !== null;

/** Where a learner stands with an exam. */
export interface ExamProgress {
  state: ExamState['kind'];
  /** Its kata is withdrawn, so the learner cannot start it even while it is `due`. */
  isCalledOff: boolean;
  /** Whether the latest sitting, or the one to come, is a resit. */
  isResit: boolean;
  /** Whether the points come from a sitting before that one. */
  hasEarlierGrade: boolean;
  opens: DateAt;
  /** The close and the duration both include the learner's extra time. */
  closes: DateAt;
  minutes: number;
  /** False while the kata is secret, because it depends on the kata. */
  byStages: boolean;
  /** Why an ended sitting has no result yet. */
  awaits: 'verdict' | 'our-error' | null;
  /** The latest sitting, once it has ended. */
  sat: { attempt: string; endedMs: number } | null;
}

function examProgress(grade: Grade, exam: CourseExam, nowMs: number): ExamProgress {
  const { pending } = grade;
  const { state, course, assignment } = exam;
  const number = 'sitting' in state ? state.sitting.number : 'number' in state ? state.number : 1;
  return {
    state: state.kind,
    isCalledOff: isCalledOff(exam),
    isResit: number > 1,
    hasEarlierGrade: (grade.exam?.sitting ?? number) < number,
    opens: dateIn(course, exam.opensMs),
    closes: dateIn(course, exam.closesMs),
    minutes: exam.minutes + exam.extraMinutes,
    // The mode may have changed since this sitting began.
    byStages:
      'sitting' in state && grade.shares
        ? grade.shares.stages > 1
        : knowsKata(assignment, course, course.enrolment, nowMs) && earnsByStages(assignment),
    awaits: pending === 'verdict' || pending === 'our-error' ? pending : null,
    sat: state.kind === 'sat' ? { attempt: state.sitting.attempt, endedMs: state.sitting.endedMs! } : null,
  };
}
