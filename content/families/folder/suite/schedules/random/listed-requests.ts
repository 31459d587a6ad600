/**
 * The traffic of a check that lists its requests. They go to the nodes in turn. Rounds never overlap, because the step
 * that copes with that may come later: if one stays unanswered, the rest are left out.
 */
import { roundsOf } from '#contract/folder/steps.ts';
import { KataError } from '#contract/judge/suite-link.ts';
import type { Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Kata, Turn } from '../../play/context.ts';
import type { Cluster, RequestDecision } from '../../play/script.ts';
import type { Mix } from '../mix.ts';
import { Workload } from '../workload.ts';
import type { Faults, Requests } from './traffic.ts';

/** How long a request lasts that takes no reply. */
const withoutReplyMs = 30;
/** How many requests the suite makes up, at first and at most, for those that the check lists to be among them. */
const drawn = { first: 20, max: 400 };

export class ListedRequests implements Requests {
  readonly cluster: Cluster;
  /** Those that have yet to begin. */
  readonly #rounds: RequestDecision[][];
  /** The names of the running round's open requests. */
  readonly #open = new Set<number>();
  #controls!: Controls;
  #faults!: Faults;
  #isOver = false;

  constructor(mix: Mix, kata: Kata, requests: string) {
    const rounds = roundsOf(requests);
    const { decisions, cluster } = planned(mix, kata, rounds.flat(), drawn.first);
    this.#rounds = rounds.map(({ length }) => decisions.splice(0, length));
    this.cluster = cluster;
  }

  begin(controls: Controls, faults: Faults): void {
    this.#controls = controls;
    this.#faults = faults;
    this.#nextAt(Math.max(...controls.cluster.startsAt) + 10);
  }

  after(_turn: Turn, seen: readonly Entry[]): void {
    for (const { witnessed, request, cancelled } of seen)
      for (const { decision } of witnessed.kind === 'reply' ? [request!] : (cancelled ?? [])) this.#close(decision);
  }

  quit(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#faults.calm(() => this.#controls.finish());
  }

  #nextAt(time: number): void {
    const round = this.#rounds.shift();
    if (!round) return this.quit();
    for (const decision of round) {
      this.#open.add(decision.name);
      this.#controls.at(time, () => this.#ask(decision));
    }
  }

  #ask(decision: RequestDecision): void {
    const controls = this.#controls;
    const { world, kata } = controls;
    if (this.#isOver || !controls.decide(decision)) return this.#close(decision);
    if (!decision.operation.reply) return controls.at(world.now + withoutReplyMs, () => this.#close(decision));
    controls.at(world.now + kata.description.settleMs, () => void (this.#open.has(decision.name) && this.quit()));
  }

  #close({ name }: RequestDecision): void {
    if (this.#open.delete(name) && this.#open.size === 0 && !this.#isOver) this.#nextAt(this.#controls.world.now + 1);
  }
}

/** The arguments are the suite's own. Its rules must already allow for requests that are left out or overtaken. */
export function planned(
  mix: Mix,
  kata: Kata,
  operations: readonly string[],
  count: number,
): { decisions: RequestDecision[]; cluster: Cluster } {
  const workload = new Workload(mix, kata, count);
  const first = mix.asked.indexOf(workload.left[0]!.node);
  const decisions: RequestDecision[] = [];
  for (const [nth, operation] of operations.entries()) {
    const place = workload.left.findIndex((one) => one.operation.name === operation);
    if (place < 0 && count < drawn.max) return planned(mix, kata, operations, drawn.max);
    if (place < 0)
      throw new KataError({
        error: `opening.md or steps.md asks for \`${operation}\`, but the suite’s \`request\` made too few of those in ${count} tries.${workload.cluster.source ? ' Of a client that reacts, a step can name only the first request.' : ''}`,
      });
    decisions.push(workload.take(mix.asked[(first + nth) % mix.asked.length], place));
  }
  return { decisions, cluster: workload.cluster };
}
