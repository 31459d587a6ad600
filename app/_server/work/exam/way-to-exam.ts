/** When a kata's page, or the home page after a sign-in, gives way to the page that starts exams. */
import { now } from '#domain/clock.ts';
import { examClosing, ownExams } from '#domain/work/access/own-courses.ts';
import { hasOpened, nearWindows, type NearWindows } from '#domain/work/access/read-hidings.ts';
import { sitsExam } from '#domain/work/access/session.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalTrial } from './offer.ts';

/**
 * That page's address, if a due exam closes the kata or the query asks for a trial. `exam` and `trial` both name a
 * cohort. A learner who follows an instructor's link to a trial gets their own page.
 */
export async function selectWayToExam(
  actor: Actor,
  kata: string,
  { exam, trial = exam, assignment = kata }: { exam?: unknown; trial?: unknown; assignment?: unknown },
): Promise<string | null> {
  if (actor.seat) return null;
  const exams = ownExams(await listOwnCourses(actor.id), now().getTime());
  if (examClosing(exams, kata)) return '/exam';
  const offer = await selectOptionalTrial(actor, trial, assignment);
  return offer && `/exam?trial=${offer.cohort.id}&assignment=${assignment as string}`;
}

/** It may be true for a window that has just closed, or another section's. The exam's page then leads home. */
export async function hasExamAhead(accountId: string): Promise<boolean> {
  const [row] = await database().$select<{ near: NearWindows; isSitting: boolean }[]>`
    select ${nearWindows(accountId)} as near, ${sitsExam} as "isSitting"
    from "Account" where id = ${accountId}::uuid`;
  return row !== undefined && (row.isSitting || hasOpened(row.near));
}

export const selectFirstPage = async (accountId: string): Promise<string> =>
  (await hasExamAhead(accountId)) ? '/exam' : '/';
