'use server';
/** An instructor's forms for a linked course. Both have the field `course`. */
import { z } from 'zod';
import type { FormState } from '#contract/site/form-state.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { refusalToLead } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { missing } from '#server/refusal.ts';
import { answerForm } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';

const answer = (data: FormData, kind: 'grades-resent' | 'course-unlinked', change: (id: string) => Promise<unknown>) =>
  answerForm(
    {
      schema: z.object({ course: z.uuid(missing.cohort) }),
      who: requireActor,
      find: {
        subject: (_actor, { course }) => database().platformCourse.findUnique({ where: { id: course } }),
        orSay: missing.cohort,
      },
      async act(actor, _input, { id, cohortId, title }) {
        const refusal = await refusalToLead(actor, cohortId);
        if (refusal) return refusal;
        await change(id);
        await keepChange(database(), { kind, detail: { title }, by: actor.id, cohort: cohortId });
        return { kind: 'done', message: 'Done.' };
      },
    },
    data,
  );

/** Ends the pause after a restore, or else sends the refused and overridden scores again. */
export async function resendGradesByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answer(data, 'grades-resent', async (id) => {
    const resume = { where: { id, dueAt: null }, data: { dueAt: now(), problem: null } };
    if ((await database().platformCourse.updateMany(resume)).count > 0) return;
    const column = { courseId: id };
    // This releases a first 0 that was held back (worker/grades/post-scores.ts).
    await database().score.updateMany({ where: { column, state: 'overridden' }, data: { posted: true } });
    const due = { state: 'waiting', tries: 0, dueAt: now() } as const;
    await database().score.updateMany({ where: { column, state: { not: 'sent' } }, data: due });
  });
}

export async function unlinkCourseByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answer(data, 'course-unlinked', (id) => database().platformCourse.deleteMany({ where: { id } }));
}
