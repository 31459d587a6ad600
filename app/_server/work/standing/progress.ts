/** What a page needs to suggest a next step: the learner's standing, their own time limits and their courses. */
import { countedIn } from '#content/course/grade.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { KataScores } from '#content/standing/level-scores.ts';
import { nextStepOf } from '#content/standing/next-step.ts';
import { standingOf } from '#content/standing/standard.ts';
import type { NextBestStep, Standing } from '#content/standing/standing.ts';
import { now } from '#domain/clock.ts';
import { assignmentsOn } from '#domain/work/access/own-courses.ts';
import { readOwnWork, type LearnerWork } from '#domain/work/standing/learner-work.ts';
import { courseProgress, type CourseProgress } from '#server/cohorts/assignment/course-progress.ts';
import { isWorthShowing, ownGrades, type OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { studyPlanOf, type StudyPlan } from '#server/cohorts/assignment/study-plan.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { selectOwnKatas } from '#server/cohorts/extra-time/extra-time.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { asOffered } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { levelScores } from './scores.ts';

/** The standing that one of a learner's cohorts counts. */
export interface CohortStanding {
  name: string;
  standing: Standing;
}

export interface Progress {
  read: LearnerWork;
  /** In Break it. */
  scores: readonly KataScores[];
  /** Ours and their courses' own, with this learner's own limits and the languages on offer. */
  katas: readonly Kata[];
  standing: Standing;
  cohorts: readonly CohortStanding[];
  course: CourseProgress;
  studyPlan: StudyPlan;
  at: Date;
}

/** Reads the actor's own progress. `at` decides which dates are still ahead. */
export async function selectProgress(actor: Actor, at: Date = now()): Promise<Progress> {
  const [{ wins, ...read }, known, courses] = await Promise.all([
    readOwnWork(asViewer(actor)),
    selectOwnKatas(actor),
    listOwnCourses(actor.id),
  ]);
  const katas = known
    .filter(({ slug, own }) => !own || own.access === 'open' || assignmentsOn(courses, slug).length > 0)
    .map((kata) => asOffered(actor, kata));
  // An own kata counts for a course, but never for a standing.
  const ours = katas.filter(({ own }) => !own);
  const cohorts = courses.map(({ cohort, enrolment }) => ({
    name: cohort,
    standing: standingOf(countedIn(read.work, enrolment), ours),
  }));
  const course = courseProgress(courses, read, at.getTime(), katas);
  const studyPlan = studyPlanOf(courses, course, read.work, katas);
  const scores = levelScores(wins);
  return { read, scores, katas, standing: standingOf(read.work, ours), cohorts, course, studyPlan, at };
}

/** The step that the home page would suggest. */
export const selectNextStep = async (actor: Actor): Promise<NextBestStep> => nextStepOf(await selectProgress(actor));

/** For a kata's pages: one per assignment that gives it points. Unless a cohort sets it, this reads only memberships. */
export async function listOwnGrades(learner: Actor, kata: string): Promise<OwnGrade[]> {
  const courses = await listOwnCourses(learner.id);
  if (assignmentsOn(courses, kata).length === 0) return [];
  // An exam's points may still rest on an earlier sitting, which asked another kata.
  const only = courses.some(({ enrolment }) => enrolment.sittings.some(({ number }) => number > 1)) ? undefined : kata;
  const [work, known] = await Promise.all([readOwnWork(asViewer(learner), only), selectKata(learner, kata)]);
  const grades = ownGrades(courses, work, now().getTime(), known ? [known] : []);
  return grades.filter((grade) => grade.kata === kata && isWorthShowing(grade));
}
