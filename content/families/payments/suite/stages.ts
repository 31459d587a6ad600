/** The stages in which one builds a handler, on every store. */
import type { ScenarioOf } from '#grader/kit/scenario/scenario.ts';
import type { Stage } from '#grader/kit/stages.ts';
import { handlerStage } from '../world/play/payments-world.ts';
import { answerMsMax, type RequestPlan, type Schedule, type Trouble } from '../world/schedule.ts';
import type { Store } from '../world/store.ts';
import { staleClaimRecovered } from './rules/takeovers.ts';
import {
  type PaymentCheck,
  refusesAMissingKey,
  releasesTheKey,
  repeatsTheAnswer,
  storesADecline,
} from './step-checks.ts';
import { samples } from './step-samples.ts';

/** In a directed schedule, a call that is merely slow asks for nothing new: a handler awaits it like any other. */
const stageOfTrouble: Record<Trouble['kind'], 'failures' | 'handler' | null> = {
  slow: null,
  'store-fails': 'failures',
  'store-down': 'failures',
  'charge-fails': 'failures',
  'charges-down': 'failures',
  'charges-unheard': 'failures',
  killed: 'handler',
  // It differs from a slow call only for a handler that reads the clock, to take over or to finish in time.
  'late-answer': 'handler',
  failover: 'handler',
  'sent-twice': 'handler',
  'stale-reads': 'handler',
  'prompt-deletion': 'handler',
};

const hasTroubleOf = (stage: 'failures' | 'handler', { troubles }: Schedule): boolean =>
  troubles.some(({ kind }) => stageOfTrouble[kind] === stage);

const mayOverlap = ({ arrives }: RequestPlan): boolean =>
  arrives.kind === 'later' ? arrives.ms < answerMsMax : arrives.kind === 'together' || arrives.kind === 'during-charge';

const followsExpiry = ({ arrives }: RequestPlan): boolean => arrives.kind === 'forgotten' || arrives.kind === 'overdue';

/** By stage: the ids of a kata's own rules that start to count there, although an earlier schedule can break them. */
type LaterRules = Partial<Record<'retries' | 'failures' | 'handler', readonly string[]>>;

/** What a kata adds to the stages that all stores share. */
export interface OwnStages {
  laterRules?: LaterRules;
  /** Those of `handler`. */
  staticRules?: readonly string[];
  /** By stage: the checks that follow the shared ones. */
  checks?: Partial<Record<'failures' | 'handler', readonly PaymentCheck[]>>;
}

type Scenarios = readonly ScenarioOf<Schedule>[];

/** The ladder that ends in `handler`. */
export function handlerStages(store: Store, scenarios: Scenarios, own: OwnStages): Stage<Schedule>[] {
  const checks: Partial<Record<string, readonly PaymentCheck[]>> = {
    retries: [refusesAMissingKey, repeatsTheAnswer],
    failures: [storesADecline, releasesTheKey, ...(own.checks?.failures ?? [])],
    handler: own.checks?.handler,
  };
  // All scenarios play and judge alike.
  const any = scenarios[0]!;
  return ladderOf(store, scenarios, own).map((stage, index, ladder) => {
    const notYet = [staleClaimRecovered.id, ...ladder.slice(index + 1).flatMap(({ rules = [] }) => rules)];
    const demanded = any.rules.map(({ id }) => id).filter((id) => !notYet.includes(id));
    return {
      ...stage,
      samples: samples[stage.id],
      checks: (checks[stage.id] ?? []).map(({ schedules, rules = demanded }) => ({
        plays: () => schedules.map((schedule) => any.playOf(schedule)),
        rules,
      })),
    };
  });
}

function ladderOf(store: Store, scenarios: Scenarios, { laterRules = {}, staticRules }: OwnStages): Stage<Schedule>[] {
  return [
    { id: 'one-payment', title: 'One payment', scenarios },
    {
      id: 'retries',
      title: 'Keys and retries',
      scenarios,
      brings: ({ requests }) => requests.length > 1 || requests.some(({ key }) => !key),
      // One request can break these, but only its retry would suffer.
      rules: ['saved-before-answered', 'no-reprocessing', ...(laterRules.retries ?? [])],
    },
    {
      id: 'duplicates',
      title: 'Duplicates in flight',
      scenarios,
      brings: ({ requests }) => requests.slice(1).some(mayOverlap),
      // Until requests overlap, it is enough to look, charge and store.
      rules: ['charged-with-a-claim'],
    },
    {
      id: 'failures',
      title: 'Declines and failures',
      scenarios,
      // A handler that takes a slow call for a failed one must not lose earlier stages by the luck of its seed.
      brings: (schedule, scenario) =>
        hasTroubleOf('failures', schedule) ||
        (scenario === 'seeded' && schedule.troubles.some(({ kind }) => kind === 'slow')),
      rules: laterRules.failures ?? [],
    },
    {
      ...handlerStage(store),
      scenarios,
      whole: true,
      rules: laterRules.handler ?? [],
      ...(staticRules && { staticRules }),
      // Names that clash may belong to a lock or a note of failure, which no single earlier stage brings.
      brings: (schedule, scenario) =>
        scenario === 'neighbours' || hasTroubleOf('handler', schedule) || schedule.requests.some(followsExpiry),
    },
  ];
}
