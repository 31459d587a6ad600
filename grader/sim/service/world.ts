/** A world of one service and its clients, which await its calls and may crash, be paused or be cut off. */
import { draw } from '../world/draw.ts';
import { EventQueue } from '../world/event-queue.ts';
import type { WorldContext, Programs } from './world-context.ts';
import type { Applied, CallMessage, Direction, History, Outage, Reply, Turn } from './history.ts';
import { type Conditions, type Ends, type Line, Network } from './network.ts';
import { type Arrival, Process } from './process.ts';
import { outsider, type ServiceOf, type ServiceStep, type Types } from './service.ts';

/** A world whose clients open no lines needs no `Conditions`. */
export interface Setting<T extends Types> extends Partial<Conditions> {
  service: ServiceOf<T>;
  state: T['state'];
  programs: Programs;
  /** See `WorldContext`. Default: 1,000. */
  asksMax?: number;
  /** Leaves turns and calls out of the history, for a kata that keeps its own books of long polls. */
  brief?: boolean;
  /** Hears of every turn, even one that is not recorded. */
  afterTurn(turn: Turn<T>): void;
}

/** Keeps the service's draws apart from the network's, which use the clients' indices. */
const servicePlace = 1_000;

/** With the sandbox's frozen prototypes `shift` is slow, and most of these lists have one item. */
const takeFirst = <Item>(list: Item[]): Item | undefined => (list.length > 1 ? list.shift() : list.pop());

export class World<T extends Types> implements WorldContext<T> {
  now = 0;
  readonly history: History<T>;
  readonly programs: Programs;
  readonly asksMax: number;
  /** By client: its latest life. */
  readonly processes: Process<T>[] = [];
  readonly #setting: Setting<T>;
  readonly #queue = new EventQueue<() => void>();
  readonly #network: Network<T>;
  readonly #calls = new Map<number, number>();
  #state: T['state'];
  #expiresAt: number;
  #ended = false;

  constructor(setting: Setting<T>) {
    const { service, state, seed = 0, latencyMs = [1, 1], fateOf = () => undefined } = (this.#setting = setting);
    this.asksMax = setting.asksMax ?? 1_000;
    this.programs = setting.programs;
    this.#state = state;
    this.#expiresAt = service.expiresAt(state);
    this.history = { initial: state, events: [], outages: [] };
    const conditions = { seed, latencyMs, fateOf };
    this.#network = new Network<T>(this, conditions, {
      serve: (message, line, reply) => this.#serve(message.call, message.life.client, message, line, reply),
      hangUp: (line) => void (this.#state = service.hangUp(this.#state, line)),
    });
  }

  get state(): T['state'] {
    return this.#state;
  }

  at(time: number, callback: () => void): void {
    this.#queue.push(time, callback);
  }

  /** Starts a client, or restarts one that is down. `boot` is its first turn. */
  start(client: number, boot: (process: Process<T>) => void): Process<T> {
    const process = (this.processes[client] = new Process<T>(this, client));
    process.receive({ cause: 'start', handle: () => boot(process) });
    return process;
  }

  open(process: Process<T>, ends: Ends<T>): Line<T> {
    return this.#network.open(process, ends);
  }

  /** A call takes effect now, without a line: an outsider's, or one whose moment the kata's schedule chooses. */
  apply(call: T['call'], client = outsider): T['answer'] {
    return this.#serve(call, client, undefined, outsider);
  }

  /** Each of the three faults returns whether the client could suffer it just now. */
  crash(client: number): boolean {
    const process = this.processes[client];
    if (!process || process.condition === 'down') return false;
    process.condition = 'down';
    process.inbox.length = 0;
    this.#network.abandon(client);
    this.history.events.push({ kind: 'crash', at: this.now, life: process.life });
    this.#outage('crash', client, 0);
    return true;
  }

  /** `resumed` is called before the process runs again. */
  pause(client: number, ms: number, resumed: () => void): boolean {
    const process = this.processes[client];
    if (process?.condition !== 'up') return false;
    process.condition = 'paused';
    this.history.events.push({ kind: 'pause', at: this.now, life: process.life });
    this.#outage('pause', client, ms);
    this.at(this.now + ms, () => {
      if (process.condition !== 'paused') return;
      process.condition = 'up';
      this.history.events.push({ kind: 'resume', at: this.now, life: process.life });
      resumed();
      process.inbox.unshift(...process.waking.map((handle) => ({ cause: 'library' as const, handle })));
    });
    return true;
  }

  cut(client: number, direction: Direction, ms: number, noticeMs: number): boolean {
    const { events, outages } = this.history;
    if (outages.some((one) => one.kind === 'cut' && one.client === client && one.until >= this.now)) return false;
    events.push({ kind: 'cut', at: this.now, client, direction });
    this.#outage('cut', client, ms);
    this.#network.cut(client, direction, noticeMs);
    this.at(this.now + ms, () => {
      events.push({ kind: 'heal', at: this.now, client, direction });
      this.#network.heal(client);
    });
    return true;
  }

