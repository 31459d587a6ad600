/** Adds a version to an own kata, and carries over what learners have opened and reached. */
import { hasSameCalls, keepsContract, keepsStarters } from '#content/folder-files/contract.ts';
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import { outline, releasedHintMoves, releasedSteps } from '#content/folder-files/outline.ts';
import { parseDescription, parseStarters } from '#content/folder-files/parse-folder.ts';
import {
  hintMovesBetween,
  movesNoHint,
  stepMoves,
  type HintMoves,
  type StepMoves,
} from '#content/folder-files/renumber.ts';
import { stageIds } from '#content/kata-definition/folder-kata.ts';
import { listingOf, type Listing } from '#content/kata-definition/own-kata.ts';
import type { WeakSpot } from '#contract/folder/task.ts';
import { languages, languageTraits, type Language } from '#contract/language/languages.ts';
import { withAnd, withOr } from '#contract/text/lists.ts';
import { isAmong, uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { readNumberedHints, readOutline } from '#domain/kata/numbered-hints.ts';
import { parseStored, readVersion, type Version } from '#domain/kata/read-version.ts';
import { decodeFiles, encodeFiles } from '#domain/kata/stored-files.ts';
import { Prisma } from '#prisma/generated/client.ts';

export type AddedVersion =
  /** `changesContract`: running clocks stay with an earlier version. */
  { kind: 'added'; number: number; changesContract: boolean } | { kind: 'refused'; message: string };

/** Takes a checked folder. Work on which an earlier suite failed goes back to the judge. Throws if the kata is gone. */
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
  for (const other of newestOfEach.filter((one) => one !== replaced && canTakeOver(next, one)))
    await moveClockless(transaction, kata, other, { contract, files });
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

function canTakeOver(next: Contract, { files }: Serving): boolean {
  const earlier = parseStored(contractIn, decodeFiles(files));
  return (
    earlier !== null &&
    hasSameCalls(earlier.description, next.description) &&
    keepsStarters(earlier.starters, next.starters)
  );
}

/**
 * An earlier contract protects only a running clock, and the work that was sent against it and awaits its first verdict.
 * Practice and ended attempts move on, so that one version judges all new work.
 */
async function moveClockless(
  transaction: Prisma.TransactionClient,
  kata: string,
  from: Serving,
  to: { contract: number; files: FolderFiles },
): Promise<void> {
  const rows = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" a where kata = ${kata} and contract = ${from.contract}::int
      and ("deadlineAt" is null or "endedAt" is not null
        and not exists (select from "Submission" where "attemptId" = a.id and outcome is null))
    order by id for no key update`;
  const attempts = rows.map(({ id }) => id);
  if (attempts.length === 0) return;
  await moveProgress(transaction, { kata, contract: from.contract, attempts }, from.number, to.files);
  await transaction.$executeRaw`update "Attempt" set contract = ${to.contract}::int where id = any(${uuids(attempts)})`;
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

/** The attempts at an own kata that one version serves. */
interface Served {
  kata: string;
  contract: number;
  /** Narrows them to these ids. */
  attempts?: readonly string[];
}

/**
 * Stored hints and steps go by their numbers in the version that serves their attempt. This moves them as the version
 * with the `next` files takes over from the one numbered `earlier`, unless that one can no longer be parsed.
 */
async function moveProgress(
  transaction: Prisma.TransactionClient,
  served: Served,
  earlier: number,
  next: FolderFiles,
): Promise<void> {
  const from = await readOutline(transaction, served.kata, earlier);
  if (from === null) return;
  const to = outline(next);
  const hints = await readNumberedHints(transaction, served.kata, earlier);
  await moveHints(transaction, served, hintMovesBetween(hints, to.hints));
  await moveSteps(transaction, served, stepMoves(from.steps, to.steps));
}

/** Hints that become one keep the time at which the first was opened. */
async function moveHints(transaction: Prisma.TransactionClient, served: Served, moves: HintMoves): Promise<void> {
  if (movesNoHint(moves)) return;
  // An update would trip over the primary key, which PostgreSQL checks row by row.
  await transaction.$executeRaw`
    with earlier as (
      delete from "HintUse" u using "Attempt" a
      where a.id = u."attemptId" and a.kata = ${served.kata} and a.contract = ${served.contract}::int
        and ${isAmong('a.id', served.attempts)}
      returning u.*)
    insert into "HintUse" ("attemptId", hint, "openedAt")
    select "attemptId", coalesce((${moves.numbers}::int[])[hint], hint + ${moves.shift}::int), min("openedAt")
    from earlier group by 1, 2
    on conflict do nothing`;
}

/**
 * Only practice has a lesson, and so only its submissions have `steps`, which a trigger derives again. With `version`,
 * it moves only that version's verdicts.
 */
async function moveSteps(
  transaction: Prisma.TransactionClient,
  { kata, contract, attempts, version }: Served & { version?: number },
  moves: StepMoves | null,
): Promise<void> {
  if (moves === null) return;
  const json = (value: unknown) => Prisma.sql`${JSON.stringify(value)}::jsonb`;
  const held = Prisma.sql`${json(moves.held)} -> (s.steps #>> '{within,stage}') -> (s.steps #>> '{within,held}')::int`;
  await transaction.$executeRaw`
    update "Submission" s set verdict = jsonb_set_lax(
      jsonb_set(verdict, '{steps,perStage}', ${json(moves.perStage)}),
      '{steps,within,held}', ${held}, false, 'return_target')
    from "Attempt" a
    where a.id = s."attemptId" and a.kata = ${kata} and a.contract = ${contract}::int and ${isAmong('a.id', attempts)}
      and s.steps -> 'perStage' = ${json(moves.earlierPerStage)}
      ${version === undefined ? Prisma.empty : Prisma.sql`and verdict -> 'version' = ${json(version)}`}`;
}

/**
 * The fifth release began a hint or step at every line that starts with `## `, and moved nothing when a version was
 * added. This brings the numbers that it stored up to date. The kata's mark goes in the same transaction, so of several
 * machines one does the work, and a crash leaves it undone.
 */
export async function renumberReleased(transaction: Prisma.TransactionClient, kata: string): Promise<void> {
  const where = { slug: kata, hasReleasedNumbers: true };
  const { count } = await transaction.ownKata.updateMany({ where, data: { hasReleasedNumbers: false } });
  if (count === 0) return;
  const contracts = await transaction.$queryRaw<ContractVersions[]>`
      select contract, array_agg(number order by number) as versions from "KataVersion"
      where kata = ${kata} group by contract`;
  for (const contract of contracts)
    await renumberContract(transaction, kata, contract).catch((error: unknown) => {
      // No page can show such a version's hints or steps, and it must not keep the site from starting.
      if (!(error instanceof FolderError)) throw error;
    });
}

interface ContractVersions {
  contract: number;
  /** The last serves its attempts. */
  versions: number[];
}

/** A verdict names the version that counted its steps. A hint's use names none, and pages took it for the newest's. */
async function renumberContract(
  transaction: Prisma.TransactionClient,
  kata: string,
  { contract, versions }: ContractVersions,
) {
  const { files: serving } = await readVersion(transaction, kata, versions.at(-1)!);
  await moveHints(transaction, { kata, contract }, releasedHintMoves(serving));
  const { steps } = outline(serving);
  for (const version of versions) {
    const counted = releasedSteps((await readVersion(transaction, kata, version)).files);
    await moveSteps(transaction, { kata, contract, version }, stepMoves(counted, steps));
  }
}
