/** From how a submission ended in the sandbox to what its verdict or report says: in the learner's own lines, and nothing of ours. */
import type { z } from 'zod';
import type { RunReport } from '../../contract/run-report.ts';
import type { StaticFinding, StaticRule } from '../../contract/static-checks.ts';
import type { LocatedRemark, LocatedViolation } from '../../contract/judge-session.ts';
import type {
  Counterexample,
  exhaustedSchema,
  Remark,
  RuleResult,
  Verdict,
  Violation,
} from '../../contract/verdict.ts';
import { tooDeep, type Admission } from './admit.ts';
import type { Endless } from './child-protocol.ts';
import type { Limits } from './limits.ts';
import type { PoolOutcome } from './pool.ts';
import { printable } from '../../contract/text/sanitise.ts';
import type { SourcePositions } from './source-positions.ts';
import type { StaticOutcome } from './static-checker.ts';

type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
type Tally = 'schedules' | 'events' | 'traceHash' | 'coverage';
/** A verdict's own part; the tally where anything was explored. */
export type Ending = Without<Verdict, Tally | 'kata' | 'suite' | 'seed' | 'elapsedMs' | 'invariants'> &
  Partial<Pick<Verdict, Tally>>;
export type RunEnding = Without<RunReport, 'kata' | 'seed' | 'elapsedMs' | 'console'> & { console?: string };
type Reached = Exclude<PoolOutcome, { kind: 'broken' }>;

const errorUnitsMax = 500;
/** The realm cuts what an event printed to half of it. */
const eventConsoleUnitsMax = 4_000;

/** `outcome` is there where the submission was admitted. */
export function verdictEnding(admission: Admission, outcome: Reached | undefined, limits: Limits): Ending {
  if (admission.kind === 'rejected') return admission;
  const { positions } = admission;
  if (outcome?.kind === 'concluded') {
    const { result } = outcome;
    if (result.kind === 'crashed') {
      const { schedules, events, traceHash, coverage, counterexample, rules } = result;
      const ending = crash(result, positions, limits);
      return {
        schedules,
        events,
        traceHash,
        coverage,
        ...ending,
        ...(ending.kind === 'crashed'
          ? { counterexample: counterexample && inOwnWords(counterexample, positions), rules }
          : {}),
      };
    }
    const { sample, bonus, schedules, events, traceHash, coverage, rules } = result;
    const tally = { schedules, events, traceHash, coverage, rules };
    const violations = result.violations.map((violation) => inOwnLines(violation, positions));
    return violations.some((violation) => !violation.bonus)
      ? { kind: 'failed', violations, ...remarksIn(outcome.remarks, positions), ...tally }
      : { kind: 'passed', bonus, bonusViolations: violations, sample, ...tally };
  }
  if (outcome?.kind === 'crashed') {
    return { ...crash(outcome, positions, limits), schedules: outcome.schedules };
  }
  return commonEnding(outcome, positions, limits);
}

function remarksIn(remarks: readonly LocatedRemark[], positions: SourcePositions): { remarks?: Remark[] } {
  if (remarks.length === 0) return {};
  return {
    remarks: remarks.map(({ message, line, column }) => {
      const at = line === undefined ? undefined : positions.original(line, column ?? 1);
      return at ? { message, line: at.line } : { message };
    }),
  };
}

/** Puts a violation's line into the learner's own numbers. */
function inOwnLines({ line, column, ...located }: LocatedViolation, positions: SourcePositions): Violation {
  const at = line === undefined ? undefined : positions.original(line, column ?? 1);
  const violation = { ...located, counterexample: inOwnWords(located.counterexample, positions) };
  return at ? { ...violation, line: at.line } : violation;
}

/** What the submission printed may name lines, too. */
function inOwnWords(counterexample: Counterexample, positions: SourcePositions): Counterexample {
  const { trace } = counterexample;
  const events = trace.events.map(({ console, ...event }) =>
    console === undefined ? event : { ...event, console: printable(positions.rewrite(console), eventConsoleUnitsMax) },
  );
  return { ...counterexample, trace: { ...trace, events } };
}

/** Adds what the static checks found to what the sandbox found. An ending that says nothing of the rules stays as it is. */
export function withStaticFindings(
  ending: Ending,
  statics: Exclude<StaticOutcome, { kind: 'broken' }> | undefined,
  seed: number,
): Ending {
  if (!statics || (ending.kind !== 'passed' && ending.kind !== 'failed')) return ending;
  if (statics.kind === 'exhausted') return statics;
  const found = statics.findings.map((finding) => staticViolation(finding, seed));
  if (found.length === 0) return ending;
  if (ending.kind === 'failed') return { ...ending, violations: [...ending.violations, ...found] };
  const { bonus: _, bonusViolations, sample: __, ...tally } = ending;
  return { ...tally, kind: 'failed', violations: [...found, ...bonusViolations] };
}

