/** The kata's stages, one for each export, and how to tell that a learner has started them. */
import { readParts } from '#grader/kit/world/reading.ts';
import type { Started, WorldStage } from '#grader/kit/world/started.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { GivenLine } from './pairs.ts';
import { drawsFrom, loadFunction, uniform } from './simulated.ts';

export const processStage: WorldStage = { id: 'process', title: '`Process`', started: processIsStarted };

/** The schedules need all three methods, so a half-written class waits for the first that it lacks. */
function processIsStarted(subject: Subject): Started {
  const [name, ...others] = unwrittenMethods(subject);
  return name === undefined || (others.length < 2 && { missing: `\`Process.${name}\`` });
}

export function unwrittenMethods(subject: Subject): string[] {
  const { Process } = readParts(subject, 'the module', subject.load(), ['Process']);
  const made = subject.touch(() => new (Process as new (...all: number[]) => Record<string, unknown>)(0, 2));
  const message = subject.handOver({ from: 1, to: 0, lamport: 1, vector: [0, 1] });
  const calls = Object.entries({ localEvent: [], send: [1], receive: [message] });
  const unwritten = calls.filter(([name, args]) => {
    const method = subject.touch(() => made[name]);
    return isUnwritten(subject, name, method, () => Reflect.apply(method as () => unknown, made, args));
  });
  return unwritten.map(([name]) => name);
}

function meetsPlaceholder(subject: Subject, name: string, argument: object): boolean {
  const program = loadFunction(subject, name) as (argument: object) => unknown;
  const handed = subject.handOver(argument);
  return isUnwritten(subject, name, program, () => program(handed));
}

/** Whether this run gets past the placeholders in `simulate`. */
export const isSimulated = (subject: Subject, processes: number, ticks: number, seed = 1): boolean =>
  !meetsPlaceholder(subject, 'simulate', { processes, ticks, random: drawsFrom(uniform(seed)).random });

export const simulateStage: WorldStage = {
  id: 'simulate',
  title: '`simulate`',
  started(subject): Started {
    if (!isSimulated(subject, 1, 1)) return false;
    // A learner may write one kind of event at a time. This run has all three.
    return isSimulated(subject, 2, 30) || { missing: 'the rest of `simulate`' };
  },
};

/** The smallest trace that reaches the placeholder in the starter's loop. */
const twoEvents = (): GivenLine[] => [
  { process: 0, kind: 'local', lamport: 1, vector: [1] },
  { process: 0, kind: 'local', lamport: 2, vector: [2] },
];

const pairsStage = (id: string, name: string): WorldStage => ({
  id,
  title: `\`${name}\``,
  started: (subject) => !meetsPlaceholder(subject, name, twoEvents()),
});

export const concurrentPairsStage = pairsStage('concurrent-pairs', 'concurrentPairs');
export const verifyStage = pairsStage('verify', 'verify');

/**
 * Whether `call`, which gives the program's function valid arguments, ends in that function's own placeholder. The
 * placeholder of another function that it calls does not count.
 */
function isUnwritten(subject: Subject, name: string, program: unknown, call: () => unknown): boolean {
  const error = errorOf(subject, call);
  if (error === declared || error === `Error: ${name} is not written yet`) return true;
  // A signature from memory throws an error without a message, and so might a real bug. But real code reads `this` or
  // an argument first, and fails differently without them.
  return error === bare && errorOf(subject, () => Reflect.apply(program as () => unknown, undefined, [])) === bare;
}

const bare = 'Error';
/** Behind the program protocol, the program recognises its own placeholder, and the facade marks the error. */
const declared = Symbol('unwritten');

function errorOf(subject: Subject, call: () => unknown): string | typeof declared | null {
  try {
    call();
    return null;
  } catch (thrown) {
    if (Error.isError(thrown) && Object.hasOwn(thrown, 'unwritten')) return declared;
    return subject.crash(thrown).message.replace(/: $/, '');
  }
}
