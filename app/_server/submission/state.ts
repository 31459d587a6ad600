/**
 * A job's state as one reader gets it. Pages and event streams go through `shownState`, so that a hidden rule never
 * leaves the server.
 */
import type { z } from 'zod';
import { readRules, ruleIn } from '#content/kata-files/read-rules.ts';
import {
  runStateSchema,
  submissionStateSchema,
  type RunState,
  type SubmissionState,
  type Explained,
} from '#contract/job/progress.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { rulesOf, violationsOf, type RuleResult, type Verdict } from '#contract/verdict/verdict.ts';
import type { Run, Submission } from '#prisma/generated/client.ts';
import { database } from '../database.ts';
import type { Hiding } from '../visibility/policy.ts';
import { placeOf } from './line.ts';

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

export type StateRow = Pick<Submission, 'id' | 'kata' | 'state' | 'schedulesExplored' | 'schedulesPlanned' | 'verdict'>;
export type RunRow = Pick<Run, 'id' | 'kata' | 'state' | 'report'>;

/**
 * Hides nothing: pages use `shownState`. An unreadable verdict is logged and reported as an internal error.
 * `placeSince` is for `placeOf`.
 */
export async function submissionState(row: StateRow, placeSince?: number): Promise<SubmissionState> {
  switch (row.state) {
    case 'queued':
      return placeOf(row.id, placeSince);
    case 'running':
      return { kind: 'running', schedules: row.schedulesExplored, of: row.schedulesPlanned };
    case 'done': {
      const state = submissionStateSchema.safeParse({ kind: 'done', verdict: row.verdict });
      if (state.success) return state.data;
      reportUnreadable(`verdict of submission ${row.id}`, state.error);
      return { kind: 'done', verdict: internalErrorVerdict(row) };
    }
  }
}

/** A run reports no progress. An unreadable report is logged and reported as an internal error. */
export async function runState(row: RunRow, placeSince?: number): Promise<RunState> {
  switch (row.state) {
    case 'queued':
      return placeOf(row.id, placeSince);
    case 'running':
      return { kind: 'running', schedules: 0, of: 0 };
    case 'done': {
      const state = runStateSchema.safeParse({ kind: 'done', report: row.report });
      if (state.success) return state.data;
      reportUnreadable(`report of run ${row.id}`, state.error);
      return { kind: 'done', report: internalErrorReport(row) };
    }
  }
}

function reportUnreadable(what: string, { issues }: z.ZodError): void {
  console.error(`judging: the ${what} cannot be read: ${issues[0]?.path.join('.')}: ${issues[0]?.message}`);
}
