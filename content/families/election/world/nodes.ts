/** An election's nodes while it runs: it starts and stops their programs, and keeps track of who leads. */
import { findUncallable } from '#grader/kit/world/methods.ts';
import { seen, type Subject } from '#grader/kit/world/subject.ts';
import type { Turn } from '#grader/sim/service/history.ts';
import type { Process } from '#grader/sim/service/process.ts';
import type { World } from '#grader/sim/service/world.ts';
import type { Coordination, ElectionTypes } from './coordination.ts';
import { environmentOf } from './environment.ts';
import { limits } from './limits.ts';
import type { FaultEffect, Schedule, Who } from './schedule.ts';

const methods = ['start', 'stop'] as const;

interface Candidate {
  start(): unknown;
  stop(): unknown;
}

export interface Node {
  process: Process<ElectionTypes>;
  /** These three are set in its first turn. The judge calls the program's `instance` through `candidate`. */
  environment?: object;
  instance?: Candidate;
  candidate: Candidate | undefined;
  /** While it leads. */
  token: number | undefined;
  stopCalledAt: number | undefined;
  stoppedAt: number | undefined;
  /** When it made each request. */
  requests: number[];
}

const nothing = (): undefined => undefined;

export class Nodes {
  /** By index: the latest life. */
  readonly all: Node[] = [];
  readonly #world: World<ElectionTypes>;
  readonly #coordination: Coordination<ElectionTypes>;
  readonly #schedule: Schedule;
  readonly #subject: Subject;
  /** The fenced resource's whole state. */
  #greatest = -Infinity;

  constructor(world: World<ElectionTypes>, on: Coordination<ElectionTypes>, schedule: Schedule, subject: Subject) {
    this.#world = world;
    this.#coordination = on;
    this.#schedule = schedule;
    this.#subject = subject;
  }

  /** Those that are up or paused, and have not been told to stop. */
  running(): Node[] {
    return this.all.filter(({ process, stopCalledAt }) => process.condition !== 'down' && stopCalledAt === undefined);
  }

  /** Of two that lead, the one with the greater token is the leader. */
  find(who: Who): Node | undefined {
    if (typeof who === 'number') return this.all[who];
    const leaders = this.running().filter(({ token }) => token !== undefined);
    return leaders.sort((one, other) => other.token! - one.token!)[0];
  }

  start(client: number): void {
    const process = this.#world.start(client, () => {
      const own = this.#coordination.equip(this.#world, process, this.#schedule);
      const environment = (node.environment = environmentOf(process, this.#schedule.seed, own));
      const Candidate = this.#subject.load()['Candidate'] as new (environment: object) => Candidate;
      this.#await(
        node,
        () => {
          process.inspector?.runs(Candidate);
          const candidate = new Candidate(environment);
          node.candidate = seen(this.#subject, node, candidate, methods);
          node.instance = candidate;
          return this.#call(node, 'start');
        },
        nothing,
      );
    });
    const blank = { candidate: undefined, token: undefined, stopCalledAt: undefined, stoppedAt: undefined };
    const node: Node = (this.all[client] = { process, requests: [], ...blank });
  }

  strike(node: Node, effect: FaultEffect): void {
    const world = this.#world;
    const { client } = node.process.life;
    if (effect.kind === 'stop') this.#stop(node);
    else if (effect.kind === 'cut') world.cut(client, effect.direction, effect.ms, effect.noticeMs);
    else if (effect.kind === 'pause') world.pause(client, effect.ms, () => this.#resumed(node));
    else if (world.crash(client)) {
      if (node.environment) this.#subject.release(node.environment);
      if (effect.ms !== undefined) world.at(world.now + effect.ms, () => this.start(client));
    }
  }

  afterTurn({ life, actions, at }: Turn<ElectionTypes>): void {
    const node = this.all[life.client]!;
    this.#subject.inspector?.end(node.candidate, node.environment);
    for (const action of actions) {
      if (action.kind === 'request') node.requests.push(at);
      else if (action.kind === 'stopped') node.stoppedAt = at;
      else if (action.kind === 'follow') node.token = undefined;
      else if (action.kind === 'lead' && node.token !== action.token) {
        node.token = action.token;
        this.#write(node);
      }
    }
    if (node.requests.length < 2 * limits.requestsMax) return;
    // It has broken the limit by far, and the rest would only take time.
    if (at - node.requests.at(-2 * limits.requestsMax)! < limits.paceWindowMs) this.#world.end();
  }

  /** A paused node is told when it resumes. */
  #stop(node: Node): void {
    const { process } = node;
    if (node.stopCalledAt !== undefined || process.condition === 'down') return;
    node.stopCalledAt = process.now;
    const stopped = (): void => process.ask(nothing, nothing, () => ({ kind: 'stopped' }));
    process.receive({ cause: 'stop', handle: () => this.#await(node, () => this.#call(node, 'stop'), stopped) });
  }

  /** Checks the methods before each call, because a field may hide one at any time. */
  #call({ process, instance, candidate }: Node, method: keyof Candidate): unknown {
    const uncallable = findUncallable('Candidate', instance!, method === 'start' ? methods : [method]);
    if (!uncallable) return candidate![method]();
    return process.ask(nothing, () => {
      throw this.#subject.misuse(`${uncallable.message}.`, uncallable.by);
    });
  }

  /** Calls a method that may return a promise. A rejection is an error that escaped. */
  #await({ process }: Node, call: () => unknown, settled: () => void): void {
    const failed = (thrown: unknown): void => {
      const { message } = this.#subject.crash(thrown);
      process.ask(nothing, () => this.#world.escape(process, message, thrown));
    };
    process.tell(() => void process.Promise.resolve(call()).then(settled, failed));
  }

  /** Its work was paused too, and goes on before the node can learn anything. */
  #resumed(node: Node): void {
    this.#write(node);
    this.#world.at(this.#world.now + limits.graceMs + 1, () => this.#write(node));
  }

  #write({ process, token }: Node): void {
    if (token === undefined || process.condition !== 'up') return;
    const refused = token < this.#greatest;
    const greatest = (this.#greatest = Math.max(this.#greatest, token));
    const aside = { kind: 'write', client: process.life.client, token, refused, greatest } as const;
    this.#world.aside(aside);
  }
}
