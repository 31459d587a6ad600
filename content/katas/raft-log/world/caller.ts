/**
 * Turns a schedule's actions into calls, and then runs the calm. The world asks for each call just before it makes it,
 * so no schedule, however it was shrunk, can lead to a call that the contract rules out.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Call } from '#grader/sim/world/schedule.ts';
import type { World } from '#grader/sim/world/world.ts';
import type { Message, Persistent } from '../api.d.ts';
import { callOf, electionCalls, type Electorate, votersFor } from './elections.ts';
import { commandOf } from './logs.ts';
import { type Action, type LogSchedule, tickMs } from './schedule.ts';

/** The prompt's limit. A leader may back up by one entry per tick, and then send one entry per tick. */
const ticksFor = (entries: number): number => 10 + 3 * entries;
/** Old leaders learn of a higher term from one tick's replies, and then any majority can elect one of its own. */
const roundsToElect = 3;

/** The calm's proposal, which all running `nodes` must commit within so many `ticks`. */
interface Probe {
  index: number;
  nodes: readonly number[];
  ticks: number;
  isOverdue: boolean;
}

/** The schedule as the world needs it, with a moment for each action and one for the calm. */
export function withMoments({ world, actions }: LogSchedule): LogSchedule['world'] {
  const moments = actions.map(({ at }) => at);
  return { ...world, moments: world.endAt > world.calmAt ? moments.concat(world.calmAt) : moments };
}

/** It serves one execution. */
export class Caller {
  /** The actions that took place, each with exactly the nodes that it called. */
  readonly taken: Action[] = [];
  probe: Probe | null = null;
  /** The calm has shown all that it can. */
  isOver = false;
  readonly #schedule: LogSchedule;
  readonly #cluster: Electorate & { world: World<Message, Persistent> };
  #term: number;
  #commands: number;
  #rounds = 0;

  constructor(schedule: LogSchedule, cluster: Electorate & { world: World<Message, Persistent> }) {
    this.#schedule = schedule;
    this.#cluster = cluster;
    this.#term = Math.max(...schedule.world.disks.map((disk) => disk?.currentTerm ?? 0));
    this.#commands = Math.max(...schedule.world.disks.map((disk) => disk?.log.length ?? 0));
  }

  /** For `Observer.moment`. */
  moment(index: number): Iterator<Call> | void {
    const { actions } = this.#schedule;
    const { world } = this.#cluster;
    if (index < actions.length) return this.take(actions[index]!);
    return index === actions.length ? world.moment(world.calmDown(), 0) : this.#calmRound();
  }

  *take(action: Action): Generator<Call> {
    if (action.kind === 'elect') return yield* this.#elect(action);
    for (const node of action.nodes) {
      if (this.#cluster.memoryOf(node)?.state !== 'Leader') continue;
      this.taken.push({ ...action, nodes: [node] });
      if (action.kind === 'propose') {
        if (!action.again || this.#commands === 0) this.#commands++;
        yield callOf(node, 'propose', commandOf(this.#commands - 1));
      } else if (this.#schedule.standIns.includes(node)) yield callOf(node, 'tick', action.back ?? 0, action.most ?? 2);
      else yield callOf(node, 'tick');
    }
  }

  #elect(action: Action): Call[] {
    for (const candidate of action.nodes) {
      const voters = votersFor(this.#cluster, candidate, this.#term + 1, action.nodes);
      if (voters === null) continue;
      this.taken.push({ ...action, nodes: [candidate, ...voters] });
      return electionCalls(candidate, voters, ++this.#term);
    }
    return [];
  }

  *#calmRound(): Generator<Call> {
    const { world } = this.#cluster;
    const nodes = range(world.slots.length).filter((node) => this.#cluster.memoryOf(node) !== null);
    const isConnected = nodes.every((from) => nodes.every((to) => !world.isCut(from, to)));
    if (!this.probe && isConnected && 2 * nodes.length > world.slots.length) yield* this.#startProbe(nodes);
    const { probe } = this;
    const isDone = probe !== null && nodes.every((node) => this.#hasCommitted(node, probe.index));
    this.isOver = isDone || this.#rounds++ === (probe?.ticks ?? roundsToElect);
    if (probe) probe.isOverdue = this.isOver && !isDone;
    if (this.isOver) return;
    world.moment(world.now + tickMs, 0);
    yield* this.take({ kind: 'tick', at: world.now, nodes });
  }

  /** A leader of the last term stays, because an election would hide that the faults have left it stuck. */
  *#startProbe(nodes: number[]): Generator<Call> {
    const at = this.#cluster.world.now;
    const leads = (node: number): boolean => {
      const memory = this.#cluster.memoryOf(node);
      return memory?.state === 'Leader' && memory.currentTerm === this.#term;
    };
    if (!nodes.some(leads)) yield* this.take({ kind: 'elect', at, nodes });
    const leader = nodes.find(leads);
    if (leader === undefined) return;
    const index = this.#cluster.memoryOf(leader)!.log.length + 1;
    yield* this.take({ kind: 'propose', at, nodes: [leader] });
    this.probe = { index, nodes, ticks: ticksFor(index), isOverdue: false };
    this.#rounds = 0;
  }

  #hasCommitted(node: number, index: number): boolean {
    const { log, commitIndex } = this.#cluster.memoryOf(node)!;
    return commitIndex >= index && log[index - 1]?.term === this.#term;
  }
}