  aside(aside: T['aside']): void {
    if (!this.#ended) this.history.events.push({ kind: 'aside', at: this.now, aside });
  }

  end(): void {
    if (!this.#ended) this.history.events.push({ kind: 'end', at: this.now });
    this.#ended = true;
  }

  /**
   * Plays until `end`, an escaped error, or nothing is left to happen. It yields whenever V8's microtasks must
   * run, and throws the crash for a misused call.
   */
  *run(): Generator<void, History<T>> {
    const { programs } = this;
    while (!this.#ended) {
      const process = this.#nextToRun();
      if (!process) {
        this.#advance();
        continue;
      }
      const arrival = takeFirst(process.inbox)!;
      if (arrival.isVoid?.()) continue;
      const turn = this.#begin(process, arrival);
      for (let callback; !this.#ended && (callback = takeFirst(process.told));) {
        try {
          callback();
        } catch (thrown) {
          this.escape(process, programs.crash(thrown).message, thrown);
        }
        if (!programs.microtasks.run()) yield;
        const escaped = programs.escaped();
        if (programs.origins) turn.printed += programs.printed();
        for (let index = 0; index < process.asked.length; index++) process.asked[index]!();
        // Setting the length would free the list's storage after every turn.
        while (process.asked.length > 0) process.asked.pop();
        if (escaped) this.escape(process, escaped.error, escaped.thrown);
      }
      if (turn.cause !== 'message' && turn.cause !== 'start' && turn.cause !== 'stop') this.#forgetIfIdle(turn);
      this.#setting.afterTurn(turn);
    }
    return this.history;
  }

  /** Ends the execution with an error that the program did not catch. */
  escape({ turn }: Process<T>, error: string, thrown: unknown): void {
    if (this.#ended) return;
    // An error of the service's has none of the program's lines, but the call that it rejected has one.
    const rejected = turn.actions.findLast((action) => 'code' in action && error.includes(`: ${action.code}: `));
    const by = rejected && 'request' in rejected ? rejected.request : {};
    if (!rejected) this.programs.origins?.set(by, thrown);
    turn.actions.push({ kind: 'escaped', error, by });
    this.#ended = true;
  }

  #nextToRun(): Process<T> | undefined {
    for (let client = 0; client < this.processes.length; client++) {
      const process = this.processes[client];
      if (process?.condition === 'up' && process.inbox.length > 0) return process;
    }
    return undefined;
  }

  #begin(process: Process<T>, { cause, message, handle }: Arrival<T>): Turn<T> {
    const { life } = process;
    const glimpse = this.programs.inspector?.begin(life.client, this.now);
    process.turn = { kind: 'turn', at: this.now, life, cause, message, actions: [], sent: [], printed: '', glimpse };
    if (!this.#setting.brief) this.history.events.push(process.turn);
    handle();
    return process.turn;
  }

  #forgetIfIdle(turn: Turn<T>): void {
    if (!this.#setting.brief && turn.actions.length === 0 && turn.sent.length === 0) this.history.events.pop();
  }

  /** What has run out is gone before any call that arrives at the same time. */
  #advance(): void {
    const nextAt = this.#queue.nextAt();
    if (Math.min(nextAt, this.#expiresAt) === Infinity) return this.end();
    this.now = Math.min(nextAt, this.#expiresAt);
    if (nextAt < this.#expiresAt) return this.#queue.pop()!();
    const step = this.#setting.service.expire(this.#state, this.now);
    const sent: Reply<T>[] = [];
    this.history.events.push({ kind: 'expired', at: this.now, state: step.state, sent });
    this.#take(step, sent);
  }

  #serve(
    call: T['call'],
    client: number,
    message: CallMessage<T> | undefined,
    line: number,
    reply?: (answer: T['answer']) => Reply<T> | undefined,
  ): T['answer'] {
    const { service, seed = 0 } = this.#setting;
    const nth = this.#calls.get(client) ?? 0;
    this.#calls.set(client, nth + 1);
    const origin = { now: this.now, client, line, draw: draw(seed, servicePlace + client, nth) };
    const step = service.apply(this.#state, call, origin);
    const { state, answer } = step;
    const event: Applied<T> = { kind: 'applied', at: this.now, message, call, answer, state, sent: [] };
    if (!this.#setting.brief) this.history.events.push(event);
    this.#take(step, event.sent);
    const answering = reply?.(answer);
    if (answering) event.sent.push(answering);
    return answer;
  }

  #take({ state, notices }: ServiceStep<T['state'], T['notice']>, sent: Reply<T>[]): void {
    if (state !== this.#state) this.#expiresAt = this.#setting.service.expiresAt((this.#state = state));
    if (notices === undefined) return;
    for (const { line, notice } of notices) {
      const message = this.#network.notify(line, notice);
      if (message) sent.push(message);
    }
  }

  #outage(kind: Outage['kind'], client: number, ms: number): void {
    this.history.outages.push({ kind, client, since: this.now, until: this.now + ms });
  }
}
