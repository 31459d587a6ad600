/** Reads every judged submission of many learners, from one index. Checks no policy. */
import type { Tried } from '../../../content/course/measure.ts';
import { rulesIn } from '../../../content/trouble/broken-rules.ts';
import { progressIn } from '../../../content/trouble/progress.ts';
import type { TryInLanguage } from '../../../content/trouble/rule-language.ts';
import { languageSchema } from '../../../contract/languages.ts';
import { Prisma } from '../../../prisma/generated/client.ts';
import { database } from '../database.ts';
import { dateOf, ms } from './epoch-ms.ts';

export interface KataTries extends Tried {
  accountId: string;
}

interface Row extends Pick<KataTries, 'accountId' | 'kata'> {
  triedMs: number;
  passedMs: number | null;
  /** Each try's `resultHash`, with commas between. */
  hashes: string;
}

/**
 * Thousands of submissions have only a few hundred distinct results, so each is read once and shared. An entry cannot go
 * stale, because its key is a hash of its content.
 */
let known = new Map<string, TryInLanguage>();
const knownMax = 50_000;

/** Reads only one kata if one is named. Omits internal errors, which are not the learner's failures. */
export async function readTries(ids: readonly string[], kata?: string): Promise<KataTries[]> {
  const rows = await database().$queryRaw<Row[]>`
    select "accountId", own.* from unnest(${[...ids]}::uuid[]) as learner ("accountId"), lateral (
      select kata, ${ms('max("createdAt")')} as "triedMs",
        ${ms(`max("createdAt") filter (where outcome = 'passed')`)} as "passedMs",
        string_agg("resultHash", ',' order by "createdAt", id) as hashes
      from "Submission"
      where "accountId" = learner."accountId" and outcome <> 'internal-error'
        ${kata === undefined ? Prisma.empty : Prisma.sql`and kata = ${kata}`}
      group by kata) as own`;
  if (known.size > knownMax) known = new Map();
  const results = known;
  const unknown = new Set<string>();
  const resolve = ({ accountId, kata, triedMs, passedMs, hashes }: Row): KataTries => {
    const tries: TryInLanguage[] = [];
    for (const hash of hashes.split(',')) {
      const result = results.get(hash);
      if (result === undefined) unknown.add(hash);
      else tries.push(result);
    }
    return { accountId, kata, triedAt: new Date(triedMs), passedAt: dateOf(passedMs), tries };
  };
  const resolved = rows.map(resolve);
  if (unknown.size === 0) return resolved;
  for (const [hash, result] of await readResults(ids, [...unknown])) results.set(hash, result);
  // A result is still unknown only if a regrade has just replaced it. That changes the page again.
  return rows.map(resolve);
}

interface ResultRow {
  hash: string;
  language: string;
  outcome: TryInLanguage['outcome'];
  brokenRules: string;
  progress: unknown;
}

async function readResults(ids: readonly string[], hashes: string[]): Promise<[string, TryInLanguage][]> {
  const rows = await database().$queryRaw<ResultRow[]>`
    select "resultHash" as hash, language, outcome, "brokenRules", progress from "Submission"
    where id in (
      select (array_agg(id))[1] from "Submission"
      where "accountId" = any(${[...ids]}::uuid[]) and "resultHash" = any(${hashes}::text[]) group by "resultHash")`;
  return rows.map(({ hash, language, outcome, brokenRules, progress }) => [
    hash,
    {
      outcome: brokenRules === '' ? outcome : 'failed',
      rules: rulesIn(brokenRules),
      progress: progressIn(progress),
      language: languageSchema.parse(language),
    },
  ]);
}
