/** Which of the three exports a learner has started on, and what the static checks need to know about the handler. */
import type { Steps } from '../../../../grader/check/steps.ts';
import { silent } from '../../../../grader/kit/log.ts';
import type { Subject } from '../../../../grader/kit/subject.ts';
import { schedule } from './directed-parts.ts';
import { answerOf } from './facts.ts';
import type { Run } from './history.ts';
import { at0, request } from './schedule.ts';
import { playSchedule } from './world.ts';

/** Clients' keys are usually UUIDs, and the prompt lets the table rely on that. */
const key = '8e03978e-40d5-43e8-bc93-6894a57f9324';

function* onePayment(subject: Subject): Steps<Run> {
  const { runs } = yield* playSchedule(schedule([request(at0, { key })]), subject, silent);
  return runs[0]!;
}

/** The bodies that the starter and the signatures for an attempt from memory answer with. */
const unwrittenBodies = ['{"error":"not written yet"}', 'null'];

export function* handlerIsStarted(subject: Subject): Steps<boolean> {
  const run = yield* onePayment(subject);
  const answer = answerOf(run);
  return run.calls.length > 0 || answer?.status !== 503 || !unwrittenBodies.includes(answer.body);
}

export function tableIsStarted(subject: Subject): boolean {
  const { schema } = subject.load();
  return typeof schema !== 'string' || schema.trim() !== '';
}

export function failureModesAreStarted(subject: Subject): boolean {
  const { failureModes } = subject.load();
  return subject.touch(() => !Array.isArray(failureModes) || failureModes.length > 0);
}

/** The first record that the handler inserts for a payment, as texts for `static/claim.ts`. None if it inserts none. */
export function* firstClaim(subject: Subject): Steps<Record<string, string>> {
  const { calls } = yield* onePayment(subject);
  for (const { deed } of calls) {
    if (!('record' in deed)) continue;
    const { requestHash } = JSON.parse(deed.record.text) as { requestHash: string };
    return {
      claimKey: deed.key.slice(0, 1_000),
      claimHash: requestHash.slice(0, 1_000),
      claimResponse: deed.record.response === null ? 'null' : 'given',
    };
  }
  return {};
}
