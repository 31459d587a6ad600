/** Calls `simulate` twice with the same random sequence. If the traces differ, it names the likely cause. */
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import { callSimulate, type Line, loadFunction, type ReadTrace } from '../../world/simulated.ts';
import { sameStamp, stampText } from '../../world/stamp.ts';
import { sequence, type SequenceName } from '../schedules/sequences.ts';

export interface Call {
  processes: number;
  ticks: number;
  draws: SequenceName;
  seed: number;
  /**
   * If set, a fresh module simulates this many processes and then gets the second call. Otherwise the first module
   * gets both.
   */
  between: number | null;
}

export interface Difference {
  /** The first event that differs. The first trace may end before it. */
  tick: number;
  /** A clause. */
  what: string;
  /** A sentence. */
  cause: string;
}

interface Repeated {
  /** The program's function that was called first. */
  simulate: unknown;
  trace: ReadTrace;
  difference: Difference | null;
}

/**
 * State that a module keeps gives the same two traces in every trial. Math.random, the sandbox's only other source of
 * change, does so with a chance of at most 1 in 4 per trial, because the two traces differ.
 */
const trials = 8;

/** Throws only `Crash`. */
export function repeated(subject: Subject, call: Call): Repeated {
  const { simulate, trace, again } = trial(subject, call);
  const found = trace.malformed === null ? differenceOf(trace, again) : null;
  if (!found) return { simulate, trace, difference: null };
  const isSteady = (): boolean => {
    const next = trial(subject, call);
    return JSON.stringify([next.trace, next.again]) === JSON.stringify([trace, again]);
  };
  const earlier = call.between === null ? 'an earlier call' : `an earlier call, which had processes = ${call.between}`;
  const cause = Array.from({ length: trials }).every(isSteady)
    ? `The module probably keeps state from ${earlier}.`
    : 'Your code probably calls Math.random, but every choice must come from random().';
  return { simulate, trace, difference: { ...found, cause } };
}

/** `again` is the error if the second call crashed. */
function trial(subject: Subject, { processes, ticks, draws, seed, between }: Call) {
  const simulate = loadFunction(subject, 'simulate');
  const callOn = (program: unknown) =>
    callSimulate(subject, program, { processes, ticks, fraction: sequence(draws, seed) });
  const trace = callOn(simulate);
  const used = between === null ? simulate : loadFunction(subject, 'simulate');
  if (between !== null)
    callSimulate(subject, used, { processes: between, ticks: 10, fraction: sequence('seeded', seed) });
  try {
    return { simulate, trace, again: callOn(used) };
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return { simulate, trace, again: error.message };
  }
}

function differenceOf({ lines, length }: ReadTrace, again: ReadTrace | string): Omit<Difference, 'cause'> | null {
  if (typeof again === 'string') return { tick: 0, what: `the later call threw “${again}”` };
  for (const [tick, line] of lines.entries()) {
    const other = again.lines[tick];
    const what = other ? differenceText(line, other) : endText(again);
    if (what !== null) return { tick, what };
  }
  if (again.malformed === null && length === again.length) return null;
  return { tick: lines.length, what: again.malformed === null ? 'their lengths differ' : endText(again) };
}

const endText = ({ malformed }: ReadTrace): string =>
  malformed === null
    ? 'the later trace has no such event'
    : `the later trace cannot be read there, because ${malformed}`;

function differenceText(a: Line, b: Line): string | null {
  if (a.process !== b.process || a.kind !== b.kind)
    return `first a ${a.kind} event on process ${a.process}, then a ${b.kind} event on process ${b.process}`;
  if (a.message !== b.message) return `first message ${a.message!}, then message ${b.message!}`;
  return sameStamp(a, b) ? null : `first ${stampText(a)}, then ${stampText(b)}`;
}
