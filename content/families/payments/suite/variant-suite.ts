/** Builds the suite for payments on a real store, where a write that fails may have taken effect. */
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import type { KitWorld } from '#grader/kit/world/world.ts';
import type { Store } from '../world/store.ts';
import { oneFailureDoesNotLock } from './rules/claims.ts';
import { keysExpire } from './rules/expiry.ts';
import { unavailableIs503 } from './rules/failures.ts';
import { rulesWith, type OwnRules, type PaymentRule } from './rules/order.ts';
import { staleClaimRecovered } from './rules/takeovers.ts';
import { type OwnSchedules, scenariosOn, settings } from './scenarios.ts';
import { handlerStages, type OwnStages } from './stages.ts';
import { type PaymentCheck, survivesTheStore } from './step-checks.ts';

export interface Variant extends OwnSchedules {
  world: KitWorld;
  store: Store;
  rules: OwnRules;
  laterRules?: OwnStages['laterRules'];
  /** One for each step of the last stage but its last. */
  lastChecks: readonly PaymentCheck[];
  /** Adapts a shared rule to what the store promises. */
  adapt?(rule: PaymentRule): PaymentRule;
}

export function variantSuite(variant: Variant): KitSuite {
  const { world, store, rules: own, laterRules, lastChecks, adapt = (rule) => rule } = variant;
  const rules = rulesWith({
    ...own,
    // These are the causes of many wrong answers here, so they come before the rules for answers.
    'one-create-at-a-time': [keysExpire, unavailableIs503],
    'in-flight-duplicate-refused-or-waits': [oneFailureDoesNotLock],
  });
  const scenarios = scenariosOn(store, [...rules, staleClaimRecovered].map(adapt), variant);
  return defineSuite({
    ...world,
    ...settings,
    scenarios,
    stages: handlerStages(store, scenarios, {
      laterRules,
      checks: { failures: [survivesTheStore], handler: lastChecks },
    }),
    rules: [...rules, { id: staleClaimRecovered.id, bonus: true }],
  });
}
