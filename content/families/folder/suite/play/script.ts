/**
 * A schedule with every decision written out, which is what shrinks and replays. Nodes are indexes, and times are whole
 * virtual milliseconds.
 *
 * Events and messages go by *names*, which play/names.ts derives from their causes. Removing a request or changing a
 * delay therefore leaves the other decisions aimed at the same messages.
 */
import type { FaultName } from '#contract/folder/stages.ts';
import type { PlanSource } from '#contract/judge/suite-link.ts';
import type { Clock } from '#grader/sim/world/schedule.ts';
import type { Asked } from '../author/signatures.ts';

/** A message takes this long, unless a schedule says otherwise. */
export const usualDelayMs = 10;

export interface Cluster {
  ids: readonly number[];
  /** Each node's index before any was removed. Its random numbers and the names of its events go by this. */
  tags: readonly number[];
  startsAt: readonly number[];
  /** Seeds the nodes' `random()`. */
  seed: number;
  /** Whether a request may name a node, which must then keep its id. */
  namesNodes: boolean;
  /** By node. Undefined if all are right. */
  clocks?: readonly Clock[] | undefined;
  /** Where the requests came from, if any of their clients reacts. */
  source?: PlanSource | undefined;
  /** Set if it plays a scene as that is written. No script has this. Its clients make at most `requestsMax`. */
  scene?: { id: string; delayMs: number; requestsMax: number };
}

/** A delay within the calm's limit, or a fault. A slow message waits for a `release`, or else for the `calm`. */
export type Fate = number | 'slow' | 'lost';

/** How long a crashed node stays down. `Infinity` is for good. */
export type DownMs = number;

/** Crashes a node within an event, once it has made this many calls that others can see. */
export interface Trap {
  calls: number;
  downMs: DownMs;
}

export interface RequestDecision extends Asked {
  kind: 'request';
  node: number;
  name: number;
  id: number;
  /** Whether its client may follow it up. `name` is then its index in the cluster's `source`. */
  reacts?: true;
}

/** The links from these nodes to those. If `isMutual`, the links back as well. */
export interface Links {
  from: readonly number[];
  to: readonly number[];
  isMutual: boolean;
}

/** The messages on these links are lost. */
export interface CutDecision extends Links {
  kind: 'cut';
  ms: number;
}

/** Something that the judge does between two events. If it no longer fits when its time comes, it is skipped. */
export type Decision =
  | RequestDecision
  /** A slow message arrives, or one that has arrived does so again. */
  | { kind: 'release' | 'repeat'; message: number }
  | { kind: 'crash'; node: number; downMs: DownMs }
  | { kind: 'pause'; node: number; ms: number }
  | CutDecision
  /** No more faults begin. */
  | { kind: 'calm' };

export type Timed = Decision & { at: number };

export interface Script {
  kind: 'script';
  cluster: Cluster;
  /** In order of time. */
  decisions: readonly Timed[];
  /** By the message's name. */
  fates: ReadonlyMap<number, Fate>;
  /** By the event's name. */
  traps: ReadonlyMap<number, Trap>;
  /** Where it is cut short, so that only the `always` rules apply. If it is null, the cluster gets its time to settle. */
  endAt: number | null;
}

/** A cut loses messages, so a kata that has only `loss` gets cuts too. */
export const cutsAs = (allowed: readonly FaultName[]): FaultName =>
  allowed.includes('partitions') ? 'partitions' : 'loss';

/** A cut may be brief and lose only one message, so a kata that has only `partitions` loses messages too. */
export const lossAs = (allowed: readonly FaultName[]): FaultName =>
  allowed.includes('loss') || !allowed.includes('partitions') ? 'loss' : 'partitions';

export const crashAs = (downMs: DownMs): FaultName => (downMs === Infinity ? 'crashes' : 'restarts');

/** The kind of fault that a fate or a decision is, if any. If a kata's links keep their order, an uneven delay is none. */
export function faultOf(planned: Fate | Decision, allowed: readonly FaultName[]): FaultName | undefined {
  if (typeof planned === 'number') return allowed.includes('reordering') ? 'reordering' : undefined;
  if (typeof planned === 'string') return planned === 'lost' ? lossAs(allowed) : 'reordering';
  switch (planned.kind) {
    case 'repeat':
      return 'duplicates';
    case 'cut':
      return cutsAs(allowed);
    case 'pause':
      return 'pauses';
    case 'crash':
      return crashAs(planned.downMs);
    default:
      return undefined;
  }
}

export function faultsIn({ cluster, decisions, fates, traps }: Script, allowed: readonly FaultName[]): Set<FaultName> {
  const faults = new Set<FaultName>(cluster.clocks ? ['clocks'] : []);
  for (const planned of [fates.values(), decisions])
    for (const one of planned) {
      const fault = faultOf(one, allowed);
      if (fault) faults.add(fault);
    }
  for (const { downMs } of traps.values()) faults.add(crashAs(downMs));
  return faults;
}
