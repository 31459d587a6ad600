/**
 * The adversary that changes leaders. It strings epochs together, each with a quorum that knows as little as possible of
 * the last. It keeps the program's time: it acts when the network is quiet, and otherwise waits for the next round.
 * In a kata with groups it mostly works within one, and leaves all other messages alone.
 */
import type { Description } from '#contract/folder/description.ts';
import { groupsIn } from '../../author/groups.ts';
import type { Adversary, Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Action, Kata, Letter, Turn } from '../../play/context.ts';
import { type Cluster, type DownMs, type Fate, usualDelayMs } from '../../play/script.ts';
import type { Mix } from '../mix.ts';
import { countIn, has, type NodeSet, only, pickFrom, someFrom } from '../node-set.ts';
import { type Sort, Workload } from '../workload.ts';
import { Epoch, type EpochPlan, type Setting } from './epoch.ts';
import { type Does, drawHabits } from './habits.ts';
import { Network } from './network.ts';
import { Rounds } from './rounds.ts';

/** Only a program that ticks quickly gets this far, or one whose backlog grows with each retry. */
const max = { events: 2_000, messages: 10_000 };
/** A program that ticks without ever electing spends these in vain. */
const firstTicksMax = 300;
/** A program that begins no round for so many epochs has nothing left to decide. */
const idleEpochsMax = 3;
/** Few executions end with the time to settle, which is dear, and lets all slow messages arrive at once. */
const settling = { chance: 0.05, slowMax: 200 };

function drawMembers(description: Description, { random, everyone, cluster }: Mix): NodeSet {
  const replicated = groupsIn(description, cluster.ids.length).filter(({ name, nodes }) => name && nodes.length > 1);
  if (replicated.length === 0 || random.chance(0.2)) return everyone;
  return random.pick(replicated).nodes.reduce((set, node) => set | only(node), 0);
}

