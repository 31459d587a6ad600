/** The visible scenario: three nodes on a calm network, whose leader is stopped once and comes back. */
import { Instances } from '#content/families/cluster/world/instances.ts';
import type { RunResult } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';
import { Crash, seen, type Subject } from '#grader/kit/world/subject.ts';
import { lasting } from '#grader/sim/world/faults.ts';
import {
  type Instance,
  isStart,
  type Observer,
  type NodeStep,
  type WorldSchedule,
} from '#grader/sim/world/schedule.ts';
import { World } from '#grader/sim/world/world.ts';
import { downMs, Saves } from './between-saves.ts';
import { nodeClass, raft, type RaftDisk, type RaftMessage } from './protocol.ts';
import { summaryOf } from './summary.ts';
import { traceOf } from './trace.ts';
import type { KnownNode, TurnOf } from './turn.ts';
import { readTurn, unchangedTurn } from './turns.ts';

const ids = [0, 1, 2];
const endAt = 1_200;
/** Long enough for the first heartbeats and their replies, whose lines would leave no room to label the crash. */
const leadsMs = 25;
const leaderDownMs = 400;

export const shownWorld = (seed: number): WorldSchedule<RaftDisk> => ({
  ids,
  disks: [null, null, null],
  seed,
  commonDraws: 0,
  faults: [],
  moments: [],
  fates: null,
  calmAt: endAt,
  endAt,
  network: { delayMinMs: 4, delayMaxMs: 12, loss: 0, duplication: 0, spike: 0, spikeMs: 0 },
});

/** Plays 1,200 virtual ms. Throws a `Crash` if the submission ends the execution. */
export const visible = (subject: Subject, seed: number): Steps<RunResult> =>
  new Showing(subject).play(shownWorld(seed));

/** Records one execution. The suite's player does the same, but it also keeps the books, which are secret. */
class Showing implements Observer<RaftMessage, RaftDisk> {
  readonly #subject: Subject;
  readonly #world = new World<RaftMessage, RaftDisk>(raft, this);
  readonly #nodes = ids.map(newNode);
  readonly #instances: Instances<RaftMessage>;
  readonly #saves = new Saves();
  readonly #happened: TurnOf[] = [];
  #hadLeader = false;

  constructor(subject: Subject) {
    this.#subject = subject;
    this.#instances = new Instances(subject, nodeClass);
    this.#world.serve(subject);
  }

  *play(schedule: WorldSchedule<RaftDisk>): Steps<RunResult> {
    const world = this.#world;
    const subject = this.#subject;
    try {
      this.#instances.check(subject.promising ? yield* world.executing(schedule, []) : world.execute(schedule, []));
    } catch (thrown) {
      throw thrown instanceof Crash ? this.#instances.reported(thrown, world.guard) : thrown;
    }
    const trace = traceOf({ world: { ...schedule, fates: world.fates() } }, this.#happened);
    return { kind: 'ran', trace, summary: summaryOf(schedule, this.#happened), complaints: [] };
  }

  create(node: number, environment: object): Instance<RaftMessage> {
    return seen(this.#subject, this.#world.step, this.#instances.create(node, environment), nodeClass.methods);
  }

  afterStep(step: NodeStep<RaftMessage, RaftDisk>): boolean {
    // Events earn CPU time, or a flood of them would look like an endless loop.
    this.#subject.meter.count();
    const node = this.#nodes[step.node]!;
    const turn = unchangedTurn(step, this.#happened.length, node, this.#world.slots[step.node]!.disk);
    const tear = this.#saves.end(turn);
    if (tear === null) readTurn(turn, this.#instances.of(step.node), this.#subject);
    else this.#world.inject({ kind: 'restart', at: turn.at + downMs, node: node.index });
    this.#happened.push(turn);
    if (turn.malformed !== null) return false;
    node.term = turn.term;
    node.vote = turn.vote;
    node.role = turn.kind === 'crash' ? 'Follower' : turn.role;
    if (tear !== null || isStart(turn.kind)) node.tear = tear;
    if (turn.wins && !this.#hadLeader) this.#stopLeader(turn);
    return true;
  }

  crashesBeforeSaving(node: number, state: RaftDisk): boolean {
    const { slots, step } = this.#world;
    return this.#saves.crashesBefore(state, slots[node]!.disk, step, this.#nodes[node]!);
  }

  /** Crashes the first leader soon after its win, unless it could not come back before the end. */
  #stopLeader(win: TurnOf): void {
    this.#hadLeader = true;
    const at = Math.ceil(win.at) + leadsMs;
    if (at + leaderDownMs >= endAt) return;
    for (const fault of lasting({ kind: 'crash', at, node: win.node.index }, at + leaderDownMs))
      this.#world.inject(fault);
  }
}

function newNode(id: number): KnownNode {
  return { index: id, id, term: 0, vote: -1, role: 'Follower', lastLogIndex: 0, lastLogTerm: 0, tear: null };
}
