/**
 * What the judge keeps of one execution's messages and saved states, and how much memory its records take. Once they
 * have grown, each value that no node can get any more gives way to the few characters that a trace shows. So a program
 * that sends its whole log again and again needs room only for the messages that may still arrive.
 */
import type { Meter } from '#grader/kit/world/meter.ts';
import { asText, type Carried, readCarried } from './carried.ts';
import { clippedMessage, clippedState, shownUnitsMax } from './clipped.ts';
import type { Sender, Weighed } from './json.ts';
import type { Letter, Turn } from './context.ts';

/** About what V8 needs for each, measured on the heap. A message's body comes on top, and a dead timer still counts. */
const overheadBytes = { event: 170, timer: 130, message: 300 };
/** Clipping a smaller value would save too little. */
const clippedBytesMin = 512;
/** The records grow by the larger of these between two sweeps. Most executions never get that far. */
const growth = { bytes: 2 * 2 ** 20, share: 0.1 };

/** Clipped records count up to this, which is enough to earn a job another try: see records-room.ts. */
const garbageBytesMax = 4 * 2 ** 20;

/** A record whose value is still whole. */
interface Whole<Holder> {
  holder: Holder;
  bytes: number;
}

export class Records {
  /** Only a rough guess, unless the job has a budget for its records. */
  #bytes = 0;
  /** The same, with all that has been clipped since. */
  #grownBytes = 0;
  readonly #sender: Sender & { meter: Meter };
  readonly #mayArrive: (letter: Letter) => boolean;
  #letters: Whole<Letter>[] = [];
  #saves: Whole<Turn>[] = [];
  #messages = 0;
  /** The size of the message, and of the state, that was read last. */
  readonly #readBytes = { message: 0, state: 0 };
  #sweepAtBytes = growth.bytes;

  constructor(sender: Sender & { meter: Meter }, mayArrive: (letter: Letter) => boolean) {
    this.#sender = sender;
    this.#mayArrive = mayArrive;
  }

  /** Throws `Misuse`. */
  readMessage(raw: unknown): Carried {
    const { value, bytes } = this.#read(raw, 'The message');
    this.#readBytes.message = bytes;
    return value;
  }

  /** Throws `Misuse`. */
  readState(raw: unknown): Carried {
    const { value, bytes } = this.#read(raw, 'The saved state');
    this.#readBytes.state = bytes;
    return value;
  }

  /** The letter holds the message that was read last. */
  keepLetter(letter: Letter): void {
    const bytes = this.#readBytes.message;
    // Only other katas' rules ask what the sender had saved.
    letter.flight.disk = null;
    this.#messages++;
    if (bytes >= clippedBytesMin) this.#letters.push({ holder: letter, bytes });
    this.#grow(overheadBytes.message + bytes);
  }

  keepTimer(): void {
    this.#grow(overheadBytes.timer);
  }

  keepTurn(turn: Turn): void {
    const bytes = turn.saved === undefined ? 0 : this.#readBytes.state;
    if (bytes >= clippedBytesMin) this.#saves.push({ holder: turn, bytes });
    this.#grow(overheadBytes.event + bytes);
  }

  #read(raw: unknown, name: string): Weighed<Carried> {
    const read = readCarried(raw, name, this.#sender);
    return this.#sender.meter.records?.hasBudget ? asText(read.value) : read;
  }

  #grow(bytes: number): void {
    this.#bytes += bytes;
    this.#grownBytes += bytes;
    if (this.#bytes < this.#sweepAtBytes) return;
    this.#sweep();
    this.#sweepAtBytes = this.#bytes + Math.max(growth.bytes, growth.share * this.#bytes);
    // What a sweep lets go takes memory until V8 collects it, so records that have needed one still earn some room.
    this.#sender.meter.records?.note(Math.max(this.#bytes, Math.min(this.#grownBytes, garbageBytesMax)));
  }

  #sweep(): void {
    const unitsMax = shownUnitsMax(this.#messages);
    const needed: Whole<Letter>[] = [];
    for (const whole of this.#letters) {
      const { holder: letter, bytes } = whole;
      if (this.#mayArrive(letter)) {
        needed.push(whole);
        continue;
      }
      letter.clipped = clippedMessage(letter.flight.message, unitsMax);
      if (!letter.clipped) continue;
      letter.flight.message = null;
      this.#bytes += letter.clipped.bytes - bytes;
    }
    this.#letters = needed;
    // A node's disk holds its latest state by itself.
    for (const { holder: turn, bytes } of this.#saves.splice(0)) {
      const clipped = clippedState(turn.saved as Carried, unitsMax);
      if (!clipped) continue;
      turn.saved = clipped;
      this.#bytes += clipped.bytes - bytes;
    }
  }
}
