/** The ids of the fifteen concepts and the glossary's further entries, and their shapes. All are public. */
import { z } from 'zod';

/** In glossary order: those that describe a story come before those that remedy it. */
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

/** Parses outside input: a form, a row or a citation. */
export const conceptId = z.enum(conceptIds);

export const isConceptId = (id: string): id is ConceptId => conceptIds.some((known) => known === id);

/** The glossary's further entries. Katas name them, but the quiz, claims and keys do not. */
export const furtherIds = [
  'linearizability',
  'leases',
  'consistent-cuts',
  'gossip',
  'crdts',
  'sharding',
  'state-machines',
  'atomic-commit',
  'isolation',
] as const;

export const entryIds = [...conceptIds, ...furtherIds] as const;

export type EntryId = (typeof entryIds)[number];

export const isEntryId = (id: string): id is EntryId => entryIds.some((known) => known === id);

export interface GlossaryEntry {
  /** Its file's name. */
  id: EntryId;
  name: string;
  /** Further words by which "Go to" finds it. */
  keywords?: readonly string[];
  /** Two to four sentences. */
  definition: string;
  /**
   * A story of it going wrong, in 60 to 120 words. It is invented, because telling a real incident under its concept's
   * name would answer the postmortem kata's questions.
   */
  goesWrong: string;
  /** The slug of the best first kata among those that name it. */
  startWith: string;
  /** The slug of a kata whose opening shows this very idea. An opening that merely involves it would mislead. */
  pictureFrom?: string;
  /** Slugs of up to four postmortem incidents worth reading with this concept in mind. It is a selection, not a key. */
  incidents: readonly string[];
  /** The original source. */
  source: { what: string; where: string };
  confusedWith: readonly { id: EntryId; difference: string }[];
}

/** One of the fifteen. */
export interface Concept extends GlossaryEntry {
  id: ConceptId;
  /** Completes "It applies when …": what a story must contain to show this concept. */
  atWorkWhere: string;
  confusedWith: readonly { id: ConceptId; difference: string }[];
}
