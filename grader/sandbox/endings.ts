/** Turns an outcome into what a verdict or a report says. Lines become the learner's own, and nothing of ours shows. */
import type {
  Crash,
  LocatedRemark,
  LocatedShortfall,
  LocatedSteps,
  LocatedViolation,
  Position,
  Staged,
  Tally,
} from '#contract/judge/judge-session.ts';
import { explained } from '#contract/judge/missed.ts';
import { printable } from '#contract/text/sanitise.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Counterexample, Remark, Shortfall, StepChecks, Verdict, Violation } from '#contract/verdict/verdict.ts';
import type { SourcePositions } from './engine.ts';
import { type Limits, totalCpuMsOf } from './limits.ts';
import type { Outcome } from './outcome.ts';
import { withOwnVariables } from './own-variables.ts';

/** The fields that a verdict has however its job ended. */
export type Provenance = Pick<Verdict, 'kata' | 'part' | 'suite' | 'seed' | 'elapsedMs' | 'invariants'> & Tally;

type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
/** The rest of a verdict or a report. It has a tally if anything was explored, and console output after a run. */
export type Ending = Without<Verdict | RunReport, keyof Provenance | keyof Staged | 'console'> &
  Partial<Tally> &
  Omit<Staged, 'steps'> & { steps?: StepChecks; console?: string };

/** The parser, the lexer and the engine each have a nesting limit, and share this message. */
export const tooDeep = 'Your code is nested too deeply or is too complex to parse.';

const errorUnitsMax = 500;
/** A remark may quote an error. */
const remarkUnitsMax = 1_000;
/** The realm has already cut each event's output to half of this. */
const eventConsoleUnitsMax = 4_000;

/** Throws for `unplayable`, `kata-error` and `counted`, which are no verdicts, and for anything that is not an outcome. */
export function endingOf(outcome: Outcome, positions: SourcePositions, limits: Limits): Ending {
  switch (outcome.kind) {
    case 'explored': {
      const {
        kind: _,
        remarks,
        texts: __,
        suiteUse: ___,
        sample,
        bonus,
        violations: located,
        steps,
        ...counts
      } = outcome;
      const tally = { ...counts, ...stepsIn(steps, positions) };
      const violations = located.map((violation) => inOwnLines(violation, positions));
      return violations.some((violation) => !violation.bonus)
        ? { ...tally, kind: 'failed', violations, ...remarksIn(remarks, positions) }
        : { ...tally, kind: 'passed', bonus, bonusViolations: violations, sample: withOwnVariables(sample, positions) };
    }
    case 'ran': {
      const { remarks, console, steps: _, ...ran } = outcome;
      const trace = withOwnVariables(ran.trace, positions);
      return { ...ran, trace, ...remarksIn(remarks, positions), ...consoleOf(console, positions, limits) };
    }
    case 'crashed':
      return { ...crashEnding(outcome, positions, limits), ...consoleOf(outcome.console, positions, limits) };
    case 'exhausted': {
      const { endless, ...exhausted } = outcome;
      const at = endless && originalOf(endless, positions);
      if (!endless || !at) return exhausted;
      return {
        ...exhausted,
        endless: { name: printable(endless.name, 60), line: at.line, schedule: endless.schedule },
      };
    }
    case 'unfit':
      return { kind: 'rejected', reason: 'missing-export', message: outcome.message };
    case 'refused': {
      const message = printable(outcome.message, errorUnitsMax);
      return { kind: 'rejected', reason: outcome.reason, message, ...originalOf(outcome, positions) };
    }
    case 'uncompilable': {
      const message = outcome.error.startsWith('RangeError') ? tooDeep : printable(outcome.error, errorUnitsMax);
      return { kind: 'rejected', reason: 'syntax', message, ...originalOf(outcome, positions) };
    }
    default:
      throw new Error(
        `Unexpected reply from the sandbox: ${outcome.kind satisfies 'unplayable' | 'kata-error' | 'counted'}`,
      );
  }
}

const originalOf = ({ line, column = 1 }: Partial<Position>, positions: SourcePositions): Position | undefined =>
  line === undefined ? undefined : positions.original(line, column);

/** The learner's line as a field to spread, which is absent if the position maps to none. */
function lineOf(position: Partial<Position>, positions: SourcePositions): { line?: number } {
  const at = originalOf(position, positions);
  return at ? { line: at.line } : {};
}

function remarksIn(remarks: readonly LocatedRemark[] | undefined, positions: SourcePositions): { remarks?: Remark[] } {
  if (!remarks?.length) return {};
  return {
    remarks: remarks.map((remark) => ({
      message: printable(positions.rewrite(remark.message), remarkUnitsMax),
      ...lineOf(remark, positions),
    })),
  };
}

function stepsIn(steps: LocatedSteps | undefined, positions: SourcePositions): { steps?: StepChecks } {
  if (!steps) return {};
  const { within, sample } = steps;
  return {
    steps: {
      ...steps,
      ...(within?.shortfall && { within: { ...within, shortfall: shortfallIn(within.shortfall, positions) } }),
      ...(sample && { sample: traceInOwnWords(sample, positions) }),
    },
  };
}

