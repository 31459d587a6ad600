/** A job's state as one viewer gets it, on a page or in an event stream. A hidden rule never leaves this file. */
import type { z } from 'zod';
import { shownLesson } from '#content/attempt/comparison.ts';
import { findRule } from '#content/kata-files/material.ts';
import {
  runStateSchema,
  submissionStateSchema,
  type Explained,
  type RunState,
  type SubmissionState,
} from '#contract/job/progress.ts';
import type { Job } from '#contract/job/queue.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { breaksRules, type InstructorNote } from '#contract/teaching/announcements.ts';
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import { violationsOf, type Verdict } from '#contract/verdict/verdict.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { readSolutionCosts } from '#domain/kata/read-solution-costs.ts';
import { Prisma, type Run, type Submission } from '#prisma/generated/client.ts';
import { hidingOfComments, maySeeKataTexts, maySeeOldWork, maySeeRules } from '../access/hiding.ts';
import { hasJoined, ownCohorts } from '../access/own-courses.ts';
import { hidingColumn, listHidings, type HidingRow } from '../access/read-hidings.ts';
import { unrestricted, type Person, type Seen, type Viewer } from '../access/reader.ts';
import { sessionHolds, type SessionClaim } from '../access/session.ts';
import type { WorkOwner } from '../access/sharing.ts';
import { withoutRules, withoutSteps } from '../access/verdicts.ts';
import { visibilityOfSubmission } from '../access/visibility.ts';
import { readPlaceInLine } from '../queue/line.ts';
import { readComparison } from './comparison.ts';

const { sql } = Prisma;

export type JobState = SubmissionState | RunState;

type StateRow = Pick<Submission, 'id' | 'kata' | 'state' | 'schedulesExplored' | 'schedulesPlanned' | 'verdict'>;
/** `hasJoined`: its owner may learn in a cohort, whose instructors may have notes. */
type SubmissionRow = StateRow &
  Pick<Submission, 'attemptId' | 'language' | 'comparison'> & { contract: number | null; hasJoined: boolean };
type RunRow = Pick<Run, 'id' | 'kata' | 'state' | 'report'>;

type JobRow = { accountId: string; createdAt: Date } & HidingRow &
  (({ kind: 'submission' } & SubmissionRow) | ({ kind: 'run' } & RunRow));

const tables = {
  submission: sql`
    select 'submission' as kind, id, "accountId", kata, "createdAt", state::text,
      "attemptId", language::text, "schedulesExplored", "schedulesPlanned", verdict, comparison,
      (select contract from "Attempt" where id = "attemptId"),
      ${hasJoined(sql`"Submission"."accountId"`)} as "hasJoined"
    from "Submission"`,
  run: sql`select 'run' as kind, id, "accountId", kata, "createdAt", state::text, report from "Run"`,
};

export interface Watching {
  session: SessionClaim;
  /** Looks the viewer up, for a job that is not theirs. Null if their session may not see other people's work. */
  selectPerson(): Promise<Person | null>;
  /** The `performance.now()` after which a place in the queue must have been read. */
  placeSince: number;
}

/**
 * Null if there is no such job, the session has ended, or the viewer may not see the job now. For the job's owner, one
 * statement checks all that.
 */
export async function selectJobState(viewer: Viewer, { kind, id }: Job, watching: Watching): Promise<JobState | null> {
  const [row] = await viewer.database.$queryRaw<JobRow[]>`
    select job.*, ${hidingColumn(viewer)} from (${tables[kind]}) as job
    where job.id = ${id}::uuid and ${sessionHolds(watching.session, sql`exam.kata = job.kata`)}`;
  if (row === undefined) return null;
  const { kata, createdAt } = row;
  const isOwn = row.accountId === viewer.id;
  const work = row.kind === 'run' ? { kata, createdAt } : { kata, attempt: row.attemptId };
  if (maySeeOldWork(await listHidings(viewer, row), work).kind === 'denied') return null;
  // A run never counts, so it is never shared.
  if (row.kind === 'run') return isOwn ? shownRunState(viewer, row, watching.placeSince) : null;
  const seen = row as Seen<typeof row>;
  if (isOwn) return shownState(viewer, seen, null, watching.placeSince);
  const person = await watching.selectPerson();
  const visibility = person && (await visibilityOfSubmission({ ...viewer, operator: person.operator }, id));
  return visibility?.kind === 'shown' ? shownState(viewer, seen, visibility.learner, watching.placeSince) : null;
}

/** `learner` is null for the viewer's own work. */
export async function shownState(
  viewer: Viewer,
  row: Seen<SubmissionRow>,
  learner: WorkOwner | null,
  placeSince?: number,
): Promise<SubmissionState> {
  const state = await submissionState(viewer, row, placeSince);
  if (state.kind !== 'done') return state;
  const comparison = await readComparison(viewer, row, state.verdict);
  // A rule's explanation restates the prompt, so an attempt from memory gets none.
  const seesRules = maySeeRules(await listHidings(viewer), row).kind === 'allowed';
  const verdict = comparison.lesson && seesRules ? state.verdict : withoutSteps(state.verdict);
  const told: typeof state = seesRules
    ? { ...state, verdict, explained: await explain(viewer, row, verdict) }
    : { ...state, ...withoutRules(verdict) };
  // A former learner's previous submission may be from before they joined.
  if (!learner?.left) {
    if (comparison.changes.length > 0) told.changes = comparison.changes;
    if (seesRules && comparison.lesson) told.lesson = shownLesson(verdict, comparison, await stepTitles(viewer, row));
  }
  if (seesRules && verdict.kind === 'passed' && verdict.budgets)
    told.solutionCosts = await readSolutionCosts(viewer.database, row.kata, verdict.version);
  const isTaught = learner === null && row.hasJoined && breaksRules(told.verdict);
  const instructorNotes = isTaught ? await selectInstructorNotes(viewer, row.id) : null;
  return instructorNotes?.length ? { ...told, instructorNotes } : told;
}

