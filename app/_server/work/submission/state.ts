/**
 * A job's state as one reader gets it. Pages and event streams go through `shownState`, so that a hidden rule never
 * leaves the server.
 */
import type { z } from 'zod';
import { findRule } from '#content/kata-files/material.ts';
import {
  runStateSchema,
  submissionStateSchema,
  type RunState,
  type SubmissionState,
  type Explained,
} from '#contract/job/progress.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import { rulesOf, violationsOf, type RuleResult, type Verdict } from '#contract/verdict/verdict.ts';
import { readSolutionCosts } from '#domain/kata/read-solution-costs.ts';
import { maySeeKataTexts, maySeeRules, type Hiding } from '#domain/work/access/hiding.ts';
import { unrestricted, type Viewer } from '#domain/work/access/reader.ts';
import { readPlaceInLine } from '#domain/work/queue/line.ts';
import { type Compared, readComparison } from '#domain/work/submission/comparison.ts';
import type { Run, Submission } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { readVerdictMaterial } from './rule-titles.ts';

export type ShownRow = StateRow & Compared & Pick<Submission, 'accountId' | 'createdAt'>;

/** The state without the rules that the reader's `hidings` cover. */
export async function shownState(
  viewer: Viewer,
  row: ShownRow,
  hidings: readonly Hiding[],
  placeSince?: number,
): Promise<SubmissionState> {
  const state = await submissionState(row, placeSince);
  if (state.kind !== 'done') return state;
  const { isLesson, changes, lesson } = await readComparison(viewer, row, state.verdict);
  const seesRules = maySeeRules(hidings, row).kind === 'allowed';
  const verdict = isLesson && seesRules ? state.verdict : withoutSteps(state.verdict);
  const rules = rulesOf(verdict);
  const told = { ...state, verdict, ...(changes.length > 0 && { changes }) };
  // A rule's explanation restates the prompt, so an attempt from memory gets none.
  if (!seesRules) return rules ? { ...told, ...withheld(verdict, rules) } : told;
  if (verdict.kind === 'passed' && verdict.budgets)
    told.solutionCosts = await readSolutionCosts(database(), row.kata, verdict.version);
  return { ...told, ...(lesson && { lesson }), explained: await explain(row, verdict) };
}

/** Timed attempts and exams keep the whole task, and their verdicts know nothing of steps. */
const withoutSteps = (verdict: Verdict): Verdict => ('steps' in verdict ? { ...verdict, steps: undefined } : verdict);

/** For a former learner's work: the previous submission may be from before they joined. */
export const withoutChanges = (state: SubmissionState): SubmissionState =>
  state.kind === 'done' ? { ...state, changes: undefined, lesson: undefined } : state;

/** Covers only the rules that the verdict shows with a counterexample. Undefined if there are none. */
async function explain({ kata, language }: ShownRow, verdict: Verdict): Promise<Explained | undefined> {
  const shown = new Set(violationsOf(asLesson(verdict)).map(({ invariant }) => invariant));
  if (shown.size === 0) return undefined;
  const material = await readVerdictMaterial(kata, verdict.version);
  const worded = [...shown].flatMap((id) => findRule(material, id, languageSchema.parse(language)) ?? []);
  return Object.fromEntries(
    worded.map(({ id, title, headline, explanation }) => [id, { title, headline, why: explanation }]),
  );
}

/**
 * The titles of all rules would spell out the hidden prompt, and so would their ids. Only the rules that the verdict
 * names anyway stay on the list: those with a counterexample, and the bonuses of a pass. The others are counted.
 * Budgets have their rules' titles, so they go too.
 */
function withheld(verdict: Verdict, rules: readonly RuleResult[]): SubmissionState {
  const shown = new Set(violationsOf(verdict).map(({ invariant }) => invariant));
  const isNamed = ({ id, bonus }: RuleResult): boolean => shown.has(id) || (bonus && verdict.kind === 'passed');
  const counts = { broken: 0, 'not-reached': 0, held: 0 };
  for (const rule of rules) if (!rule.bonus && !isNamed(rule)) counts[rule.outcome] += 1;
  const named = 'rules' in verdict ? { ...verdict, rules: rules.filter(isNamed) } : verdict;
  const shownVerdict = 'budgets' in named ? { ...named, budgets: undefined } : named;
  return { kind: 'done', verdict: shownVerdict, ruleNotes: { kind: 'withheld', counts } };
}

export type StateRow = Pick<Submission, 'id' | 'kata' | 'state' | 'schedulesExplored' | 'schedulesPlanned' | 'verdict'>;
export type RunRow = Pick<Run, 'id' | 'kata' | 'state' | 'report'>;

/**
 * Hides nothing: pages use `shownState`. An unreadable verdict is logged and reported as an internal error.
 * `placeSince` is for `readPlaceInLine`.
 */
export async function submissionState(row: StateRow, placeSince?: number): Promise<SubmissionState> {
  switch (row.state) {
    case 'queued':
      return readPlaceInLine(unrestricted(database(), 'queue'), row.id, placeSince);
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

/** Without the budgets, if the reader's `hidings` cover the task. */
export async function shownRunState(row: RunRow, hidings: readonly Hiding[], placeSince?: number): Promise<RunState> {
  const state = await runState(row, placeSince);
  if (state.kind !== 'done' || state.report.kind !== 'ran' || maySeeKataTexts(hidings, row.kata).kind === 'allowed')
    return state;
  return { ...state, report: { ...state.report, budgets: undefined } };
}

/** A run reports no progress. An unreadable report is logged and reported as an internal error. */
async function runState(row: RunRow, placeSince?: number): Promise<RunState> {
  switch (row.state) {
    case 'queued':
      return readPlaceInLine(unrestricted(database(), 'queue'), row.id, placeSince);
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
