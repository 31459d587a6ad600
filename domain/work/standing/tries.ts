/** Reads judged submissions as tries, without unpacking a verdict. Those of many learners come from one index. */
import type { Tried } from '#content/course/measure.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import type { TryInLanguage } from '#content/trouble/rule-language.ts';
import { judgedTryIn, type JudgedColumns } from '#content/trouble/stored-try.ts';
import type { Try } from '#content/trouble/stuck.ts';
import { dateOf, ms, uuids } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesSubmission, unseenAttempts } from '../access/content.ts';
import { unhidden } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Viewer } from '../access/reader.ts';
import { rowsByLearner, type Versions } from './versions.ts';

interface Row {
  /** Null for the tries that the reader does not see. That row has only its `triedMs`. */
  kata: string | null;
  triedMs: number;
  passedMs: number | null;
  /** Each try's hash, with commas between. */
  hashes: string;
  minutes: number[];
}

/**
 * Thousands of submissions have only a few hundred distinct results, so each is read once and shared. An entry cannot
 * go stale, because its key is a hash of its content.
 */
let known = new Map<string, TryInLanguage>();
const knownMax = 50_000;

const tryHash = Prisma.sql`"resultHash" || "outlineHash" || coalesce("stepsHash" || "gainedStep"::int, '') || coalesce(':' || hashtext(mistake), '')`;
const tryColumns = Prisma.sql`language, outcome, "brokenRules", progress, outline, "judgedPart", steps, "gainedStep", mistake`;

/** The index has no attempts, so the few submissions to leave out are found first. */
const readRows = rowsByLearner<Row>(
  (ids, reader) => Prisma.sql`
    with unseen as materialized (
      select "accountId", array_agg(id) as ids, max("createdAt") as at from "Submission"
      where outcome <> 'internal-error' and "attemptId" = any(array(${unseenAttempts(reader, ids)})) group by 1)
    select "accountId", own.* from unnest(${ids}) as learner ("accountId") left join unseen using ("accountId"), lateral (
      select kata, ${ms('max("createdAt")')} as "triedMs",
        ${ms(`max("createdAt") filter (where outcome = 'passed')`)} as "passedMs",
        string_agg(${tryHash}, ',' order by "createdAt", id) as hashes,
        array_agg(floor(date_part('epoch', "createdAt") / 60)::int order by "createdAt", id) as minutes
      from "Submission"
      where "accountId" = learner."accountId" and outcome <> 'internal-error' and (unseen.ids is null or id <> all(unseen.ids))
      group by kata
      union all select null, ${ms('unseen.at')}, null, null, null where unseen.at is not null) as own`,
  { perReader: true },
);

export interface LearnerTries {
  /** In the order of their slugs. */
  katas: readonly Tried[];
  /** The time of the last try, even if the reader sees nothing else of it. -Infinity if there is none. */
  lastMs: number;
}

const resolved = new WeakMap<readonly Row[], LearnerTries>();

/** By account id, from the attempts that the reader sees whole. Omits internal errors, which are not learners' failures. */
export const readTries = async (versions: Versions): Promise<Map<string, readonly Tried[]>> =>
  new Map([...(await readLearnerTries(versions))].map(([id, { katas }]) => [id, katas]));

export async function readLearnerTries(versions: Versions): Promise<Map<string, LearnerTries>> {
  const rows = await readRows(versions);
  if (known.size > knownMax) known = new Map();
  const results = known;
  const fresh = [...rows].filter(([, own]) => !resolved.has(own));
  const unknown = new Set<string>();
  for (const [, own] of fresh)
    for (const { hashes } of own.filter(isSeen))
      for (const hash of hashes.split(',')) if (!results.has(hash)) unknown.add(hash);
  if (unknown.size > 0) {
    const learners = fresh.map(([id]) => id);
    for (const [hash, result] of await readResults(versions, learners, [...unknown])) results.set(hash, result);
  }
  for (const [, own] of fresh)
    resolved.set(own, {
      katas: own
        .filter(isSeen)
        .map((row) => kataTries(row, results))
        .sort((one, other) => (one.kata < other.kata ? -1 : 1)),
      lastMs: Math.max(...own.map(({ triedMs }) => triedMs)),
    });
  return new Map([...rows].map(([id, own]) => [id, resolved.get(own)!]));
}

type SeenRow = Row & { kata: string };
const isSeen = (row: Row): row is SeenRow => row.kata !== null;

/** A result is unknown only if a regrade has just replaced it, and then the next read brings new rows. */
function kataTries({ kata, triedMs, passedMs, hashes, minutes }: SeenRow, results: typeof known): Tried {
  const found = hashes.split(',').map((hash) => results.get(hash));
  return {
    kata,
    triedAt: new Date(triedMs),
    passedAt: dateOf(passedMs),
    tries: found.filter((result) => result !== undefined),
    minutes: minutes.filter((_, index) => found[index] !== undefined),
  };
}

async function readResults(
  { reader }: Versions,
  ids: readonly string[],
  hashes: string[],
): Promise<[string, TryInLanguage][]> {
  const rows = await reader.database.$queryRaw<(JudgedColumns & { hash: string })[]>`
    select ${tryHash} as hash, ${tryColumns} from "Submission"
    where id in (
      select (array_agg(id))[1] from "Submission"
      where "accountId" = any(${uuids(ids)}) and ${tryHash} in (select unnest(${hashes}::text[]))
      group by ${tryHash})`;
  return rows.map(({ hash, ...row }) => [hash, judgedTryIn(row)]);
}

/** The rules that each of these submissions broke and how far it got, by id, for those that the viewer sees now. */
export async function readItemTries(viewer: Viewer, items: readonly SubmissionItem[]): Promise<Map<string, Try>> {
  const rows = await viewer.select<(JudgedColumns & { id: string })[]>`
    select id, ${tryColumns} from "Submission" s
    where id = any(${uuids(items.map(({ id }) => id))}) and outcome <> 'internal-error' and ${seesSubmission(viewer)}
      and ${unhidden(await listHidings(viewer), Prisma.sql`kata`, Prisma.sql`"attemptId"`)}`;
  return new Map(rows.map(({ id, ...row }) => [id, judgedTryIn(row)]));
}
