/**
 * The clients that react to their replies. A script holds only each one's first request. The suite derives the rest from
 * this execution's replies, so they stay true to the client however the execution is shrunk, and go if the first one does.
 */
import { sceneLimits } from '#contract/folder/limits.ts';
import { type Following, KataError } from '#contract/judge/suite-link.ts';
import { nodeThatGets } from '../author/groups.ts';
import type { Controls } from './adversary.ts';
import type { Entry } from './clients.ts';
import { type RequestDecision, usualDelayMs } from './script.ts';

/** Every planned request has a lower id and name, so adding a multiple of this gives a new one. */
const stride = sceneLimits.requests;

interface Execution extends Omit<Controls, 'settling'> {
  readonly settling: { readonly isTimeUp: boolean; readonly hasBegun: boolean; begin(): void };
  afterOtherTasks(task: () => void): void;
  request(decision: RequestDecision): void;
}

interface Conversation {
  first: RequestDecision;
  replies: Following['replies'];
}

export class Conversations {
  /** Set once a client has failed, perhaps on a reply that also breaks a rule. The execution then ends. */
  failure: KataError | undefined;
  readonly #execution: Execution;
  readonly #byFollowUp = new Map<RequestDecision, Conversation>();

  constructor(execution: Execution) {
    this.#execution = execution;
  }

  isFollowUp(request: RequestDecision): boolean {
    return this.#byFollowUp.has(request);
  }

  /** Sees what clients saw of an event. */
  after(seen: readonly Entry[]): void {
    try {
      for (const { witnessed, request, cancelled = [] } of seen) {
        if (witnessed.kind === 'reply') this.#react(request!.decision, { value: witnessed['value'] });
        for (const { decision } of cancelled) this.#react(decision, {});
      }
    } catch (thrown) {
      if (!KataError.is(thrown)) throw thrown;
      this.failure = thrown;
    }
  }

  /** For each client that reacts: the `order` of its requests among these entries. */
  ordersIn(entries: readonly Entry[]): number[][] {
    const requests = entries.flatMap(({ witnessed, request }) =>
      witnessed.kind === 'request' && request!.decision.reacts ? request! : [],
    );
    const byClient = Map.groupBy(requests, ({ decision }) => decision.name % stride);
    return [...byClient.values()].map((own) => own.map(({ order }) => order));
  }

  #react(last: RequestDecision, reply: Following['replies'][number]): void {
    const { kata, cluster, clients } = this.#execution;
    if (!last.reacts) return;
    const { first, replies: before } = this.#byFollowUp.get(last) ?? { first: last, replies: [] };
    const replies = [...before, reply];
    const { ids, source } = cluster;
    const next = kata.author.follow(source!, { client: first.name, node: ids[first.node]!, nodes: ids, replies });
    if (!next) return;
    const offset = replies.length * stride;
    const node = nodeThatGets(kata.description, ids.length, next.operation.name, last.node);
    const request = { ...first, node, ...next, name: first.name + offset, id: first.id + offset };
    this.#byFollowUp.set(request, { first, replies });
    // The client keeps its place among the open requests, and nothing takes the cluster for idle.
    clients.open++;
    this.#askIn(1, request);
  }

  /** A script plans its decisions sooner than an adversary does. So that both agree, a follow-up comes after them all. */
  #askIn(ms: number, request: RequestDecision): void {
    const execution = this.#execution;
    execution.at(execution.world.now + ms, () => execution.afterOtherTasks(() => this.#ask(request)));
  }

  /** A client waits for a node that will come back. */
  #ask(request: RequestDecision): void {
    const { cluster, clients, outages, settling } = this.#execution;
    // A scene's author knows how many replies and outputs it needs.
    const isTooMuch = !cluster.scene && clients.isHalfFull;
    const givesUp = outages.isGone(request.node) || settling.isTimeUp || isTooMuch;
    if (!givesUp && !outages.isRunning(request.node)) return this.#askIn(usualDelayMs, request);
    clients.open--;
    if (givesUp) return;
    this.#execution.request(request);
    if (settling.hasBegun) settling.begin();
  }
}
