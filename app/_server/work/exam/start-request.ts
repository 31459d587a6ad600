/** The route behind the Start button. */
import type { HotRequest } from '#contract/site/hot-route.ts';
import { refused } from '#server/refusal.ts';
import { json, turnAwayAsJson } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { callerOf, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { startExam } from './start-exam.ts';

/** Answers POST /api/exam/start with an `ExamStarted`. */
export async function answerExamStart(session: Session | null, request: HotRequest): Promise<Response> {
  if (!isSameOrigin(request)) return json(403, refused('An exam can only be started from this site.'));
  const given: unknown = await request.json().catch(() => undefined);
  // A second click, or a second browser, must be led to the exam that has just begun, so any session may ask.
  const caller = await callerOf(session, 'open');
  return isActor(caller) ? json(200, await startExam(caller, given)) : turnAwayAsJson(caller);
}
