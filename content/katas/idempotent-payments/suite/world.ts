/**
 * Plays one execution: one store, one processor, one virtual clock, and a separate module instance per handler. Each
 * step is one await of a handler.
 */
import type { Log } from '../../../../grader/kit/log.ts';
import { Crash, type Subject } from '../../../../grader/kit/subject.ts';
import { choose, deadlineOf, type Invocation, limitOf, nextArrival, type Pending } from './agenda.ts';
import { readDeed } from './asked.ts';
import { createBooks } from './books.ts';
import { errorOf, listen, requestOf, requireAlive } from './crossing.ts';
import { carryOut, type Deeds, type Pace, troubleWith } from './deeds.ts';
import { durationOf, hasPolled, isHurried } from './durations.ts';
import { type Asked, environmentFor, epochMs, type Handler } from './environment.ts';
import type { Call, History, Run } from './history.ts';
import { createProcessor } from './processor.ts';
import type { RequestPlan, Schedule } from './schedule.ts';
import { createStore } from './store.ts';

/**
 * Plays a schedule and returns its history. Yields after each step, and the caller must let the guest's microtasks run
 * before resuming. A handler's error is recorded as a rejection, not thrown.
 */
export function* playSchedule(schedule: Schedule, subject: Subject, log: Log): Generator<void, History> {
  const history = yield* playAt('hurried', schedule, subject, log);
  return history.runs.some(mayBeHeldUp) ? yield* playAt('fast', schedule, subject, log) : history;
}

/** Whether the request may have run out of time only because the store slowed down for its polls. */
export const mayBeHeldUp = (run: Run): boolean => run.end.kind === 'unanswered' && hasPolled(run);

/** Plays a schedule once, at the given pace. */
export function* playAt(pace: Pace, schedule: Schedule, subject: Subject, log: Log): Generator<void, History> {
  const store = createStore();
  const processor = createProcessor();
  const books = createBooks(schedule);
  const deeds: Deeds = { schedule, pace, store, processor, books, charged: false, arrived: 0 };
  const invocations: Invocation[] = [];
  const asked: Asked[] = [];
  let pending: Pending[] = [];
  let now = 0;
  /** The request whose handler resumed last. */
  let resumed: Run | null = null;
  let turn = 0;
  const { sights } = subject;
  const ask = (one: Asked): void => {
    asked.push(one);
    sights?.set(one, new subject.Error());
  };
  const ground = { now: () => epochMs + now, ask };

  const begin = (plan: RequestPlan): void => {
    const request = invocations.length;
    const handler: Handler = { request, closed: false, calls: 0 };
    const run = books.arrival(plan, now, store);
    const invocation: Invocation = { handler, run, said: null };
    invocations.push(invocation);
    resumed = run;
    deeds.arrived = invocations.length;
    log.event(1, request, now);
    log.reached('Requests handled');
    try {
      const { handlePayment } = subject.load();
      sights?.set(run, handlePayment);
      const environment = environmentFor(handler, ground);
      const returned = subject.touch(() =>
        (handlePayment as (request: unknown, environment: unknown) => unknown)(requestOf(plan), environment),
      );
      listen(subject, returned, invocation);
    } catch (error) {
      if (!(error instanceof Crash)) throw error;
      invocation.said = { kind: 'rejected', error: error.message };
    }
  };

  /** Records what the guest has done since it last resumed. */
  const settleDown = (): void => {
    for (const one of asked.splice(0)) {
      const { handler } = one;
      if (handler.closed) continue;
      const call = books.issue(
        handler.request,
        one.name,
        one.args,
        readDeed(one.name, one.args),
        now,
        one.name === 'create' ? pendingCreates() : [],
      );
      sights?.set(call, sights.get(one));
      pending.push({
        handler,
        resolve: one.resolve,
        reject: one.reject,
        call,
        dueAt: now + durationOf(call, invocations[handler.request]!.run, deeds),
      });
    }
    for (const invocation of invocations) {
      if (!invocation.said || invocation.run.end.kind !== 'unanswered' || invocation.handler.closed) continue;
      books.end(invocation.run, invocation.said, now);
      log.event(
        4,
        invocation.handler.request,
        now,
        invocation.said.kind === 'answered' ? invocation.said.response.status : 0,
      );
    }
  };
  const pendingCreates = (): Call[] => pending.flatMap(({ call }) => (call.name === 'create' ? [call] : []));

  const close = (invocation: Invocation): void => {
    invocation.handler.closed = true;
    pending = pending.filter(({ handler }) => handler !== invocation.handler);
  };

  const step = (next: Pending): void => {
    pending.splice(pending.indexOf(next), 1);
    const { call } = next;
    const invocation = invocations[call.request]!;
    const killed = troubleWith(deeds, call, 'killed');
    if (killed) {
      if (killed.applied) carryOut(deeds, call, now);
      close(invocation);
      books.kill(invocation.run, call, now, !killed.applied);
      log.event(3, call.request, now);
      log.reached('Handlers killed');
      return;
    }
    resumed = invocation.run;
    const outcome = carryOut(deeds, call, now);
    books.settled(call, outcome, now);
    log.event(2, call.request, now, outcome.kind === 'answered' ? 1 : 0);
    log.reached(call.name === 'create' ? 'Charges asked for' : call.name === 'sleep' ? 'Sleeps' : 'Store calls');
    if (outcome.kind === 'answered') next.resolve(JSON.parse(outcome.value).value);
    else if (!isUnheard(call, invocation)) next.reject(errorOf(outcome));
  };
  /**
   * A rule already reports a handler that responds before its store call has settled. If that call then rejected, the
   * abandoned promise would end the job with a less helpful error.
   */
  const isUnheard = (call: Call, { run }: Invocation): boolean =>
    run.end.kind === 'answered' && !run.storeFailedInTime && (call.name === 'update' || call.name === 'delete');
  const forgottenAt = () => Math.max(books.forgottenAt(), processor.forgottenAt());

  /** Ends a handler whose time is up. A hurried one may only be late because of that, so its server dies instead. */
  const giveUpOn = (invocation: Invocation): void => {
    const { run, handler } = invocation;
    const awaited = pending.find((one) => one.handler === handler)?.call;
    close(invocation);
    if (run.end.kind !== 'unanswered') return;
    if (awaited && !schedule.timed && isHurried(run, deeds)) books.kill(run, awaited, now, true);
    else books.end(run, { kind: 'unanswered' }, now);
  };

  // Each handler's calls are limited, so this loop ends.
  for (;;) {
    const arrival = nextArrival(schedule, invocations, pending, now, forgottenAt);
    const deadline = deadlineOf(invocations, pending);
    const chosen = choose(
      schedule.turns,
      turn,
      invocations.length,
      pending,
      now,
      Math.min(arrival ?? Infinity, deadline),
    );
    const at = chosen.next ? Math.max(now, chosen.at) : Infinity;
    if (arrival !== null && arrival <= at && arrival <= deadline) {
      now = Math.max(now, arrival);
      begin(schedule.requests[invocations.length]!);
    } else if (chosen.next && at <= deadline) {
      now = at;
      turn = chosen.turn;
      step(chosen.next);
    } else if (deadline < Infinity) {
      now = Math.max(now, deadline);
      for (const invocation of invocations)
        if (!invocation.handler.closed && limitOf(invocation) <= now) giveUpOn(invocation);
      continue;
    } else break;
    yield;
    if (sights !== null && resumed !== null) books.printed(resumed, subject.printed());
    settleDown();
  }
  invocations.forEach(close);
  for (const invocation of invocations) requireAlive(subject, invocation);
  return books.history(processor.ledger);
}
