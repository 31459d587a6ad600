/**
 * Plays one schedule: the world acts, each event becomes a turn, every rule looks at it, and then it goes into the
 * books.
 */
import { Instances } from '#content/families/cluster/world/instances.ts';
import type { Origins } from '#contract/judge/judge-session.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Log } from '#grader/kit/world/log.ts';
import { Crash, seen, type Subject } from '#grader/kit/world/subject.ts';
import type { WorldFault } from '#grader/sim/world/faults.ts';
import type { Ending, Flight, Instance, Observer, NodeStep } from '#grader/sim/world/schedule.ts';
import { WatchedWorld } from '#grader/sim/world/watched-world.ts';
import { World } from '#grader/sim/world/world.ts';
import { downMs, Saves } from '../../world/between-saves.ts';
import { nodeClass, raft, type RaftDisk, type RaftMessage } from '../../world/protocol.ts';
import { traceOf } from '../../world/trace.ts';
import type { Details, Entry, Tear } from '../../world/turn.ts';
import { readTurn, unchangedTurn } from '../../world/turns.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import { Books } from '../books/books.ts';
import { leaderElected, leaderStays } from '../rules/live.ts';
import { rulesByOccasion } from '../rules/occasions.ts';
import type { End, Rule } from '../rules/rule.ts';
import { stateWellFormed } from '../rules/state.ts';
import type { RaftSchedule } from '../schedules/schedule.ts';
import { writtenOut } from '../schedules/written-out.ts';
import { canWait } from './can-wait.ts';
import { type Broken, Calm } from './calm.ts';
import { PeerMessages } from './peer-messages.ts';
import { Rounds } from './rounds.ts';
import { Triggers } from './triggers.ts';
import { countTurn, logTurn } from './turn-log.ts';

export interface Observed {
  /**
   * The schedule with every decision written out. If the execution neither broke a rule nor crashed, call this before
   * the player plays again: writing out every schedule would be too slow.
   */
  written(): RaftSchedule;
  findings: ReadonlyMap<string, Finding>;
  happened: readonly Turn[];
  /** Ids of the liveness rules that its calm put to the test. */
  reachedInCalm: readonly string[];
  /** Filled only in an observed execution. */
  details: ReadonlyMap<Turn, Details>;
}

/**
 * An execution continues this long after it breaks a rule, because the consequences are instructive: two votes, then
 * two leaders.
 */
const goOnMs = 600;
/** It continues for at most this many events, because some broken rules end in a storm of messages. */
const goOnEvents = 300;

/**
 * Plays schedules one at a time, and reuses its world. `play` throws a `Crash` if the submission ends the execution.
 */
export class Player implements Observer<RaftMessage, RaftDisk> {
  readonly #rules: readonly Rule[];
  readonly #rulesFor: (turn: Turn) => readonly Rule[];
  /** For a turn whose state cannot be read: other rules would draw false conclusions from it. */
  readonly #rulesOfForm: readonly Rule[];
  readonly #world: World<RaftMessage, RaftDisk>;
  /** The same world, if it is under observation. */
  readonly #watched: WatchedWorld<RaftMessage, RaftDisk> | null;
  /**
   * Collects which code handled each turn, sent each message and saved each state. Null unless the kit is locating a
   * line.
   */
  readonly #origins: Origins | null;
  #subject!: Subject;
  #log!: Log;
  #schedule!: RaftSchedule;
  #books!: Books;
  #peerMessages!: PeerMessages;
  #triggers!: Triggers;
  #rounds: Rounds | null = null;
  #saves!: Saves;
  #calm: Calm | null = null;
  #instances!: Instances<RaftMessage>;
  #findings = new Map<string, Finding>();
  #happened: Turn[] = [];
  #details = new Map<Turn, Details>();
  #injected: WorldFault[] = [];
  #brokenAt = Infinity;
  #brokenAfter = Infinity;
  #foundAtEnd = false;
  #idleTicksLeft = Infinity;

  constructor(rules: readonly Rule[], origins: Origins | null = null) {
    this.#rules = rules;
    this.#origins = origins;
    this.#watched = origins && new WatchedWorld(raft, this, origins);
    this.#world = this.#watched ?? new World(raft, this);
    this.#rulesFor = rulesByOccasion(rules.map(inOneShape));
    this.#rulesOfForm = rules.filter(({ id }) => id === stateWellFormed.id);
  }

  play(schedule: RaftSchedule, subject: Subject, log: Log): Observed {
    const scripted = this.#reset(schedule, subject, log);
    try {
      return this.#observed(this.#world.execute(schedule.world, scripted));
    } catch (thrown) {
      throw this.#told(thrown);
    }
  }

