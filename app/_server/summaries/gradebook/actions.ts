'use server';
/** What instructors do before they submit grades. The functions behind these check that they manage the cohort. */
import { z } from 'zod';
import { database } from '#server/database.ts';
import { missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller, type Actor } from '#server/requests/session/session.ts';
import { caveatsOf, type Caveats } from './caveats.ts';
import { previewArchiving, type Previewed } from './preview-archiving.ts';
import { selectGradebook } from './select-gradebook.ts';

export type Checked = { kind: 'found'; caveats: Caveats; sendsGrades?: true } | Refused;

/** Says what a gradebook would lack if it were exported now. Changes nothing. */
export async function checkGradebook(given: { cohort: string }): Promise<Checked> {
  const act = async (actor: Actor, { cohort }: typeof given): Promise<Checked> => {
    const found = await selectGradebook(actor, cohort);
    if (found.kind === 'refused') return found;
    const sendsGrades = (await database().platformColumn.count({ where: { course: { cohortId: cohort } } })) > 0;
    return { kind: 'found', caveats: caveatsOf(found.gradebook, sendsGrades), ...(sendsGrades && { sendsGrades }) };
  };
  return answerJson({ schema: z.object({ cohort: z.uuid(missing.cohort) }), act }, await currentCaller(), given);
}

/** Says what `archiveCohortByForm` would do to the grades, given the same fields. Changes nothing. */
export async function checkArchiving(given: { cohort: string; archived: string }): Promise<Previewed> {
  const schema = z.object({ cohort: z.uuid(missing.cohort), archived: z.enum(['yes', 'no']) });
  const act = (actor: Actor, { cohort, archived }: z.infer<typeof schema>) =>
    previewArchiving(actor, cohort, archived === 'yes');
  return answerJson({ schema, act }, await currentCaller(), given);
}
