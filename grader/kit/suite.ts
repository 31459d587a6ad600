import type { Program, JudgeSession, Suite } from '#contract/judge/judge-session.ts';
import type { Steps } from '../check/steps.ts';
import { type Budget, eventBudget, executionCeilingOf, usualCeiling } from './event-limits.ts';
import type { Scenario } from './scenario/scenario.ts';
import { directedCountOf } from './scenario/schedules.ts';
import { openSession } from './session.ts';
import { checkStages, type Stage } from './stages.ts';
import { type Subject, subjectOf } from './world/subject.ts';
import { defineWorld, type WorldDefinition } from './world/world.ts';

/** A kata's hidden suite, as its author writes it: the kata's world, spread, and all that judges it. */
export interface SuiteDefinition extends WorldDefinition {
  /** See `Suite`. */
  reset?: () => void;
  /** Their directed schedules are played in this order. */
  scenarios: readonly Scenario[];
  /** Replaces `usualCeiling`, if the prompt allows a ticker or a poller that would reach it. */
  ceiling?: number;
  /** Replaces `eventBudget`, if the budget and not a number of schedules is meant to end every pass. */
  budget?: Budget;
  /** The budget of events for finding more broken rules, once a session has one. Default: `eventBudget`. */
  eventsAfterFailure?: number;
  /** With `isSeededOnly`: the stages before a broken one get a pass's whole budget, because points rest on their holding. */
  isThorough?: boolean | undefined;
  /** Set if chance finds its bugs. The stages below a broken one then get further seeded schedules. */
  isSeededOnly?: true;
  /** Worst first, and causes before their consequences. A verdict lists violations in this order. */
  rules: readonly { id: string; bonus?: boolean }[];
  /** In the order in which a learner builds them: the world's, and any that only the judge can tell. */
  stages?: readonly Stage[];
  /** The kind of a verdict whose only fault is a stage that is not started. Default: `crashed`. */
  unfinishedAs?: 'crashed' | 'failed';
  /** What the static checks need to know about the submission's behaviour. They get it in `texts`. */
  evidence?(subject: Subject): Steps<Record<string, string>>;
}

/** A suite built by the kit. It has every optional part of the contract, except perhaps `reset` and `link`. */
export interface KitSuite extends Required<Omit<Suite, 'reset' | 'link'>>, Pick<Suite, 'reset' | 'link'> {
  open(program: Program, options: Parameters<Suite['open']>[1]): Required<JudgeSession>;
  /** How many directed schedules it has. */
  directed: number;
  ceiling: number;
  scenarios: readonly Scenario[];
  stages: readonly Stage[];
}

/**
 * Builds a suite. Throws if the listed and the checked rules differ, so that the author finds out when the suite loads.
 */
export function defineSuite(definition: SuiteDefinition): KitSuite {
  const ids = definition.rules.map((rule) => rule.id);
  const checked = new Map(definition.scenarios.flatMap((scenario) => scenario.rules).map((rule) => [rule.id, rule]));
  for (const id of checked.keys()) if (!ids.includes(id)) throw new Error(`rule ${id} is checked but not listed`);
  for (const id of ids) if (!checked.has(id)) throw new Error(`rule ${id} is listed but never checked`);
  const {
    stages = [],
    unfinishedAs = 'crashed',
    ceiling = usualCeiling,
    eventsAfterFailure = eventBudget,
  } = definition;
  checkStages(stages, definition.scenarios);

  const bonus = new Set(definition.rules.flatMap((rule) => (rule.bonus ? [rule.id] : [])));
  const rules = ids.map((id) => ({ id, title: checked.get(id)!.title, bonus: bonus.has(id) }));
  const harms = new Set(ids.filter((id) => checked.get(id)!.harm && !bonus.has(id)));
  const { exports, instead, promises, hearsRejections, run, running } = defineWorld(definition);
  return {
    exports,
    instead,
    promises,
    hearsRejections,
    run,
    running,
    rules: ids.filter((id) => !bonus.has(id)),
    directed: directedCountOf(definition.scenarios),
    ceiling,
    scenarios: definition.scenarios,
    stages,
    reset: definition.reset,
    open: (program, options) =>
      openSession({
        scenarios: definition.scenarios,
        rules,
        harms,
        stages,
        unfinishedAs,
        evidence: definition.evidence,
        ceiling,
        eventsAfterFailure,
        isThorough: definition.isThorough,
        budget: definition.budget,
        isSeededOnly: definition.isSeededOnly,
        // A stored counterexample may be longer than an execution may be now.
        subject: subjectOf(program, options.replay ? ceiling : executionCeilingOf(ceiling)),
        program,
        ...options,
      }),
  };
}
