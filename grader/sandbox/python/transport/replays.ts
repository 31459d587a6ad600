/**
 * The second wall between nodes, behind the guard. It records the lives of a few executions, and later replays each
 * life alone, in memory that no other life has touched. A life that then makes other calls has learnt something
 * outside its events.
 *
 * It notices only sharing that changes a life's calls, but nothing else covers the guard's known gaps. A node can sense
 * the heap through the keys of deepcopy's memo, evictions from re's cache or the hash of a NaN. And a module that is
 * lent again can hide a few bits, such as those in the registry of a learner's own abstract class.
 */
import type { Frame, Listener, Value } from '#contract/judge/program-protocol.ts';
import type { Interpreter } from './interpreter.ts';

interface RecordedTurn {
  event: Frame;
  calls: Frame[];
  answers: (Value | undefined)[];
}

export interface Replays {
  /** Another execution begins. */
  begin(seed: number): void;
  /** Returns the listener to use for this event. */
  listenerFor(life: number, event: Frame, listener: Listener): Listener;
  /** Whether any life behaves differently alone. `restore` resets the interpreter. */
  differ(interpreter: Interpreter, restore: () => void): boolean;
}

/** Per execution. A longer one is replayed up to here. */
const turnsMax = 1_000;
const livesMax = 12;

/** Records `count` executions. The program cannot tell which, and each is as likely as any other. */
export function createReplays(count: number): Replays {
  const kept: Map<number, RecordedTurn[]>[] = [];
  let executions = 0;
  let recording: Map<number, RecordedTurn[]> | undefined;
  let turns = 0;
  return {
    begin(seed) {
      executions += 1;
      const mixed = Math.imul(seed ^ executions, 0x9e3779b1) >>> 0;
      const place = executions <= count ? executions - 1 : Math.floor((mixed / 2 ** 32) * executions);
      recording = place < count ? (kept[place] = new Map()) : undefined;
      turns = 0;
    },
    listenerFor(life, event, listener) {
      if (!recording || turns++ >= turnsMax) return listener;
      if (!recording.has(life) && recording.size < livesMax) recording.set(life, []);
      const turn: RecordedTurn = { event: copyOf(event) as Frame, calls: [], answers: [] };
      recording.get(life)?.push(turn);
      return (call) => {
        const nth = turn.calls.push(copyOf(call) as Frame) - 1;
        return (turn.answers[nth] = listener(call));
      };
    },
    differ: (interpreter, restore) =>
      kept.some((lives) =>
        [...lives].some(([life, recorded]) => {
          restore();
          return recorded.some((turn) => differs(interpreter, life, turn));
        }),
      ),
  };
}

/** One error serves every turn, because making one captures the stack. */
const replayed = new Error('Replayed');

function differs(interpreter: Interpreter, life: number, { event, calls, answers }: RecordedTurn): boolean {
  let made = 0;
  let different = false;
  try {
    interpreter.enter(life, event, (call) => {
      different ||= !same(call, calls[made]);
      // The judge stopped the event at the last recorded call, unless that was `done`.
      if (different || made === calls.length - 1) throw replayed;
      return answers[made++];
    });
    return true;
  } catch {
    return different;
  }
}

/** A facade may hand a list to the suite, which may change it. */
function copyOf(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  const copy = new Array<Value>(value.length);
  for (let index = 0; index < value.length; index++) copy[index] = copyOf(value[index]!);
  return copy;
}

function same(one: Value | undefined, other: Value | undefined): boolean {
  if (typeof one === 'symbol' && typeof other === 'symbol') return one.description === other.description;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null)
    return Object.is(one, other);
  return one.length === other.length && one.every((item, index) => same(item, other[index]));
}