export class LeaderChanges implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient = false;
  readonly #mix: Mix;
  /** The nodes whose leaders change. */
  readonly #members: NodeSet;
  readonly #does: Does;
  readonly #workload: Workload;
  /** What tells a client that a request has succeeded. */
  readonly #result: 'reply' | 'output';
  readonly #epochsMax: number;
  readonly #past: Epoch[] = [];
  /** Undefined before the first, and after the last. */
  #epoch: Epoch | undefined;
  #lastSort: Sort = 'query';
  #controls!: Controls;
  #setting!: Setting;

  constructor(kata: Kata, mix: Mix) {
    const { description, signatures } = kata;
    this.#mix = mix;
    this.#members = drawMembers(description, mix);
    this.#does = drawHabits(mix);
    this.#epochsMax = mix.random.pick([5, 8, 12]);
    this.#workload = new Workload(mix, kata, 2 * this.#epochsMax + 4);
    this.#result = signatures.operations.values().some(({ reply }) => reply) ? 'reply' : 'output';
    this.cluster = this.#workload.cluster;
  }

  begin(controls: Controls): void {
    const { random } = this.#mix;
    const everyone = this.#members;
    const rounds = new Rounds(controls, everyone);
    const network = new Network(this.#mix, controls, rounds, () => void (this.#epoch?.step() && this.#nextEpoch()));
    const majority = (countIn(everyone) >> 1) + 1;
    const { clients } = (this.#controls = controls);
    this.#setting = { random, does: this.#does, rounds, network, clients, everyone, majority, ask: this.#ask };
    controls.at(Math.max(...this.cluster.startsAt) + usualDelayMs, () => this.#nextEpoch());
  }

  fateOf(letter: Letter): Fate {
    return this.#setting.network.fateOf(letter);
  }

  mayRepeat(): boolean {
    return this.#mix.faults.has('duplicates');
  }

  trap(_event: number, done: readonly Action[], next: Action): DownMs | undefined {
    const isLateSave = next === 'save' && done.some((action) => action !== 'save');
    return isLateSave && this.#does('restart') ? 1 : undefined;
  }

  after(turn: Turn, seen: readonly Entry[]): void {
    const { mail, clients } = this.#controls;
    if (turn.event > max.events || mail.letters.length > max.messages || clients.isHalfFull)
      return this.#controls.abandon();
    const { rounds } = this.#setting;
    const round = rounds.note(turn);
    const hasReplied = seen.some(({ witnessed }) => witnessed.kind === this.#result);
    if (hasReplied || round?.cause === 'answers')
      this.#epoch?.noteProgress(turn.node, turn.received ? rounds.around(turn.received) : undefined);
    // A node outside the group may be passing its leader's answer on.
    if (hasReplied) this.#epoch?.noteReply(has(this.#members, turn.node) ? turn.node : this.#epoch.leader);
    if (round && this.#epoch) this.#epoch.noteRound(round, hasReplied && round.cause !== 'request');
    else if (round) round.reach = this.#mix.everyone;
  }

  /** A mistake shows only if a query follows an update, so the two mostly take turns. */
  readonly #ask: Setting['ask'] = (node, given) => {
    const sort = given ?? ((this.#lastSort === 'query') === this.#does('alternate') ? 'update' : 'query');
    this.#setting.network.stayBusy(1);
    if (this.#workload.left.length > 0) {
      const request = this.#workload.takeA(this.#does('askConditional') ? 'conditional' : sort, node);
      // The time to settle counts from the last request, so none may come once that has begun.
      this.#controls.at(0, () => void (this.#epoch && this.#controls.decide(request)));
    }
    return (this.#lastSort = sort);
  };

  #nextEpoch(): void {
    const controls = this.#controls;
    const { world } = controls;
    const last = this.#epoch;
    this.#epoch = undefined;
    if (last) this.#past.push(last);
    if (last && this.#endsAfter(last)) {
      const settles = controls.mail.slow <= settling.slowMax && this.#mix.random.chance(settling.chance);
      return settles ? controls.finish() : controls.abandon();
    }
    const plan = this.#planAfter(last);
    const epoch = (this.#epoch = new Epoch(this.#setting, plan));
    const restarted = last && this.#does('restart') ? this.#toRestart(last, plan) : 0;
    for (const node of this.cluster.tags) if (has(restarted, node)) controls.decide({ kind: 'crash', node, downMs: 1 });
    if (last || world.pending === 0) controls.at(world.now + 2, () => this.#begin(epoch));
    else this.#awaitElection(epoch);
  }

  /**
   * A program that sets timers as it starts may be about to elect a leader, which an open request would disguise. So the
   * first epoch waits for its time-out, and for as long again whenever the program has only ticked.
   */
  #awaitElection(epoch: Epoch): void {
    const controls = this.#controls;
    const { world, timers, kata } = controls;
    const { ticks } = timers;
    controls.at(world.now + 2 + controls.timeoutMs, () => {
      const isCounting = timers.ticks > ticks && !this.#setting.rounds.hasElections;
      const mayWait = timers.ticks < firstTicksMax && world.now < kata.description.settleMs;
      if (isCounting && mayWait) this.#awaitElection(epoch);
      else this.#begin(epoch);
    });
  }

  #begin(epoch: Epoch): void {
    if (this.#epoch !== epoch) return;
    const controls = this.#controls;
    const isElecting = this.#past.length === 0 && epoch.counts.rounds > 0 && this.#setting.rounds.hasElections;
    if (!isElecting) epoch.begin();
    this.#endIfStuck(epoch);
    const asksAt = controls.world.now + 4 * controls.timeoutMs;
    controls.at(asksAt, () => void (this.#epoch === epoch && epoch.askUnlessElected()));
  }

  /** A right program answers within the time to settle, so an epoch without progress for that long has no more to show. */
  #endIfStuck(epoch: Epoch): void {
    const controls = this.#controls;
    const { progress } = epoch;
    controls.at(controls.world.now + controls.kata.description.settleMs, () => {
      if (this.#epoch !== epoch) return;
      if (epoch.progress === progress) this.#nextEpoch();
      else this.#endIfStuck(epoch);
    });
  }

  #endsAfter({ isAudit, counts }: Epoch): boolean {
    const past = this.#past;
    if (isAudit && counts.replies > 0 && this.#does('endAtAudit')) return true;
    const isIdle = past.length - 1 - past.findLastIndex((epoch) => epoch.counts.rounds > 0) >= idleEpochsMax;
    // A last reply still gets its audit.
    const spare = !isAudit && counts.replies > 0 ? 2 : 0;
    const isOutOfRequests = this.#workload.left.length === 0 && this.#controls.kata.signatures.operations.size > 0;
    return isIdle || past.length >= this.#epochsMax + spare || isOutOfRequests;
  }

  #planAfter(last: Epoch | undefined): EpochPlan {
    const { random, does, rounds, clients, everyone, majority } = this.#setting;
    const past = this.#past;
    const lastLeader = last ? only(last.leader) : 0;
    const isAnswered = last !== undefined && last.counts.replies > 0;
    const isAudit = isAnswered && (last.isSuspect || past.length >= this.#epochsMax || does('audit'));
    const uninformed = isAudit || does('avoid') ? ~(last?.informed ?? 0) : everyone;
    const busy = this.cluster.tags.reduce((set, node) => (clients.isOpenAt(node) ? set | only(node) : set), 0);
    const earlier = does('longAway')
      ? past.slice(0, -2).findLast(({ leader }) => has(busy & ~lastLeader, leader))
      : past.findLast(({ leader }) => leader !== last!.leader);
    const isComeback = earlier !== undefined && does('comeback');
    let leader: number;
    if (last && !rounds.hasElections && does('stay')) leader = last.leader;
    else if (isComeback) leader = earlier.leader;
    else leader = pickFrom(random, everyone, ~lastLeader, rounds.hasElections ? everyone : ~busy, uninformed);
    const quorum = only(leader) | someFrom(random, majority - 1, everyone & ~only(leader), uninformed, ~lastLeader);
    return { leader, quorum, lastLeader: lastLeader & ~only(leader), isComeback, isAudit };
  }

  /** Most often a node that both quorums share, because only its memory links them. */
  #toRestart(last: Epoch, { leader, quorum, lastLeader }: EpochPlan): NodeSet {
    const { random, everyone } = this.#setting;
    if (this.#does('restartLeader')) return random.pick([everyone, only(leader), only(last.leader), only(last.leader)]);
    return only(pickFrom(random, quorum, ~only(leader), last.quorum, ~lastLeader));
  }
}
