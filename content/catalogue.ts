/**
 * Every kata that we ship, in the order of the API. This is a list rather than a directory scan, because adding a kata is a
 * decision. The site also has cohorts' own katas, so it looks all of them up in app/_server/cohorts/kata instead.
 */
import { folderKata, goalIds } from './kata-definition/folder-kata.ts';
import type { Kata } from './kata-definition/kata.ts';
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
export const folderKatas: readonly Kata[] = Object.values(shipped).map((json) =>
  folderKata({ ...json, goals: goalIds(json.rules) }),
);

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
export const judgedKatas = catalogue.filter(({ languages }) => languages.length > 0);

/** The coding katas with a world, a suite and contracts of their own: those that are not in a folder. */
export const bespokeKatas = judgedKatas.filter(({ inFolder }) => !inFolder);

/** The variants, sequels and other coding katas outside the standard. Instructors' pages and exports list them apart. */
export const optionalKatas = judgedKatas.filter(({ required }) => !required);

export const findKata = (slug: string): Kata | undefined => catalogue.find((kata) => kata.slug === slug);
