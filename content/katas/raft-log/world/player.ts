/** Plays a schedule and records its turns, for Run and for the suite. */
import { orMisuse } from '#content/families/cluster/world/fields.ts';
import { Instances } from '#content/families/cluster/world/instances.ts';
import type { Steps } from '#grader/check/steps.ts';
import { Crash, seen, type Subject } from '#grader/kit/world/subject.ts';
import { type Call, type Instance, isStart, Misuse, type Observer, type Step } from '#grader/sim/world/schedule.ts';
import { WatchedWorld } from '#grader/sim/world/watched-world.ts';
import { World } from '#grader/sim/world/world.ts';
import type { Environment, Message, Persistent } from '../api.d.ts';
import { Caller, withMoments } from './caller.ts';
import type { Execution } from './execution.ts';
import { Commits } from './harms.ts';
import { sameLog } from './logs.ts';
import { readMemory, replicaClass, replication } from './protocol.ts';
import type { LogSchedule } from './schedule.ts';
import { emptyDisk, type Memory, type Turn } from './turn.ts';

interface Supervision {
  /** Sees each turn, and the number of messages in flight. The first harm ends an execution anyway. */
  goesOn(turn: Turn, inFlight: number): boolean;
  standIn?(environment: Environment): object;
}

/** It plays one schedule at a time, and reuses its world. */
export class Player implements Observer<Message, Persistent> {
  readonly world: World<Message, Persistent>;
  #subject!: Subject;
  #supervision!: Supervision;
  #execution!: Execution;
  #instances!: Instances<Message>;
  #caller!: Caller;
  #commits!: Commits;
  /** Each node's last turn. */
  #last: (Turn | null)[] = [];
  #saves: Persistent[] = [];

  constructor(sights: Subject['sights'] = null) {
    this.world = sights ? new WatchedWorld(replication, this, sights) : new World(replication, this);
  }

  *play(schedule: LogSchedule, subject: Subject, supervision: Supervision): Steps<Execution> {
    const { world } = this;
    world.serve(subject);
    this.#subject = subject;
    this.#supervision = supervision;
    this.#instances = new Instances(subject, replicaClass);
    this.#caller = new Caller(schedule, this);
    this.#commits = new Commits();
    this.#last = schedule.world.ids.map(() => null);
    this.#saves = [];
    this.#execution = {
      schedule,
      turns: [],
      taken: this.#caller.taken,
      fates: [],
      probe: null,
      harm: null,
      crash: null,
    };
    try {
      const timed = withMoments(schedule);
      this.#instances.check(subject.promising ? yield* world.executing(timed, []) : world.execute(timed, []));
    } catch (thrown) {
      if (!(thrown instanceof Crash)) throw thrown;
      this.#execution.crash = {
        error: this.#instances.reported(thrown, world.guard),
        turn: this.#unchanged(world.step),
      };
    }
    return { ...this.#execution, fates: world.fates(), probe: this.#caller.probe };
  }

  memoryOf(node: number): Memory | null {
    const { up, paused } = this.world.slots[node]!;
    return up && !paused ? this.#last[node]!.after : null;
  }

  create(node: number, environment: object): Instance<Message> {
    if (this.#execution.schedule.standIns.includes(node))
      return this.#supervision.standIn!(environment as Environment) as Instance<Message>;
    const made = this.#instances.create(node, environment);
    const { sights } = this.#subject;
    return sights ? (seen(sights, this.world.step, made, replicaClass.methods) as object as typeof made) : made;
  }

  moment(index: number): Iterator<Call> | void {
    return this.#caller.moment(index);
  }

  /** A rule judges each state that a crash between two saves would leave, so no node need crash here. */
  crashesBeforeSaving(_node: number, state: Persistent): boolean {
    this.#saves.push(state);
    return false;
  }

  afterStep(step: Step<Message, Persistent>): boolean {
    const turn = this.#unchanged(step);
    const { instance, environment } = this.world.slots[step.node]!;
    if (instance === null) this.#subject.release(environment);
    else this.#read(turn, this.#instances.of(step.node) ?? instance);
    this.#last[step.node] = turn;
    this.#execution.turns.push(turn);
    if (turn.malformed === null) this.#execution.harm = this.#commits.note(turn);
    const isOver = turn.malformed !== null || this.#execution.harm !== null || this.#caller.isOver;
    return this.#supervision.goesOn(turn, this.world.pending) && !isOver;
  }

  #unchanged(step: Step<Message, Persistent>): Turn {
    const { at, node, kind, received, call, sent } = step;
    const { schedule, turns } = this.#execution;
    const { sights } = this.#subject;
    const last = this.#last[node];
    const found = last?.disk ?? schedule.world.disks[node] ?? emptyDisk;
    const before = isStart(kind) ? startedFrom(found) : last!.after;
    const turn: Turn = {
      event: turns.length,
      at,
      node,
      id: schedule.world.ids[node]!,
      kind,
      received,
      call,
      sent,
      before,
      after: before,
      found,
      saves: this.#saves,
      disk: this.world.slots[node]!.disk ?? emptyDisk,
      malformed: null,
      printed: sights ? this.#subject.printed() : '',
    };
    this.#saves = [];
    if (received || call) sights?.set(turn, sights.get(step));
    return turn;
  }

  #read(turn: Turn, replica: object): void {
    const memory = this.#subject.touch(() => orMisuse(() => readMemory(replica)));
    if (memory instanceof Misuse) turn.malformed = memory.message;
    else turn.after = memory;
    // Most events leave the log alone, and the rules can then tell that by its identity.
    if (sameLog(turn.after.log, turn.before.log)) turn.after.log = turn.before.log;
  }
}

const startedFrom = ({ currentTerm, log }: Persistent): Memory => ({
  currentTerm,
  state: 'Follower',
  log,
  commitIndex: 0,
});
