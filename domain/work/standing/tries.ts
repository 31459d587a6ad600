/** Reads judged submissions as tries, without unpacking a verdict. Those of many learners come from one index. */
import type { Tried } from '#content/course/measure.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import type { TryInLanguage } from '#content/trouble/rule-language.ts';
import { judgedTryIn, type JudgedColumns } from '#content/trouble/stored-try.ts';
import type { Try } from '#content/trouble/stuck.ts';
import { dateOf, ms, uuids } from '#domain/bulk-sql.ts';
import { rowsByLearner, type Versions } from './versions.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Viewer } from '../access/reader.ts';

interface Row {
  kata: string;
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

const tryHash = Prisma.sql`"resultHash" || "outlineHash" || coalesce("stepsHash" || "gainedStep"::int, '')`;
const tryColumns = Prisma.sql`language, outcome, "brokenRules", progress, outline, "judgedPart", steps, "gainedStep"`;

const readRows = rowsByLearner<Row>(
  (ids) => Prisma.sql`
    select "accountId", own.* from unnest(${ids}) as learner ("accountId"), lateral (
      select kata, ${ms('max("createdAt")')} as "triedMs",
        ${ms(`max("createdAt") filter (where outcome = 'passed')`)} as "passedMs",
        string_agg(${tryHash}, ',' order by "createdAt", id) as hashes,
        array_agg(floor(date_part('epoch', "createdAt") / 60)::int order by "createdAt", id) as minutes
      from "Submission"
      where "accountId" = learner."accountId" and outcome <> 'internal-error'
      group by kata) as own`,
);

const resolved = new WeakMap<readonly Row[], readonly Tried[]>();

/**
 * By account id, and then in the order of the katas' slugs. Omits internal errors, which are not learners' failures.
 */
export async function readTries(versions: Versions): Promise<Map<string, readonly Tried[]>> {
  const rows = await readRows(versions);
  if (known.size > knownMax) known = new Map();
  const results = known;
  const fresh = [...rows].filter(([, own]) => !resolved.has(own));
  const unknown = new Set<string>();
  for (const [, own] of fresh)
    for (const { hashes } of own) for (const hash of hashes.split(',')) if (!results.has(hash)) unknown.add(hash);
  if (unknown.size > 0) {
    const learners = fresh.map(([id]) => id);
    for (const [hash, result] of await readResults(versions, learners, [...unknown])) results.set(hash, result);
  }
  for (const [, own] of fresh)
    resolved.set(
      own,
      own.map((row) => kataTries(row, results)).sort((one, other) => (one.kata < other.kata ? -1 : 1)),
    );
  return new Map([...rows].map(([id, own]) => [id, resolved.get(own)!]));
}

/** A result is unknown only if a regrade has just replaced it, and then the next read brings new rows. */
function kataTries({ kata, triedMs, passedMs, hashes, minutes }: Row, results: typeof known): Tried {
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
  { database }: Versions,
  ids: readonly string[],
  hashes: string[],
): Promise<[string, TryInLanguage][]> {
  const rows = await database.$queryRaw<(JudgedColumns & { hash: string })[]>`
    select ${tryHash} as hash, ${tryColumns} from "Submission"
    where id in (
      select (array_agg(id))[1] from "Submission"
      where "accountId" = any(${uuids(ids)}) and ${tryHash} in (select unnest(${hashes}::text[]))
      group by ${tryHash})`;
  return rows.map(({ hash, ...row }) => [hash, judgedTryIn(row)]);
}

/** The rules that each of these submissions broke and how far it got, by id. The viewer has read the `items` before. */
export async function readItemTries(viewer: Viewer, items: readonly SubmissionItem[]): Promise<Map<string, Try>> {
  const rows = await viewer.select<(JudgedColumns & { id: string })[]>`
    select id, ${tryColumns} from "Submission"
    where id = any(${uuids(items.map(({ id }) => id))}) and outcome <> 'internal-error'`;
  return new Map(rows.map(({ id, ...row }) => [id, judgedTryIn(row)]));
}
