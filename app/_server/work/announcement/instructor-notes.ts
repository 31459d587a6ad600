/**
 * The only way from a note on a rule to a learner. A note may give the answer away, so a learner gets it only with a
 * submission of their own that breaks the rule, and never while they work from memory, sit an exam or are
 * due to sit one on that kata.
 */
import type { SubmissionState } from '#contract/job/progress.ts';
import { breaksRules, type InstructorNote } from '#contract/teaching/announcements.ts';
import { isUuid } from '#domain/uuid.ts';
import { hidingOfComments } from '#domain/work/access/hiding.ts';
import { hidingColumn, listHidings, type HidingRow } from '#domain/work/access/read-hidings.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerNothing, json } from '#server/requests/request/answers.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { ownCohorts } from './audience.ts';

/**
 * Null unless the submission is this account's and `condition` holds. It unpacks the verdict only if there are notes.
 */
async function selectNotes(
  accountId: string,
  submission: string,
  condition = Prisma.sql`true`,
): Promise<InstructorNote[] | null> {
  const viewer = asViewer({ id: accountId });
  const [row] = await database().$queryRaw<({ kata: string; notes: InstructorNote[] } & HidingRow)[]>`
    with broken as materialized (
      select jsonb_path_query_array(verdict, '$.violations[*].invariant')
        || jsonb_path_query_array(verdict, '$.bonusViolations[*].invariant')
        || jsonb_path_query_array(verdict, '$.rules[*] ? (@.outcome == "broken").id')
        || jsonb_build_array(steps #> '{shortfall,rule}') as rules
      from "Submission" where id = ${submission}::uuid)
    select kata, ${hidingColumn(viewer)}, (
      select coalesce(json_agg(json_build_object('rule', rule, 'cohort', name, 'text', text) order by name, own.id, rule), '[]')
      from (${ownCohorts(accountId)}) as own join "RuleNote" as note on "cohortId" = own.id
      where note.kata = submission.kata and (select rules from broken) @> to_jsonb(rule)
    ) as notes
    from "Submission" as submission
    where id = ${submission}::uuid and "accountId" = ${accountId}::uuid and ${condition}`;
  if (row === undefined) return null;
  return hidingOfComments(await listHidings(viewer, row), row.kata) ? [] : row.notes;
}

/** Adds the notes for the submission's own learner. It reads nothing unless the verdict has a broken rule. */
export async function withInstructorNotes(
  state: SubmissionState,
  { id, accountId }: { id: string; accountId: string },
): Promise<SubmissionState> {
  if (state.kind !== 'done' || !breaksRules(state.verdict)) return state;
  const instructorNotes = await selectNotes(accountId, id);
  return instructorNotes?.length ? { ...state, instructorNotes } : state;
}

/** Answers GET /api/submissions/:id/notes. 401 if signed out; 404 unless the submission is the caller's own. */
export async function answerInstructorNotes(session: Session | null, id: string): Promise<Response> {
  const isAsked = session !== null && isUuid(id);
  const notes = isAsked ? await selectNotes(session.accountId, id, sessionHolds(session)) : null;
  return notes ? json(200, notes) : answerNothing(session);
}
