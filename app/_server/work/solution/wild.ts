/** Finds the real systems that broke the same rules as a learner. It checks no policy: queries.ts does. */
import { wild } from '#content/generated/wild.ts';
import type { WildMistake } from '#content/kata-definition/kata.ts';
import { brokenRulesOf } from '#content/trouble/broken-rules.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { readTries } from '#domain/work/standing/tries.ts';

export interface RuleInTheWild {
  /** The id of a rule that the learner broke. */
  rule: string;
  mistakes: readonly WildMistake[];
}

const wildByKata = new Map<string, readonly WildMistake[]>(wild);

/**
 * In the order in which the learner first broke them, and then the missed bonuses. A mistake that breaks several stands
 * under the first.
 */
export async function listWild(accountId: string, kata: string): Promise<RuleInTheWild[]> {
  const known = wildByKata.get(kata);
  if (known === undefined) return [];
  const tried = (await readTries(await readVersions(asViewer({ id: accountId }))))
    .get(accountId)!
    .find((one) => one.kata === kata);
  const required = brokenRulesOf(tried?.tries ?? []).map(({ rule }) => rule);
  const broken = [...required, ...(await listMissedBonuses(accountId, kata))];
  const byRule = Map.groupBy(known, ({ rules }) => broken.find((rule) => rules.includes(rule)));
  return broken.flatMap((rule) => (byRule.has(rule) ? { rule, mistakes: byRule.get(rule)! } : []));
}

/** The bonus rules that any of the learner's passes broke. Tries leave them out, because they fail nothing. */
async function listMissedBonuses(accountId: string, kata: string): Promise<string[]> {
  const rows = await database().$queryRaw<{ rule: string }[]>`
    select distinct jsonb_path_query(verdict, '$.bonusViolations[*].invariant') #>> '{}' as rule from "Submission"
    where "accountId" = ${accountId}::uuid and kata = ${kata} and outcome = 'passed' order by rule`;
  return rows.map(({ rule }) => rule);
}
