/**
 * Random schedules: two to four requests, any interleaving, and up to two troubles. The seed also decides how likely
 * each kind of trouble is.
 */
import { hourMs } from '#contract/time-units.ts';
import type { Random } from '#grader/sim/random.ts';
import {
  after,
  type Arrival,
  bodies,
  callMsMax,
  type ChargeFailure,
  request,
  type RequestPlan,
  type Schedule,
  staleMs,
  type Trouble,
} from '../../world/schedule.ts';
import type { Store } from '../../world/store.ts';
import { killedAtCharge, lateAnswer, nextDay } from './building-blocks.ts';

/** Draws a store's own troubles for a schedule with that many requests. */
export type OwnTroubles = (random: Random, requests: number) => Trouble[];

/** Draws one schedule, with the ways in which this store fails. */
export function seededOn(store: Store, random: Random, own: OwnTroubles = () => []): Schedule {
  const { requests, troubles, turns } = seededSchedule(random);
  const varied = troubles.map((trouble): Trouble => {
    if (store.readable || (trouble.kind !== 'store-fails' && trouble.kind !== 'store-down')) return trouble;
    const how = random.pick([null, 'turned-away', 'unheard', 'unheard'] as const);
    return how ? { ...trouble, how } : trouble;
  });
  return {
    requests: random.chance(0.15) ? [...requests, nextDay] : requests,
    troubles: [...varied, ...own(random, requests.length)],
    turns,
  };
}

/** Each is close to the usual key, or no key at all. */
const otherKeys = ['order-82', 'order-82', 'order-8', 'ORDER-81', '', null];

/** A retry comes at once, on either side of the age at which a claim is abandoned, or hours later. */
const retryDelaysMs = [1, 1_000, 10_000, 10_000, staleMs - 30_000, staleMs + 30_000, 2 * hourMs];

/** Draws one schedule. The same state of `random` gives the same schedule. */
export function seededSchedule(random: Random): Schedule {
  const count = random.pick([2, 2, 3, 3, 4]);
  // Swarm testing (Groce et al. 2012): what a schedule leaves out matters as much as what it has.
  const swarm = {
    concurrent: random.pick([0.2, 0.6, 0.9]),
    otherBody: random.pick([0, 0, 0.4]),
    otherKey: random.pick([0, 0, 0.3]),
    troubles: random.pick([0, 1, 1, 1, 2, 2]),
  };
  const requests = Array.from({ length: count }, (_, index): RequestPlan =>
    request(index === 0 ? { kind: 'after', ms: 0 } : arrival(random, swarm.concurrent), {
      body: random.chance(swarm.otherBody) ? random.between(1, bodies.length - 1) : 0,
      ...(random.chance(swarm.otherKey) ? { key: random.pick(otherKeys) } : {}),
      reordered: random.chance(0.2),
      proxied: random.chance(0.1),
      lost: random.chance(0.2),
    }),
  );
  const troubles = Array.from({ length: swarm.troubles }, () => trouble(random, count));
  const turns = Array.from({ length: random.pick([0, 4, 8, 14]) }, () => random.below(count));
  const schedule = { requests, troubles, turns };
  return random.chance(0.12) ? withAbandonedClaim(random, schedule) : schedule;
}

/** Takeovers hold many bugs, but independent draws seldom line up a dead handler with a late retry. */
function withAbandonedClaim(random: Random, { requests, troubles, turns }: Schedule): Schedule {
  const arrives = after(staleMs + random.pick([-30_000, 30_000, 30_000]));
  return {
    requests: requests.with(1, { ...requests[1]!, arrives }),
    troubles: [killedAtCharge(random.chance(0.5)), ...troubles.slice(1)],
    turns,
  };
}

function arrival(random: Random, concurrent: number): Arrival {
  if (random.chance(concurrent))
    return random.pick<Arrival>([
      { kind: 'together' },
      { kind: 'during-charge' },
      { kind: 'later', ms: random.between(1, 200) },
    ]);
  return { kind: 'after', ms: random.pick(retryDelaysMs) };
}

function trouble(random: Random, count: number): Trouble {
  // A trouble for a call that nobody makes is wasted. Most handlers make few calls, and only the first one charges.
  const of = random.chance(0.6) ? 0 : random.below(count);
  const nthCall = (): number => random.pick([0, 0, 1, 1, 1, 2, 3, 4]);
  const nthCharge = (): number => (random.chance(0.85) ? 0 : 1);
  const aim = <Place extends string>(on: Place) => ({
    request: of,
    on,
    nth: on === 'charge' ? nthCharge() : nthCall(),
  });
  const codes: ChargeFailure[] = ['CARD_DECLINED', 'CHARGE_UNAVAILABLE', 'CHARGE_TIMEOUT', 'CHARGE_TIMEOUT'];
  switch (random.below(8)) {
    case 0:
    case 1:
      return { kind: 'store-fails', request: of, nth: nthCall() };
    case 2:
    case 3:
      return {
        kind: 'charge-fails',
        request: of,
        nth: nthCharge(),
        code: random.pick(codes),
        applied: random.chance(0.5),
      };
    case 4:
      return {
        kind: 'killed',
        ...aim(random.pick(['store', 'store', 'charge', 'charge', 'sleep'] as const)),
        applied: random.chance(0.5),
      };
    case 5:
      return random.chance(0.7)
        ? { kind: 'store-down', from: random.pick(['start', 'charge'] as const), until: random.between(1, count - 1) }
        : {
            kind: random.pick(['charges-down', 'charges-unheard'] as const),
            until: random.between(1, count - 1),
          };
    default: {
      const call = aim(random.pick(['store', 'charge'] as const));
      const ms = random.between(100, callMsMax - 1_000);
      return call.on === 'store' && random.chance(0.5) ? lateAnswer(of, call.nth, ms) : { kind: 'slow', ...call, ms };
    }
  }
}
