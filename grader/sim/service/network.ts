/**
 * The lines between clients and the service, and what faults do to them. A line is like a TCP connection: its messages
 * keep their order, and once one is lost, so are all later ones in that direction. The client learns of that later.
 */
import { draw } from '../world/draw.ts';
import type { WorldContext } from './world-context.ts';
import type { CallMessage, Direction, Message, Outage, Reply, Request } from './history.ts';
import type { Process } from './process.ts';
import type { Types } from './service.ts';

/** What happens to one call, or to one notice, which counts as an answer. */
export interface Fate {
  kind: 'usual' | 'slow-call' | 'slow-answer' | 'lost-call' | 'lost-answer';
  /** How long the message takes, or until the client learns of its loss. */
  ms: number;
  /** When a slow answer arrives, in place of `ms`. */
  arrivesAt?: number;
  /** How long the call and its answer usually take, in place of two draws. This is no fault. */
  usualMs?: readonly [call: number, answer: number];
  /** Called once the service has sent its answer or notice. */
  meanwhile?: (() => void) | undefined;
}

export interface Conditions {
  seed: number;
  /** The least and the most time that a message usually takes. At least 1. */
  latencyMs: readonly [number, number];
  /** Asked once for each call and notice, in order. */
  fateOf(client: number, name: string, routine: boolean): Fate | undefined;
}

/** A client library's end of a line. Its handlers run in the process's turns. */
export interface Ends<T extends Types> {
  hear?(notice: T['notice']): void;
  /** No call on this line takes effect from now on, and nothing more arrives. */
  broken(): void;
  /** The longest that a loss goes unnoticed. It counts from the oldest call that has no answer, if there is one. */
  timeoutMs: number;
}

/** A call as a client library makes it. */
export interface Outgoing<T extends Types> {
  name: string;
  call: T['call'];
  request?: Request;
  routine?: boolean;
  answered(answer: T['answer']): void;
}

export interface Line<T extends Types> {
  call(outgoing: Outgoing<T>): void;
  /** As after `broken`, which is not called. Even what has arrived for a paused process is dropped. */
  close(): void;
}

/** The world's part: it carries calls out. */
export interface Server<T extends Types> {
  serve(message: CallMessage<T>, line: number, reply: (answer: T['answer']) => Reply<T> | undefined): void;
  hangUp(line: number): void;
}

interface Wire<T extends Types> {
  id: number;
  process: Process<T>;
  ends: Ends<T>;
  /** `broken`: the client's machine knows it. `closed`: so does its library. */
  stage: 'open' | 'broken' | 'closed';
  /** By way: when the last message arrives, and whether further ones are lost. */
  lastAt: [up: number, down: number];
  losing: [up: boolean, down: boolean];
  unanswered: CallMessage<T>[];
  loss: Outage | undefined;
}

const up = 0;
const down = 1;

export class Network<T extends Types> {
  readonly #world: WorldContext<T>;
  readonly #conditions: Conditions;
  readonly #server: Server<T>;
  readonly #wires = new Map<number, Wire<T>>();
  readonly #cuts = new Map<number, { direction: Direction; noticeMs: number }>();
  /** By client, so that another client's messages do not move its draws. */
  readonly #counts: number[] = [];
  #opened = 0;
  #sent = 0;

  constructor(world: WorldContext<T>, conditions: Conditions, server: Server<T>) {
    this.#world = world;
    this.#conditions = conditions;
    this.#server = server;
  }

