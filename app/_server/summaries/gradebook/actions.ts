'use server';
/** What instructors do before they submit grades. The functions behind these check that they manage the cohort. */
import { z } from 'zod';
import { database } from '#server/database.ts';
import { missing, type Refused } from '#server/refusal.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { exportCaveats, previewArchiving, type Caveats } from './caveats.ts';
import { selectGradebookByDate } from './select-gradebook.ts';

export type Checked = { kind: 'found'; caveats: Caveats; sendsGrades?: true } | Refused;

/** Says what a gradebook would lack if it were exported now. Changes nothing. */
export const checkGradebook = scriptAction({
  schema: z.object({ cohort: z.uuid(missing.cohort) }),
  async act(actor, { cohort }): Promise<Checked> {
    const found = await selectGradebookByDate(actor, cohort);
    if (found.kind === 'refused') return found;
    const sendsGrades = (await database().platformColumn.count({ where: { course: { cohortId: cohort } } })) > 0;
    return { kind: 'found', caveats: exportCaveats(found.gradebook, sendsGrades), ...(sendsGrades && { sendsGrades }) };
  },
});

/** Says what `archiveCohortByForm` would do to the grades, given the same fields. Changes nothing. */
export const checkArchiving = scriptAction({
  schema: z.object({ cohort: z.uuid(missing.cohort), archived: z.enum(['yes', 'no']) }),
  act: (actor, { cohort, archived }) => previewArchiving(actor, cohort, archived === 'yes'),
});
