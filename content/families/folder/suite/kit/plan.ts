/** Runs a suite's `request` or one of its scenes, and the clients that those return. */
import { sceneLimits } from '#contract/folder/limits.ts';
import type { Following, GroupIds, Planned, Question } from '#contract/judge/suite-link.ts';
import { grouped } from '#contract/text/counted.ts';
import { randomOf } from '#grader/sim/random.ts';
import type { Client, Conversation, Groups, Random, Scene, Suite } from '../../kit.d.ts';
import { copiedGroups, sendable } from './values.ts';

type PlanQuestion = Question & { kind: 'plan' };

/** A scene that makes more calls than this is endless, because each request and fault needs only a few. */
const callsMax = 10 * (sceneLimits.requests + sceneLimits.faults);

export function planned(suite: Suite, question: PlanQuestion): Planned {
  const { plan } = drawn(suite, question);
  return { ...plan, requests: plan.requests.map(sendable) };
}

/** The suite remembers nothing, so this draws the plan again, and then gives the client all its replies. */
export function nextRequest(suite: Suite, question: PlanQuestion, { client, replies }: Following): unknown {
  const { conversations, reseed } = drawn(suite, question);
  const conversation = conversations.get(client);
  if (!conversation) return null;
  // Otherwise its later draws would repeat those of another client.
  reseed(client);
  let next: ReturnType<Conversation['next']> | undefined;
  for (const reply of replies) {
    const cancelled = 'value' in reply ? undefined : new Error('A crash cancelled the request');
    try {
      next = cancelled ? conversation.throw(cancelled) : conversation.next(reply.value);
    } catch (thrown) {
      if (cancelled && thrown === cancelled) return null;
      throw thrown;
    }
  }
  return !next || next.done ? null : { request: sendable(next.value) };
}

/** A plan in the making. */
class Drawing {
  readonly plan: Planned = { requests: [], pinned: [], namesNodes: false, reacting: [] };
  readonly conversations = new Map<number, Conversation>();
  readonly random: Random;
  readonly reseed: (client: number) => void;

  constructor(seed: number) {
    let stream = randomOf(seed);
    this.reseed = (client) => void (stream = stream.split(client));
    this.random = {
      between: (low, high) => stream.between(low, high),
      chance: (probability) => stream.chance(probability),
      // A Set or an iterator has no length, so picking from it would give `undefined`.
      pick: (items) => stream.pick(Array.isArray(items) ? items : Array.from(items)),
    };
  }

  /** Takes a request, or a client, whose first request then stands for it. */
  add(given: unknown): void {
    const asked: unknown = typeof given === 'function' ? given() : given;
    const { requests, reacting } = this.plan;
    if (!(asked instanceof Iterator)) return void requests.push(asked);
    const conversation = asked as Conversation;
    const first = conversation.next();
    if (first.done) throw new TypeError('A client must yield at least one request');
    reacting.push(requests.length);
    this.conversations.set(requests.length, conversation);
    requests.push(first.value);
  }
}

function drawn(suite: Suite, question: PlanQuestion): Drawing {
  const drawing = new Drawing(question.seed);
  if (question.scene !== undefined) {
    const returned: unknown = suite.scenes![question.scene]!(sceneFor(drawing, question));
    // Its body would not run, or only in part.
    if (returned instanceof Iterator || returned instanceof Promise)
      throw new TypeError('A scene must be a plain function, not a generator or an async one');
    return drawing;
  }
  const { targets, nodes, groups, follow } = question;
  const earlier = new Earlier(drawing.plan, targets);
  for (let index = 0; index < (follow ? follow.client + 1 : targets.length); index++) {
    const place = index === follow?.client ? follow : { node: targets[index]!, nodes };
    drawing.add(suite.request!(new Asking(drawing, earlier, place, groups)));
  }
  return drawing;
}

/** The judge checks each call, so the scene only lists them. */
function sceneFor(drawing: Drawing, { nodes, groups }: PlanQuestion): Scene {
  const calls: unknown[][] = (drawing.plan.calls = []);
  const listing =
    (name: string) =>
    (...given: unknown[]): void => {
      // JSON would turn an endless wait into null.
      const told = given.map((one) => (typeof one === 'number' && !Number.isFinite(one) ? String(one) : one));
      if (calls.push([name, ...(sendable(told) as unknown[])]) > callsMax)
        throw new RangeError(`It does not end within ${grouped(callsMax)} calls`);
    };
  drawing.plan.namesNodes = true;
  return {
    random: drawing.random,
    nodes: nodes.slice(),
    groups: copiedGroups(groups),
    ask(node, request) {
      listing('ask')(node);
      drawing.add(request);
    },
    wait: listing('wait'),
    cut: listing('cut'),
    slow: listing('slow'),
    pause: listing('pause'),
    heal: listing('heal'),
    crash: listing('crash'),
    restart: listing('restart'),
  };
}

/** Notes what the suite looks at. If it never looks at an id, the judge may move requests and renumber nodes. */
class Asking implements Client {
  readonly random: Random;
  readonly n: number;
  readonly #plan: Planned;
  readonly #earlier: Earlier;
  readonly #place: Pick<Following, 'node' | 'nodes'>;
  readonly #groups: GroupIds | undefined;

  constructor(
    drawing: Drawing,
    earlier: Earlier,
    place: Pick<Following, 'node' | 'nodes'>,
    groups: GroupIds | undefined,
  ) {
    this.random = drawing.random;
    this.n = drawing.plan.requests.length + 1;
    this.#plan = drawing.plan;
    this.#earlier = earlier;
    this.#place = place;
    this.#groups = groups;
  }

  get node(): number {
    pin(this.#plan, this.n - 1);
    return this.#place.node;
  }

  get nodes(): number[] {
    this.#plan.namesNodes = true;
    return this.#place.nodes.slice();
  }

  get groups(): Groups {
    this.#plan.namesNodes = true;
    return copiedGroups(this.#groups);
  }

  get earlier(): Client['earlier'] {
    return this.#earlier.first(this.n - 1);
  }
}

function pin(plan: Planned, index: number): void {
  plan.namesNodes = true;
  if (!plan.pinned.includes(index)) plan.pinned.push(index);
}

/**
 * Gives the planned requests their `node`. Older suites may compare those objects or repeat one, so they stay the same
 * objects, and the member is not enumerable.
 */
class Earlier {
  readonly #plan: Planned;
  readonly #targets: readonly number[];
  readonly #told: object[] = [];

  constructor(plan: Planned, targets: readonly number[]) {
    this.#plan = plan;
    this.#targets = targets;
  }

  first(count: number): Client['earlier'] {
    while (this.#told.length < count) this.#told.push(this.#withNode(this.#told.length));
    return this.#told.slice(0, count) as Client['earlier'];
  }

  #withNode(index: number): object {
    const given = Object(this.#plan.requests[index]) as object;
    if (Object.keys(given).includes('node')) return given;
    const request = Object.isExtensible(given) ? given : { ...given };
    const isShared = Object.hasOwn(request, 'node');
    const get = (): number => {
      if (isShared)
        throw new TypeError('To read a request’s `node` in `earlier`, return a new object for each request');
      pin(this.#plan, index);
      return this.#targets[index]!;
    };
    return Object.defineProperty(request, 'node', { get, configurable: true });
  }
}
