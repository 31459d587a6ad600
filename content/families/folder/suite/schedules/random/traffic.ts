/**
 * When a random schedule's requests come, and to which node. Each client sends its next request as soon as it has seen
 * a result, because only a chain of requests shows that one has missed another. A client that waits in vain moves on.
 */
import { openRequestsMax } from '#contract/folder/limits.ts';
import type { Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Kata, Turn } from '../../play/context.ts';
import type { Cluster, RequestDecision } from '../../play/script.ts';
import { type Mix, timeouts } from '../mix.ts';
import { Workload } from '../workload.ts';

/** In one execution. */
export const requestsMax = 240;

/** What the traffic asks of the faults. */
export interface Faults {
  /** None may hinder the cluster until then. */
  rest(until: number): void;
  /** Ends them for good, and then runs a task. */
  calm(then: () => void): void;
  /** Gives them the chance that a request does. */
  stir(): void;
}

/** Decides when the requests of a random schedule come, and when it ends. */
export interface Requests {
  readonly cluster: Cluster;
  begin(controls: Controls, faults: Faults): void;
  after?(turn: Turn, seen: readonly Entry[]): void;
  /** Gives up the remaining requests. A right program may call a dead peer for ever, about each of them. */
  quit(): void;
}

interface Habits {
  requests: number;
  clients: number;
  /** How long a client waits for a result, and then before its next request, at most. */
  patienceMs: number;
  gapMs: number;
  /** The chance that a request goes to the same node as the one before. */
  loyalty: number;
  /** How many of the requests come after the faults. */
  probes: number;
}

function habitsOf({ style, random }: Mix): Habits {
  const usual: Habits = {
    requests: random.pick([4, 6, 8, 8, 10, 12]),
    clients: random.pick([1, 1, 1, 2, 2, 3]),
    patienceMs: random.pick([25, 50, 50, 130]),
    gapMs: random.pick([1, 1, 1, 15]),
    loyalty: random.pick([0, 0, 0.3, 0.6]),
    probes: random.pick([0, 0, 2]),
  };
  if (style === 'tour') return { requests: 4, clients: 1, patienceMs: 200, gapMs: 1, loyalty: 0, probes: 0 };
  if (style === 'cascade') return { ...usual, requests: random.pick([1, 1, 2, 4]), probes: 0 };
  if (style === 'sequence') return { ...usual, requests: requestsMax, clients: 1, gapMs: 1, loyalty: 1, probes: 0 };
  if (style === 'long') return { ...usual, requests: random.between(25, 80), loyalty: random.pick([0, 0.8, 0.95]) };
  if (style !== 'burst') return usual;
  const clients = Math.min(openRequestsMax, random.between(5, 2 * openRequestsMax));
  return { ...usual, clients, requests: clients + 3, loyalty: random.pick([0, 0.8, 1]) };
}

export class Traffic implements Requests {
  readonly #mix: Mix;
  readonly #habits: Habits;
  readonly #workload: Workload;
  #controls!: Controls;
  #faults!: Faults;
  /** The requests whose clients are waiting for a result. */
  readonly #waiting = new Set<RequestDecision>();
  #lastNode = 0;
  #phase: 'faulty' | 'calming' | 'calm' | 'over' = 'faulty';
  #restsUntil = 0;

  constructor(mix: Mix, kata: Kata) {
    this.#mix = mix;
    this.#habits = habitsOf(mix);
    // A request whose node the suite looks at keeps the one that was planned, so loyalty must begin here.
    const target = this.#habits.loyalty > 0.5 ? mix.random.pick(mix.asked) : undefined;
    this.#workload = new Workload(mix, kata, this.#habits.requests, target);
  }

  get cluster(): Cluster {
    return this.#workload.cluster;
  }

