/**
 * Runs processes as nodes of the simulated world. Its clock decides when they act, and its network when their messages
 * arrive.
 */
import type { Environment, Instance, Observer, Protocol } from '#grader/sim/world/schedule.ts';
import { World } from '#grader/sim/world/world.ts';
import { type Schedule, worldOf } from './schedule.ts';

/** One event. Its index in the execution is its tick. */
export interface Happening {
  process: number;
  kind: 'local' | 'send' | 'receive';
  /** The message's number, shared by its send and its receive. */
  message?: number;
  /** The other end: a send's receiver, or a receive's sender. */
  peer?: number;
  /** For a receive: the index of its send. */
  sentAt?: number;
}

/** Is notified of each process as it starts, and of each event as it happens. */
export interface Witness {
  /** Returns false to stop the execution. */
  starts?(process: number): boolean;
  happens(event: Happening): void;
}

/** A message in flight: its number, and the tick of its send. */
interface Letter {
  readonly message: number;
  readonly sentAt: number;
}
const letters: Protocol<Letter, never> = {
  readMessage: (raw) => raw as Letter,
  copyMessage: (letter) => letter,
  readDisk: (raw) => raw as never,
  copyDisk: (disk) => disk,
};

class Execution implements Observer<Letter, never> {
  readonly #world = new World<Letter, never>(letters, this);
  #schedule!: Schedule;
  #witness!: Witness;
  #events = 0;
  #goesOn = true;

  play(schedule: Schedule, witness: Witness): void {
    if (schedule.events === 0) return;
    this.#schedule = schedule;
    this.#witness = witness;
    this.#events = 0;
    this.#goesOn = true;
    const ending = this.#world.execute(worldOf(schedule), []);
    if (ending.kind === 'threw') throw ending.thrown;
    if (ending.kind === 'misused') throw new Error(ending.message);
  }

  /** Creates the node for a process. It makes each move on time and reports arriving messages. */
  create(process: number, environment: object): Instance<Letter> {
    if (this.#witness.starts?.(process) === false) this.#goesOn = false;
    const { now, setTimer, send } = environment as Environment<Letter, never>;
    const moves = this.#schedule.moves.filter((move) => move.process === process);
    let next = 0;
    const wait = () => void (next < moves.length && setTimer(moves[next]!.at - now(), act));
    const act = () => {
      const move = moves[next++]!;
      if (move.kind === 'local') this.#happens({ process, kind: 'local' });
      else {
        const { message, to } = move;
        send(to, { message, sentAt: this.#happens({ process, kind: 'send', message, peer: to }) });
      }
      wait();
    };
    return {
      start: wait,
      receive: (peer, letter) => void this.#happens({ process, kind: 'receive', peer, ...letter }),
    };
  }

  afterStep = (): boolean => this.#goesOn;

  /** Returns the event's tick. */
  #happens(event: Happening): number {
    this.#witness.happens(event);
    const tick = this.#events++;
    if (this.#events === this.#schedule.events) this.#goesOn = false;
    return tick;
  }
}

let execution = new Execution();

/** Drops the last schedule and its witness, which holds the submission's processes. */
export const forgetExecution = (): void => void (execution = new Execution());

/** Plays a schedule until it ends or the witness stops it. The witness's errors propagate. */
export const play = (schedule: Schedule, witness: Witness): void => execution.play(schedule, witness);

/** The events that a schedule produces and the edges between them, without any clocks. */
export function historyOf(schedule: Schedule): Happening[] {
  const history: Happening[] = [];
  play(schedule, { happens: (event) => void history.push(event) });
  return history;
}
