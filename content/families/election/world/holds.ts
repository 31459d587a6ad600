/** Follows an election's leases or sessions: it gives them short names, and notes them as a trace's spans. */
import type { Span } from '#contract/verdict/trace.ts';
import { outsider } from '#grader/sim/service/service.ts';
import type { Coordination, ElectionTypes, Hold, Short } from './coordination.ts';
import { letterOf } from './schedule.ts';

/** The most characters in a claim's name, and how many of them come from its end, where a sequence number stands. */
const nameMax = 24;
const nameEnd = 10;
/** A shorter id could be part of any name. */
const idDigitsMin = 6;

export class Holds implements Short {
  readonly #on: Coordination<ElectionTypes>;
  /** All three are by id. */
  readonly #names = new Map<string, string>();
  readonly #spans = new Map<string, Span>();
  readonly #live = new Map<string, Span>();
  /** By owner. */
  readonly #counts = new Map<number, number>();

  constructor(on: Coordination<ElectionTypes>) {
    this.#on = on;
  }

  get spans(): Span[] {
    return [...this.#spans.values()];
  }

  /** The service has these holds from `at` on. `how` says what became of any that are gone. */
  see(holds: readonly Hold[], at: number, how: NonNullable<Span['end']>['how']): void {
    for (const [id, span] of this.#live) {
      if (holds.some((hold) => hold.id === id)) continue;
      this.#live.delete(id);
      span.end = { at, how };
      const last = span.safe.at(-1);
      if (last) last.until = Math.min(last.until!, at);
    }
    for (const hold of holds) {
      if (!this.#names.has(hold.id)) this.#begin(hold, at);
      const span = this.#live.get(hold.id);
      if (!span) continue;
      if (hold.renewedAt > (span.renewed.at(-1) ?? span.since)) span.renewed.push(hold.renewedAt);
      if (!this.#on.provenBy) this.prove(hold.id, at, hold.renewedAt + hold.ms);
    }
  }

  /** From `at` on, its holder can count on it until `until`. */
  prove(id: string, at: number, until: number): void {
    const safe = this.#live.get(id)?.safe;
    if (!safe || until <= at) return;
    const last = safe.at(-1);
    if (last && last.until! >= at) last.until = Math.max(last.until!, until);
    else safe.push({ since: at, until });
  }

  hold(id: string): string {
    return this.#names.get(id) ?? this.claim(id);
  }

  claim(name: string): string {
    let short = name.slice(0, 400);
    for (const [id, alias] of this.#names) {
      if (id.length < idDigitsMin) continue;
      short = short.replaceAll(id, alias);
      if (/^\d+$/.test(id)) short = short.replaceAll(BigInt(id).toString(16), alias);
    }
    short = short.replace(/0{4,}(?=\d+$)/, '…');
    return short.length <= nameMax ? short : `${short.slice(0, nameMax - nameEnd - 1)}…${short.slice(-nameEnd)}`;
  }

  #begin({ id, owner }: Hold, at: number): void {
    const nth = (this.#counts.get(owner) ?? 0) + 1;
    this.#counts.set(owner, nth);
    const name = `${owner === outsider ? 'X' : letterOf(owner)}${nth}`;
    this.#names.set(id, name);
    if (owner === outsider) return;
    const span = { node: owner, name: `${this.#on.words.hold} ${name}`, since: at, renewed: [], safe: [] };
    this.#spans.set(id, span);
    this.#live.set(id, span);
  }
}