function shortfallIn(shortfall: LocatedShortfall, positions: SourcePositions): Shortfall {
  if (shortfall.kind === 'violation') return { ...shortfall, violation: inOwnLines(shortfall.violation, positions) };
  const { error, counterexample } = shortfall;
  return {
    kind: 'crash',
    error: printable(positions.rewrite(error), errorUnitsMax),
    ...lineOf(shortfall, positions),
    ...(counterexample && { counterexample: inOwnWords(counterexample, positions) }),
  };
}

function inOwnLines({ cause, counterexample, ...violation }: LocatedViolation, positions: SourcePositions): Violation {
  return {
    ...inOwnPlace(violation, positions),
    ...(cause && { cause: { ...causeLineOf(cause, positions), ...inOwnPlace(cause, positions) } }),
    counterexample: inOwnWords(counterexample, positions),
  };
}

/** A learner starts mending at the cause, so it gets a line even if only its function is known. */
function causeLineOf(cause: NonNullable<LocatedViolation['cause']>, positions: SourcePositions): { line?: number } {
  if (positions.startOf) return {};
  if (cause.within === undefined || cause.line !== 1 || !positions.definitionOf) return lineOf(cause, positions);
  const line = positions.definitionOf(cause.within);
  return line === undefined ? {} : { line };
}

/** Gives a breach the learner's line if its statement is known, or else what is known of its function. */
function inOwnPlace<Breach extends Pick<LocatedViolation, 'line' | 'column' | 'within'>>(
  { line, column = 1, within, ...breach }: Breach,
  positions: SourcePositions,
) {
  if (within === undefined || line === undefined) return { ...breach, ...lineOf({ line, column }, positions) };
  const name = positions.nameOf(within, line, column);
  const start = positions.startOf?.(within, line);
  return { ...breach, ...(start !== undefined && { line: start }), ...(name !== undefined && { within: name }) };
}

const inOwnWords = (counterexample: Counterexample, positions: SourcePositions): Counterexample => ({
  ...counterexample,
  trace: traceInOwnWords(counterexample.trace, positions),
});

/** The submission's console output may name lines too. */
function traceInOwnWords(located: Trace, positions: SourcePositions): Trace {
  const trace = withOwnVariables(located, positions);
  const events = trace.events.map(({ console, ...event }) =>
    console === undefined ? event : { ...event, console: printable(positions.rewrite(console), eventConsoleUnitsMax) },
  );
  return { ...trace, events };
}

/**
 * The realm has already cut a run's output. The limit here is twice as high, because the learner's line numbers may be
 * longer than those of the generated code, and the end of the output must survive.
 */
const consoleOf = (printed: string | undefined, positions: SourcePositions, { consoleKib }: Limits) =>
  printed === undefined ? {} : { console: printable(positions.rewrite(printed), 2 * consoleKib * 1024) };

/**
 * The engine throws this if memory outside its heap runs out. It is a limit, although it arrives as a catchable error.
 * A program that throws the same error itself is also reported as out of memory.
 */
const allocationFailed = 'RangeError: Array buffer allocation failed';

/** The engine's message for `peers.sort()`, which does not mention peers. */
const changesFrozen =
  /^TypeError: (?:Cannot (?:assign to read only|add|delete|redefine) property|Cannot define property .*not extensible)/;

function crashEnding(crash: Crash, positions: SourcePositions, limits: Limits): Ending {
  const { schedules = 0, events = 0, traceHash = '', coverage = {}, counterexample, rules, stages, unfinished } = crash;
  const tally: Tally = { schedules, events, traceHash, coverage };
  if (crash.error === allocationFailed)
    return { ...tally, kind: 'exhausted', resource: 'memory', limit: limits.memoryMib };
  if (crash.tooManyEvents) {
    const { line, column, ...reached } = crash.tooManyEvents;
    const tooManyEvents = { ...reached, ...lineOf({ line, column }, positions) };
    return {
      ...tally,
      kind: 'exhausted',
      resource: 'time',
      limit: totalCpuMsOf(limits, events, schedules),
      tooManyEvents,
    };
  }
  const site = unfinished ? crash : explained(crash, crash.missed ?? []);
  const told = printable(positions.rewrite(site.error), errorUnitsMax);
  const advice = changesFrozen.test(told) ? '. Values passed to your code are frozen. Change a copy instead.' : '';
  return {
    ...tally,
    kind: 'crashed',
    error: told + advice,
    ...lineOf(site, positions),
    ...(!unfinished && remarksIn(crash.changes, positions)),
    ...(counterexample && { counterexample: inOwnWords(counterexample, positions) }),
    ...(rules && { rules }),
    ...(stages && { stages }),
    ...stepsIn(crash.steps, positions),
    ...(unfinished && { unfinished }),
  };
}
