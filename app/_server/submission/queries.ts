/** Queries about submissions, for pages. They treat forbidden work as if it did not exist. */
import { z } from 'zod';
import type { Mode } from '../../../contract/attempt.ts';
import type { SubmissionRow } from '../../../contract/hand-in.ts';
import { languageSchema, type Language } from '../../../contract/languages.ts';
import type { SubmissionState } from '../../../contract/progress.ts';
import { decodeText } from '../../../contract/text/codec.ts';
import type { HandedInBy } from '../../../prisma/generated/client.ts';
import type { Actor } from '../account/actor.ts';
import { listHidings } from '../attempt/hiding.ts';
import { modeOf } from '../../../records/attempt/mode.ts';
import { maySeeOldWork } from '../attempt/policy.ts';
import { inTime, usedMs } from '../../../records/attempt/state.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { maySee } from './policy.ts';
import { shownState } from './shown-state.ts';

export type SubmissionDetail = {
  id: string;
  /** The id of the account that owns the submission. */
  owner: string;
  kata: string;
  language: Language;
  source: string;
  createdAt: Date;
  /** Whether the learner or the deadline submitted it. */
  by: HandedInBy;
  /** How much of it arrived at once; null if that was not recorded. */
  pastedPercent: number | null;
  /** Its attempt, and whether it arrived within that attempt's limit. */
  attempt: { id: string; mode: Mode; number: number; usedMs: number; inTime: boolean };
  state: SubmissionState;
};

export type { SubmissionRow };

const idSchema = z.uuid();

/** Null if the submission does not exist or this actor may not see it now. */
export async function selectOptionalSubmission(actor: Actor, id: string): Promise<SubmissionDetail | null> {
  if (!idSchema.safeParse(id).success) return null;
  const row = await database().submission.findUnique({ where: { id }, include: { attempt: true } });
  if (row === null || !(await isSeen(actor, row.accountId))) return null;
  const hidings = await listHidings(actor);
  const old = maySeeOldWork(hidings, { kata: row.kata, attempt: row.attemptId });
  if (old.kind === 'denied') return null;
  const { attempt } = row;
  return {
    id,
    owner: row.accountId,
    kata: row.kata,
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
    state: await shownState(row, hidings),
  };
}

/**
 * Up to `limit` submissions by this actor, or by an `owner` whose work they may see. Newest first, optionally of one
 * kata or attempt. Reads no trace.
 */
export async function listSubmissions(
  actor: Actor,
  { owner = actor.id, kata, attempt, limit }: { owner?: string; kata?: string; attempt?: string; limit: number },
): Promise<SubmissionRow[]> {
  if (attempt !== undefined && !idSchema.safeParse(attempt).success) return [];
  if (!(await isSeen(actor, owner))) return [];
  // Each mention of `verdict` unpacks it again, traces and all, so the derived `outcome` spares what it can.
  return database().$queryRaw<SubmissionRow[]>`
    select id, kata, language, "createdAt", state::text as state, outcome,
      case when outcome <> 'passed' then
        coalesce(verdict#>>'{violations,0,invariant}', verdict->>'error', verdict->>'message', verdict->>'resource')
      end as headline,
      coalesce((verdict->>'schedules')::int, "schedulesExplored") as schedules,
      "attemptId" as attempt, by::text as by, "pastedPercent",
      exists (select from "Regrade" where "submissionId" = "Submission".id and "addedAt" is not null) as regraded
    from "Submission"
    where "accountId" = ${owner}::uuid and (${kata ?? null}::text is null or kata = ${kata ?? null}::text)
      and (${attempt ?? null}::uuid is null or "attemptId" = ${attempt ?? null}::uuid)
      and not exists (
        select from "Attempt" as hiding
        where hiding."accountId" = ${actor.id}::uuid and hiding.mode = 'from-memory' and hiding."endedAt" is null
          and hiding.kata = "Submission".kata and hiding.id <> "attemptId")
    order by "createdAt" desc, id desc
    limit ${limit}`;
}

const isSeen = async (actor: Actor, accountId: string): Promise<boolean> =>
  maySee(actor, { accountId }, { shared: await seesWorkOf(actor, accountId) }).kind === 'allowed';
