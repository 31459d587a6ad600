/**
 * One leader's time with one bare majority. A *leader* is whichever node begins rounds, so a program need not elect one.
 *
 * Each round first gets one answer too few, and old answers in place of the missing one. Then it either gets its quorum,
 * or stops, which ends the epoch.
 */
import type { Random } from '#grader/sim/random.ts';
import type { Clients } from '../../play/clients.ts';
import { countIn, has, type NodeSet, only, pickFrom, someFrom } from '../node-set.ts';
import type { Sort } from '../workload.ts';
import type { Does } from './habits.ts';
import type { Network } from './network.ts';
import { answersTo, oldAnswers, oldCalls } from './old-messages.ts';
import type { Round, Rounds } from './rounds.ts';

/** What the epochs of one execution share. */
export interface Setting {
  random: Random;
  does: Does;
  rounds: Rounds;
  network: Network;
  clients: Clients;
  everyone: NodeSet;
  majority: number;
  /** Makes a request soon, and returns its sort. Unless that is given, it mostly differs from the last one's. */
  ask(node: number, sort?: Sort): Sort;
}

export interface EpochPlan {
  leader: number;
  quorum: NodeSet;
  /** The leader of the epoch before, if that was another. */
  lastLeader: NodeSet;
  isComeback: boolean;
  /** Its rounds all get their quorum, and its first request is a query. */
  isAudit: boolean;
}

/** An epoch ends after so many of its leader's new rounds, repeated rounds or replies. */
const max = { rounds: 12, repeats: 8, replies: 3 };
/** How often rivals go without answers so that a leader can come back, and how many rounds a leader gets to succeed. */
const rivalsMax = 5;
const triesMax = 2;
/** How many of its own retries a leader may have to wait for. */
const retries = [2, 8, 16, 40];

export class Epoch {
  leader: number;
  quorum: NodeSet;
  isAudit: boolean;
  /** The nodes that its last round has reached. */
  informed: NodeSet = 0;
  readonly counts = { rounds: 0, repeats: 0, replies: 0 };
  /** Whether the leader has gone on without a quorum. */
  isSuspect = false;
  readonly #setting: Setting;
  readonly #plan: EpochPlan;
  /** The node that answers in the leader's place, if any. */
  readonly #substitute: NodeSet;
  /** The rounds that are an answer short, and the last that has had its quorum. */
  #short: { round: Round; enough: NodeSet; meetsOld: boolean; stops: boolean }[] = [];
  #completed: Round | undefined;
  /** It ends once the network is quiet. */
  #isOver = false;
  #isElected = false;
  /** `made` until the leader's next round. */
  #request: 'due' | 'made' | 'none' = 'none';
  #sort: Sort | undefined;
  #rivalsLeft: number;
  /** Undefined unless the leader has had to wait. */
  #retriesLeft: number | undefined;

  constructor(setting: Setting, plan: EpochPlan) {
    const { random, does, everyone, network } = setting;
    this.#setting = setting;
    this.#plan = plan;
    this.leader = plan.leader;
    this.quorum = network.connected = plan.quorum;
    this.isAudit = plan.isAudit;
    this.#rivalsLeft = plan.isComeback && !plan.isAudit ? rivalsMax : 0;
    this.#substitute = does('skipSelf') ? someFrom(random, 1, everyone & ~plan.quorum) : 0;
  }

