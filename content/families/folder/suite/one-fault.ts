/**
 * The executions that show a passed step: a request or two, and a single fault of the kind that the step's stage brings.
 * The fault strikes the last node that it may, or that node's link with the first one.
 */
import type { Description } from '#contract/folder/description.ts';
import { type FaultName, stagesFor } from '#contract/folder/stages.ts';
import { type FolderCheck, roundsOf } from '#contract/folder/steps.ts';
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { StepSample } from '#grader/kit/stages.ts';
import { groupsIn } from './author/groups.ts';
import type { Adversary, Controls } from './play/adversary.ts';
import type { Kata, Letter, Turn } from './play/context.ts';
import { type Cluster, type Fate, type RequestDecision, usualDelayMs } from './play/script.ts';
import { type Mix, wrongClocks } from './schedules/mix.ts';
import { planned } from './schedules/random/listed-requests.ts';
import { type Seeded, usualSizeOf } from './schedules/seeded.ts';
import { Workload } from './schedules/workload.ts';

/** Long enough for a message and its answer. */
const beatMs = 50;
/** How many requests the suite makes up, for an update and a query to be among them. */
const drawn = 20;

const faultAt = ({ faults }: Description, stage: number): FaultName | undefined => stagesFor(faults)[stage]?.brings[0];
const isLoss = (fault: FaultName | undefined): boolean => fault === 'loss' || fault === 'partitions';

/** A check with a scene shows that scene, and a goal gets no fault. A stage's last step has no `check`. */
export function stepSample(description: Description, stageId: string, check?: FolderCheck): StepSample<Seeded> {
  const stage = Math.max(
    0,
    stagesFor(description.faults).findIndex(({ id }) => id === stageId),
  );
  const fault = faultAt(description, stage);
  const usual = check?.nodes ?? usualSizeOf(description);
  const small = check?.nodes ?? Math.min(usual, Math.max(2, description.nodes.min));
  // Among two nodes, no majority can do without the lost message.
  const sizes = new Set(isLoss(fault) ? [small, usual] : [usual, small]);
  const schedules = [3, 1].flatMap((requestsMax) =>
    [...sizes].map((size): Seeded => ({
      kind: 'seeded',
      stage,
      style: 'tour',
      size,
      seed: 1,
      requests: check?.requests,
      requestsMax,
    })),
  );
  return { schedules: check?.scene ? [] : schedules, until: (trace) => lastSeen(trace, fault, description.settleMs) };
}

/** The last fault or event that clients saw, before the suite's final requests. -1 if the fault did not strike. */
function lastSeen({ events }: Trace, fault: FaultName | undefined, settleMs: number): number {
  const copies = new Set(events.flatMap(({ sent = [] }) => sent.map(({ arrives }) => arrives?.length)));
  if ((isLoss(fault) && !copies.has(0)) || (fault === 'duplicates' && !copies.has(2))) return -1;
  if (fault === 'crashes' && !events.some(({ kind }) => kind === 'crash')) return -1;
  const finalsAt = events.find(({ at, ledger }) => at > settleMs && ledger?.['request'])?.at ?? Infinity;
  const isSeen = ({ kind, ledger = {} }: TraceEvent): boolean =>
    isNodeFault(kind) || ['request', 'replies', 'outputs'].some((note) => note in ledger);
  return events.findLastIndex((event) => event.at < finalsAt && isSeen(event));
}

