/** What a page needs to suggest a next step: the learner's standing, their own time limits and their courses. */
import { countedIn } from '#content/course/grade.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { nextStepOf } from '#content/standing/next-step.ts';
import { standingOf } from '#content/standing/standard.ts';
import type { NextBestStep, Standing } from '#content/standing/standing.ts';
import { now } from '#domain/clock.ts';
import { studyPlanOf, type StudyPlan } from '#server/cohorts/assignment/study-plan.ts';
import { courseProgressOf, type CourseProgress } from '#server/cohorts/assignment/course-progress.ts';
import { listOwnCourses } from '#server/cohorts/assignment/own-course.ts';
import { selectOwnKatas } from '#server/cohorts/extra-time/queries.ts';
import { asOffered } from '#server/people/account/offered-languages.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectLearnerWork, type LearnerWork } from './work.ts';

/** The standing that one of a learner's cohorts counts. */
export interface CohortStanding {
  name: string;
  standing: Standing;
}

export interface Progress {
  read: LearnerWork;
  /** The catalogue, with this learner's own limits and the languages on offer. */
  katas: readonly Kata[];
  standing: Standing;
  cohorts: readonly CohortStanding[];
  course: CourseProgress;
  studyPlan: StudyPlan;
  at: Date;
}

/** Reads the actor's own progress. `at` decides which dates are still ahead. */
export async function selectProgress(actor: Actor, at: Date = now()): Promise<Progress> {
  const [read, katas, courses] = await Promise.all([
    selectLearnerWork(actor),
    selectOwnKatas(actor).then((own) => own.map((kata) => asOffered(actor, kata))),
    listOwnCourses(actor.id),
  ]);
  const cohorts = courses.map(({ cohort, enrolment }) => ({
    name: cohort,
    standing: standingOf(countedIn(read.work, enrolment), katas),
  }));
  const course = courseProgressOf(courses, read, at.getTime(), katas);
  const studyPlan = studyPlanOf(courses, course, read.work, katas);
  return { read, katas, standing: standingOf(read.work, katas), cohorts, course, studyPlan, at };
}

/** The step that the home page would suggest. */
export const selectNextStep = async (actor: Actor): Promise<NextBestStep> => nextStepOf(await selectProgress(actor));
