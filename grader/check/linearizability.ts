/**
 * Linearizability (Herlihy and Wing, 1990): could one machine have given these outputs, if each operation took effect
 * at one moment between its call and its return? The question is NP-complete, so the checker bounds its work.
 */
import { findCore } from './linearizability-core.ts';
import { Machine, type Model, type Operation, type Span } from './linearizability-machine.ts';
import { searchOrders } from './linearizability-search.ts';

export type { Model, Operation };

export type Linearizability =
  | { kind: 'linearizable' }
  | { kind: 'undecided' }
  | {
      kind: 'broken';
      /**
       * The operations whose outputs no order explains, even if all the others were open. Indices, by call. The one
       * that returns last is where the history first went wrong.
       */
      core: number[];
    };

/** A step is about one look-up in a table, so this many take a few milliseconds. */
const defaultStepsMax = 50_000;

/** A broken history is rare, and a learner reads its core, so the core may cost this many times as much. */
const coreFactor = 8;
/** For a core that nobody reads. This is usually enough to find where the history first went wrong. */
const roughCoreFactor = 0.5;

interface Effort {
  stepsMax?: number;
  /** Set if the core only guides the shrinking, which asks for hundreds of them. */
  isRough?: boolean | undefined;
  /** Hears how many steps the search and the core took. */
  onSteps?: (steps: number) => void;
}

/**
 * Decides a history whose times are distinct, or gives `undecided` after `stepsMax` steps. The search for a core has
 * its own bound, which is never infinite. If it gets there, the core is still right, but may be larger and end later.
 *
 * Throws what the model throws, and a TypeError if one of its states or outputs is not JSON.
 */
export function checkLinearizability<State, Input>(
  model: Model<State, Input>,
  operations: readonly Operation<Input>[],
  { stepsMax = defaultStepsMax, isRough, onSteps }: Effort = {},
): Linearizability {
  const machine = new Machine(model, operations);
  const spans = operations.map(({ calledAt, returned }, index): Span => ({
    index,
    calledAt,
    returnedAt: returned?.at ?? Infinity,
  }));
  spans.sort((a, b) => a.calledAt - b.calledAt);
  const answered = spans.filter((span) => span.returnedAt < Infinity).sort((a, b) => a.returnedAt - b.returnedAt);
  const open = spans.filter((span) => span.returnedAt === Infinity);

  const outcome = searchOrders(machine, answered, open, stepsMax);
  const coreSteps = (isRough ? roughCoreFactor : coreFactor) * Math.min(stepsMax, defaultStepsMax);
  const core = outcome.kind === 'broken' ? findCore(machine, spans, answered, outcome.explained, coreSteps) : [];
  onSteps?.(machine.steps);
  if (outcome.kind !== 'broken') return outcome;
  return { kind: 'broken', core: core.sort((a, b) => a.calledAt - b.calledAt).map((span) => span.index) };
}
