/** Builds the suite for payments on a real store, where a write that fails may have taken effect. */
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import type { KitWorld } from '#grader/kit/world/world.ts';
import type { Random } from '#grader/sim/random.ts';
import type { History } from '../world/history.ts';
import { handlerStage } from '../world/play/payments-world.ts';
import type { Run } from '../world/runs.ts';
import { dayMs, type Schedule, type Trouble } from '../world/schedule.ts';
import type { Store } from '../world/store.ts';
import { oneFailureDoesNotLock } from './rules/claims.ts';
import { keysExpire } from './rules/expiry.ts';
import { sameBody } from './rules/facts.ts';
import { unavailableIs503 } from './rules/failures.ts';
import { rulesWith, unless, type OwnRules, type PaymentRule } from './rules/order.ts';
import { movedMoney } from './rules/situations.ts';
import { staleClaimRecovered } from './rules/takeovers.ts';
import { anything, everyStore, keyChangesHands, scenarioOn, settings, type Listed } from './scenarios.ts';
import { nextDay } from './schedules/building-blocks.ts';
import { expiryWithTolerance, laterClaims, ownFormats, unknownWrites } from './schedules/directed-real-stores.ts';
import { seededSchedule } from './schedules/seeded.ts';
import { withShorterWaits } from './schedules/smaller.ts';

export interface Variant {
  world: KitWorld;
  store: Store;
  rules: OwnRules;
  /** Adapts a shared rule to what the store promises. */
  adapt?(rule: PaymentRule): PaymentRule;
  directed: readonly Listed[];
  /** Draws the store's own troubles for a schedule with that many requests. */
  troubles(random: Random, requests: number): Trouble[];
}

export function variantSuite(variant: Variant): KitSuite {
  const { world, store, rules: own, adapt = (rule) => rule, directed, troubles } = variant;
  const rules = rulesWith({
    ...own,
    // These are the causes of many wrong answers here, so they come before the rules for answers.
    'one-create-at-a-time': [keysExpire, unavailableIs503],
    'in-flight-duplicate-refused-or-waits': [oneFailureDoesNotLock],
  });
  const checked = [...rules, staleClaimRecovered].map((rule) => unless(endsOnTheNextDay, adapt(rule)));
  const listed: Listed[] = [
    ...everyStore.slice(0, 3),
    ['expiry', 'A key before and after its 24 hours', expiryWithTolerance],
    ...directed,
    ['unknown-writes', 'A write fails, and may have taken effect', unknownWrites],
    ['own-formats', 'Keys and faults that trip up a format of several entries', ownFormats],
    ['later-claims', 'Every ending, for a request that is not the first to claim', laterClaims],
    ...everyStore.slice(3),
    keyChangesHands,
    anything,
  ];
  const scenarios = listed.map(
    scenarioOn(store, checked, {
      seeded: (random) => seededWith(troubles, random),
      shorter: (schedule, { observed }) => withShorterWaits(schedule, observed),
    }),
  );
  return defineSuite({
    ...world,
    ...settings,
    scenarios,
    stages: [{ ...handlerStage(store), scenarios }],
    rules: [...rules, { id: staleClaimRecovered.id, bonus: true }],
  });
}

/** Whether a request outlasted its key, perhaps by waiting for a dead server. It is then right to make a new payment. */
const endsOnTheNextDay = ({ runs }: History): boolean =>
  runs.some(({ epoch, endedAt }) => {
    const [first, ...others] = runs.filter((run) => run.epoch === epoch) as [Run, ...Run[]];
    // Only a key that was really released can be paid with another body, which then has its own 24 hours.
    const afresh = others.find((run) => !sameBody(run, first) && movedMoney(run) && run.endedAt < endedAt);
    return endedAt - (afresh ?? first).arrivedAt >= dayMs - 1_000;
  });

function seededWith(own: Variant['troubles'], random: Random): Schedule {
  const { requests, troubles, turns } = seededSchedule(random);
  const varied = troubles.map((trouble): Trouble => {
    if (trouble.kind !== 'store-fails' && trouble.kind !== 'store-down') return trouble;
    const how = random.pick([null, 'turned-away', 'unheard', 'unheard'] as const);
    return how ? { ...trouble, how } : trouble;
  });
  return {
    requests: random.chance(0.15) ? [...requests, nextDay] : requests,
    troubles: [...varied, ...own(random, requests.length)],
    turns,
  };
}