  /** As `play`, for a submission that may leave work in promises. */
  *playing(schedule: RaftSchedule, subject: Subject, log: Log): Steps<Observed> {
    const scripted = this.#reset(schedule, subject, log);
    try {
      return this.#observed(yield* this.#world.executing(schedule.world, scripted));
    } catch (thrown) {
      throw this.#told(thrown);
    }
  }

  create(node: number, environment: object): Instance<RaftMessage> {
    const made = this.#instances.create(node, environment);
    return seen(this.#subject, this.#world.step, made, nodeClass.methods);
  }

  afterStep(step: NodeStep<RaftMessage, RaftDisk>): boolean {
    const turn = this.#unchanged(step);
    const tear = this.#saves.end(turn);
    if (tear !== null) return this.#cutShort(turn, step, tear);
    readTurn(turn, this.#instances.of(step.node), this.#subject);
    if (this.#watched !== null) this.#see(turn, step, this.#watched);
    const books = this.#books;
    if (turn.event > 0) this.#calm?.until(turn.at);
    const rules = turn.malformed === null ? this.#rulesFor(turn) : this.#rulesOfForm;
    const anyBroken = this.#findings.size > 0;
    for (let index = 0; index < rules.length; index++) {
      const rule = rules[index] as Rule;
      if (anyBroken && this.#findings.has(rule.id)) continue;
      const found = rule.check(turn, books);
      if (found !== null) this.#broken({ id: rule.id, found }, turn);
    }
    this.#happened.push(turn);
    logTurn(this.#log, turn);
    if (turn.malformed !== null) return false;
    books.record(turn);
    countTurn(this.#log, turn);
    const faults = this.#triggers.strike(turn, books.nodes.length, this.#schedule.world.calmAt);
    for (let index = 0; index < faults.length; index++) this.#inject(faults[index] as WorldFault);
    if (this.#rounds?.follow(turn, books.slots[0]!.timers) === false) return false;
    if (!this.#watchCalm(turn)) return false;
    if (turn.kind === 'timer' && turn.sent.length === 0 && --this.#idleTicksLeft === 0) return false;
    return turn.at <= this.#brokenAt + goOnMs && turn.event <= this.#brokenAfter + goOnEvents;
  }

  crashesBeforeSaving(node: number, state: RaftDisk): boolean {
    const { slots, step } = this.#world;
    return this.#saves.crashesBefore(state, slots[node]?.disk ?? null, step, this.#books.nodes[node] as NodeBook);
  }

  scripted(flight: Flight<RaftMessage, RaftDisk>): void {
    this.#peerMessages.hear(flight, this.#entry());
  }

  moment(index: number): void {
    this.#peerMessages.moment(index, this.#entry());
  }

  /** Returns which nodes the judge plays. */
  #reset(schedule: RaftSchedule, subject: Subject, log: Log): boolean[] {
    const { world, liveness } = schedule;
    const scripted = world.ids.map((_, index) => schedule.peers.kind !== 'submission' && index > 0);
    this.#schedule = schedule;
    this.#subject = subject;
    this.#world.serve(subject);
    this.#log = log;
    this.#happened = [];
    this.#books = new Books(world.ids, world.disks, scripted, this.#happened, this.#world.slots);
    if (schedule.comparesTimeouts) for (const node of this.#books.nodes) node.waits = [];
    this.#peerMessages = new PeerMessages(schedule, this.#books, this.#world);
    this.#triggers = new Triggers(schedule.triggers);
    this.#rounds = this.#roundsOf(schedule);
    this.#saves = new Saves();
    this.#calm = liveness && new Calm(world, liveness, this.#books);
    this.#instances = new Instances(subject, nodeClass);
    this.#findings = new Map();
    this.#injected = [];
    this.#details = new Map();
    this.#brokenAt = Infinity;
    this.#brokenAfter = Infinity;
    this.#foundAtEnd = false;
    this.#idleTicksLeft = schedule.idleTicksMax ?? Infinity;
    return scripted;
  }

  #roundsOf({ peers }: RaftSchedule): Rounds | null {
    if (peers.kind !== 'cued') return null;
    return new Rounds(peers.rounds, {
      at: (at, action) => this.#peerMessages.at(at, action),
      say: (line) => this.#peerMessages.cue(line, this.#entry()),
      inject: (fault) => this.#inject(fault),
    });
  }

  #inject(fault: WorldFault): void {
    this.#injected.push(fault);
    this.#world.inject(fault);
  }

  #observed(ending: Ending): Observed {
    const { schedule } = this.#world;
    this.#instances.check(ending);
    if (ending.kind === 'ended') this.#atEnd(schedule.endAt);
    return this.#observation(this.#findings.size > 0);
  }

  #observation(failed: boolean): Observed {
    const happened = this.#happened;
    const kept = failed ? this.#written(happened) : null;
    return {
      written: () => kept ?? this.#written(happened),
      findings: this.#findings,
      happened,
      reachedInCalm: this.#calm?.reached(this.#world.now) ?? [],
      details: this.#details,
    };
  }

  #written(happened: readonly Turn[]): RaftSchedule {
    if (happened !== this.#happened) throw new Error('The player has since played another schedule');
    const endedAt = this.#foundAtEnd ? this.#schedule.world.endAt : this.#world.now;
    const fates = this.#world.fates();
    return writtenOut(this.#schedule, { fates, injected: this.#injected, said: this.#peerMessages.said, endedAt });
  }

  /** Adds the execution so far to a crash. The last event of its trace is the one that did not finish. */
  #told(thrown: unknown): unknown {
    if (!(thrown instanceof Crash)) return thrown;
    const crash = this.#instances.reported(thrown, this.#world.guard);
    crash.broken = [...this.#findings.keys()];
    const observed = this.#observation(true);
    crash.observed = observed;
    if (crash.trace !== undefined) return crash;
    const last = this.#unchanged(this.#world.step);
    if (this.#watched !== null) this.#see(last, this.#world.step, this.#watched);
    crash.trace = traceOf(observed.written(), [...this.#happened, last], this.#details);
    return crash;
  }

  /**
   * Records which function handled the turn. A start runs two, the constructor and `start`: either may have broken the
   * rule.
   */
  #see(turn: Turn, step: NodeStep<RaftMessage, RaftDisk>, world: WatchedWorld<RaftMessage, RaftDisk>): void {
    const origins = this.#origins;
    if (origins !== null && (step.kind === 'receive' || step.kind === 'timer')) origins.set(turn, origins.get(step));
    this.#details.set(turn, { timers: world.timersOf(step.node), console: this.#subject.printed() });
  }

  /** Records an event that did not finish. No rule judges it, but one judges the restart. */
  #cutShort(turn: Turn, step: NodeStep<RaftMessage, RaftDisk>, tear: Tear): true {
    if (this.#watched !== null) this.#see(turn, step, this.#watched);
    this.#happened.push(turn);
    logTurn(this.#log, turn);
    this.#books.record(turn);
    turn.node.tear = tear;
    // The faults have not stopped after all.
    this.#calm = null;
    this.#world.inject({ kind: 'restart', at: turn.at + downMs, node: turn.node.index });
    return true;
  }

  #unchanged(step: NodeStep<RaftMessage, RaftDisk>): Turn {
    const disk = this.#world.slots[step.node]?.disk ?? null;
    return unchangedTurn(step, this.#happened.length, this.#books.nodes[step.node] as NodeBook, disk);
  }

  #broken({ id, found }: Broken, turn: Turn): void {
    this.#findings.set(id, found);
    if (this.#brokenAt !== Infinity || canWait(id, found)) return;
    this.#brokenAt = turn.at;
    this.#brokenAfter = turn.event;
  }

  #watchCalm(turn: Turn): boolean {
    const seen = this.#calm === null ? null : this.#calm.look(turn);
    if (seen === null || seen === 'seen') return seen === null;
    this.#broken(seen, turn);
    // A leader that has fallen silent has no event in which to break a rule.
    if (seen.id === leaderStays.id) this.#overdue({ at: turn.at, books: this.#books });
    return false;
  }

  /** Checks what no event can show: that no leader emerged, or that a node fell silent while something was due. */
  #atEnd(at: number): void {
    if (this.#happened.length === 0 || this.#brokenAt !== Infinity) return;
    const books = this.#books;
    if (this.#calm === null) return this.#overdue({ at, books });
    // Nodes that misstate or misjudge their logs may elect nobody, even on a calm network.
    const hasLogs = books.nodes.some(({ lastLogIndex }) => lastLogIndex > 0);
    if (hasLogs && [...this.#findings.values()].some(({ stage }) => stage === 'logs')) return;
    const missed = this.#calm.missed(at);
    if (missed === null) return;
    this.#findings.set(missed.id, missed.found);
    // A silent node explains why no leader emerged. It must not turn a missed bonus into a failure.
    if (missed.id === leaderElected.id) this.#overdue({ at, books });
  }

  #overdue(end: End): void {
    for (const node of end.books.nodes) {
      if (node.scripted || !node.up || node.paused) continue;
      for (const rule of this.#rules) {
        const found = rule.due?.(node, end) ?? null;
        if (found === null || this.#findings.has(rule.id)) continue;
        this.#findings.set(rule.id, found);
        this.#foundAtEnd = true;
      }
    }
  }

  #entry(): Entry {
    return { event: Math.max(0, this.#happened.length - 1), at: this.#world.now };
  }
}

/** Rules differ in their optional parts, and the hot loop reads objects of one shape fastest. */
const inOneShape = ({ id, title, headline, explanation, source, on, reached, check }: Rule): Rule => ({
  id,
  title,
  headline,
  explanation,
  source,
  on,
  reached,
  check,
});
