/** Tells a page which exams its learner may start now: when it renders, and whenever it asks again. */
import { now } from '#domain/clock.ts';
import { dueMark } from '#domain/work/access/own-courses.ts';
import { nearWindows, readDueMark, type NearWindows } from '#domain/work/access/read-hidings.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerNothing, json } from '#server/requests/request/answers.ts';
import type { Session } from '#server/requests/session/session-token.ts';

/** It costs a page no query. */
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
