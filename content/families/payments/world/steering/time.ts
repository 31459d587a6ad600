/** How far a person may move the clock without breaking a promise of the contract. */
import type { Pending } from '../play/agenda.ts';
import { callMsMax } from '../schedule.ts';
import { type PaymentsGame, isSleep } from './game.ts';

/** Calls are never all slow. This is stricter than the prompts' 117 s for five calls, to leave room for reads. */
const together = { calls: 10, ms: 110_000 };

const limitOf = ({ call }: Pending): number => (call.repeats ?? call).issuedAt + callMsMax - 1;

/** When the next move happens. It takes a millisecond, unless a call has none left. */
export function nextMoment({ context: { world }, servers }: PaymentsGame): number {
  let at = world.now + 1;
  for (const one of servers.pending) if (!isSleep(one)) at = Math.min(at, limitOf(one));
  return Math.max(world.now, at);
}

/** The latest time to which the clock may jump: no call is late then, and no request has overslept. */
export function horizonOf({ context: { world, books }, servers }: PaymentsGame): number {
  let horizon = Infinity;
  for (const one of servers.pending) {
    const { calls, arrivedAt, endedIn } = books.history.runs[one.call.request]!;
    const since = calls.at(-together.calls)?.issuedAt ?? arrivedAt;
    if (!isSleep(one)) horizon = Math.min(horizon, limitOf(one), since + together.ms);
    else if (endedIn < 0) horizon = Math.min(horizon, one.dueAt);
  }
  return Math.max(world.now, horizon);
}
