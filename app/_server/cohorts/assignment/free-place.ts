/** Numbers a new assignment. The lowest number is best, because a kata's first has its released columns and addresses. */
import { isDeepStrictEqual } from 'node:util';
import { defaultTerms } from '#content/course/terms.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readUses } from '#domain/work/exam/sittings.ts';
import { asCohort } from '#server/readers.ts';
import type { Editing } from './edit-course.ts';
import type { Entry } from './select-course.ts';

export type CoursePlace = Pick<Entry, 'id' | 'kata' | 'number'>;

/** Whether it was removed just as a new cohort has it, so that replacing it loses nothing. */
const isBlank = ({ kata, isSet, earlier, terms }: Entry): boolean =>
  !isSet && earlier === null && isDeepStrictEqual(terms, { ...defaultTerms, title: publicKatas.find(kata)?.title });

/** It follows the kata's last, or replaces a blank last one. Its id has no sittings, points, dates or platform's column. */
export async function findFreePlace({ transaction, cohort, stored }: Editing, kata: string): Promise<CoursePlace> {
  const uses = await readUses(asCohort(cohort, transaction));
  const used = await transaction.$queryRaw<{ id: string }[]>`
    select kata as id from "Adjustment" where "cohortId" = ${cohort}::uuid
    -- A cohort and its copies share their links, although an own kata has another slug in each.
    union select coalesce(replace(assignment, twin.slug, ${kata}), assignment) from "PlatformColumn"
      join "PlatformCourse" linked on linked.id = "courseId" join "Cohort" kin on kin.id = linked."cohortId"
      left join "OwnKata" twin on twin."cohortId" = kin.id and twin.name = (select name from "OwnKata" where slug = ${kata})
      where "linkSecret" = (select "linkSecret" from "Cohort" where id = ${cohort}::uuid)
    union select kata from "Excuse" where "cohortId" = ${cohort}::uuid`;
  const last = stored.entries.findLast((one) => one.kata === kata);
  for (let number = last ? last.number + (isBlank(last) ? 0 : 1) : 1; ; number++) {
    const id = number === 1 ? kata : `${kata}--${number}`;
    if (!uses.has(id) && !used.some((one) => one.id === id)) return { id, kata, number };
  }
}
