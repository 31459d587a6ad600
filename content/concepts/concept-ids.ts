/** The fifteen concepts' ids in glossary order: those that describe a story come before those that remedy it. */
import { z } from 'zod';

export const conceptIds = [
  'fallacies',
  'failure-models',
  'timing-models',
  'happens-before',
  'vector-clocks',
  'physical-clocks',
  'failure-detectors',
  'consensus',
  'leader-election',
  'quorums',
  'partitions',
  'replication',
  'idempotency',
  'overload',
  'blast-radius',
] as const;

export type ConceptId = (typeof conceptIds)[number];

/** Parses outside input: a form, a record or a citation. */
export const conceptId = z.enum(conceptIds);

export const isConceptId = (id: string): id is ConceptId => conceptIds.some((known) => known === id);
