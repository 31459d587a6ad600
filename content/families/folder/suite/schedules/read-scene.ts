/** Reads the calls of an author's scene. A scene must keep the kata's promises to learners, or it is refused. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { calmDelayMsMax, sceneLimits } from '#contract/folder/limits.ts';
import type { FaultName } from '#contract/folder/stages.ts';
import type { PlanSource } from '#contract/judge/suite-link.ts';
import { grouped } from '#contract/text/counted.ts';
import { described } from '#grader/sim/described.ts';
import { type Group, groupsIn } from '../author/groups.ts';
import type { Kata } from '../play/context.ts';
import { crashAs, cutsAs, type Links, type RequestDecision, type Timed } from '../play/script.ts';
import { type Plan, refuse } from '../author/author.ts';

interface SlowLinks extends Links {
  at: number;
  ms: number;
  delayMs: number;
}

export interface WrittenScene {
  /** Each in order of time. */
  requests: (RequestDecision & { at: number })[];
  faults: Timed[];
  slowLinks: SlowLinks[];
  kinds: ReadonlySet<FaultName>;
  endAt: number;
}

/** `wanted` may leave its faults out. Throws a `KataError`. */
export function readScene(
  kata: Kata,
  source: PlanSource & { scene: string },
  wanted: 'all' | 'requests' = 'all',
): WrittenScene {
  const plan = kata.author.plan(source);
  const reader = new SceneReader(kata, source, plan);
  for (const [name, ...given] of plan.calls)
    if (wanted === 'all' || name === 'ask' || name === 'wait') reader.read(String(name), given);
  return reader.end();
}

/** A step of this size visits every id from 1 to 1,000, in an order that means nothing. */
const idStep = 617;

class SceneReader {
  readonly #kata: Kata;
  readonly #id: string;
  readonly #ids: readonly number[];
  readonly #groups: Group[];
  readonly #plan: Plan;
  readonly #scene: Omit<WrittenScene, 'kinds' | 'endAt'> = { requests: [], faults: [], slowLinks: [] };
  readonly #kinds = new Set<FaultName>();
  /** The cuts, slow links and pauses that `heal` will end. */
  #unhealed: { at: number; ms: number; node?: number }[] = [];
  /** By node. */
  readonly #down = new Map<number, Timed & { kind: 'crash' }>();
  /** By node: the millisecond after its last fault or recovery. What happens to it next waits for that. */
  readonly #freeAt: number[];
  #now = 0;
  #call = '';

  constructor(kata: Kata, { scene, nodes }: PlanSource & { scene: string }, plan: Plan) {
    this.#kata = kata;
    this.#id = scene;
    this.#ids = nodes;
    this.#groups = groupsIn(kata.description, nodes.length);
    this.#plan = plan;
    this.#freeAt = nodes.map(() => 1);
  }

