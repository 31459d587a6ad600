/** A call fails, and the node finds its claim or makes it again. Its token must still fit its place in the election. */
import { limits } from '../../world/limits.ts';
import type { Schedule, Trouble } from '../../world/schedule.ts';
import {
  type Calls,
  expiredMs,
  fault,
  inLine,
  longTtlMs,
  pause,
  placedAt,
  schedule,
  shortTtlMs,
  stop,
  trouble,
  upTo,
} from './building-blocks.ts';

/** A node's first call of that name may only prepare the election, so the second is struck too. */
const lostClaims = ({ claims }: Calls, parts: Partial<Trouble>): Trouble[][] =>
  upTo(2).map((nth) => claims.map((call) => trouble({ call, nth, kind: 'lost-answer', ...parts })));

/** The next node joins before this one hears of the failure, which its hold survives. */
function pastANewcomer(calls: Calls): Schedule[] {
  const ms = 900;
  const losses = [
    ...upTo(5).map((nth) => [trouble({ nth, kind: 'lost-answer', ms })]),
    ...lostClaims(calls, { kind: 'lost-call', ms }),
  ];
  return losses.map((troubles) => schedule({ ttlMs: longTtlMs, troubles, lastsMs: 1_000 }));
}

const pausedMs = expiredMs + limits.handOverMs;
const resumesAt = placedAt + pausedMs;
/** The trouble waits this long for a node that backs off before it campaigns again. */
const backsOffMs = 5_500;

/** The failure comes in a second campaign, when the node may still remember its first. */
function inASecondCampaign(calls: Calls): Schedule[] {
  const comeback = (who: number, stops: number[], troubles: Trouble[]): Schedule =>
    schedule({
      starts: inLine(who + 2),
      ttlMs: shortTtlMs,
      faults: [fault(placedAt, who, pause(pausedMs)), ...stops.map((node) => fault(resumesAt - 1, node, stop))],
      troubles,
      lastsMs: resumesAt + backsOffMs,
    });
  const eachCall = upTo(5).map((nth) => [trouble({ at: resumesAt, nth, kind: 'lost-answer' })]);
  return [
    // It had led, and its successor has left.
    ...eachCall.map((troubles) => comeback(0, [1], troubles)),
    // It had waited, and the node behind it leads first.
    ...lostClaims(calls, { at: resumesAt, who: 1 }).map((troubles) => comeback(1, [0], troubles)),
  ];
}

export const secondTries = (calls: Calls): Schedule[] => [...pastANewcomer(calls), ...inASecondCampaign(calls)];