  open(process: Process<T>, ends: Ends<T>): Line<T> {
    const id = this.#opened++;
    const wire: Wire<T> = {
      id,
      process,
      ends,
      stage: 'open',
      lastAt: [0, 0],
      losing: [false, false],
      unanswered: [],
      loss: undefined,
    };
    this.#wires.set(id, wire);
    const cut = this.#cuts.get(process.life.client);
    if (cut) this.#sever(wire, cut.direction, cut.noticeMs);
    return { call: (outgoing) => this.#call(wire, outgoing), close: () => this.#end(wire, 'closed') };
  }

  /** Undefined if the line is gone. */
  notify(line: number, notice: T['notice']): Reply<T> | undefined {
    const wire = this.#wires.get(line);
    if (!wire) return undefined;
    const fate = this.#conditions.fateOf(wire.process.life.client, 'notice', true);
    const message = this.#envelope(wire, 'notice', 'notice', false) as Reply<T> & { kind: 'notice' };
    message.notice = notice;
    return this.#reply(wire, message, fate, () => wire.ends.hear?.(notice));
  }

  /** Each of the client's lines, and each that it opens before `heal`, breaks. It learns so after `noticeMs`. */
  cut(client: number, direction: Direction, noticeMs: number): void {
    this.#cuts.set(client, { direction, noticeMs });
    for (const wire of this.#wiresOf(client)) this.#sever(wire, direction, noticeMs);
  }

  /** The service now refuses what is left of the broken lines, so the client learns of them at once. */
  heal(client: number): void {
    this.#cuts.delete(client);
    for (const wire of this.#wiresOf(client)) if (wire.loss) this.#break(wire);
  }

  /** After a crash. Its calls that are under way still take effect. */
  abandon(client: number): void {
    for (const wire of this.#wiresOf(client)) this.#end(wire, 'open');
  }

  #wiresOf(client: number): Wire<T>[] {
    return [...this.#wires.values()].filter(({ process }) => process.life.client === client);
  }

  #call(wire: Wire<T>, { name, call, request, routine = false, answered }: Outgoing<T>): void {
    if (wire.stage !== 'open') return;
    const fate = this.#conditions.fateOf(wire.process.life.client, name, routine);
    const message = this.#envelope(wire, 'call', name, routine) as CallMessage<T>;
    message.call = call;
    message.request = request;
    wire.process.turn.sent.push(message);
    wire.unanswered.push(message);
    if (fate?.kind === 'lost-call') this.#sever(wire, 'calls', fate.ms);
    this.#carry(wire, up, message, fate, () => {
      this.#server.serve(message, wire.id, (answer) => {
        if (!this.#wires.has(wire.id)) return void this.#server.hangUp(wire.id);
        const reply = this.#envelope(wire, 'answer', name, routine) as Reply<T> & { kind: 'answer' };
        reply.answer = answer;
        reply.to = message;
        return this.#reply(wire, reply, fate, () => {
          wire.unanswered.shift();
          answered(answer);
        });
      });
    });
  }

  #reply(wire: Wire<T>, message: Reply<T>, fate: Fate | undefined, handle: () => void): Reply<T> {
    if (fate?.kind === 'lost-answer') this.#sever(wire, 'answers', fate.ms);
    if (fate?.meanwhile) this.#world.at(this.#world.now, fate.meanwhile);
    this.#carry(wire, down, message, fate, () =>
      wire.process.receive({ cause: 'message', message, isVoid: () => wire.stage === 'closed', handle }),
    );
    return message;
  }

  /** The caller adds the contents. Spreading this into a new object would cost as much as the rest of a call. */
  #envelope({ process: { life } }: Wire<T>, kind: Message<T>['kind'], name: string, routine: boolean) {
    const { now, history } = this.#world;
    return { kind, id: this.#sent++, life, name, routine, sentAt: now, sentIn: history.events.length - 1 };
  }

  #carry(wire: Wire<T>, way: 0 | 1, message: Message<T>, fate: Fate | undefined, arrive: () => void): void {
    const world = this.#world;
    const { client } = message.life;
    const { seed, latencyMs } = this.#conditions;
    const nth = (this.#counts[client] = (this.#counts[client] ?? 0) + 1);
    const drawnMs = latencyMs[0] + Math.floor(draw(seed, client, nth) * (latencyMs[1] - latencyMs[0] + 1));
    const usualMs = fate?.usualMs?.[way] ?? drawnMs;
    const isSlow = fate?.kind === (way === up ? 'slow-call' : 'slow-answer');
    const slowMs = isSlow ? (fate.arrivesAt ?? world.now + fate.ms) - world.now : 0;
    const at = (wire.lastAt[way] = Math.max(wire.lastAt[way], world.now + Math.max(usualMs, slowMs)));
    if (slowMs > 0) world.history.outages.push({ kind: 'delay', client, since: world.now, until: at });
    const lost = wire.losing[way];
    world.at(at, () => {
      if (lost || wire.stage !== 'open') world.history.events.push({ kind: 'lost', at, message });
      else arrive();
    });
  }

  #sever(wire: Wire<T>, direction: Direction, noticeMs: number): void {
    const { now, history } = this.#world;
    wire.losing[up] ||= direction !== 'answers';
    wire.losing[down] ||= direction !== 'calls';
    if (wire.loss) return;
    history.outages.push((wire.loss = { kind: 'loss', client: wire.process.life.client, since: now, until: Infinity }));
    const latest = (wire.unanswered[0]?.sentAt ?? now) + wire.ends.timeoutMs;
    // Even a refusal takes as long as an answer would, and so a call that got through has taken effect by then.
    const soonest = now + this.#conditions.latencyMs[1] + 1;
    this.#world.at(Math.max(soonest, Math.min(now + noticeMs, latest)), () => this.#break(wire));
  }

  #break(wire: Wire<T>): void {
    if (!this.#wires.has(wire.id)) return;
    this.#end(wire, 'broken');
    wire.process.receive({ cause: 'broken', isVoid: () => wire.stage === 'closed', handle: () => wire.ends.broken() });
  }

  #end(wire: Wire<T>, stage: Wire<T>['stage']): void {
    wire.stage = stage;
    if (!this.#wires.delete(wire.id)) return;
    if (wire.loss) wire.loss.until = this.#world.now;
    if (wire.ends.hear) this.#server.hangUp(wire.id);
  }
}
