/** Finds the rounds in a program's messages. It looks at who sends what when, and never at what a message means. */
import { Packed } from '#contract/judge/packed.ts';
import type { Controls } from '../../play/adversary.ts';
import type { Letter, Turn } from '../../play/context.ts';
import { countIn, has, type NodeSet, only } from '../node-set.ts';

/** What set a round off: a request, a timer, another node's own message, or the answers to the round before. */
type Cause = 'request' | 'timer' | 'message' | 'answers';

/** The messages that one event sends to several nodes, and what those nodes send as they receive them. */
export interface Round {
  readonly node: number;
  /** The index of its event. */
  readonly event: number;
  readonly cause: Cause;
  /** Whether it only says again what its node said when it set the timer, as a retry or a heartbeat does. */
  readonly isRepeat: boolean;
  /** How many rounds its node has begun in this life, without repeats. */
  readonly age: number;
  readonly life: number;
  readonly receivers: NodeSet;
  readonly calls: readonly Letter[];
  readonly answers: Letter[];
  /** The nodes that it may reach, and whether their answers come back. */
  reach: NodeSet;
  hears: boolean;
  /** Whether it has been allowed a quorum. */
  isComplete: boolean;
}

/** How many characters at either end tell two messages apart. */
const endUnits = 200;

export class Rounds {
  /** Whether a timer has made a node begin something new without a request, as in an election. */
  hasElections = false;
  lastElected: number | undefined;
  /** By node, without repeats. */
  readonly begun: Round[][];
  /** By receiver: the messages that belong to no round, such as a request that is passed on to a leader. */
  readonly singles: Letter[][];
  /** Rounds take place among these nodes. A message from any other is like a request. */
  readonly members: NodeSet;
  readonly #controls: Controls;
  /** By a flight's id. */
  readonly #rounds: (Round | undefined)[] = [];
  /** By node: the digests of its rounds' messages. */
  readonly #said: Set<number>[];

  constructor(controls: Controls, members: NodeSet) {
    this.members = members;
    this.#controls = controls;
    this.begun = controls.cluster.tags.map(() => []);
    this.singles = controls.cluster.tags.map(() => []);
    this.#said = controls.cluster.tags.map(() => new Set());
  }

  /** The round that a message belongs to, as a call or as an answer. */
  around({ id }: Letter['flight']): Round | undefined {
    return this.#rounds[id];
  }

  /** Call it after each event. Returns the round that the event began, if any. */
  note({ event, node, kind, received, sent }: Turn): Round | undefined {
    const { members } = this;
    if (sent.length === 0 || !has(members, node)) return undefined;
    const { mail, world, clients } = this.#controls;
    const letters = mail.letters.slice(-sent.length).filter(({ flight }) => has(members, flight.to));
    if (letters.length === 0) return undefined;
    const before = received ? this.#rounds[received.id] : undefined;
    if (before && before.calls.includes(mail.letters[received!.id]!)) {
      for (const letter of letters) this.#rounds[letter.flight.id] = before;
      before.answers.push(...letters);
      return undefined;
    }
    let receivers = 0;
    for (const { flight } of letters) receivers |= only(flight.to);
    if (countIn(receivers) < 2) return void (before ?? this.singles[letters[0]!.flight.to]!.push(...letters));
    const said = this.#said[node]!;
    const { size } = said;
    for (const letter of letters) said.add(digest(letter));
    const isRepeat = kind === 'timer' && said.size === size;
    if (kind === 'timer' && !isRepeat && !clients.isOpenAt(node)) this.hasElections = true;
    const isRequest = kind === 'local' || (received !== null && !has(members, received.from));
    const isNext = before?.node === node;
    const { life } = world.slots[node]!;
    const last = this.begun[node]!.at(-1);
    const round: Round = {
      node,
      event,
      cause: isRequest ? 'request' : !received ? 'timer' : isNext ? 'answers' : 'message',
      isRepeat,
      age: last?.life === life ? last.age + 1 : 1,
      life,
      receivers,
      calls: letters,
      answers: [],
      reach: only(node),
      hears: true,
      isComplete: false,
    };
    for (const letter of letters) this.#rounds[letter.flight.id] = round;
    if (!isRepeat) this.begun[node]!.push(round);
    return round;
  }
}

function digest({ flight: { message } }: Letter): number {
  const text = message instanceof Packed ? message.text : JSON.stringify(message);
  let hash = text.length;
  for (let at = 0; at < text.length; at++) {
    if (at === endUnits) at = Math.max(at, text.length - endUnits);
    hash = (Math.imul(hash, 31) + text.charCodeAt(at)) | 0;
  }
  return hash;
}
