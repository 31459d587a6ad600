import type { ExportKind, Guest, JudgeSession, RunResult, Suite } from '../../contract/judge-session.ts';
import { notStartedSentence } from '../../contract/stages.ts';
import { atOnce, isSteps, type Steps } from '../check/steps.ts';
import { openSession } from './session.ts';
import type { Scenario } from './scenario.ts';
import { checkStages, type Stage, unstartedOf } from './stages.ts';
import { Crash, type Subject, subjectOf } from './subject.ts';

/** A kata's hidden suite, as its author writes it. */
export interface SuiteDefinition {
  /** The contract's exports by name. */
  exports: Record<string, ExportKind>;
  /** See `Suite`. */
  instead?: Readonly<Record<string, string>>;
  promises?: string;
  hearsRejections?: boolean;
  reset?: () => void;
  /** Their directed schedules are played in this order. */
  scenarios: readonly Scenario[];
  /**
   * The budget of events per requested schedule, counting at least 1,000 schedules. Once it is spent and 1,000
   * schedules are played, the session stops. It spends a fifth of the budget on searching further after a broken rule,
   * and another fifth on shrinking each counterexample. Set it if submissions control the number of events, by polling.
   * Default: no limit.
   */
  eventsPerSchedule?: number;
  /** Worst first, and causes before their consequences. A verdict lists violations in this order. */
  invariants: readonly { id: string; bonus?: boolean }[];
  /** In the order in which a learner writes them. */
  stages?: readonly Stage[];
  /** The kind of a verdict whose only fault is a stage that is not started. Default: `crashed`. */
  unfinishedAs?: 'crashed' | 'failed';
  /** What the static checks need to know about the submission's behaviour. They get it in `texts`. */
  evidence?(subject: Subject): Steps<Record<string, string>>;
  /**
   * Plays the visible scenario, and checks no rule. It may throw a `Crash`, and returns steps for an asynchronous
   * guest. `started` takes a stage's id. Returns null if there is nothing to show until a stage is started.
   */
  visible(
    subject: Subject,
    seed: number,
    started: (stage: string) => boolean,
  ): RunResult | null | Steps<RunResult | null>;
}

/** A suite built by the kit. It has every optional part of the contract, except perhaps `reset`. */
export interface KitSuite extends Required<Omit<Suite, 'reset'>>, Pick<Suite, 'reset'> {
  open(guest: Guest, options: Parameters<Suite['open']>[1]): Required<JudgeSession>;
}

/**
 * Builds a suite. Throws if the listed and the checked rules differ, so that the author finds out when the suite loads.
 */
export function defineSuite(definition: SuiteDefinition): KitSuite {
  const ids = definition.invariants.map((rule) => rule.id);
  const checked = new Map(
    definition.scenarios.flatMap((scenario) => scenario.invariants).map((rule) => [rule.id, rule]),
  );
  for (const id of checked.keys()) if (!ids.includes(id)) throw new Error(`invariant ${id} is checked but not listed`);
  for (const id of ids) if (!checked.has(id)) throw new Error(`invariant ${id} is listed but never checked`);
  const { stages = [], unfinishedAs = 'crashed' } = definition;
  checkStages(stages, definition.scenarios);

  const bonus = new Set(definition.invariants.flatMap((rule) => (rule.bonus ? [rule.id] : [])));
  const rules = ids.map((id) => ({ id, title: checked.get(id)!.title, bonus: bonus.has(id) }));
  const harms = new Set(ids.filter((id) => checked.get(id)!.harm && !bonus.has(id)));
  return {
    exports: definition.exports,
    invariants: ids.filter((id) => !bonus.has(id)),
    instead: definition.instead ?? {},
    promises: definition.promises ?? '',
    hearsRejections: definition.hearsRejections ?? false,
    reset: definition.reset,
    open: (guest, options) =>
      openSession({
        scenarios: definition.scenarios,
        rules,
        harms,
        stages,
        unfinishedAs,
        evidence: definition.evidence,
        eventsMax: (definition.eventsPerSchedule ?? Infinity) * Math.max(1_000, options.schedules),
        subject: subjectOf(guest),
        guest,
        ...options,
      }),
    run: (guest, options) => atOnce(running(definition, guest, options)),
    running: (guest, options) => running(definition, guest, options),
  };
}

function* running(definition: SuiteDefinition, guest: Guest, { seed }: { seed: number }): Steps<RunResult> {
  const subject = subjectOf(guest);
  const unstarted = yield* unstartedOf(definition.stages ?? [], { guest, subject, seed });
  const stages = definition.stages?.map(({ id, title }) => ({
    id,
    title: unstarted.get(id) ?? title,
    outcome: unstarted.has(id) ? ('not-started' as const) : ('started' as const),
  }));
  const staged = stages && { stages };
  guest.discardOutput?.();
  guest.reseed(seed);
  try {
    const showing = definition.visible(subject, seed, (stage) => !unstarted.has(stage));
    const shown = isSteps(showing) ? yield* showing : showing;
    if (shown) return { ...shown, ...staged };
    return { kind: 'crashed', error: notStartedSentence(stages ?? []), ...staged, unfinished: true };
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return { kind: 'crashed', error: error.message, line: error.line, column: error.column, ...staged };
  }
}