/** Without a `version`, that of the version which serves the attempt. Its verdicts count that one's steps. */
async function attemptMaterial(viewer: Viewer, row: SubmissionRow, version?: number) {
  const kata = await viewer.remember(`kata ${row.attemptId}`, () => readKata(viewer.database, row));
  return kata && readMaterial(viewer.database, kata, version);
}

const stepTitles = async (viewer: Viewer, row: SubmissionRow): Promise<string[]> =>
  (await attemptMaterial(viewer, row))?.textsIn(languageSchema.parse(row.language)).steps.map(({ title }) => title) ??
  [];

/** Covers only the rules that the verdict shows with a counterexample. Undefined if there are none. */
async function explain(viewer: Viewer, row: SubmissionRow, verdict: Verdict): Promise<Explained | undefined> {
  const shown = new Set(violationsOf(asLesson(verdict)).map(({ invariant }) => invariant));
  if (shown.size === 0) return undefined;
  const material = await attemptMaterial(viewer, row, verdict.version);
  const worded = [...shown].flatMap((id) => findRule(material, id, languageSchema.parse(row.language)) ?? []);
  return Object.fromEntries(
    worded.map(({ id, title, headline, explanation }) => [id, { title, headline, why: explanation }]),
  );
}

/**
 * The only way from a note on a rule to a learner. A note may give the answer away, so a learner gets it only with a
 * submission of their own that breaks the rule, and only while they may see comments. Null unless the submission is the
 * viewer's and any `session` still holds. It unpacks the verdict only if there are notes.
 */
export async function selectInstructorNotes(
  viewer: Viewer,
  submission: string,
  session?: SessionClaim,
): Promise<InstructorNote[] | null> {
  const [row] = await viewer.database.$queryRaw<({ kata: string; notes: InstructorNote[] } & HidingRow)[]>`
    with broken as materialized (
      select jsonb_path_query_array(verdict, '$.violations[*].invariant')
        || jsonb_path_query_array(verdict, '$.bonusViolations[*].invariant')
        || jsonb_path_query_array(verdict, '$.rules[*] ? (@.outcome == "broken").id')
        || jsonb_build_array(steps #> '{shortfall,rule}') as rules
      from "Submission" where id = ${submission}::uuid)
    select kata, ${hidingColumn(viewer)}, (
      select coalesce(json_agg(json_build_object('rule', rule, 'cohort', name, 'text', text) order by name, own.id, rule), '[]')
      from (${ownCohorts(viewer.id)}) as own join "RuleNote" as note on "cohortId" = own.id
      where note.kata = submission.kata and (select rules from broken) @> to_jsonb(rule)
    ) as notes
    from "Submission" as submission
    where id = ${submission}::uuid and "accountId" = ${viewer.id}::uuid and ${session ? sessionHolds(session) : sql`true`}`;
  if (row === undefined) return null;
  return hidingOfComments(await listHidings(viewer, row), row.kata) ? [] : row.notes;
}

/** Hides nothing in the row that it is given. An unreadable verdict is logged and reported as an internal error. */
async function submissionState(viewer: Viewer, row: StateRow, placeSince?: number): Promise<SubmissionState> {
  if (row.state === 'queued') return readPlaceInLine(unrestricted(viewer.database, 'queue'), row.id, placeSince);
  if (row.state === 'running') return { kind: 'running', schedules: row.schedulesExplored, of: row.schedulesPlanned };
  const state = submissionStateSchema.safeParse({ kind: 'done', verdict: row.verdict });
  if (state.success) return state.data;
  reportUnreadable(`verdict of submission ${row.id}`, state.error);
  return { kind: 'done', verdict: internalErrorVerdict(row) };
}

/** A run reports no progress, and no budgets while its task is hidden. */
async function shownRunState(viewer: Viewer, row: RunRow, placeSince: number): Promise<RunState> {
  if (row.state === 'queued') return readPlaceInLine(unrestricted(viewer.database, 'queue'), row.id, placeSince);
  if (row.state === 'running') return { kind: 'running', schedules: 0, of: 0 };
  const { data: state, error } = runStateSchema.safeParse({ kind: 'done', report: row.report });
  if (error) {
    reportUnreadable(`report of run ${row.id}`, error);
    return { kind: 'done', report: internalErrorReport(row) };
  }
  const seesTask = maySeeKataTexts(await listHidings(viewer), row.kata).kind === 'allowed';
  if (seesTask || state.kind !== 'done' || state.report.kind !== 'ran') return state;
  return { ...state, report: { ...state.report, budgets: undefined } };
}

function reportUnreadable(what: string, { issues }: z.ZodError): void {
  console.error(`judging: the ${what} cannot be read: ${issues[0]?.path.join('.')}: ${issues[0]?.message}`);
}
