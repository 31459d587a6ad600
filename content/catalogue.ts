/**
 * Every kata that we ship, in learning order. This is a list rather than a directory scan, because adding a kata is a
 * decision. The site also has cohorts' own katas, so it looks all of them up in app/_server/cohorts/kata instead.
 */
import type { ConceptId } from './concepts/concept.ts';
import { folderKata } from './kata-definition/folder-kata.ts';
import type { ExplanationTask, Kata, LineLimit } from './kata-definition/kata.ts';
import { inLearningOrder } from './kata-definition/numbering.ts';
import { kata as electionOnEtcd } from './katas/election-on-etcd/kata.ts';
import { kata as electionOnZooKeeper } from './katas/election-on-zookeeper/kata.ts';
import { kata as idempotentPayments } from './katas/idempotent-payments/kata.ts';
import { kata as logicalClocks } from './katas/logical-clocks/kata.ts';
import { kata as outagePostmortem } from './katas/outage-postmortem/kata.ts';
import { kata as paymentsOnDynamoDb } from './katas/payments-on-dynamodb/kata.ts';
import { kata as paymentsOnRedis } from './katas/payments-on-redis/kata.ts';
import { kata as raftElection } from './katas/raft-election/kata.ts';
import { kata as raftLog } from './katas/raft-log/kata.ts';
import * as shipped from './shipped-folders.ts';

/** In the order in which we shipped them. */
export const folderKatas: readonly Kata[] = Object.values(shipped).map(folderKata);

export const catalogue: readonly Kata[] = inLearningOrder([
  // Listing a kata changes no one's standing, unless its kata.ts says `required: true`.
  logicalClocks,
  raftElection,
  electionOnEtcd,
  electionOnZooKeeper,
  raftLog,
  idempotentPayments,
  paymentsOnRedis,
  paymentsOnDynamoDb,
  outagePostmortem,
  ...folderKatas,
]);

/** The katas that have a suite and accept code. */
export const judgedKatas = catalogue.filter(({ status, languages }) => status === 'open' && languages.length > 0);

/** The coding katas with a world, a suite and contracts of their own: those that are not in a folder. */
export const bespokeKatas = judgedKatas.filter(({ inFolder }) => !inFolder);

/** The variants, sequels and other coding katas outside the standard. Instructors' pages and exports list them apart. */
export const optionalKatas = judgedKatas.filter(({ required }) => !required);

export const findKata = (slug: string): Kata | undefined => catalogue.find((kata) => kata.slug === slug);

/** The slug stands in if the kata has left the catalogue. */
export const kataTitle = (slug: string): string => findKata(slug)?.title ?? slug;

/** The kata that a new learner starts with, unless their cohort has another one due first. */
export const firstKata: Kata = catalogue.find(({ status }) => status === 'open')!;

/** The open katas that list this concept, in learning order. */
export const katasDrilling = (id: ConceptId): Kata[] =>
  catalogue.filter((kata) => kata.status === 'open' && kata.concepts.includes(id));

/** Undefined unless the kata is open and asks for an explanation. */
export function findExplanationTask(slug: string): ExplanationTask | undefined {
  const kata = findKata(slug);
  return kata?.status === 'open' ? kata.explanation : undefined;
}

/** Null if the kata limits no function's length. */
export const lineLimitOf = (kata: string): LineLimit | null => findKata(kata)?.lineLimit ?? null;
