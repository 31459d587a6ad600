/** The pairs that the submission returned for a given trace, alongside the correct pairs. */
import type { Subject } from '#grader/kit/world/subject.ts';
import { type GivenLine, linesOf, type Pair, readPairs, type ReadPairs } from '../../world/pairs.ts';
import { loadFunction } from '../../world/simulated.ts';
import type { Given } from '../schedules/given-trace.ts';

/** The different trace with which a module is called first, and how often. */
export interface Earlier {
  given: Given;
  calls: number;
}

export interface PairsAnswer {
  given: Given;
  /** The function's name as messages show it, such as `verify()`. */
  asked: string;
  /** The program's function itself. */
  function: unknown;
  right: readonly Pair[];
  /** The results of a first call, and of a second call on the same module with an equal trace. */
  first: ReadPairs;
  second: ReadPairs;
  /** The result from a module that was first called with a different trace. */
  afterAnother: ReadPairs;
  earlier: Earlier;
  /** The index of the first line that the submission modified, or null if it modified none. */
  changedLine: number | null;
}

/** Calls `name` twice with the trace, and once more after calls with a different trace. Throws only `Crash`. */
export function ask(
  subject: Subject,
  name: string,
  given: Given,
  earlier: Earlier,
  right: readonly Pair[],
): PairsAnswer {
  const asked = `${name}()`;
  const copyOf = (trace: Given): GivenLine[] => subject.handOver(linesOf(trace));
  const handed = copyOf(given);
  const answerOf = (program: unknown, lines: GivenLine[]) => {
    const most = 2 * lines.length ** 2 + 16;
    const answer = subject.call(asked, () => (program as (trace: unknown) => unknown)(lines));
    return readPairs(subject, answer, most);
  };

  const program = loadFunction(subject, name);
  const first = answerOf(program, handed);
  const second = answerOf(program, copyOf(given));
  const changed = changedLine(subject, handed, linesOf(given));

  const other = loadFunction(subject, name);
  const once = answerOf(other, copyOf(earlier.given));
  const again = answerOf(other, copyOf(earlier.given));
  for (let call = 2; call < earlier.calls; call++) answerOf(other, copyOf(earlier.given));
  // If the answers for the other trace differ, skip this check: the schedule for that trace reports it.
  const afterAnother = sameAnswer(once, again) ? answerOf(other, copyOf(given)) : second;
  return { given, asked, function: program, right, first, second, afterAnother, earlier, changedLine: changed };
}

const sameAnswer = (a: ReadPairs, b: ReadPairs): boolean =>
  a.malformed === b.malformed &&
  a.pairs.length === b.pairs.length &&
  a.pairs.every(([i, j], index) => i === b.pairs[index]![0] && j === b.pairs[index]![1]);

/** Treats the lines as hostile, because the program has had access to them. */
function changedLine(subject: Subject, handed: readonly GivenLine[], original: readonly GivenLine[]): number | null {
  const index = subject.touch(() => {
    const longer = Math.max(handed.length, original.length);
    for (let line = 0; line < longer; line++) if (!sameLine(handed[line], original[line])) return line;
    return -1;
  });
  return index < 0 ? null : Math.min(index, Math.max(0, original.length - 1));
}

/** Runs inside `touch`, and only reads and compares. */
function sameLine(handed: GivenLine | undefined, original: GivenLine | undefined): boolean {
  if (!handed || !original) return false;
  const { process, kind, message, lamport, vector } = handed;
  if (process !== original.process || kind !== original.kind || message !== original.message) return false;
  if (lamport !== original.lamport || vector?.length !== original.vector.length) return false;
  // Adding a property to an event, such as its index, also counts as a change.
  if (Reflect.ownKeys(handed).length !== Reflect.ownKeys(original).length) return false;
  for (let entry = 0; entry < original.vector.length; entry++)
    if (vector[entry] !== original.vector[entry]) return false;
  return true;
}