  read(name: string, [first, second, third]: unknown[]): void {
    this.#call = name;
    if (name === 'ask') this.#ask(this.#node(first));
    else if (name === 'wait') this.#now += this.#milliseconds(first, 0, sceneLimits.durationMs);
    else if (name === 'cut') this.#cut(this.#links(first, second));
    else if (name === 'slow') this.#slow(first, this.#links(second, third));
    else if (name === 'pause') this.#pause(this.#node(first));
    else if (name === 'crash') this.#crash(this.#node(first));
    else if (name === 'restart') this.#restart(this.#node(first));
    else if (name === 'heal') this.#heal();
    else refuse('The suite’s answer is malformed.');
    const { requests, faults, slowLinks } = this.#scene;
    if (this.#now > sceneLimits.durationMs) this.#refuse(`lasts longer than ${sceneLimits.durationMs / 1_000} s`);
    if (requests.length > sceneLimits.requests) this.#refuse(`has more than ${grouped(sceneLimits.requests)} requests`);
    if (faults.length + slowLinks.length > sceneLimits.faults)
      this.#refuse(`has more than ${sceneLimits.faults} faults`);
  }

  end(): WrittenScene {
    this.#heal();
    const { faults: allowed } = this.#kata.description;
    const { requests, faults, slowLinks } = this.#scene;
    for (const one of faults) if (one.kind === 'crash') this.#kinds.add(crashAs(one.downMs));
    for (const kind of this.#kinds)
      if (!allowed.includes(kind))
        this.#refuse(`needs the fault "${kind}". Add that to kata.json, or change the scene`);
    for (const { name, nodes, spare } of this.#groups)
      if (nodes.filter((node) => this.#down.has(node)).length > spare)
        this.#refuse(`leaves more nodes${name ? ` of the group ${name}` : ''} down than \`survivors\` allows`);
    const inOrder = <One extends { at: number }>(all: One[]): One[] => all.toSorted((one, other) => one.at - other.at);
    const endAt = Math.max(this.#at, ...this.#freeAt);
    return { requests: inOrder(requests), faults: inOrder(faults), slowLinks, kinds: this.#kinds, endAt };
  }

  /** The nodes start in the first millisecond. */
  get #at(): number {
    return Math.max(1, Math.round(this.#now));
  }

  #ask(target: number): void {
    const { requests } = this.#scene;
    const name = requests.length;
    const { node = target, ...asked } = this.#plan.requests[name] ?? refuse('The suite’s answer is malformed.');
    this.#kata.author.checkAddress(asked, this.#ids, node, `The scene \`${this.#id}\` asks for`);
    const id = ((name * idStep) % sceneLimits.requests) + 1;
    const reacts = this.#plan.reacting.includes(name) && { reacts: true as const };
    requests.push({
      kind: 'request',
      at: Math.max(this.#at, this.#freeAt[node]!),
      node,
      name,
      id,
      ...asked,
      ...reacts,
    });
  }

  #cut(links: Links): void {
    this.#kinds.add(cutsAs(this.#kata.description.faults));
    this.#scene.faults.push(this.#untilHealed({ kind: 'cut' as const, ...links, at: this.#at, ms: 0 }));
  }

  #slow(delay: unknown, links: Links): void {
    const delayMs = Math.round(this.#milliseconds(delay, calmDelayMsMax + 1, sceneLimits.durationMs));
    this.#kinds.add('reordering');
    this.#scene.slowLinks.push(this.#untilHealed({ ...links, delayMs, at: this.#at, ms: 0 }));
  }

  #pause(node: number): void {
    this.#demandRunning(node);
    this.#kinds.add('pauses');
    this.#scene.faults.push(this.#untilHealed({ kind: 'pause' as const, node, at: this.#turn(node), ms: 0 }));
  }

  #crash(node: number): void {
    this.#demandRunning(node);
    if (!this.#groupWith(node).mayCrash) this.#refuse(`crashes node ${this.#ids[node]}, whose group never crashes`);
    const crash = { kind: 'crash' as const, node, at: this.#turn(node), downMs: Infinity };
    this.#scene.faults.push(crash);
    this.#down.set(node, crash);
  }

  #restart(node: number): void {
    const crash = this.#down.get(node) ?? this.#refuse(`restarts node ${this.#ids[node]}, which has not crashed`);
    crash.downMs = this.#turn(node) - crash.at;
    this.#down.delete(node);
  }

  #heal(): void {
    for (const fault of this.#unhealed)
      fault.ms = (fault.node === undefined ? this.#at : this.#turn(fault.node)) - fault.at;
    this.#unhealed = [];
  }

  #untilHealed<Fault extends { at: number; ms: number }>(fault: Fault): Fault {
    this.#unhealed.push(fault);
    return fault;
  }

  /** The time of a node's next fault or recovery. */
  #turn(node: number): number {
    const at = Math.max(this.#at, this.#freeAt[node]!);
    this.#freeAt[node] = at + 1;
    return at;
  }

  #demandRunning(node: number): void {
    if (this.#down.has(node) || this.#unhealed.some((fault) => fault.node === node))
      this.#refuse(`calls \`${this.#call}\` for node ${this.#ids[node]}, which is already down or paused`);
  }

  #groupWith(node: number): Group {
    return this.#groups.find(({ nodes }) => nodes.includes(node))!;
  }

  #node(id: unknown): number {
    const node = this.#ids.indexOf(id as number);
    return node >= 0 ? node : this.#misused(id, 'the id of one of its nodes');
  }

  #links(side: unknown, others: unknown): Links {
    const nodesIn = (ids: unknown): number[] =>
      Array.isArray(ids) ? [...new Set(ids.map((id) => this.#node(id)))] : this.#misused(ids, 'a list of nodes’ ids');
    const from = nodesIn(side);
    const to = others == null ? range(this.#ids.length).filter((node) => !from.includes(node)) : nodesIn(others);
    if (from.length === 0 || to.length === 0) this.#refuse(`calls \`${this.#call}\` with no node on one side`);
    return { from, to, isMutual: true };
  }

  #milliseconds(ms: unknown, least: number, most: number): number {
    if (typeof ms === 'number' && ms >= least && ms <= most) return ms;
    return this.#misused(ms, `${least} to ${grouped(most)} milliseconds`);
  }

  #misused(given: unknown, wanted: string): never {
    return this.#refuse(`calls \`${this.#call}\` with ${described(given)}, but that takes ${wanted}`);
  }

  #refuse(clause: string): never {
    return refuse(`The scene \`${this.#id}\` ${clause}.`);
  }
}
