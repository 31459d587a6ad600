/** The requests of a seeded schedule. The suite makes them up in advance, and an adversary chooses when they come. */
import type { Author } from '../author/author.ts';
import type { Asked } from '../author/signatures.ts';
import type { RequestDecision } from '../play/script.ts';
import type { Mix } from './mix.ts';

/** A request's type of reply tells what it is for. A `conditional` update answers whether it took effect. */
export type Sort = 'query' | 'update' | 'conditional';

function sortFor({ operation: { reply } }: Asked): Sort {
  if (reply === undefined || reply.scalar === 'null') return 'update';
  return reply.scalar === 'boolean' ? 'conditional' : 'query';
}

export class Workload {
  readonly namesNodes: boolean;
  /** The requests that are left, in the suite's order. Each has a node, in case the suite has looked at it. */
  readonly left: RequestDecision[];
  /** The names of those whose node the suite has looked at. */
  readonly #pinned: readonly unknown[];
  #lastKey: unknown;

  /** `target` is the node of every request. Without it, each gets its own. */
  constructor({ random, cluster, style }: Mix, author: Author, count: number, target?: number) {
    const { ids } = cluster;
    const isTour = style === 'tour';
    const nodes = Array.from(
      { length: count },
      (_, nth) => target ?? (isTour ? nth % ids.length : random.below(ids.length)),
    );
    const targets = nodes.map((node) => ids[node]!);
    const { requests, pinned, namesNodes } = author.plan(random.uint32(), ids, targets);
    // Steps of any size visit every remainder of a prime, in an order that means nothing.
    const first = random.below(997);
    const step = random.between(100, 900);
    this.left = requests.map(({ operation, given }, name) => {
      const id = isTour ? name + 1 : ((first + name * step) % 997) + 1;
      return { kind: 'request', node: nodes[name]!, name, id, operation, given };
    });
    this.#pinned = pinned;
    this.namesNodes = namesNodes;
  }

  /** Takes the request at this place of those left. It goes to `node`, unless the suite has chosen one. */
  take(node: number | undefined, place = 0): RequestDecision {
    const request = this.left.splice(place, 1)[0]!;
    if (node !== undefined && !this.#pinned.includes(request.name)) request.node = node;
    this.#lastKey = request.given[0];
    return request;
  }

  /** Takes a request of this sort, if one is left. It prefers the last one's first argument, which may be a key. */
  takeA(sort: Sort, node: number): RequestDecision {
    const alike = this.left.findIndex((one) => one.given[0] === this.#lastKey && sortFor(one) === sort);
    return this.take(node, Math.max(0, alike >= 0 ? alike : this.left.findIndex((one) => sortFor(one) === sort)));
  }
}
