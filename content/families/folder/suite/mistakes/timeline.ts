/**
 * An execution as the facts read it: who asked, answered and knew what. It knows no kata and no program, and so follows
 * a request's value by its text.
 */
import { inMilliseconds } from '#content/words/time.ts';
import { Citation, type Finding } from '#grader/check/finding.ts';
import type { Json } from '../../kit.d.ts';
import { unmarked } from '../play/authors-words.ts';
import { unpacked } from '../play/carried.ts';
import type { Entry } from '../play/clients.ts';
import { Clipped, shownJson, typeAndBody } from '../play/clipped.ts';
import type { Letter, Turn } from '../play/context.ts';
import type { Played } from '../play/findings.ts';

/** A message or a saved state. */
export interface Content {
  body: Json;
  /** Its JSON, with a message's type. */
  text: string;
}

/** Nodes are lanes, and moments are indices of events. */
export interface Message extends Content {
  letter: Letter;
  from: number;
  to: number;
  /** Its `type`, or else the word that stands for one, as in `{ op: 'get' }`. */
  type: string | undefined;
  sentIn: number;
  /** A duplicate has several. */
  receivedIn: number[];
  /** Set if this is an answer: its sender sent it straight back, and to nobody else, on getting that question. */
  question: Message | undefined;
}

export interface Request {
  node: number;
  /** `write("v1")`. */
  call: string;
  askedIn: number;
  /** The event of its reply, or of the crash that cancelled it. Infinity while it is open. */
  endedIn: number;
  takesReply: boolean;
  reply?: { entry: Entry; value: Json };
}

/** A string that exactly one request had as an argument. */
export interface Value {
  /** In quotes, as JSON has it. */
  text: string;
  request: Request;
}

export interface Save extends Content {
  node: number;
  savedIn: number;
}

/** Its sentence if the execution proves it. */
export type Fact = (timeline: Timeline) => Finding | undefined;

/** A counterexample beyond these is too long to reason about, so it gets no fact. */
const limits = { events: 600, messages: 600, requests: 24, textUnits: 200_000 };

export class Timeline {
  readonly turns: readonly Turn[];
  readonly size: number;
  readonly majority: number;
  /** In the order of sending, as are the other lists. */
  readonly messages: Message[] = [];
  readonly requests: Request[] = [];
  readonly values: Value[];
  readonly saves: Save[];
  readonly outputs: (Content & { node: number; entry: Entry })[] = [];
  /** Whether the rule broke because the time to settle ran out. */
  readonly isTimedOut: boolean;
  /** Set if it broke because this message was sent after that time. */
  readonly late: Message | undefined;
  readonly #played: Played;
  readonly #crashes: Turn[];

  /** Undefined if the execution is too long, or if the judge has forgotten some of its messages or saves. */
  static upTo(played: Played, breach: Finding): Timeline | undefined {
    const { turns, deadlines, execution } = played;
    const last = Math.max(...breach.causes);
    const deadline = deadlines[last - turns.length];
    const led = deadline ? turns.filter(({ at }) => at <= deadline.at) : turns.slice(0, last + 1);
    const letters = execution.mail.letters.filter(({ event }) => event < led.length);
    const isLong =
      led.length > limits.events ||
      letters.length > limits.messages ||
      execution.clients.counts.request > limits.requests;
    const isWhole = letters.every(({ clipped }) => !clipped) && led.every(({ saved }) => !(saved instanceof Clipped));
    if (isLong || !isWhole) return undefined;
    const timeline = new Timeline(played, breach, led, letters);
    const textUnits = [...timeline.messages, ...timeline.saves].reduce((sum, { text }) => sum + text.length, 0);
    return textUnits <= limits.textUnits ? timeline : undefined;
  }

  private constructor(played: Played, breach: Finding, turns: readonly Turn[], letters: readonly Letter[]) {
    this.#played = played;
    this.turns = turns;
    this.#crashes = turns.filter(({ kind }) => kind === 'crash');
    this.size = played.execution.cluster.ids.length;
    this.majority = Math.floor(this.size / 2) + 1;
    this.values = this.#readHistory();
    this.#readMessages(letters);
    this.saves = turns.flatMap(({ node, event, saved }) =>
      saved === undefined || saved instanceof Clipped ? [] : { node, savedIn: event, ...contentFrom(unpacked(saved)) },
    );
    this.isTimedOut = breach.causes.some((event) => event >= played.turns.length);
    this.late = this.messages.find(({ letter }) => letter.flight === breach.by);
  }

  /** The message that this event received. */
  received(event: number): Message | undefined {
    const flight = this.turns[event]?.received;
    return flight ? this.messages[flight.id] : undefined;
  }

  /** The messages that the node received from event `first` to event `last`, each with that event. */
  receipts(node: number, first = 0, last = Infinity): { message: Message; event: number }[] {
    return this.turns
      .slice(first, last + 1)
      .flatMap(({ node: own, event, received }) =>
        own === node && received ? { message: this.received(event)!, event } : [],
      );
  }

