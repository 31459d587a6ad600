/** What the books say about an election. */
import type { CallMessage, Life, Request } from '#grader/sim/service/history.ts';
import type { Claim, ElectionTypes, Holdings, Short } from '../../world/coordination.ts';
import type { Election } from '../../world/election.ts';

export interface Moment {
  /** An index into the election's events. */
  event: number;
  at: number;
  /** What the program did there, if a rule may blame it. */
  by?: object | undefined;
}

/** One life of a node. */
export interface Run {
  life: Life;
  client: number;
  started: Moment;
  crashed?: Moment;
  /** `stop` was called, and its promise settled. */
  stopping?: Moment;
  stopped?: Moment;
  requests: (Moment & { by: Request })[];
  reigns: Reign[];
}

/** Why a hold cannot have ended before `until`. */
export interface Proof {
  until: number;
  /** When the call was sent that it rests on or, if the library renews the hold, when the service last heard of it. */
  since: Moment;
  /** When that call's answer came, if the program renews the hold. */
  answered?: Moment;
}

/** From `lead` to `follow`, a crash or the end. */
export interface Reign {
  run: Run;
  token: number;
  began: Moment;
  /** A `follow` has `by`. */
  ended?: Moment;
  /** Whether the node had a claim on a live hold of its own when it began. */
  claimed: boolean;
  /** The best that it has had lately. */
  proof: Proof | undefined;
  /** The first proof that it outlasted while it counted as leading, and when it first did. */
  overstay?: { proof: Proof | undefined; at: number };
  /** A further `lead`, with another token. */
  again?: Moment & { token: number };
  /** When a call of its own took its last claim away. */
  letGo?: HoldingsStep;
}

/** Two reigns that both counted. */
interface Overlap {
  first: Reign;
  second: Reign;
  /** If it began because one of them had been running for long enough after a pause. */
  resumed?: { reign: Reign; moment: Moment; at: number };
}

/** The service's holds or claims changed, by more than a renewal. */
export interface HoldingsStep extends Moment {
  before: Holdings;
  after: Holdings;
  /** Undefined for an expiry, and for a neighbour's call. */
  call: { run: Run; sent: Moment & { by: Request }; message: CallMessage<ElectionTypes> } | undefined;
}

/** A call changed what is not its client's to change. */
export interface Trespass {
  action: 'deleted' | 'overwrote' | 'ended' | 'renewed' | 'borrowed' | 'strayed';
  /** The claim's name, if it concerns one. */
  name: string | undefined;
  /** The client that it belongs to, or `outsider`. */
  owner: number;
}

/** What the service holds for one client, from this moment until the next entry. */
export interface Stock extends Moment {
  claims: readonly Claim[];
  holds: number;
}

export interface Books {
  election: Election;
  /** In the order in which they started, or began. */
  runs: Run[];
  reigns: Reign[];
  overlap: Overlap | undefined;
  steps: HoldingsStep[];
  escaped: (Moment & { run: Run; error: string }) | undefined;
  /** By client. */
  stocks: Stock[][];
  endedAt: number;
  /** Kept by `shortNames`. */
  short?: Short;
}
