/**
 * All vignettes, and the part of each that may be shown before it is answered. Server only: importing this imports
 * every answer.
 */
import type { Vignette } from './vignette.ts';
import { blastRadiusVignettes } from './vignettes/blast-radius.ts';
import { consensusVignettes } from './vignettes/consensus.ts';
import { failureDetectorVignettes } from './vignettes/failure-detectors.ts';
import { failureModelVignettes } from './vignettes/failure-models.ts';
import { fallacyVignettes } from './vignettes/fallacies.ts';
import { happensBeforeVignettes } from './vignettes/happens-before.ts';
import { idempotencyVignettes } from './vignettes/idempotency.ts';
import { leaderElectionVignettes } from './vignettes/leader-election.ts';
import { overloadVignettes } from './vignettes/overload.ts';
import { partitionVignettes } from './vignettes/partitions.ts';
import { physicalClockVignettes } from './vignettes/physical-clocks.ts';
import { quorumVignettes } from './vignettes/quorums.ts';
import { replicationVignettes } from './vignettes/replication.ts';
import { timingModelVignettes } from './vignettes/timing-models.ts';
import { vectorClockVignettes } from './vignettes/vector-clocks.ts';

/** Grouped by main concept, in glossary order. Don't ask them in this order. */
export const vignettes: readonly Vignette[] = [
  ...fallacyVignettes,
  ...failureModelVignettes,
  ...timingModelVignettes,
  ...happensBeforeVignettes,
  ...vectorClockVignettes,
  ...physicalClockVignettes,
  ...failureDetectorVignettes,
  ...consensusVignettes,
  ...leaderElectionVignettes,
  ...quorumVignettes,
  ...partitionVignettes,
  ...replicationVignettes,
  ...idempotencyVignettes,
  ...overloadVignettes,
  ...blastRadiusVignettes,
];

const byId = new Map(vignettes.map((vignette) => [vignette.id, vignette]));

/** Includes the answer. Undefined for an unknown id. */
export const findVignette = (id: string): Vignette | undefined => byId.get(id);

/** The part of a vignette that a browser may receive before the learner answers. */
export interface VignetteQuestion {
  id: string;
  text: string;
  /** How many concepts to pick. */
  picks: 1 | 2;
}

/** Returns only the question. Throws a RangeError for an unknown id. */
export function vignetteFor(id: string): VignetteQuestion {
  const vignette = findVignette(id);
  if (!vignette) throw new RangeError(`there is no vignette ${JSON.stringify(id)}`);
  return { id: vignette.id, text: vignette.text, picks: vignette.concepts.length };
}