  /** The node's first crash between these events. */
  crashBetween(node: number, first: number, last: number): Turn | undefined {
    return this.#crashes.find((crash) => crash.node === node && first <= crash.event && crash.event < last);
  }

  /** The nodes that have not crashed for good. */
  get survivors(): number[] {
    return [...Array(this.size).keys()].filter((node) => !this.#played.execution.outages.isGone(node));
  }

  /** The values that a message or a saved state holds. */
  valuesIn({ text }: Pick<Content, 'text'>): Value[] {
    return this.values.filter((value) => text.includes(value.text));
  }

  /** "node 7". */
  name(node: number): string {
    return `node ${this.#played.execution.cluster.ids[node]}`;
  }

  /** "Node 7". */
  capitalised(node: number): string {
    return `N${this.name(node).slice(1)}`;
  }

  /** "at 30 ms". `by` is the call whose line is to blame, which counts only in a sentence's last citation. */
  at(event: number, by?: object): Citation {
    return new Citation(event, `at ${inMilliseconds(this.turns[event]!.at)}`, by);
  }

  #readMessages(letters: readonly Letter[]): void {
    for (const letter of letters) {
      const { from, to, message } = letter.flight;
      const { type: given, body } = typeAndBody(message);
      const text = JSON.stringify([given, body]);
      const type =
        given ??
        [body, ...fieldValues(body), ...fieldValues(body).flatMap(fieldValues)].find((field) => this.#isWord(field));
      this.messages.push({
        letter,
        from,
        to,
        type,
        body,
        text,
        sentIn: letter.event,
        receivedIn: [],
        question: undefined,
      });
    }
    for (const { event, sent } of this.turns) {
      const received = this.received(event);
      received?.receivedIn.push(event);
      if (!received || received.question) continue;
      const all = sent.map(({ id }) => this.messages[id]!);
      for (const message of all.filter(({ to }) => to === received.from)) {
        const isRelayed =
          message.text === received.text || all.some((other) => other.to !== message.to && other.text === message.text);
        if (!isRelayed) message.question = received;
      }
    }
  }

  #isWord(field: unknown): field is string {
    return (
      typeof field === 'string' && /^[a-z_-]{1,24}$/i.test(field) && this.valuesIn({ text: `"${field}"` }).length === 0
    );
  }

  /** Fills in the requests and outputs, and returns the values. */
  #readHistory(): Value[] {
    const { entries } = this.#played.execution.clients;
    const byOrder = new Map<number, Request>();
    const values: Value[] = [];
    for (const entry of entries.filter(({ event }) => event < this.turns.length)) {
      const { witnessed, event, request: asked, cancelled } = entry;
      const { node } = this.turns[event]!;
      if (witnessed.kind === 'request') {
        const { operation, given } = asked!.decision;
        const call = `${operation.name}(${given.map(shown).join(', ')})`;
        const request = { node, call, askedIn: event, endedIn: Infinity, takesReply: operation.reply !== undefined };
        byOrder.set(asked!.order, request);
        this.requests.push(request);
        for (const one of given)
          if (typeof one === 'string' && one !== '') values.push({ text: JSON.stringify(one), request });
      } else if (witnessed.kind === 'reply')
        Object.assign(byOrder.get(asked!.order)!, { endedIn: event, reply: { entry, value: witnessed['value'] } });
      else if (witnessed.kind === 'crash') for (const { order } of cancelled!) byOrder.get(order)!.endedIn = event;
      else this.outputs.push({ node, entry, ...contentFrom({ ...witnessed, kind: null, output: null } as Json) });
    }
    return values.filter((value) => values.every((other) => other === value || other.text !== value.text));
  }
}

const fieldValues = (json: Json): Json[] => (typeof json === 'object' && json !== null ? Object.values(json) : []);

const contentFrom = (body: Json): Content => ({ body, text: JSON.stringify(body) });

/** A program's value in a sentence. */
export const shown = (value: Json): string => unmarked(shownJson(value));

/** “store”, or else a message's beginning. */
export const messageName = ({ type, body }: Message): string =>
  type === undefined ? shown(body) : `“${unmarked(type)}”`;

/** A program may wrap a value in a longer string, so only this test can prove that the value is missing. */
export const lacks = ({ text }: Pick<Content, 'text'>, value: Value): boolean =>
  !text.includes(value.text.slice(1, -1));

export const holds = ({ text }: Pick<Content, 'text'>, value: Value): boolean => text.includes(value.text);

/** The first result that is not undefined. */
export function firstFound<Item, Found>(
  items: Iterable<Item>,
  find: (item: Item) => Found | undefined,
): Found | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Several facts rest on one analysis, which this makes once per timeline and key. */
export function oncePerTimeline<Key extends [] | [Value], Found>(
  find: (timeline: Timeline, ...key: Key) => Found,
): typeof find {
  const known = new WeakMap<Timeline | Value, Found>();
  return (timeline, ...key) => {
    const holder = key[0] ?? timeline;
    if (!known.has(holder)) known.set(holder, find(timeline, ...key));
    return known.get(holder)!;
  };
}
