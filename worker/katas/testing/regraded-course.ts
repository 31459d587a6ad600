/** A final on an own kata, and its instructor's regrades, with the real judge. Call `withServerDatabase` first. */
import { expect } from 'vitest';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { hourMs } from '#contract/time-units.ts';
import { holdContract } from '#domain/kata/own-rows.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { decideRegrade, startRegrade } from '#server/cohorts/regrade/regrade.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalResults } from '#server/summaries/results/select-results.ts';
import { someActor } from '#server/testing/database.ts';
import { storeExam, storeSitting } from '#server/testing/exam.ts';
import { checkUpload } from '../check-upload.ts';
import { regradeAssignment } from '../regrade.ts';
import type { TaskContext } from '../task-work.ts';
import { judged, ownCourse, sent, taskWorker } from './own-course.ts';

/** A new instructor, who regrades one assignment. The worker hands its task back after each submission. */
export async function regraderOf(cohort: string, assignment: string, context: Partial<TaskContext> = {}) {
  const instructor = await someActor();
  await database().membership.create({ data: { cohortId: cohort, accountId: instructor.id, role: 'instructor' } });
  const key = { cohort, assignment };
  const read = async () => (await selectOptionalResults(instructor, cohort, assignment))!.regrading!;

  async function work(): Promise<void> {
    const { stop } = taskWorker(context, { check: checkUpload(), regrade: regradeAssignment(0) });
    const where = { regrade: { cohortId: cohort }, state: { not: 'done' } } as const;
    await eventually(async () => expect(await database().kataTask.count({ where })).toBe(0)).finally(stop);
  }

  return {
    read,
    work,
    /** Resolves to the proposal, once the work is judged. */
    async regrade(excluded: string[] = []) {
      expect(await startRegrade(instructor, { ...key, excluded })).toMatchObject({ kind: 'done' });
      await work();
      return (await read()).proposal!;
    },
    async apply(apply: 'gains' | 'both') {
      const regrade = (await read()).proposal!.id;
      expect(await decideRegrade(instructor, { ...key, regrade, apply })).toMatchObject({ kind: 'done' });
      await work();
    },
    async points(...learners: Actor[]): Promise<number[]> {
      const graded = (await readGrades(asCohort(cohort))).learners;
      return learners.map(({ id }) => graded.get(id)!.grades.find((one) => one.assignment === assignment)!.points);
    },
  };
}

/** It is worth 60 points, with partial credit. */
export async function ownFinal(files: FolderFiles) {
  const { cohort, kata } = await ownCourse(files);
  await storeExam(cohort, { kata, number: 2, title: 'Final', points: 60, partial: true });
  const assignment = `${kata}--2`;

  async function begin() {
    const learner = await someActor();
    await database().membership.create({ data: { cohortId: cohort, accountId: learner.id, role: 'learner' } });
    const terms = { kata, assignment, contract: await holdContract(database(), kata) };
    const attempt = await storeSitting(learner, cohort, { ...terms, deadlineAt: new Date(Date.now() + hourMs) });
    async function handIn(source: string): Promise<Actor> {
      await judged(await sent(attempt, source));
      await database().attempt.update({ where: { id: attempt.id }, data: { endedAt: new Date(), end: 'handed_in' } });
      return learner;
    }
    return { handIn };
  }
  const sit = async (source: string): Promise<Actor> => (await begin()).handIn(source);
  return { cohort, kata, begin, sit, ...(await regraderOf(cohort, assignment)) };
}