  begin(controls: Controls, faults: Faults): void {
    this.#controls = controls;
    this.#faults = faults;
    const { cluster, random, style } = this.#mix;
    const firstAt = Math.max(...cluster.startsAt) + 10;
    const spreadMs = style === 'tour' ? 0 : random.pick([0, 8, 30]);
    for (let client = 0; client < this.#habits.clients; client++) this.#nextAt(firstAt + random.between(0, spreadMs));
  }

  after({ kind, node, at }: Turn, seen: readonly Entry[]): void {
    const { random, style } = this.#mix;
    // A node that has just restarted may have forgotten something.
    if (kind === 'restart') this.#lastNode = node;
    for (const { witnessed, request, cancelled } of seen) {
      const gapMs = random.between(1, this.#habits.gapMs);
      if (witnessed.kind === 'reply' && this.#waiting.delete(request!.decision)) this.#nextAt(at + gapMs);
      for (const { decision } of cancelled ?? []) if (this.#waiting.delete(decision)) this.#nextAt(at + gapMs + 2);
      if (witnessed.kind !== 'output' || node === this.#lastNode || (style !== 'tour' && random.chance(0.4))) continue;
      // Without a reply, an output on another node is the result, and that node's application may react to it.
      const waiting = this.#waiting.values().find(({ operation }) => !operation.reply);
      if (waiting !== undefined && this.#waiting.delete(waiting)) this.#nextAt(at + gapMs, node);
    }
  }

  quit(): void {
    if (this.#phase === 'over') return;
    this.#phase = 'over';
    this.#controls.at(0, () => this.#controls.finish());
  }

  #nextAt(time: number, node?: number): void {
    this.#controls.at(time, () => this.#next(node));
  }

  #next(wanted: number | undefined): void {
    const controls = this.#controls;
    const { left } = this.#workload;
    const { probes, patienceMs } = this.#habits;
    const { now } = controls.world;
    if (this.#phase === 'faulty' && left.length <= probes) return this.#calm();
    if (this.#phase === 'calming' || this.#phase === 'over' || now < this.#restsUntil) return;
    if (left.length === 0) {
      this.#phase = 'over';
      return controls.finish();
    }
    const asked = this.#workload.take(this.#chooseNode(wanted));
    const isMade = controls.decide(asked);
    if (!isMade && !controls.clients.hasRoom && now > this.#restsUntil + 1) {
      left.unshift(asked);
      return this.#rest();
    }
    this.#lastNode = asked.node;
    this.#waiting.add(asked);
    const { random, style } = this.#mix;
    const waitMs = !isMade
      ? 3
      : asked.operation.reply || style === 'tour'
        ? patienceMs
        : random.between(1, patienceMs / 2);
    controls.at(now + waitMs, () => void (this.#waiting.delete(asked) && this.#next(undefined)));
  }

  #chooseNode(wanted: number | undefined): number | undefined {
    const { random, asked, style } = this.#mix;
    if (style === 'tour' || style === 'sequence') return wanted;
    const running = asked.filter((node) => this.#controls.outages.isRunning(node));
    const choice = random.chance(this.#habits.loyalty) ? this.#lastNode : wanted;
    return choice !== undefined && running.includes(choice) ? choice : (random.pick(running) ?? 0);
  }

  /** Too many requests are open, so the cluster gets its time to settle. */
  #rest(): void {
    const { world, faults, kata } = this.#controls;
    this.#restsUntil = Math.ceil(Math.max(world.now, faults.endedAt)) + kata.description.settleMs + 20;
    this.#faults.rest(this.#restsUntil);
    this.#waiting.clear();
    for (let client = 0; client < this.#habits.clients; client++) this.#nextAt(this.#restsUntil);
  }

  #calm(): void {
    this.#phase = 'calming';
    const { random, style, cluster, faults } = this.#mix;
    // A node may pass news on only at its next retry, so a cascade needs one for each node.
    const retries = style === 'cascade' ? cluster.ids.length : random.pick([0, 0.1, 0.5, 1.2]);
    const lingerMs = faults.size > 0 ? timeouts(this.#controls, retries) : 0;
    this.#controls.at(this.#controls.world.now + lingerMs, () =>
      this.#faults.calm(() => {
        if (this.#phase === 'over') return;
        this.#phase = 'calm';
        this.#waiting.clear();
        this.#nextAt(this.#controls.world.now + random.pick([1, 30]));
      }),
    );
  }
}
