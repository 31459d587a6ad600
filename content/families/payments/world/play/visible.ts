/**
 * The visible scenario that Run shows: a payment, a duplicate while it is in flight, and a retry. Nothing is judged.
 */
import type { RunResult } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { summaryOf } from '../checks/summary.ts';
import { clock, errorText, Name } from '../phrases.ts';
import { at0, request, after, duringCharge, type Schedule } from '../schedule.ts';
import type { Store } from '../store.ts';
import { traceOf } from '../trace/trace.ts';
import { playSchedule } from './play.ts';

const shown: Schedule = {
  requests: [request(at0), request(duringCharge), request(after(10_000))],
  troubles: [],
  turns: [],
};

/**
 * Runs the scenario. A `Crash` of the module propagates, but a handler that rejects or never responds only causes a
 * complaint.
 */
export function* visible(store: Store, subject: Subject): Steps<RunResult> {
  const history = yield* playSchedule(store, shown, subject, silent);
  const complaints = history.runs.flatMap((run): string[] => {
    const { end } = run;
    if (end.kind === 'rejected')
      return [`${Name(run)} got no response: its handler rejected with ${errorText(end.error, String)}.`];
    if (end.kind === 'misanswered') return [`${Name(run)}’s response cannot be read: the ${end.words}.`];
    if (end.kind === 'unanswered')
      return [`${Name(run)} got no response within ${clock(run.endedAt - run.arrivedAt)}.`];
    return [];
  });
  return { kind: 'ran', trace: traceOf(history), summary: summaryOf(history), complaints };
}
