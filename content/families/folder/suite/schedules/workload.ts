/** The requests of a seeded schedule. The suite makes them up in advance, and an adversary chooses when they come. */
import type { Description } from '#contract/folder/description.ts';
import type { Asked } from '../author/signatures.ts';
import { askedNodes, nodeThatGets } from '../author/groups.ts';
import type { Kata } from '../play/context.ts';
import type { Cluster, RequestDecision } from '../play/script.ts';
import type { Mix } from './mix.ts';

/** A request's type of reply tells what it is for. A `conditional` update answers whether it took effect. */
export type Sort = 'query' | 'update' | 'conditional';

function sortFor({ operation: { reply } }: Asked): Sort {
  if (reply === undefined || reply.scalar === 'null') return 'update';
  return reply.scalar === 'boolean' ? 'conditional' : 'query';
}

export class Workload {
  readonly cluster: Cluster;
  /** The requests that are left, in the suite's order. Each has a node, in case the suite has looked at it. A kata without operations has none. */
  readonly left: RequestDecision[];
  /** The names of those whose node the suite has looked at. */
  readonly #pinned: readonly unknown[];
  readonly #description: Description;
  #lastKey: unknown;

  /** `target` is the node of every request. Without it, each gets its own. */
  constructor(
    { random, cluster, style, asked }: Mix,
    { description, author, signatures }: Kata,
    count: number,
    target?: number,
  ) {
    const { ids } = cluster;
    const isTour = style === 'tour';
    const nodes = Array.from(
      { length: signatures.operations.size > 0 ? count : 0 },
      (_, nth) => target ?? (isTour ? asked[nth % asked.length]! : random.pick(asked)),
    );
    const source = { seed: random.uint32(), nodes: ids, targets: nodes.map((node) => ids[node]!) };
    const { requests, pinned, namesNodes, reacting } = author.plan(source);
    // Steps of any size visit every remainder of a prime, in an order that means nothing.
    const first = random.below(997);
    const step = random.between(100, 900);
    this.left = requests.map(({ operation, given, node }, name) => {
      const id = isTour ? name + 1 : ((first + name * step) % 997) + 1;
      if (node === undefined && pinned.includes(name))
        author.checkAddress({ operation, given }, ids, nodes[name]!, 'The suite’s `request` returned');
      const at = node ?? nodeThatGets(description, ids.length, operation.name, nodes[name]!);
      const request: RequestDecision = { kind: 'request', node: at, name, id, operation, given };
      return reacting.includes(name) ? { ...request, reacts: true } : request;
    });
    this.#pinned = pinned.concat(requests.flatMap(({ node }, name) => (node === undefined ? [] : name)));
    this.#description = description;
    this.cluster = { ...cluster, namesNodes, source: reacting.length > 0 ? source : undefined };
  }

  /** Takes the request at this place of those left. It goes to `node`, unless the suite has chosen one, or its group does not get it. */
  take(node: number | undefined, place = 0): RequestDecision {
    const request = this.left.splice(place, 1)[0]!;
    const asked = askedNodes(this.#description, this.cluster.ids.length, request.operation.name);
    if (node !== undefined && asked.includes(node) && !this.#pinned.includes(request.name)) request.node = node;
    this.#lastKey = request.given[0];
    return request;
  }

  /** Takes a request of this sort, if one is left. It prefers the last one's first argument, which may be a key. */
  takeA(sort: Sort, node: number): RequestDecision {
    const alike = this.left.findIndex((one) => one.given[0] === this.#lastKey && sortFor(one) === sort);
    return this.take(node, Math.max(0, alike >= 0 ? alike : this.left.findIndex((one) => sortFor(one) === sort)));
  }
}
