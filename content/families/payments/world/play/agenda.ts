/**
 * Decides what happens next in an execution: a request arrives, a call is carried out, or a handler runs out of time.
 */
import { dayMs, minuteMs } from '#contract/time-units.ts';
import type { Process } from '#grader/sim/service/process.ts';
import type { Call, Run } from '../runs.ts';
import { answerMsMax, toleranceMs } from '../schedule.ts';
import type { Outcome } from '../store-service.ts';
import type { Candidate } from '../turns.ts';
import type { BackEnd } from './back-end.ts';
import type { PlayContext } from './carry-out.ts';
import type { Asked } from './environment.ts';

/** A call that is waiting to be carried out, with the functions that settle its promise. */
export interface Pending extends Candidate {
  asked: Asked;
  call: Call;
  /** Set once the call has been carried out, if its answer is late. */
  outcome?: Outcome;
}

export const pendingCall = (asked: Asked, call: Call, dueAt: number): Pending => ({
  asked,
  call,
  dueAt,
  request: call.request,
  issuedAt: call.name === 'sleep' ? null : (call.repeats ?? call).issuedAt,
});

/** A request being handled. */
export interface Invocation {
  /** Its server, which is down once the handler is killed or out of time. */
  process: Process<BackEnd>;
  run: Run;
  /** The outcome of the handler's promise, recorded when it settles. */
  said: Run['end'] | null;
  /** Set in its first turn. */
  environment?: object;
}

/**
 * When the judge gives up on a handler: `answerMsMax` after its request arrived or, once it has responded, after its
 * response.
 */
export const limitOf = ({ run }: Invocation): number =>
  (run.end.kind === 'unanswered' ? run.arrivedAt : run.endedAt) + answerMsMax;

/** The earliest time limit among the handlers that still owe a response or have a call pending. */
export function deadlineOf(invocations: readonly Invocation[], pending: readonly Pending[]): number {
  let earliest = Infinity;
  for (const invocation of invocations) {
    if (invocation.process.condition === 'down') continue;
    const busy = invocation.run.endedIn < 0 || pending.some(({ call }) => call.request === invocation.run.index);
    if (busy) earliest = Math.min(earliest, limitOf(invocation));
  }
  return earliest;
}

/** When the next request arrives; null while that depends on what the handlers do. */
export function nextArrival(
  { schedule: { requests }, world: { now, state }, books }: PlayContext,
  invocations: readonly Invocation[],
  pending: readonly Pending[],
): number | null {
  const plan = requests[invocations.length];
  if (!plan) return null;
  const previous = invocations.at(-1);
  if (!previous || plan.arrives.kind === 'together') return now;
  if (plan.arrives.kind === 'during-charge') {
    const charging = pending.some(({ call }) => call.request === previous.run.index && call.name === 'create');
    return charging || previous.run.endedIn >= 0 ? now : null;
  }
  if (plan.arrives.kind === 'later') return previous.run.arrivedAt + plan.arrives.ms;
  if (invocations.some(({ run }) => run.endedIn < 0)) return null;
  const { forgottenAt } = state.processor;
  if (plan.arrives.kind === 'overdue') return Math.max(books.claimedAt + dayMs, forgottenAt) + toleranceMs + 1_000;
  if (plan.arrives.kind === 'forgotten')
    return (
      Math.max(previous.run.arrivedAt + dayMs, books.watch.forgottenAt(), forgottenAt) + (plan.arrives.ms ?? minuteMs)
    );
  const endedAt = Math.max(...invocations.map(({ run }) => run.endedAt));
  // Slow handlers must not push a retry past its key's expiry, where a second charge is right.
  const lastMinute = invocations[0]!.run.arrivedAt + dayMs - minuteMs;
  const isWithinTheDay = endedAt < lastMinute && plan.arrives.ms < dayMs;
  return Math.min(endedAt + plan.arrives.ms, isWithinTheDay ? lastMinute : Infinity);
}
