/** Numbers a new assignment. The lowest number is best, because a kata's first has its released columns and addresses. */
import type { Editing } from './edit-course.ts';

export interface Place {
  id: string;
  kata: string;
  number: number;
}

/** It may be a removed assignment's, but never one whose id still has a learner's sittings, points or dates. */
export async function findFreePlace({ transaction, cohort, stored }: Editing, kata: string): Promise<Place> {
  const used = await transaction.$queryRaw<{ id: string }[]>`
    select assignment as id from "Attempt" where "examCohortId" = ${cohort}::uuid and sitting is not null
    union select kata from "Adjustment" where "cohortId" = ${cohort}::uuid
    union select kata from "ExamWindow" where "cohortId" = ${cohort}::uuid
    union select kata from "Excuse" where "cohortId" = ${cohort}::uuid`;
  const taken = new Set([...used, ...stored.entries.filter(({ isSet }) => isSet)].map(({ id }) => id));
  for (let number = 1; ; number++) {
    const id = number === 1 ? kata : `${kata}--${number}`;
    if (!taken.has(id)) return { id, kata, number };
  }
}
