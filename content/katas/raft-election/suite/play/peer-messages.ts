/**
 * Sends the scripted peers' messages: their moves, their answers to the node under test, or a counterexample's exact
 * messages.
 */
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { World } from '#grader/sim/world/world.ts';
import type { RaftDisk, RaftMessage } from '../../world/protocol.ts';
import type { Entry } from '../../world/turn.ts';
import type { Books } from '../books/books.ts';
import type { Line, PeerBehaviour, RaftSchedule, ScriptedMessage } from '../schedules/schedule.ts';
import { Director } from './peers.ts';

interface Said {
  from: number;
  message: RaftMessage;
}

const behaviourAt = (at: number, behaviour: PeerBehaviour): PeerBehaviour =>
  behaviour.later && at >= behaviour.later.from ? behaviour.later.behaviour : behaviour;

/** Connects the director to the world for one execution. It drops any message that the director does not allow. */
export class PeerMessages {
  /** The messages sent so far, for replaying. */
  readonly said: ScriptedMessage[] = [];
  readonly #peers: RaftSchedule['peers'];
  readonly #director: Director;
  readonly #world: World<RaftMessage, RaftDisk>;
  /** Scheduled answers, retorts and cues, by the number of their moment. */
  readonly #pending: ((entry: Entry) => void)[] = [];

  constructor({ peers, world: { seed } }: RaftSchedule, books: Books, world: World<RaftMessage, RaftDisk>) {
    this.#peers = peers;
    this.#director = new Director(books, seed);
    this.#world = world;
  }

  /** Handles a message that reached a scripted peer. `entry` dates it for the books. */
  hear(flight: Flight<RaftMessage, RaftDisk>, entry: Entry): void {
    this.#director.hears(flight);
    if (this.#peers.kind !== 'scripted') return;
    const behaviour = behaviourAt(entry.at, this.#peers.behaviour);
    for (const { message, delayMs } of this.#director.answer(flight, behaviour, entry))
      this.#sayLater({ from: flight.to, message }, delayMs);
    if (behaviour.retorts === undefined || flight.message.type !== 'RequestVote') return;
    for (const move of behaviour.retorts) {
      const message = move.from === flight.to ? this.#director.resolve(move) : null;
      if (message) this.#sayLater({ from: move.from, message }, move.at);
    }
  }

  /** Handles one of the schedule's moments, or the moment of a pending answer. */
  moment(index: number, entry: Entry): void {
    const peers = this.#peers;
    switch (peers.kind) {
      case 'submission':
        return;
      case 'scripted': {
        const move = peers.moves[index];
        if (move === undefined) return this.#pending[index - peers.moves.length]!(entry);
        const message = this.#director.resolve(move);
        if (message) this.#say({ from: move.from, message }, entry);
        return;
      }
      case 'cued':
        return this.#pending[index]!(entry);
      case 'replayed': {
        const { from, message } = peers.messages[index] as ScriptedMessage;
        if (message.type === 'RequestVoteReply' && message.granted) this.#director.regrant(from, message.term, entry);
        this.#say({ from, message }, entry);
      }
    }
  }

  /** Runs the action at that virtual time. */
  at(at: number, action: (entry: Entry) => void): void {
    this.#world.moment(at, this.#pending.push(action) - 1);
  }

  /** Sends a cue's line, if a correct peer could. */
  cue(line: Line, entry: Entry): void {
    const message = this.#director.cue(line, entry);
    if (message) this.#send(line.from, message);
  }

  #sayLater(said: Said, delayMs: number): void {
    this.at(this.#world.now + delayMs, (entry) => this.#say(said, entry));
  }

  #say({ from, message }: Said, entry: Entry): void {
    if (this.#director.allows(from, message, entry)) this.#send(from, message);
  }

  #send(from: number, message: RaftMessage): void {
    this.said.push({ at: this.#world.now, from, to: 0, message });
    this.#world.sendScripted(from, 0, message, 0);
  }
}
