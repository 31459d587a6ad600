/** Queries about submissions, for pages. They treat forbidden work as if it did not exist. */
import type { Mode } from '#contract/attempt/attempt.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { inTime } from '#domain/attempt/state.ts';
import { isUuid } from '#domain/uuid.ts';
import { listHidings, readUnhidden } from '#domain/work/access/read-hidings.ts';
import type { WorkOwner } from '#domain/work/access/sharing.ts';
import { visibilityOfSubmission, isSharedWith } from '#domain/work/access/visibility.ts';
import { leadColumn, stepsColumn, summaryOf, rulesForUntitled, type Gist } from '#domain/work/submission/gist.ts';
import { Prisma, type SubmittedBy } from '#prisma/generated/client.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withInstructorNotes } from '../announcement/instructor-notes.ts';
import { shownState, withoutChanges } from './state.ts';

export type SubmissionDetail = {
  id: string;
  /** The id of the account that owns the submission. */
  owner: string;
  /** Null for the reader's own work. */
  learner: WorkOwner | null;
  kata: string;
  kataTitle: string;
  language: Language;
  source: string;
  createdAt: Date;
  /** Whether the learner or the deadline submitted it. */
  by: SubmittedBy;
  /** How much of it arrived at once; null if that was not recorded. */
  pastedPercent: number | null;
  /** Its attempt, and whether it arrived within that attempt's limit. */
  attempt: { id: string; mode: Mode; number: number; usedMs: number; inTime: boolean };
  state: SubmissionState;
};

export type { SubmissionRow };

/** Null if the submission does not exist or this actor may not see it now. */
export async function selectOptionalSubmission(actor: Actor, id: string): Promise<SubmissionDetail | null> {
  const viewer = asViewer(actor);
  const visibility = await visibilityOfSubmission(viewer, id);
  if (visibility.kind !== 'shown') return null;
  const { learner } = visibility;
  const { attempt } = visibility.work;
  const row = await database().submission.findUniqueOrThrow({ where: { id } });
  const hidings = await listHidings(viewer);
  const shown = await shownState(asViewer(actor), row, hidings);
  const state = learner?.left ? withoutChanges(shown) : shown;
  const isTaught = row.accountId === actor.id && (await listOwnCohorts(actor.id)).length > 0;
  return {
    id,
    owner: row.accountId,
    learner,
    kata: row.kata,
    kataTitle: await selectKataTitle(actor, row.kata),
    language: languageSchema.parse(row.language),
    source: decodeText(row.source),
    createdAt: row.createdAt,
    by: row.by,
    pastedPercent: row.pastedPercent,
    attempt: {
      id: attempt.id,
      mode: modeOf(attempt.mode),
      number: attempt.number,
      usedMs: usedMs(attempt, row.createdAt),
      inTime: inTime(attempt, row.createdAt),
    },
    state: isTaught ? await withInstructorNotes(state, row) : state,
  };
}

interface Listing {
  owner?: string;
  kata?: string;
  attempt?: string;
  /** The last submission of the previous page. */
  before?: Pick<SubmissionRow, 'createdAt' | 'id'>;
  limit: number;
  /** A running clock keeps the kata's earlier work off the workbench, although History may show it. */
  forWorkbench?: boolean;
}

type ListedRow = Omit<SubmissionRow, 'shown' | 'steps' | 'summary'> & Gist;

const isBeforeClock = Prisma.sql`exists (
  select from "Attempt" as running where running."accountId" = "Submission"."accountId" and running.kata = "Submission".kata
    and running."endedAt" is null and running.mode <> 'practice' and running.id <> "attemptId")`;

/**
 * Up to `limit` submissions by this actor, or those of an `owner` that they may see. Newest first, optionally of one
 * kata or attempt. Reads no trace.
 */
export async function listSubmissions(
  actor: Actor,
  { owner = actor.id, kata, attempt, before, limit, forWorkbench }: Listing,
): Promise<SubmissionRow[]> {
  if (attempt !== undefined && !isUuid(attempt)) return [];
  const viewer = asViewer(actor);
  const seen = isSharedWith(viewer, owner, Prisma.sql`"Submission"."attemptId"`, Prisma.sql`"Submission"."createdAt"`);
  // Each mention of `verdict` unpacks it again, traces and all, so it is mentioned once, and only for the listed rows.
  const read = (unhidden: Prisma.Sql, column: Prisma.Sql) => database().$queryRaw<ListedRow[]>`
    select id, kata, language, "createdAt", state::text as state, outcome,
      coalesce(v.violations#>>'{0,invariant}', split_part(v.error, chr(10), 1), v.message, v.resource) as headline,
      coalesce(v.schedules, "schedulesExplored") as schedules,
      "attemptId" as attempt, by::text as by, "pastedPercent",
      exists (select from "Regrade" where "submissionId" = listed.id and "addedAt" is not null) as regraded,
      v.part, v.unfinished, v.stages, ${stepsColumn(Prisma.sql`listed."attemptId"`)}, ${leadColumn},
      "gainedStep", comparison @> '{"lesson": {"isRestart": true}}' as "isRestart", ${column}
    from (
      select id, kata, language, "createdAt", state, outcome, verdict, "schedulesExplored", "attemptId", by, "pastedPercent",
        comparison, "gainedStep"
      from "Submission"
      where "accountId" = ${owner}::uuid and ${seen}
        ${kata === undefined ? Prisma.empty : Prisma.sql`and kata = ${kata}`}
        ${attempt === undefined ? Prisma.empty : Prisma.sql`and "attemptId" = ${attempt}::uuid`}
        ${before ? Prisma.sql`and ("createdAt", id) < (${before.createdAt}::timestamptz, ${before.id}::uuid)` : Prisma.empty}
        and ${unhidden} ${forWorkbench ? Prisma.sql`and not ${isBeforeClock}` : Prisma.empty}
      order by "createdAt" desc, id desc
      limit ${limit}) as listed
    left join lateral jsonb_to_record(verdict) as v(
      violations jsonb, rules jsonb, stages jsonb, steps jsonb, unfinished boolean, part text,
      error text, message text, resource text, schedules int) on true
    order by "createdAt" desc, id desc`;
  const rows = await readUnhidden(viewer, read);
  const today = await rulesForUntitled(rows);
  return rows.map(({ part, unfinished, stages, steps, lead, gainedStep, isRestart, ...row }) => ({
    ...row,
    ...(isRestart && { isRestart }),
    ...summaryOf({ outcome: row.outcome, part, unfinished, stages, steps, lead, gainedStep }, today[row.kata]),
  }));
}
