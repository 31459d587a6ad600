/** The one way to change a cohort's course or its incidents, so that nobody's points change unannounced. */
import { z } from 'zod';
import { findAssignment, type Course } from '#content/course/course.ts';
import { confirmationSchema } from '#contract/teaching/point-changes.ts';
import { ranOutWords } from '#contract/teaching/reopening.ts';
import { counted } from '#contract/text/counted.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { extendClocks, type CourseChange } from '#domain/work/exam/extend-clocks.ts';
import { readUses } from '#domain/work/exam/sittings.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { refusalToLead } from '../cohort/managed.ts';
import { overtakenByCourse } from '../other-dates/holders.ts';
import { asUnconfirmed, readChanges, requireConfirmation, scoredCourseJson, type Unconfirmed } from './preview.ts';
import { readEditable, type EditableCourse } from './select-course.ts';

export interface Changing {
  transaction: Prisma.TransactionClient;
  cohort: string;
  before: Course;
  log(change: ChangeOf): Promise<void>;
}

/**
 * Runs `write` if the actor leads the cohort, under its lock, so that each save sees the one before. `finish` follows
 * the preview, which may take seconds, so it is the place to lock learners' rows.
 */
export async function changeCourse<Answer>(
  actor: Actor,
  edit: { cohort: string; confirmation?: string },
  write: (changing: Changing) => Promise<Answer>,
  finish?: (answer: Answer, transaction: Prisma.TransactionClient, change: CourseChange) => Promise<Answer>,
): Promise<Answer | Refused | Unconfirmed> {
  const { cohort } = edit;
  const refusal = await refusalToLead(actor, cohort);
  if (refusal !== null) return refusal;
  return holdCohort<Answer | Refused>(cohort, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return refused('This cohort is archived. Restore it first.');
    const before = await readCourse(transaction, cohort);
    const former = await readEnrolments(asCohort(cohort, transaction), before.zone);
    const log = (entry: ChangeOf) => keepChange(transaction, { ...entry, by: actor.id, cohort });
    const answer = await write({ transaction, cohort, before, log });
    const change = { cohort, before, after: await readCourse(transaction, cohort), former };
    const scorings = [before, change.after].map(scoredCourseJson);
    if (scorings[0] !== scorings[1])
      await requireConfirmation(transaction, edit, scorings, () => readChanges(transaction, change));
    return finish ? finish(answer, transaction, change) : answer;
  }).catch(asUnconfirmed);
}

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

/**
 * Adds what a change to a course's assignments or settings needs: the stored terms, and the exams' clocks. If `write`
 * refuses, it must do so before it has written anything.
 */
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
