/** The one way to change a cohort's course or its incidents, so that nobody's points change unannounced. */
import type { Preview } from '#contract/teaching/point-changes.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { previewUnlessConfirmed, type CourseChange } from './preview.ts';

/** Nothing was stored. The same save goes through if it carries the preview's `confirmation`. */
export type Unconfirmed = Refused & { preview: Preview };

/** Prisma rolls a transaction back only if it throws. */
class RolledBack extends Error {
  readonly preview: Preview;

  constructor(preview: Preview) {
    super('Nothing was saved, because this would change learners’ points. Confirm it first.');
    this.preview = preview;
  }
}

/**
 * Runs `write` under the cohort's lock, so that each save sees the one before. `finish` follows the preview, which may
 * take seconds, so it is the place to lock learners' rows. Checks no policy but the archive's.
 */
export async function changeCourse<Answer>(
  { cohort, confirmation }: { cohort: string; confirmation?: string },
  write: (transaction: Prisma.TransactionClient) => Promise<Answer>,
  finish?: (answer: Answer, transaction: Prisma.TransactionClient, change: CourseChange) => Promise<Answer>,
): Promise<Answer | Refused | Unconfirmed> {
  const change = async (transaction: Prisma.TransactionClient, isOpen: boolean): Promise<Answer | Refused> => {
    if (!isOpen) return refused('This cohort is archived. Restore it first.');
    const before = await readCourse(transaction, cohort);
    const answer = await write(transaction);
    const after = await readCourse(transaction, cohort);
    const preview = await previewUnlessConfirmed(transaction, { cohort, before, after }, confirmation);
    if (preview !== null) throw new RolledBack(preview);
    return finish ? finish(answer, transaction, { cohort, before, after }) : answer;
  };
  try {
    return await holdCohort(cohort, 'grades', change);
  } catch (error) {
    if (error instanceof RolledBack) return { ...refused(error.message), preview: error.preview };
    throw error;
  }
}
