/** Releases an exam's verdicts and its kata for practice, or takes that back. Only a cohort's own katas are ever closed. */
import { otherExamsOn, type Assignment } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { isExempt } from '#content/course/enrolment.ts';
import { askedExam, examOf, onKata, type ExamState } from '#content/course/exam.ts';
import { releaseLevels, type NewRelease, type ReleaseLevel } from '#contract/teaching/release.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { listReleases, releaseColumns, type Release } from '#domain/work/access/closed-katas.ts';
import type { ExamLearner } from '#domain/work/exam/room.ts';
import { holdAssignment } from '#server/cohorts/assignment/hold-assignment.ts';
import type { ManagedExam } from '#server/cohorts/assignment/select-course.ts';
import { refusalToLead } from '#server/cohorts/cohort/managed.ts';
import { byName } from '#server/cohorts/cohort/queries.ts';
import { asCohort } from '#server/readers.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface Names {
  /** The first few, in order. */
  names: readonly string[];
  count: number;
}

/** One of an exam's own katas, with what an instructor weighs before releasing it. */
export interface KataRelease extends Release {
  title: string;
  /** How many learners have finished a sitting on it. */
  finished: number;
  /** Those who are writing it, or have a window for it ahead. */
  toSit: Names;
  /** Those who missed it, and may yet get other dates. Nobody who is exempt counts here or above. */
  absent: Names;
  /** The titles of the course's homework on it, which is closed with it. */
  homework: readonly string[];
  /** The titles of the course's other exams on it that somebody has yet to sit. */
  otherExams: readonly string[];
}

const namesMax = 50;
const toSitStates: readonly ExamState['kind'][] = ['upcoming', 'due', 'running'];

/** Empty unless the exam asks an own kata. A course without any costs no statement. Checks no policy. */
export async function listKataReleases(
  { cohort, course, exam }: ManagedExam,
  learners: readonly ExamLearner[],
  nowMs: number,
): Promise<KataRelease[]> {
  if (!exam.ownKatas?.length) return [];
  const present = learners
    .filter(({ enrolment }) => enrolment.leftMs === null && !isExempt(exam.id, enrolment))
    .map(({ name, enrolment }) => ({
      name,
      kata: askedExam(exam, enrolment, nowMs).kata,
      state: examOf(exam, enrolment, nowMs).state.kind,
    }));
  const sittings = learners.map(({ enrolment }) => enrolment.sittings.filter((one) => one.assignment === exam.id));
  return (await listReleases(asCohort(cohort.id), exam.id)).map((one) => {
    const named = (...states: ExamState['kind'][]): Names => {
      const names = present
        .filter(({ kata, state }) => kata === one.kata && states.includes(state))
        .map(({ name }) => name);
      return { names: names.toSorted(byName.compare).slice(0, namesMax), count: names.length };
    };
    return {
      ...one,
      title: onKata(exam, one.kata).definition.title,
      finished: sittings.filter((own) => own.some(({ kata, endedMs }) => kata === one.kata && endedMs !== null)).length,
      toSit: named(...toSitStates),
      absent: named('missed'),
      homework: course.assignments
        .filter(({ kata, supervised }) => kata === one.kata && !supervised)
        .toSorted(byDate)
        .map(({ title }) => title),
      otherExams: otherExamsOn(course, exam, one.kata)
        .filter((other) =>
          learners.some(({ enrolment }) => toSitStates.includes(examOf(other, enrolment, nowMs).state.kind)),
        )
        .map(({ title }) => title),
    };
  });
}

/** It is safe to repeat. If dates decided until now, they no longer do. */
export async function release(actor: Actor, given: NewRelease): Promise<{ kind: 'done' } | Refused> {
  const { cohort: cohortId } = given;
  const refusal = await refusalToLead(actor, cohortId);
  if (refusal !== null) return refusal;
  return holdAssignment(given, async ({ transaction, assignment }) => {
    if (!assignment.supervised) return refused('This assignment is no longer an exam. Reload the page.');
    const releases = await listReleases(asCohort(cohortId, transaction), assignment.id);
    if (!given.katas.every(({ kata }) => releases.some((one) => one.kata === kata)))
      return refused('Only an own kata that this exam asks can be released. Reload the page.');

    const levels = releases.map(
      ({ kata, level }) => given.katas.findLast((one) => one.kata === kata) ?? { kata, level },
    );
    await transaction.assignment.updateMany({ where: { cohortId, id: assignment.id }, data: releaseColumns(levels) });
    for (const detail of releases.flatMap((was, index) => changesTo(levels[index]!.level, was, assignment)))
      await keepChange(transaction, { kind: 'exam-released', detail, by: actor.id, cohort: cohortId });
    return { kind: 'done' as const };
  });
}

const includes = (level: ReleaseLevel, what: ReleaseLevel): boolean =>
  releaseLevels.indexOf(level) >= releaseLevels.indexOf(what);

/** The log's entries. */
function changesTo(level: ReleaseLevel, was: Release, exam: Assignment) {
  const { kata } = was;
  const otherKata = kata === exam.kata ? undefined : onKata(exam, kata).definition.title;
  return (['verdicts', 'practice'] as const)
    .filter((what) => was.byDates || includes(level, what) !== includes(was.level, what))
    .map((what) => ({ kata, title: exam.title, what, released: includes(level, what), otherKata }));
}
