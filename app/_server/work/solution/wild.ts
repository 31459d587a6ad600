/** Finds the real systems that broke the same rules as a learner. */
import { wild } from '#content/generated/wild.ts';
import type { WildMistake } from '#content/kata-definition/kata.ts';
import { brokenRulesOf } from '#content/trouble/broken-rules.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { readTries } from '#domain/work/standing/tries.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { listMissedBonuses } from '#domain/work/submission/list.ts';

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
export async function listWild(viewer: Viewer, kata: string): Promise<RuleInTheWild[]> {
  const known = wildByKata.get(kata);
  if (known === undefined) return [];
  const tried = (await readTries(await readVersions(viewer))).get(viewer.id)!.find((one) => one.kata === kata);
  const required = brokenRulesOf(tried?.tries ?? []).map(({ rule }) => rule);
  const broken = [...required, ...(await listMissedBonuses(viewer, kata))];
  const byRule = Map.groupBy(known, ({ rules }) => broken.find((rule) => rules.includes(rule)));
  return broken.flatMap((rule) => (byRule.has(rule) ? { rule, mistakes: byRule.get(rule)! } : []));
}
