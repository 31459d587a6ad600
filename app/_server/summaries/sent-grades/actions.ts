'use server';
/** An instructor's forms for a linked course. Each has the field `course`. */
import { z } from 'zod';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { refusalToLead } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { missing } from '#server/refusal.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';

type Logged = 'grades-resumed' | 'grades-resent' | 'zeros-sent' | 'zeros-withdrawn' | 'course-unlinked';

/** `change` returns what it did, for the cohort's history. */
const courseAction = (change: (id: string) => Promise<Logged>) =>
  formAction({
    schema: z.object({ course: z.uuid(missing.cohort) }),
    who: requireActor,
    find: {
      subject: (_actor, { course }) => database().platformCourse.findUnique({ where: { id: course } }),
      orSay: missing.cohort,
    },
    async act(actor, _input, { id, cohortId, title }) {
      const refusal = await refusalToLead(actor, cohortId);
      if (refusal) return refusal;
      await keepChange(database(), { kind: await change(id), detail: { title }, by: actor.id, cohort: cohortId });
      return { kind: 'done', message: 'Done.' };
    },
  });

/** Ends a pause, or else sends the refused and overridden scores again. */
export const resendGradesByForm = courseAction(async (id) => {
  const column = { courseId: id };
  const due = { state: 'waiting', tries: 0, dueAt: now() } as const;
  await database().platformCourse.updateMany({ where: { id }, data: { retryAt: null } });
  await database().score.updateMany({ where: { column, state: 'refused' }, data: due });
  const resume = { where: { id, dueAt: null }, data: { dueAt: now(), problem: null } };
  if ((await database().platformCourse.updateMany(resume)).count > 0) return 'grades-resumed';
  // This releases a first 0 that was held back (worker/grades/post-scores.ts).
  await database().score.updateMany({ where: { column, state: 'overridden' }, data: { posted: true } });
  await database().score.updateMany({ where: { column, state: { not: 'sent' } }, data: due });
  return 'grades-resent';
});

export const sendZerosByForm = courseAction(async (id) => {
  await database().platformCourse.updateMany({ where: { id }, data: { sendsZeros: true } });
  return 'zeros-sent';
});

export const withdrawZerosByForm = courseAction(async (id) => {
  await database().platformCourse.updateMany({ where: { id }, data: { sendsZeros: false } });
  return 'zeros-withdrawn';
});

export const unlinkCourseByForm = courseAction(async (id) => {
  await database().platformCourse.deleteMany({ where: { id } });
  return 'course-unlinked';
});
