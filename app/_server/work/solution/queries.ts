/** The only way from a kata's solutions and its mistakes in the wild to a page. */
import { wild } from '#content/generated/wild.ts';
import { offersSolutions, type Kata, type WildMistake } from '#content/kata-definition/kata.ts';
import { readSolutions, unlistedSolution, type KataSolution } from '#content/solution-files/read-solutions.ts';
import { brokenRulesOf } from '#content/trouble/broken-rules.ts';
import { readOwnSolutions } from '#domain/kata/read-programs.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { readTries } from '#domain/work/standing/tries.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { listMissedBonuses } from '#domain/work/submission/list.ts';
import { database } from '#server/database.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectSolutionAccess } from './access.ts';
import { onceAsked, type SolutionAccess } from './policy.ts';

export type { KataSolution } from '#content/solution-files/read-solutions.ts';

export type RefusedSolutions = Exclude<SolutionAccess, { kind: 'shown' }>;
export type SeenSolutions =
  | (SolutionAccess & { kind: 'shown'; solutions: KataSolution[]; wild: RuleInTheWild[] })
  | RefusedSolutions;

/**
 * The solutions of a coding kata, or why this actor may not see them now. `asked`: they chose to look without a pass.
 * The list is empty unless the kata `offersSolutions`.
 */
export async function selectSolutions(actor: Actor, kata: Kata, { asked = false } = {}): Promise<SeenSolutions> {
  const usual = (await selectSolutionAccess(actor))(kata.slug);
  const isTheirs = kata.own?.access === 'staff' && ['on-request', 'not-passed'].includes(usual.kind);
  const access = isTheirs ? ({ kind: 'shown', pass: null } as const) : asked ? onceAsked(usual) : usual;
  if (access.kind !== 'shown') return access;
  const [all, wild] = await Promise.all([
    offersSolutions(kata) ? readAll(kata) : [],
    listWild(asViewer(actor), kata.slug),
  ]);
  const solutions = all.filter(({ language }) => isOffered(actor, language) || language === access.pass?.language);
  return { ...access, solutions, wild };
}

async function readAll(kata: Kata): Promise<KataSolution[]> {
  if (!kata.own) return readSolutions(kata);
  const programs = await readOwnSolutions(database(), kata.slug, kata.own.version);
  return programs.map(({ file, source }) => unlistedSolution(file, source));
}

export interface RuleInTheWild {
  /** The id of a rule that the learner broke. */
  rule: string;
  mistakes: readonly WildMistake[];
}

const wildByKata = new Map<string, readonly WildMistake[]>(wild);

/**
 * The real systems that broke the same rules as the learner. The rules come in the order in which the learner first broke
 * them, and then the missed bonuses. A mistake that breaks several stands under the first.
 */
async function listWild(viewer: Viewer, kata: string): Promise<RuleInTheWild[]> {
  const known = wildByKata.get(kata);
  if (known === undefined) return [];
  const tried = (await readTries(await readVersions(viewer))).get(viewer.id)!.find((one) => one.kata === kata);
  const required = brokenRulesOf(tried?.tries ?? []).map(({ rule }) => rule);
  const broken = [...required, ...(await listMissedBonuses(viewer, kata))];
  const byRule = Map.groupBy(known, ({ rules }) => broken.find((rule) => rules.includes(rule)));
  return broken.flatMap((rule) => (byRule.has(rule) ? { rule, mistakes: byRule.get(rule)! } : []));
}
