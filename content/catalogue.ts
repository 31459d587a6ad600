/** Every kata, in the order in which they are learnt. A list rather than a directory scan: adding a kata is a decision. */
import type { Kata } from './kata.ts';
import { kata as idempotentPayments } from './katas/idempotent-payments/kata.ts';
import { kata as logicalClocks } from './katas/logical-clocks/kata.ts';
import { kata as outagePostmortem } from './katas/outage-postmortem/kata.ts';
import { kata as raftElection } from './katas/raft-election/kata.ts';

export const catalogue: readonly Kata[] = [
  // Listing a kata does not make it part of the completion standard: required-katas.ts does.
  logicalClocks,
  raftElection,
  idempotentPayments,
  outagePostmortem,
];

/** The katas that have a suite and accept code. */
export const judgedKatas = catalogue.filter(({ status, languages }) => status === 'open' && languages.length > 0);

export const findKata = (slug: string): Kata | undefined => catalogue.find((kata) => kata.slug === slug);
