/** A cohort with its own kata, for the tests of what its learners get. Times are minutes, as in candidate.ts. */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { addOwnKata } from '#domain/kata/testing/own-kata.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { someActor } from '#server/testing/database.ts';
import { storeExam } from '#server/testing/exam.ts';
import { cohortOf, learnerIn } from '../../review/testing/classroom.ts';
import { browserOf } from './candidate.ts';

/** The assignment's. Like an exam, the homework opens at minute 0. */
export const title = 'Week six';

export const zebraFailure = { ...failedWith([ruleThat('broken', 'all-counted')], ['all-counted']), version: 1 };

type Terms = Partial<Prisma.AssignmentUncheckedCreateInput>;

export const homework: Terms = { examMinutes: null, due: '2036-03-01T11:00' };

/** By default the kata is set as an exam. With null, it is not set. */
export async function ownClass(terms: Terms | null = {}, files?: FolderFiles) {
  const instructor = await someActor();
  const cohort = await cohortOf(instructor);
  const slug = await addOwnKata(database(), cohort, files);
  if (terms) await storeExam(cohort, { kata: slug, title, ...terms });
  const learner = await learnerIn(cohort);
  return { instructor, cohort, slug, learner, ada: browserOf(learner, cohort, slug, title) };
}
