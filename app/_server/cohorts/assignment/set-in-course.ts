/** Removes an assignment from a course, or restores it. It keeps its terms, its rules and its grades. */
import { z } from 'zod';
import { isTaken } from '#content/course/faults.ts';
import { listRunningSittings } from '#domain/work/exam/sittings.ts';
import { asCohort } from '#server/readers.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { done, editCourse, editSchema, noAssignment, whileWriting, type Edited } from './edit-course.ts';
import { titlesBeside } from './select-course.ts';

export const inCourseSchema = editSchema.extend({ assignment: z.string().max(100), isSet: z.boolean() });

export function setInCourse(actor: Actor, given: z.output<typeof inCourseSchema>): Promise<Edited> {
  const { cohort: cohortId, assignment: id, isSet } = given;
  return editCourse(actor, given, async ({ transaction, stored: { entries }, log }) => {
    const entry = entries.find((one) => one.id === id);
    if (entry === undefined) return noAssignment;
    const answer = done(isSet ? 'Restored the assignment.' : 'Removed the assignment. You can restore it below.');
    if (entry.isSet === isSet) return answer;

    const { kata, number, terms } = entry;
    const others = titlesBeside(entries, id);
    if (isSet && isTaken(terms.title, others))
      return refused('Another assignment now has this one’s title. Rename that one first.');
    if (!isSet && others.length === 0) return refused('A course needs at least one assignment. Add another first.');
    const writing = (await listRunningSittings(asCohort(cohortId, transaction), id)).length;
    if (!isSet && writing) return whileWriting(writing, 'It must stay in the course until they finish.');

    await transaction.assignment.upsert({
      where: { cohortId_id: { cohortId, id } },
      create: { cohortId, kata, number, isSet },
      update: { isSet },
    });
    await log({ kind: isSet ? 'assignment-restored' : 'assignment-removed', detail: { kata, title: terms.title } });
    return answer;
  });
}