/** Adds the static rules to the ending's list of rules, if it has one. `findings` is null if the checks did not run. */
export function withStaticRules(
  ending: Ending,
  staticRules: readonly StaticRule[],
  findings: readonly StaticFinding[] | null,
): Ending {
  if (!('rules' in ending) || !ending.rules) return ending;
  const outcomeOf = (id: string): RuleResult['outcome'] => {
    if (findings === null) return 'not-reached';
    return findings.some(({ invariant }) => invariant === id) ? 'broken' : 'held';
  };
  const added = staticRules.map(({ id, title }) => ({ id, title, bonus: false, outcome: outcomeOf(id) }));
  return { ...ending, rules: [...ending.rules, ...added] };
}

/** What breaks a rule without anything having happened is shown as the one event of an execution. */
const staticViolation = ({ invariant, message, state }: StaticFinding, seed: number): Violation => ({
  invariant,
  bonus: false,
  message,
  counterexample: {
    seed,
    schedule: [],
    violatedAt: 0,
    causes: [0],
    shrunkFrom: 1,
    trace: { nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state }] },
  },
});

/** As `verdictEnding`, for a run of the visible scenario. */
export function runEnding(admission: Admission, outcome: Reached | undefined, limits: Limits): RunEnding {
  if (admission.kind === 'rejected') return admission;
  const { positions } = admission;
  if (outcome?.kind === 'ran') {
    const console = consoleText(outcome.console, positions, limits);
    if (outcome.result.kind === 'crashed') return { ...crash(outcome.result, positions, limits), console };
    return { ...outcome.result, ...remarksIn(outcome.remarks, positions), console };
  }
  if (outcome?.kind === 'crashed') {
    const console = consoleText(outcome.console, positions, limits);
    return { ...crash(outcome, positions, limits), console };
  }
  return commonEnding(outcome, positions, limits);
}

/** What a run printed, cut by the realm already. The limit here is twice as wide: the learner's line numbers may be longer than those of the code that ran, and the end has to stay. */
const consoleText = (printed: string, positions: SourcePositions, { consoleKib }: Limits): string =>
  printable(positions.rewrite(printed), 2 * consoleKib * 1024);

type Common = Extract<Ending & RunEnding, { kind: 'rejected' | 'exhausted' }>;

function commonEnding(outcome: Reached | undefined, positions: SourcePositions, limits: Limits): Common {
  switch (outcome?.kind) {
    case 'exhausted':
      return {
        kind: 'exhausted',
        resource: outcome.resource,
        limit: outcome.limit,
        ...('endless' in outcome && outcome.endless ? endlessIn(outcome.endless, positions) : {}),
      };
    case 'memory':
      return { kind: 'exhausted', resource: 'memory', limit: limits.memoryMib };
    case 'long-winded':
      return { kind: 'exhausted', resource: 'output', limit: limits.answerKib };
    case 'unfit':
      return { kind: 'rejected', reason: 'missing-export', message: outcome.message };
    case 'uncompilable': {
      const at = outcome.line === undefined ? undefined : positions.original(outcome.line, outcome.column ?? 1);
      const message = outcome.error.startsWith('RangeError') ? tooDeep : printable(outcome.error, errorUnitsMax);
      return { kind: 'rejected', reason: 'syntax', message, ...at };
    }
    default:
      throw new Error(`Unexpected reply from the sandbox: ${outcome?.kind ?? 'nothing'}`);
  }
}

function endlessIn(
  { name, line, column, schedule }: Endless,
  positions: SourcePositions,
): Pick<z.infer<typeof exhaustedSchema>, 'endless'> {
  const at = positions.original(line, column);
  return at ? { endless: { name: printable(name, 60), line: at.line, schedule } } : {};
}

/** What the engine throws where memory outside its heap runs out: a limit, though it comes as an error that can be caught. */
const allocationFailed = 'RangeError: Array buffer allocation failed';

/** What the engine says to `peers.sort()`, with no word of peers. */
const changesFrozen =
  /^TypeError: (?:Cannot (?:assign to read only|add|delete|redefine) property|Cannot define property .*not extensible)/;

type Crash =
  { kind: 'crashed'; error: string; line?: number } | { kind: 'exhausted'; resource: 'memory'; limit: number };

/** An error in the learner's own words and lines. */
function crash(
  thrown: { error: string; line?: number; column?: number },
  positions: SourcePositions,
  limits: Limits,
): Crash {
  if (thrown.error === allocationFailed) return { kind: 'exhausted', resource: 'memory', limit: limits.memoryMib };
  const told = printable(positions.rewrite(thrown.error), errorUnitsMax);
  const error = changesFrozen.test(told)
    ? `${told}. Values passed to your code are frozen. Change a copy instead.`
    : told;
  const at = thrown.line === undefined ? undefined : positions.original(thrown.line, thrown.column ?? 1);
  return at ? { kind: 'crashed', error, line: at.line } : { kind: 'crashed', error };
}
