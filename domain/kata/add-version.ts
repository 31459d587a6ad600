/** Makes a folder that has passed its check the newest version of an own kata. */
import { randomBytes } from 'node:crypto';
import { keepsContract } from '#content/folder-files/contract.ts';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { stageIds } from '#content/kata-definition/folder-kata.ts';
import { listingOf, type Listing } from '#content/kata-definition/own-kata.ts';
import type { Description } from '#contract/folder/description.ts';
import { ownPrefix } from '#contract/folder/own-slug.ts';
import type { WeakSpot } from '#contract/folder/task.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { now } from '../clock.ts';
import { decodeFiles, encodeFiles } from './stored-files.ts';

export const newOwnSlug = (): string => ownPrefix + randomBytes(6).toString('hex');

export type AddedVersion =
  /** `changesContract`: running attempts stay with an earlier version. */
  { kind: 'added'; number: number; changesContract: boolean } | { kind: 'refused'; message: string };

/** It also sends the work on which an earlier suite failed back to the judge. Throws if the kata is gone. */
export async function addVersion(
  transaction: Prisma.TransactionClient,
  kata: string,
  files: FolderFiles,
  weakSpots: readonly WeakSpot[] = [],
): Promise<AddedVersion> {
  const { description } = parseJudgedParts(files);
  await transaction.$executeRaw`select from "OwnKata" where slug = ${kata} for update`;
  const message = await whyPointsWouldMove(transaction, kata, description);
  if (message !== null) return { kind: 'refused', message };

  const newestOfEach = await transaction.$queryRaw<Serving[]>`
    select number, contract, files, failure is not null as "hasFailed" from "KataVersion" where kata = ${kata}
      and number in (select max(number) from "KataVersion" where kata = ${kata} group by contract)
    order by number desc`;
  const [newest] = newestOfEach;
  const number = (newest?.number ?? 0) + 1;
  const contract = contractToJoin(newestOfEach, description) ?? number;
  const at = now();
  await transaction.kataVersion.create({
    data: { kata, number, contract, files: encodeFiles(files), weakSpots, createdAt: at },
  });
  await transaction.ownKata.update({
    where: { slug: kata },
    data: { version: number, listing: listingOf(description) },
  });
  await transaction.submission.updateMany({
    where: { kata, state: 'done', outcome: 'internal-error', attempt: { contract } },
    data: { rejudgeAt: at, rejudgings: 0 },
  });
  return { kind: 'added', number, changesContract: newest !== undefined && contract !== newest.contract };
}

/** A contract's newest version. */
interface Serving {
  number: number;
  contract: number;
  files: Uint8Array;
  hasFailed: boolean;
}

/**
 * An upload keeps every contract that asks more of a program, so it joins the one that it was most likely written for:
 * one that is just like it, or else one that needs mending, or else the newest, which comes first in `serving`.
 */
function contractToJoin(serving: readonly Serving[], next: Description): number | undefined {
  const kept = serving
    .map((one) => ({ ...one, description: parseJudgedParts(decodeFiles(one.files)).description }))
    .filter(({ description }) => keepsContract(description, next));
  const alike = kept.filter(({ description }) => keepsContract(next, description));
  const closest = alike.length > 0 ? alike : kept;
  return (closest.find(({ hasFailed }) => hasFailed) ?? closest[0])?.contract;
}

/**
 * Grades are computed afresh from a kata's stages, and due times from its minutes, so both stay once a learner has begun.
 * Null if the description may be the next version's.
 */
export async function whyPointsWouldMove(reading: Reading, kata: string, next: Description): Promise<string | null> {
  const [begun] = await reading.$queryRaw<{ listing: Listing }[]>`
    select listing from "OwnKata" k where slug = ${kata} and exists (
      select from "Membership" m join "Attempt" a on a."accountId" = m."accountId" and a.kata = k.slug
      where m."cohortId" = k."cohortId" and m.role = 'learner')`;
  if (begun === undefined) return null;
  const { minutes } = begun.listing;
  const stages = stageIds(begun.listing).join(', ');
  const keep = (what: string): string =>
    `Learners have begun this kata, and their points rest on its ${what}. Keep that in kata.json, or choose another slug for a new kata.`;
  if (stages !== stageIds(listingOf(next)).join(', '))
    return keep(`list of stages (${stages}), which follows from its faults and goals`);
  return minutes === next.minutes ? null : keep(`limit of ${minutes} minutes`);
}
