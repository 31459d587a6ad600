/** Makes a folder that has passed its check the newest version of an own kata. */
import { keepsContract, keepsStarters } from '#content/folder-files/contract.ts';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseDescription, parseStarters } from '#content/folder-files/parse-folder.ts';
import { stageIds } from '#content/kata-definition/folder-kata.ts';
import { listingOf, type Listing } from '#content/kata-definition/own-kata.ts';
import type { WeakSpot } from '#contract/folder/task.ts';
import { languages, languageTraits, type Language } from '#contract/language/languages.ts';
import { withAnd, withOr } from '#contract/text/lists.ts';
import { now } from '#domain/clock.ts';
import { parseStored, type Version } from '#domain/kata/read-version.ts';
import { decodeFiles, encodeFiles } from '#domain/kata/stored-files.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { moveProgress } from './move-progress.ts';

export type AddedVersion =
  /** `changesContract`: running attempts stay with an earlier version. */
  { kind: 'added'; number: number; changesContract: boolean } | { kind: 'refused'; message: string };

/** It also sends the work on which an earlier suite failed back to the judge. Throws if the kata is gone. */
export async function addVersion(
  transaction: Prisma.TransactionClient,
  kata: string,
  { files, pictures }: Pick<Version, 'files' | 'pictures'>,
  weakSpots: readonly WeakSpot[] = [],
): Promise<AddedVersion> {
  const next = contractIn(files);
  const listing = listingOf(next.description, next.starters);
  await transaction.$executeRaw`select from "OwnKata" where slug = ${kata} for update`;
  const message = await whyPointsWouldMove(transaction, kata, listing);
  if (message !== null) return { kind: 'refused', message };

  const newestOfEach = await transaction.$queryRaw<Serving[]>`
    select number, contract, files, failure is not null as "hasFailed" from "KataVersion" where kata = ${kata}
      and number in (select max(number) from "KataVersion" where kata = ${kata} group by contract)
    order by number desc`;
  const [newest] = newestOfEach;
  const number = (newest?.number ?? 0) + 1;
  const contract = contractToJoin(newestOfEach, next) ?? number;
  const at = now();
  await transaction.kataVersion.create({
    data: { kata, number, contract, files: encodeFiles(files), pictures, weakSpots, createdAt: at },
  });
  await transaction.ownKata.update({
    where: { slug: kata },
    data: { version: number, listing },
  });
  const replaced = newestOfEach.find((one) => one.contract === contract);
  if (replaced) await moveProgress(transaction, { kata, contract }, replaced.number, files);
  await transaction.submission.updateMany({
    where: { kata, state: 'done', outcome: 'internal-error', attempt: { contract } },
    data: { rejudgeAt: at, rejudgings: 0 },
  });
  return { kind: 'added', number, changesContract: newest !== undefined && contract !== newest.contract };
}

/** What an attempt keeps of the version that it began with. */
const contractIn = (files: FolderFiles) => ({ description: parseDescription(files), starters: parseStarters(files) });
type Contract = ReturnType<typeof contractIn>;

const keeps = (earlier: Contract, next: Contract): boolean =>
  keepsContract(earlier.description, next.description) && keepsStarters(earlier.starters, next.starters);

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
function contractToJoin(serving: readonly Serving[], next: Contract): number | undefined {
  const kept = serving
    .map((one) => ({ ...one, parsed: parseStored(contractIn, decodeFiles(one.files)) }))
    .filter(({ parsed }) => parsed !== null && keeps(parsed, next));
  const alike = kept.filter(({ parsed }) => keeps(next, parsed!));
  const closest = alike.length > 0 ? alike : kept;
  return (closest.find(({ hasFailed }) => hasFailed) ?? closest[0])?.contract;
}

/**
 * Grades are computed afresh from a kata's stages, and due times from its minutes, so both stay once a learner has begun.
 * So do its languages, or their drafts could no longer be submitted. Null if the listing may be the next version's.
 */
export async function whyPointsWouldMove(
  transaction: Prisma.TransactionClient,
  kata: string,
  next: Listing,
): Promise<string | null> {
  const [begun] = await transaction.$queryRaw<{ listing: Listing }[]>`
    select listing from "OwnKata" k where slug = ${kata} and exists (
      select from "Membership" m join "Attempt" a on a."accountId" = m."accountId" and a.kata = k.slug
      where m."cohortId" = k."cohortId" and m.role = 'learner')`;
  if (begun === undefined) return whyNoLanguageWouldEarn(transaction, kata, next);
  const { minutes } = begun.listing;
  const stages = stageIds(begun.listing).join(', ');
  const keep = (what: string): string =>
    `Learners have begun this kata, and their points rest on its ${what}. Keep that in kata.json, or choose another slug for a new kata.`;
  if (stages !== stageIds(next).join(', '))
    return keep(`list of stages (${stages}), which follows from its faults and goals`);
  if (minutes !== next.minutes) return keep(`limit of ${minutes} minutes`);
  const lost = offeredIn(begun.listing).filter((language) => !offeredIn(next).includes(language));
  if (lost.length === 0) return null;
  return `Learners have begun this kata, and may have work in ${withAnd(lost.map(languageName))}. Give ${lost.length > 1 ? 'each' : 'it'} a starter, or choose another slug for a new kata.`;
}

const offeredIn = ({ starters }: Listing): readonly Language[] => starters ?? languages;
const languageName = (language: Language): string => languageTraits[language].name;

async function whyNoLanguageWouldEarn(
  transaction: Prisma.TransactionClient,
  kata: string,
  next: Listing,
): Promise<string | null> {
  const [stranded] = await transaction.$queryRaw<{ languages: Language[] }[]>`
    select languages from "Assignment"
    where kata = ${kata} and "isSet" and languages <> '{}' and not languages && ${[...offeredIn(next)]}::text[]`;
  if (stranded === undefined) return null;
  return `An assignment on this kata takes only ${withOr(stranded.languages.map(languageName))}, for which this version has no starter. Add one, or change the assignment’s languages.`;
}
