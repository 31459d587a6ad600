/**
 * A submission's state as one reader gets it. Pages and event streams go through here, so that a hidden rule never
 * leaves the server.
 */
import { readRules, ruleIn } from '#content/kata-files/read-rules.ts';
import { languageSchema } from '#contract/language/languages.ts';
import type { Explained, SubmissionState } from '#contract/job/progress.ts';
import { type RuleResult, rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import type { Submission } from '#prisma/generated/client.ts';
import type { Hiding } from '../attempt/policy.ts';
import { database } from '../database.ts';
import { submissionState, type StateRow } from './state.ts';

export type ShownRow = StateRow & Pick<Submission, 'accountId' | 'createdAt' | 'language'>;

/** A learner remembers no further back, and each verdict has to be unpacked. */
const earlierMax = 50;

/** The state without the rules that this reader may not see. `hidings` are their open from-memory attempts. */
export async function shownState(
  row: ShownRow,
  hidings: readonly Hiding[],
  placeSince?: number,
): Promise<SubmissionState> {
  const state = await submissionState(row, placeSince);
  if (state.kind !== 'done') return state;
  const { verdict } = state;
  const rules = rulesOf(verdict);
  // A rule's explanation restates the prompt, so an attempt from memory gets none.
  if (hidings.some(({ kata }) => kata === row.kata)) return rules ? withheld(verdict, rules) : state;
  const told = { ...state, explained: await explain(row, verdict) };
  if (!rules || verdict.kind !== 'passed') return told;
  const broken = await selectBrokenSinceLastPass(row);
  const ids = rules.filter(({ id, outcome }) => outcome === 'held' && broken.has(id)).map(({ id }) => id);
  return { ...told, ruleNotes: { kind: 'mended', ids } };
}

/** Covers only the rules that the verdict shows with a counterexample. Undefined if there are none. */
async function explain({ kata, language }: ShownRow, verdict: Verdict): Promise<Explained | undefined> {
  const shown = new Set(violationsOf(verdict).map(({ invariant }) => invariant));
  if (shown.size === 0) return undefined;
  const rules = (await readRules())[kata]?.filter(({ id }) => shown.has(id)) ?? [];
  const worded = rules.map((rule) => ruleIn(languageSchema.parse(language), kata, rule));
  return Object.fromEntries(worded.map(({ id, title, explanation }) => [id, { title, why: explanation }]));
}

/**
 * The titles of all rules would spell out the hidden prompt, and so would their ids. Only the rules that the verdict
 * names anyway stay on the list: those with a counterexample, and the bonuses of a pass. The others are counted.
 */
function withheld(verdict: Verdict, rules: readonly RuleResult[]): SubmissionState {
  const shown = new Set(violationsOf(verdict).map(({ invariant }) => invariant));
  const isNamed = ({ id, bonus }: RuleResult): boolean => shown.has(id) || (bonus && verdict.kind === 'passed');
  const counts = { broken: 0, 'not-reached': 0, held: 0 };
  for (const rule of rules) if (!rule.bonus && !isNamed(rule)) counts[rule.outcome] += 1;
  const named = 'rules' in verdict ? { ...verdict, rules: rules.filter(isNamed) } : verdict;
  return { kind: 'done', verdict: named, ruleNotes: { kind: 'withheld', counts } };
}

/** Older verdicts have no list of rules, so their violations count too. */
async function selectBrokenSinceLastPass({ id, accountId, kata, createdAt }: ShownRow): Promise<Set<string>> {
  const earlier = await database().$queryRaw<{ broken: string[] }[]>`
    select jsonb_path_query_array(verdict, '$.violations[*].invariant')
        || jsonb_path_query_array(verdict, '$.rules[*] ? (@.outcome == "broken").id') as broken
    from (
      select verdict, bool_or(outcome = 'passed') over (order by "createdAt" desc, id desc) as "passedSince"
      from "Submission"
      where "accountId" = ${accountId}::uuid and kata = ${kata} and verdict is not null
        and ("createdAt", id) < (${createdAt}, ${id}::uuid)
      order by "createdAt" desc, id desc
      limit ${earlierMax}) as recent
    where "passedSince" is not true`;
  return new Set(earlier.flatMap(({ broken }) => broken));
}
