/**
 * The crashes and pauses of a random schedule. A crash does most harm between a call that others see and a save, or just
 * after a node has answered, so most fall there. Most restarts are quick, so that old messages still find the node.
 */
import type { Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Action, Turn } from '../../play/context.ts';
import type { DownMs } from '../../play/script.ts';
import { type Mix, timeouts } from '../mix.ts';

/** A reserved block or a buffer ends after a round number of requests. */
const roundNumbers = [4, 5, 8, 10, 10, 10, 16, 20, 32, 50, 64, 100, 100, 100, 128];

export class NodeFaults {
  restsUntil = 0;
  readonly #mix: Mix;
  readonly #controls: Controls;
  #crashesLeft: number;
  /** How many requests come before the next crash. */
  #requestsToWait: number;
  /** Chances: of a crash between two calls, after an event that did something, and after a reply or an output. */
  readonly #chances: Record<'within' | 'afterAction' | 'afterReport' | 'pause', number>;

  constructor(mix: Mix, controls: Controls) {
    const { random, faults, style, cluster } = mix;
    this.#mix = mix;
    this.#controls = controls;
    const forGood = faults.has('crashes') ? controls.outages.spare : 0;
    this.#crashesLeft = faults.has('restarts') ? random.pick([1, 2, 4, 8]) : forGood;
    if (style === 'cascade') this.#crashesLeft = Math.min(this.#crashesLeft, random.between(1, cluster.ids.length));
    const requests = style === 'cascade' ? random.pick([0, 0, 0, 1]) : random.below(style === 'long' ? 60 : 3);
    this.#requestsToWait = style === 'sequence' ? this.#roundNumber() : requests;
    this.#chances = {
      within: style === 'sequence' ? 0 : random.pick([0.03, 0.15, 0.4]),
      afterAction: style === 'sequence' ? 0 : random.pick([0, 0.03, 0.12]),
      afterReport: style === 'sequence' ? 1 : random.pick([0, 0.2, 0.6]),
      pause: faults.has('pauses') ? random.pick([0.03, 0.1]) : 0,
    };
    if (forGood > 0 && style !== 'cascade' && random.chance(0.15)) this.#crashSoon(random.pick(cluster.tags), Infinity);
  }

  trap(done: readonly Action[], next: Action): DownMs | undefined {
    const { random, style } = this.#mix;
    const { world, outages } = this.#controls;
    const { node } = world.step;
    if (done.length === 0 || !this.#isArmed || style === 'sequence' || !outages.mayCrash(node)) return undefined;
    const chance = style === 'cascade' ? Number(this.#hasPassedOn()) : next === 'save' ? 0.45 : this.#chances.within;
    return random.chance(chance) ? this.#spend(node) : undefined;
  }

  after({ kind, node, at, sent }: Turn, seen: readonly Entry[]): void {
    const { random, cluster, style } = this.#mix;
    const { afterReport, afterAction, pause } = this.#chances;
    if (kind === 'local') this.countRequest();
    if (kind === 'crash' || (sent.length === 0 && seen.length === 0)) return;
    if (pause > 0 && at >= this.restsUntil && random.chance(pause)) this.#pauseSoon(node);
    if (!this.#isArmed || style === 'cascade' || !this.#controls.outages.mayCrash(node)) return;
    const isReport = seen.some(({ witnessed }) => witnessed.kind !== 'request');
    if (!random.chance(isReport ? afterReport : afterAction)) return;
    const downMs = this.#spend(node);
    // If several nodes restart at once, nobody remembers for them.
    const withOthers = isReport && downMs !== Infinity ? random.pick([0, 0, 0.5, 1]) : 0;
    for (const one of cluster.tags) if (one === node || random.chance(withOthers)) this.#crashSoon(one, downMs);
    if (style === 'sequence') this.#requestsToWait = this.#roundNumber();
  }

  countRequest(): void {
    this.#requestsToWait--;
  }

  get #isArmed(): boolean {
    return this.#crashesLeft > 0 && this.#requestsToWait <= 0 && this.#controls.world.now >= this.restsUntil;
  }

  #roundNumber(): number {
    return this.#mix.random.pick(roundNumbers) + this.#mix.random.pick([0, 1, 1]);
  }

  /** Whether the running node has just told one other, who may then be the only one to know, and is next to crash. */
  #hasPassedOn(): boolean {
    const { world, outages } = this.#controls;
    const { node, sent, received } = world.step;
    const to = sent.at(-1)?.to ?? node;
    return to !== node && to !== received?.from && outages.isRunning(to);
  }

  #spend(node: number): DownMs {
    const { random, faults, style } = this.#mix;
    this.#crashesLeft--;
    const mayStayDown = faults.has('crashes') && this.#controls.outages.mayStayDown(node);
    if (!faults.has('restarts') || (mayStayDown && random.chance(style === 'cascade' ? 0.6 : 0.3))) return Infinity;
    return random.chance(0.6) ? 1 : timeouts(this.#controls, random.pick([0.02, 0.06, 0.25, 4]));
  }

  #crashSoon(node: number, downMs: DownMs): void {
    this.#controls.at(0, () => void this.#controls.decide({ kind: 'crash', node, downMs }));
  }

  #pauseSoon(node: number): void {
    const ms = timeouts(this.#controls, this.#mix.random.pick([0.06, 0.25, 0.8, 2.5, 10]));
    this.#controls.at(0, () => void this.#controls.decide({ kind: 'pause', node, ms }));
  }
}
