/** Lands an answer at the end of its caller's proof, wherever the program's own pace has put that end. */
import type { Fate } from '#grader/sim/service/network.ts';
import type { World } from '#grader/sim/service/world.ts';
import type { Coordination, ElectionTypes } from './coordination.ts';
import { limits } from './limits.ts';
import type { Edge } from './schedule.ts';

/** By then a node that leads without a proof has broken the rule, even after a pause. */
const overdueMs = limits.graceMs + 5;

export class Edges {
  readonly #world: World<ElectionTypes>;
  readonly #on: Coordination<ElectionTypes>;
  readonly #ttlMs: number;
  /** Both are by client. A proof counts from its sending, because its answer is no slower than usual until an edge. */
  readonly #provenUntil = new Map<number, number>();
  readonly #withheldUntil = new Map<number, number>();

  constructor(world: World<ElectionTypes>, on: Coordination<ElectionTypes>, ttlMs: number) {
    this.#world = world;
    this.#on = on;
    this.#ttlMs = ttlMs;
  }

  /** The fate of the message that an edge strikes. */
  land(client: number, name: string, { of, offsetMs }: Edge): Fate & { arrivesAt: number } {
    const { now } = this.#world;
    const heldUntil = this.#provenUntil.get(client) ?? 0;
    const endsAt = of === 'held' && heldUntil > now ? heldUntil : now + (this.#proofMs(client, name) || this.#ttlMs);
    this.#withheldUntil.set(client, endsAt + Math.max(offsetMs, overdueMs));
    return this.#answeredAt(endsAt + offsetMs);
  }

  /** The fate of any other message. A renewal still reaches the service, but its answer must not move the edge. */
  pass(client: number, name: string): Fate | undefined {
    const { now } = this.#world;
    const proofMs = this.#proofMs(client, name);
    if (proofMs === 0) return undefined;
    this.#provenUntil.set(client, now + proofMs);
    const until = this.#withheldUntil.get(client) ?? 0;
    return now < until ? this.#answeredAt(until) : undefined;
  }

  #proofMs(client: number, name: string): number {
    if (name === 'notice') return 0;
    const hold = this.#on.holdings(this.#world.state).holds.findLast(({ owner }) => owner === client);
    return this.#on.proofMs(name, hold?.ms ?? this.#ttlMs);
  }

  #answeredAt(at: number): Fate & { arrivesAt: number } {
    return { kind: 'slow-answer', ms: 0, arrivesAt: Math.min(at, this.#world.now + limits.callMsMax) };
  }
}