export class OneFault implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient = false;
  readonly #fault: FaultName | undefined;
  readonly #victim: number;
  readonly #requests: RequestDecision[];
  #controls!: Controls;
  /** The message that is slow, lost or repeated. */
  #struck: Letter | undefined;
  /** Whether the victim has received a message from another node since the first request. */
  #hasHeard = false;

  constructor(kata: Kata, mix: Mix, { stage, size, requests, requestsMax }: Seeded) {
    const fault = (this.#fault = faultAt(kata.description, stage));
    const mayStrike = groupsIn(kata.description, size).findLast(({ mayCrash, spare }) =>
      fault === 'crashes' ? spare > 0 : mayCrash,
    );
    const victim = (this.#victim = mayStrike?.nodes.at(-1) ?? size - 1);
    const [first = victim, second = first] = mix.asked.filter((node) => node !== victim);
    // The victim gets the request after its fault, unless it is down or must hear of that request from another node.
    const nodes = [first, fault === 'reordering' || fault === 'crashes' ? second : victim, victim];
    const { decisions, cluster } = requestsAt(mix, kata, nodes, requests);
    this.#requests = decisions.slice(0, requestsMax);
    this.cluster = { ...cluster, clocks: fault === 'clocks' ? wrongClocks(mix.random, size) : undefined };
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    const story = this.#story();
    const goOn = (): void => (story.next().done ? controls.finish() : controls.at(controls.world.now + beatMs, goOn));
    controls.at(usualDelayMs, goOn);
  }

  /** Each `yield` waits for a beat. */
  *#story(): Generator<void> {
    const controls = this.#controls;
    const { clients, world, kata } = controls;
    const fault = this.#fault;
    const node = this.#victim;
    function* waitWhile(isBusy: () => boolean): Generator<void> {
      do yield;
      while (isBusy() && world.now < kata.description.settleMs / 2);
    }
    const [first, ...others] = this.#requests;
    if (!first) yield* waitWhile(() => clients.entries.length === 0);
    if (fault === 'crashes' && controls.decide({ kind: 'crash', node, downMs: Infinity })) yield;
    if (fault === 'pauses' && controls.decide({ kind: 'pause', node, ms: 2 * beatMs })) yield;
    this.#hasHeard = fault === 'crashes' || this.cluster.ids.length === 1;
    if (first) controls.decide(first);
    if (fault === 'reordering') {
      yield;
      if (others.length > 0) controls.decide(others.shift()!);
      yield;
      if (this.#struck) controls.decide({ kind: 'release', message: this.#struck.name }, this.#struck);
    }
    yield* waitWhile(() => clients.open > 0 || !this.#hasHeard);
    if (fault === 'restarts' && controls.decide({ kind: 'crash', node, downMs: beatMs / 2 })) yield;
    for (const request of others) if (controls.decide(request)) yield* waitWhile(() => clients.open > 0);
  }

  fateOf(letter: Letter): Fate {
    const { from, to } = letter.flight;
    const { clients, world } = this.#controls;
    // Where a node waits for answers, a repeated answer is the duplicate that matters.
    const isAimed = this.#fault === 'duplicates' && clients.open > 0 ? from === this.#victim : to === this.#victim;
    const hasBegun = clients.counts.request > 0 || this.#requests.length === 0;
    // The victim's links are the fastest, so its repeated answer comes before the last of the others.
    const delayMs = from === to || from === this.#victim || to === this.#victim ? usualDelayMs : 1.5 * usualDelayMs;
    if (this.#struck || from === to || !isAimed || !hasBegun) return delayMs;
    this.#struck = letter;
    if (this.#fault === 'duplicates')
      this.#controls.at(
        world.now + delayMs + 4,
        () => void this.#controls.decide({ kind: 'repeat', message: letter.name }, letter),
      );
    return isLoss(this.#fault) ? 'lost' : this.#fault === 'reordering' ? 'slow' : delayMs;
  }

  mayRepeat(letter: Letter): boolean {
    return letter === this.#struck;
  }

  after({ node, received }: Turn): void {
    if (node === this.#victim && received && received.from !== node) this.#hasHeard = true;
  }
}

/** The first requests of each round that a check lists, or else an update and then a query. */
function requestsAt(
  mix: Mix,
  kata: Kata,
  nodes: readonly number[],
  listed: string | undefined,
): ReturnType<typeof planned> {
  const operations = listed && roundsOf(listed).flatMap((round) => round.slice(0, 2));
  if (operations) return planned({ ...mix, asked: nodes }, kata, operations, drawn);
  const workload = new Workload(mix, kata, drawn);
  const sorts = workload.left.length > 0 ? (['update', 'query'] as const) : [];
  return { decisions: sorts.map((sort, nth) => workload.takeA(sort, nodes[nth]!)), cluster: workload.cluster };
}