  /** It changes whenever the leader does something. */
  get progress(): number {
    return this.counts.rounds + this.counts.replies - (this.#retriesLeft ?? 0);
  }

  /** Only a task may call this. */
  begin(): void {
    const { random, does, rounds, clients, network } = this.#setting;
    const last = rounds.begun[this.leader]!.at(-1);
    const isBusy = clients.isOpenAt(this.leader);
    // An old leader gets its query before it can learn of its successor.
    if (rounds.hasElections && this.#plan.isComeback && this.isAudit) return this.#ask(this.leader);
    if (!rounds.hasElections && isBusy && does('wait')) {
      this.#retriesLeft = random.pick(retries);
      this.isAudit = false;
      network.connected = 0;
      return;
    }
    const resumes = last !== undefined && !last.isComplete && does('resume');
    if (!rounds.hasElections && (!resumes || !isBusy || this.isAudit || does('pileUp'))) this.#ask(this.leader);
    if (!resumes) return;
    this.counts.rounds++;
    this.#complete(last);
  }

  /** What looked like elections may be gossip, so a leader that has had time for several gets its request anyway. */
  askUnlessElected(): void {
    if (this.#setting.rounds.hasElections && !this.#isElected && this.#sort === undefined) this.#ask(this.leader);
  }

  /** A node has replied or begun its next phase, on an answer to this round. Only a completed one gives it the right. */
  noteProgress(node: number, answered: Round | undefined): void {
    if (node !== this.leader || this.#short.length === 0 || (answered && answered === this.#completed)) return;
    this.#short = [];
    this.isSuspect = true;
  }

  noteReply(node: number): void {
    const { does, network } = this.#setting;
    if (!has(this.quorum, node)) return;
    this.#request = 'due';
    this.#isOver ||= ++this.counts.replies >= max.replies || this.isSuspect || does('endAtReply');
    network.stayBusy();
  }

  /** Decides whom a round reaches. One that `announces` a reply mostly reaches nobody, or little could go wrong later. */
  noteRound(round: Round, announces: boolean): void {
    const { random, rounds, network } = this.#setting;
    const { cause, isRepeat } = round;
    if (round.node !== this.leader && !this.#takesOver(round)) return;
    if (this.#retriesLeft && --this.#retriesLeft > 0) return;
    network.connected = this.quorum;
    if (announces && random.chance(0.85)) this.#isOver = round.isComplete = true;
    if (this.#isOver) {
      // An update that piles up behind a stopped one goes as far.
      if (cause === 'request' || this.#request === 'made') round.reach = this.informed;
      this.#request = 'none';
      network.stayBusy();
      return;
    }
    this.counts[isRepeat ? 'repeats' : 'rounds']++;
    this.#isOver = this.counts.rounds > max.rounds || (this.#isElected && this.counts.repeats > max.repeats);
    if (this.counts.rounds > triesMax) this.#rivalsLeft = 0;
    // An elected leader decides a request in one round. Any other node needs a first round to prepare that.
    const isForRequest = cause === 'timer' ? this.#request === 'made' : this.#isElected || cause === 'request';
    if (isRepeat) round.reach = this.quorum;
    else this.#steer(round, rounds.hasElections ? isForRequest : cause === 'answers');
    // A leader that has a successor may never learn of it, so its heartbeats prove nothing.
    const hasSuccessor = (rounds.lastElected ?? round.node) !== round.node;
    const keepsLeading = !hasSuccessor && (this.counts.repeats > 1 || this.counts.rounds > triesMax + 1);
    if (keepsLeading || cause === 'answers' || cause === 'message') this.#noteElected();
  }

  /** Takes the next step, now that all messages have arrived. Returns whether the epoch is over. */
  step(): boolean {
    const { random, does, rounds, network, clients } = this.#setting;
    const completed = this.#completed;
    this.#completed = undefined;
    if (this.#short.length > 0) this.#stepShortRound();
    else if (completed && does('oldCalls')) network.deliver(oldCalls(rounds, completed, random));
    else if (this.#isOver) return this.#request !== 'made' || !rounds.hasElections;
    else if (this.#request === 'due') {
      const passedOn = rounds.singles[this.leader]!;
      if (passedOn.length > 0 && does('oldRequests')) network.deliver([random.pick(passedOn)]);
      const asksFollower = rounds.hasElections && !this.isAudit && does('askFollower');
      this.#ask(asksFollower ? pickFrom(random, this.quorum, ~only(this.leader)) : this.leader);
    } else if (!rounds.hasElections)
      return this.counts.rounds + this.counts.repeats > (clients.isOpenAt(this.leader) ? triesMax : 0);
    return false;
  }

  /** Whether another node's round makes it the leader. */
  #takesOver(round: Round): boolean {
    const isShutOut = round.cause === 'timer' && (this.#isElected || has(this.#plan.lastLeader, round.node));
    if (isShutOut || !has(this.quorum, round.node) || this.#isOver || this.#retriesLeft || this.#short.length > 0)
      return false;
    if (this.#rivalsLeft === 0) {
      // A node that has passed a request on was no leader, and its successor needs no election.
      this.#isElected &&= this.#request === 'made';
      this.leader = round.node;
      return true;
    }
    if (round.isRepeat) return false;
    // The others still hear the rival, because a leader that has fallen behind in terms or ballots could never win.
    this.#rivalsLeft--;
    round.reach = this.quorum;
    round.hears = false;
    return false;
  }

  #noteElected(): void {
    const { does, rounds, clients } = this.#setting;
    if (this.#isElected || !rounds.hasElections) return;
    this.#isElected = true;
    rounds.lastElected = this.leader;
    this.counts.repeats = 0;
    this.#rivalsLeft = 0;
    if (this.isAudit || !clients.isOpenAt(this.leader) || does('askAgain')) this.#request = 'due';
  }

  #steer(round: Round, isDeciding: boolean): void {
    const { random, does, network, everyone, majority } = this.#setting;
    if (this.#request === 'made') this.#request = 'none';
    const isSpared = this.isAudit || this.isSuspect || this.#retriesLeft !== undefined;
    if (isDeciding && !isSpared && does('changeQuorum')) {
      const others = someFrom(random, majority - 1, everyone & ~only(round.node), ~this.quorum);
      this.quorum = network.connected = only(round.node) | others;
    }
    const stops = !isSpared && does(isDeciding ? 'stopDeciding' : round.cause === 'timer' ? 'stopTimed' : 'stopOther');
    const meetsOld = does('oldAnswers');
    network.stayBusy();
    if (!stops && !(meetsOld && network.mayDelay)) return this.#noteComplete(round, this.#enough(round));
    round.hears = !(stops && does('withholdAnswers'));
    round.reach = this.informed = round.hears ? this.#tooFew(round, stops) : this.#enough(round);
    this.#short.push({ round, enough: this.#enough(round), meetsOld, stops });
  }

  /** A node that sends itself nothing counts itself all the same. */
  #tooFew(round: Round, stops: boolean): NodeSet {
    const { random, does, rounds, majority } = this.#setting;
    const own = has(round.receivers, round.node) ? 0 : only(round.node);
    const count = stops && does('reachNobody') ? 0 : majority - 1 - countIn(own);
    const rival = stops && count > 0 && does('reachLastLeader') ? this.#plan.lastLeader & ~own : 0;
    // The nodes that answered its last stopped round have old answers to offer, so they are better left out.
    const stopped = rounds.begun[round.node]!.findLast(
      ({ isComplete, cause, answers }) => !isComplete && cause !== 'timer' && answers.length > 0,
    );
    const others = this.#enough(round) & ~own & ~rival;
    return own | rival | someFrom(random, count - countIn(rival), others, ~(stopped?.reach ?? 0));
  }

  #enough({ node, receivers }: Round): NodeSet {
    const substitute = has(receivers, node) ? this.#substitute & ~this.quorum : 0;
    return substitute === 0 ? this.quorum : (this.quorum & ~only(node)) | substitute;
  }

  #stepShortRound(): void {
    const { random, does, rounds, network, majority } = this.#setting;
    const short = this.#short[0]!;
    const { round } = short;
    if (short.meetsOld) {
      short.meetsOld = false;
      const again = round.hears && does('repeatedAnswers') ? answersTo(round).slice(0, 1) : [];
      for (let nth = 1; nth < majority; nth++) network.deliver(again);
      return network.deliver(oldAnswers(rounds, round, random));
    }
    this.#short.shift();
    if (!short.stops) return this.#complete(round, short.enough);
    this.#isOver = true;
    network.stayBusy();
    if (this.#sort !== 'update' || !does('pileUp')) return;
    this.#request = 'made';
    for (let left = random.between(1, 2); left > 0; left--) this.#setting.ask(round.node, 'update');
  }

  /** Only a task may call this. */
  #complete(round: Round, enough = this.#enough(round)): void {
    this.#noteComplete(round, round.reach | enough);
    this.#setting.network.release(round);
  }

  #noteComplete(round: Round, reach: NodeSet): void {
    round.isComplete = round.hears = true;
    round.reach = this.informed = reach;
    this.#completed = round;
  }

  #ask(node: number): void {
    const isAudit = this.isAudit && this.counts.replies === 0;
    this.#request = 'made';
    this.#sort = this.#setting.ask(node, isAudit ? 'query' : undefined);
    if (this.#sort === 'update' && this.#setting.does('pair')) this.#setting.ask(node, this.#sort);
  }
}
