/** Which exams a learner may start now, and when another page gives way to the one that starts them. */
import { now } from '#domain/clock.ts';
import { dueMark, examClosing, ownExams } from '#domain/work/access/own-courses.ts';
import { hasOpened, nearWindows, readDueMark, type NearWindows } from '#domain/work/access/read-hidings.ts';
import { sessionHolds, sitsExam } from '#domain/work/access/session.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerNothing, json } from '#server/requests/request/answers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { selectOptionalTrial } from './offer.ts';

/** What a page knows of them when it renders. It costs no query. */
export const selectDueMark = async (accountId: string): Promise<string | null> =>
  dueMark(await listOwnCourses(accountId), now().getTime());

/** Answers GET /api/exam/due. It is for pages without an open attempt, whose stream would tell them. */
export async function answerDue(session: Session | null): Promise<Response> {
  if (session === null) return answerNothing(session);
  const [row] = await database().$select<{ near: NearWindows }[]>`
    select ${nearWindows(session.accountId)} as near where ${sessionHolds(session)}`;
  if (row === undefined) return answerNothing(session);
  return json(200, { mark: await readDueMark(asViewer({ id: session.accountId }), row.near) });
}

/**
 * The start page's address, if a due exam closes the kata or the query asks for a trial. `exam` and `trial` both name a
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

/** Where a sign-in leads. */
export const selectFirstPage = async (accountId: string): Promise<string> =>
  (await hasExamAhead(accountId)) ? '/exam' : '/';
