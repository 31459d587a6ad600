/** Run, for the judge and for browsers. Browsers download all that this imports, so it knows nothing of sessions. */
import type { ExportKind, Program, KataWorld, RunResult } from '#contract/judge/judge-session.ts';
import { notStartedSentence } from '#contract/verdict/stages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { atOnce, isSteps, type Steps } from '#grader/check/steps.ts';
import { inspected, inspecting } from './inspecting.ts';
import { unstartedOf, type WorldStage } from './started.ts';
import { Crash, type Subject, subjectOf } from './subject.ts';
import { extents } from './variables.ts';

/** A kata's public world, as its author writes it. */
export interface WorldDefinition {
  /** The contract's exports by name. */
  exports: Record<string, ExportKind>;
  /** See `Suite`. */
  instead?: Readonly<Record<string, string>>;
  promises?: string;
  hearsRejections?: boolean;
  /** In the order in which a learner writes them. */
  stages?: readonly WorldStage[];
  /**
   * Plays the visible scenario, and checks no rule. It may throw a `Crash`, and returns steps for an asynchronous
   * program. `started` takes a stage's id. Returns null if there is nothing to show until a stage is started.
   */
  visible(
    subject: Subject,
    seed: number,
    started: (stage: string) => boolean,
  ): RunResult | null | Steps<RunResult | null>;
}

/** A world built by the kit. It keeps its definition, so that a suite can spread it into its own. */
export type KitWorld = WorldDefinition & Required<KataWorld>;

/** Builds a world. The program does not run until `run` or `running`. */
export const defineWorld = (definition: WorldDefinition): KitWorld => ({
  ...definition,
  instead: definition.instead ?? {},
  promises: definition.promises ?? '',
  hearsRejections: definition.hearsRejections ?? false,
  run: (program, options) => atOnce(running(definition, program, options)),
  running: (program, options) => running(definition, program, options),
});

function* running(definition: WorldDefinition, program: Program, { seed }: { seed: number }): Steps<RunResult> {
  const subject = subjectOf(program);
  const unstarted = yield* unstartedOf(definition.stages ?? [], { program, subject, seed });
  // A suite adds stages that only the judge can tell, and its run must match its world's.
  const stages = (definition.stages ?? [])
    .filter((stage) => 'started' in stage)
    .map(({ id, title }) => ({
      id,
      title: unstarted.get(id) ?? title,
      outcome: unstarted.has(id) ? ('not-started' as const) : ('started' as const),
    }));
  const staged = stages.length > 0 && { stages };
  function* play(): Steps<RunResult | null> {
    program.reseed(seed);
    try {
      const showing = definition.visible(subject, seed, (stage) => !unstarted.has(stage));
      return isSteps(showing) ? yield* showing : showing;
    } catch (error) {
      if (!(error instanceof Crash)) throw error;
      return { kind: 'crashed', error: error.message, line: error.line, column: error.column };
    }
  }
  function* again(): Steps<Trace | null> {
    const result = yield* play();
    return result?.kind === 'ran' ? result.trace : null;
  }
  program.discardOutput?.();
  const shown = yield* play();
  if (!shown) return { kind: 'crashed', error: notStartedSentence(stages), ...staged, unfinished: true };
  if (shown.kind === 'crashed') {
    // Only an inspected execution notes the values that arrive changed, and one of those may explain the crash.
    if (program.fieldsOf) yield* inspecting({ program, subject }, { events: [] }, extents.brief, play());
    return { ...shown, ...staged };
  }
  return { ...shown, trace: yield* inspected({ program, subject }, shown.trace, again()), ...staged };
}
