/** One life's events, with what is needed to tell whether it answers them alike a second time. */
import type { Frame, Listener, Value } from '#contract/judge/program-protocol.ts';
import { digest } from './digest.ts';
import type { Interpreter } from './interpreter.ts';

/** A longer life is replayed up to here. */
const turnsMax = 1_000;

/** Upper estimates of what V8 takes. */
const bytesPer = { life: 1_024, turn: 24, call: 24, list: 56, value: 32, unit: 2 };

/** One error serves every turn, because making one captures the stack. */
const replayed = new Error('Replayed');

export class RecordedLife {
  /** A random number, and the key of its digests. */
  readonly key: number;
  bytes = 0;
  readonly #life: number;
  readonly #onGrowth: (bytes: number) => void;
  #bytesMax: number;
  /** Parallel arrays, by turn. */
  #events: Frame[] = [];
  #callCounts: number[] = [];
  /** Parallel arrays, by call. A call is only compared, so its digest serves, however long its texts are. */
  #digests: number[] = [];
  #answers: (Value | undefined)[] = [];
  /** A node may load one saved state again and again. */
  #lastText: string | undefined;

  /** The record ends with the event or answer that takes it beyond `bytesMax`. `onGrowth` may call `forget`. */
  constructor(life: number, key: number, bytesMax: number, onGrowth: (bytes: number) => void) {
    this.#life = life;
    this.key = key;
    this.#bytesMax = bytesMax;
    this.#onGrowth = onGrowth;
    this.#grow(bytesPer.life);
  }

  /** Returns the listener to use for this event. */
  record(event: Frame, listener: Listener): Listener {
    if (this.#events.length === turnsMax || this.bytes > this.#bytesMax) return listener;
    const turn = this.#events.push(copyOf(event) as Frame) - 1;
    this.#callCounts.push(0);
    this.#grow(bytesPer.turn + bytesIn(event));
    return (call) => {
      // A replay needs a first call, to stop the event at.
      if (this.bytes > this.#bytesMax && this.#callCounts[turn] !== 0) return listener(call);
      this.#callCounts[turn]! += 1;
      this.#digests.push(digest(call, this.key));
      const nth = this.#answers.push(undefined) - 1;
      const answer = listener(call);
      const isRepeat = typeof answer === 'string' && answer === this.#lastText;
      if (typeof answer === 'string' && !isRepeat) this.#lastText = answer;
      this.#answers[nth] = isRepeat ? this.#lastText : answer;
      this.#grow(bytesPer.call + (answer === undefined || isRepeat ? 0 : bytesIn(answer)));
      return answer;
    };
  }

  /** Frees the record, and adds no more to it. */
  forget(): void {
    this.#events = [];
    this.#callCounts = [];
    this.#digests = [];
    this.#answers = [];
    this.#lastText = undefined;
    this.bytes = 0;
    this.#bytesMax = -1;
  }

  /** Plays the events again. */
  differs(interpreter: Interpreter): boolean {
    let end = 0;
    return this.#events.some((event, turn) => {
      const first = end;
      end += this.#callCounts[turn]!;
      return this.#turnDiffers(interpreter, event, first, end);
    });
  }

  #grow(bytes: number): void {
    this.bytes += bytes;
    this.#onGrowth(bytes);
  }

  #turnDiffers(interpreter: Interpreter, event: Frame, first: number, end: number): boolean {
    let nth = first;
    let different = false;
    try {
      interpreter.enter(this.#life, event, (call) => {
        different ||= nth === end || digest(call, this.key) !== this.#digests[nth];
        // The judge or the record stopped at the last recorded call, unless that was `done`.
        if (different || (nth === end - 1 && call[0] !== 'done')) throw replayed;
        return this.#answers[nth++];
      });
      return nth < end;
    } catch {
      return different;
    }
  }
}

/** A facade may take a list from the suite, which may change it. */
function copyOf(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  const copy = new Array<Value>(value.length);
  for (let index = 0; index < value.length; index++) copy[index] = copyOf(value[index]!);
  return copy;
}

function bytesIn(value: Value): number {
  if (typeof value === 'string') return bytesPer.value + bytesPer.unit * value.length;
  if (typeof value !== 'object' || value === null) return bytesPer.value;
  let bytes = bytesPer.list;
  for (let index = 0; index < value.length; index++) bytes += bytesIn(value[index]!);
  return bytes;
}
