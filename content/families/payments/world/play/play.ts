/**
 * Plays one schedule of payments on a store. It checks no rule. Unlike an election, it uses no network lines: the
 * schedule picks the next pending call, so that a suite can try every interleaving.
 */
import type { Steps } from '#grader/check/steps.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { World } from '#grader/sim/service/world.ts';
import type { History } from '../history.ts';
import { newProcessor } from '../processor.ts';
import type { Run } from '../runs.ts';
import type { Schedule } from '../schedule.ts';
import type { Store } from '../store.ts';
import { choose } from '../turns.ts';
import { deadlineOf, nextArrival } from './agenda.ts';
import { type BackEnd, backEndOf } from './back-end.ts';
import { Books } from './books.ts';
import type { PlayContext, Pace } from './carry-out.ts';
import { hasPolled } from './durations.ts';
import { callsMax } from './environment.ts';
import { Servers } from './servers.ts';

/** A handler's error is recorded as a rejection, not thrown. */
export function* playSchedule(store: Store, schedule: Schedule, subject: Subject, log: Log): Steps<History> {
  const history = yield* playAt('hurried', store, schedule, subject, log);
  if (!history.runs.some(mayBeHeldUp)) return history;
  return { ...(yield* playAt('fast', store, schedule, subject, log)), isSecondTry: true };
}

/** Whether the request may have run out of time only because the store slowed down for its polls. */
export const mayBeHeldUp = (run: Run): boolean => run.end.kind === 'unanswered' && hasPolled(run);

/**
 * Runs before each step, and returns true if it has planned that step or ended the world, in the schedule's place.
 * It calls `planNext` after a step in which no handler runs.
 */
export type Pilot = (context: PlayContext, servers: Servers, planNext: () => void) => boolean;

/** Plays a schedule once, at the given pace. */
export function* playAt(
  pace: Pace,
  store: Store,
  schedule: Schedule,
  subject: Subject,
  log: Log,
  pilot?: Pilot,
): Steps<History> {
  const world = new World<BackEnd>({
    service: backEndOf(store),
    state: { store: store.initial(schedule), processor: newProcessor },
    programs: subject,
    asksMax: callsMax,
    brief: true,
    afterTurn(turn) {
      servers.afterTurn(turn);
      planNext();
    },
  });
  const books = new Books(world, store, schedule);
  const context: PlayContext = { schedule, pace, store, world, books, charged: false };
  const servers = new Servers(context, subject, log);
  let turnsTaken = 0;

  /** A schedule orders the calls that are pending, so the next step is known only after the last. */
  function planNext(): void {
    if (pilot?.(context, servers, planNext)) return;
    const { invocations, pending } = servers;
    const { now } = world;
    const arrival = nextArrival(context, invocations, pending) ?? Infinity;
    const deadline = deadlineOf(invocations, pending);
    const fork = { candidates: pending, arrived: invocations.length, now, until: Math.min(arrival, deadline) };
    const choice = choose(schedule.turns, turnsTaken, fork);
    const next = pending.at(choice.next);
    const dueAt = Math.max(now, choice.at);
    const soonest = Math.min(arrival, dueAt, deadline);
    if (schedule.turns.length > 0) books.history.decisions.note(fork, choice, soonest !== arrival && soonest === dueAt);
    // Each handler's calls are limited, so this comes.
    if (soonest === Infinity) return world.end();
    world.at(Math.max(now, soonest), () => {
      if (soonest === arrival) return servers.start(schedule.requests[invocations.length]!);
      if (soonest === dueAt) {
        turnsTaken = choice.turn;
        if (servers.step(next!) === 'resumes') return;
      } else servers.giveUpOnTheLate();
      planNext();
    });
  }

  planNext();
  yield* world.run();
  if (books.history.loss) log.reached('Failovers');
  return books.close();
}
