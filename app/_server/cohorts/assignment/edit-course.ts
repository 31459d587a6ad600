/** Adds what a change to a course's assignments or settings needs: the stored terms, and the exams' clocks. */
import { z } from 'zod';
import { findAssignment } from '#content/course/course.ts';
import { confirmationSchema } from '#contract/teaching/point-changes.ts';
import { ranOutWords } from '#contract/teaching/reopening.ts';
import { counted } from '#contract/text/counted.ts';
import { extendClocks, type CourseChange } from '#domain/work/exam/extend-clocks.ts';
import { readUses } from '#domain/work/exam/sittings.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { overtakenByCourse } from '../other-dates/holders.ts';
import { changeCourse, type Changing } from './change-course.ts';
import type { Unconfirmed } from './preview.ts';
import { readEditable, type EditableCourse } from './select-course.ts';

export const editSchema = z.object({ cohort: z.uuid(missing.cohort), confirmation: confirmationSchema });

export type Saved = { kind: 'done'; message: string } | Refused;
export type Edited = Saved | Unconfirmed;

export type Editing = Changing & { stored: EditableCourse };

export const done = (message: string): Saved => ({ kind: 'done', message });
export const unchanged = done('No changes to save.');

export const noAssignment = refused('This assignment is no longer in the course. Reload the page.');

export const overtaken = (what: string): Refused =>
  refused(`Someone else just changed ${what}. Your changes weren’t saved. Save again to overwrite theirs.`);

export const whileWriting = (learners: number, rule: string): Refused =>
  refused(`Nothing was saved, because ${counted(learners, 'learner is', 'learners are')} sitting this exam. ${rule}`);

/** If `write` refuses, it must do so before it has written anything. */
export function editCourse(
  actor: Actor,
  edit: z.output<typeof editSchema>,
  write: (editing: Editing) => Promise<Saved>,
): Promise<Edited> {
  return changeCourse(
    actor,
    edit,
    async (changing) => write({ ...changing, stored: await readEditable(changing.transaction, changing.cohort) }),
    async (answer, transaction, change) => {
      const leftBehind = await overtakenByCourse(transaction, change);
      const extended = await extendClocks(transaction, change, actor.id);
      const sentences = [answer.message, extended, await tooLateWords(transaction, change), leftBehind];
      return { ...answer, message: sentences.filter(Boolean).join(' ') };
    },
  );
}

/** Whom an exam's further minutes no longer reach. */
async function tooLateWords(transaction: Prisma.TransactionClient, { cohort, before, after }: CourseChange) {
  const raised = after.assignments.find(
    ({ id, examMinutes }) => (examMinutes ?? 0) > (findAssignment(before, id)?.examMinutes ?? Infinity),
  );
  const use = raised && (await readUses(asCohort(cohort, transaction))).get(raised.id);
  return use && ranOutWords(use);
}
