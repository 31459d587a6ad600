/** The glossary, in order. Like the catalogue of katas, it is an explicit list. */
import { blastRadius } from './blast-radius.ts';
import type { Concept, ConceptId } from './concept.ts';
import { consensus } from './consensus.ts';
import { failureDetectors } from './failure-detectors.ts';
import { failureModels } from './failure-models.ts';
import { fallacies } from './fallacies.ts';
import { happensBefore } from './happens-before.ts';
import { idempotency } from './idempotency.ts';
import { leaderElection } from './leader-election.ts';
import { overload } from './overload.ts';
import { partitions } from './partitions.ts';
import { physicalClocks } from './physical-clocks.ts';
import { quorums } from './quorums.ts';
import { replication } from './replication.ts';
import { timingModels } from './timing-models.ts';
import { vectorClocks } from './vector-clocks.ts';

export const concepts: readonly Concept[] = [
  fallacies,
  failureModels,
  timingModels,
  happensBefore,
  vectorClocks,
  physicalClocks,
  failureDetectors,
  consensus,
  leaderElection,
  quorums,
  partitions,
  replication,
  idempotency,
  overload,
  blastRadius,
];

const byId = new Map(concepts.map((concept) => [concept.id, concept]));

/** Every id has a concept: the tests check the list against the ids. */
export function conceptOf(id: ConceptId): Concept {
  const concept = byId.get(id);
  if (!concept) throw new RangeError(`there is no concept ${id}`);
  return concept;
}
