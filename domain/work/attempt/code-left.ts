/** Sends an attempt's saved code to the judge at its end, in each language that the learner wrote in. */
import { addsNoCode } from '#content/attempt/beyond-starter.ts';
import { codeLeft, isKnownBroken, type CodeLeft, type SavedCode, type Version } from '#content/attempt/code-left.ts';
import { unsavedMsMax } from '#contract/attempt/draft.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';
import { isResit, starterTest } from '#domain/attempt/untouched.ts';
import { queueJob } from '#domain/queue.ts';
import type { Attempt, Prisma, SubmittedBy } from '#prisma/generated/client.ts';
import { lastRunSlot } from './spare-drafts.ts';

type Transaction = Prisma.TransactionClient;

export type LeftIn = CodeLeft & { language: Language };

/** Who ended the attempt, and the submission time to record. */
export interface Sender {
  by: SubmittedBy;
  at: Date;
}

/** Call it with the attempt's row locked. The language that the learner last wrote in comes last. */
export async function readCodeLeft(
  transaction: Transaction,
  attempt: Attempt,
  languages: readonly Language[],
  upTo: Date,
): Promise<LeftIn[]> {
  // A verdict that came between our read and `submitCodeLeft` would miss its fallback.
  await transaction.$executeRaw`
    select from "Submission" where "attemptId" = ${attempt.id}::uuid and state <> 'done' for no key update`;
  const used = await transaction.$queryRaw<{ language: Language }[]>`
    select language from (
      select "attemptId", language, revision from "Draft" where "savedAt" <= ${upTo}
      union all select "attemptId", language, revision from "SpareDraft") as draft
    where "attemptId" = ${attempt.id}::uuid and language = any(${[...languages]}::text[])
    group by language order by max(revision)`;
  const left: LeftIn[] = [];
  for (const { language } of used) {
    // The last draft nearly always decides, and a whole hall ends at once.
    const last = await readSavedCode(transaction, attempt, { language, upTo, count: 1 });
    const decides = last.versions[0] !== undefined && !isKnownBroken(last.versions[0]);
    left.push({
      language,
      ...codeLeft(decides ? last : await readSavedCode(transaction, attempt, { language, upTo })),
    });
  }
  return left;
}

/** Returns the id of the last new submission, or null if there is none. */
export async function submitCodeLeft(
  transaction: Transaction,
  attempt: Attempt,
  left: readonly LeftIn[],
  sender: Sender,
): Promise<string | null> {
  const fallbackAt = sender.at;
  let id: string | null = null;
  for (const { language, last, lastRun, awaited } of left) {
    if (awaited) await transaction.submission.updateMany({ where: { id: awaited }, data: { fallbackAt } });
    if (lastRun) id = await submitDraft(transaction, attempt, { language, source: lastRun }, sender);
    if (last) id = await submitDraft(transaction, attempt, { language, source: last, fallbackAt }, sender);
  }
  return id;
}

export async function submitDraft(
  transaction: Transaction,
  { id: attemptId, accountId, kata }: Attempt,
  code: { language: Language; source: string; fallbackAt?: Date },
  { by, at }: Sender,
): Promise<string> {
  // This text is a draft, so it arrived when that draft did, and submitting it pastes nothing.
  const work = { ...code, source: encodeText(code.source), unsavedMs: unsavedMsMax };
  const { id } = await transaction.submission.create({
    data: { accountId, kata, attemptId, by, ...work, atEnd: true, createdAt: at },
    select: { id: true },
  });
  await queueJob(transaction, { kind: 'submission', id });
  return id;
}

/** How far an attempt's end looks back: the spare saves, and some twenty minutes of the timeline before them. */
const versionsMax = 100;

interface Row {
  isRun: boolean;
  source: Uint8Array;
  /** Of the submission with the same text, if there is one. */
  id: string | null;
  atEnd: boolean;
  outcome: string | null;
  unfinished: boolean | null;
  messages: string[] | null;
}

/**
 * The last `count` drafts that were saved by `upTo` and can be submitted, each with what the judge has said about it.
 * Spare drafts are always timely.
 */
export async function readSavedCode(
  transaction: Transaction,
  attempt: Attempt,
  { language, upTo, count = versionsMax }: { language: Language; upTo: Date; count?: number },
): Promise<SavedCode> {
  const { id } = attempt;
  const rows = await transaction.$queryRaw<Row[]>`
    with saved as (
      select * from (
        select "attemptId", language, null::int as slot, revision, source, "savedAt" from "Draft" where "savedAt" <= ${upTo}
        union all select "attemptId", language, slot, revision, source, "savedAt" from "SpareDraft") as draft
      where "attemptId" = ${id}::uuid and language = ${language} and octet_length(source) <= ${sourceLimitBytes}::int
    ), drafts as (
      select * from saved where revision is not null order by revision desc limit ${count}::int
    ), submitted as not materialized (
      select * from "Submission" where "attemptId" = ${id}::uuid and language = ${language} and "createdAt" <= ${upTo}
    ), versions as (
      -- The editor's submission may have overtaken its save. Code from the API was written elsewhere.
      (select false as "isRun", null::int as revision, source from submitted
        where by = 'learner' and not "atEnd" and "requestKey" is null
          and "createdAt" >= (select "savedAt" from drafts order by revision desc limit 1)
        order by "createdAt" desc limit 1)
      union all select false, revision, source from drafts
      union all select true, null, source from saved where slot = ${lastRunSlot}::int
    )
    select "isRun", source, same.* from versions left join lateral (
      select id, "atEnd", nullif(outcome, 'internal-error') as outcome,
        case when outcome = 'crashed' then verdict ? 'unfinished' end as unfinished,
        case when outcome = 'failed' then jsonb_path_query_array(verdict, '$.violations[*].message') end as messages
      from submitted where source = versions.source order by "createdAt" desc limit 1
    ) as same on true
    order by revision desc nulls first`;
  const isStarter = await starterTest(transaction, attempt, language);
  const versions = rows.filter(({ isRun }) => !isRun).map(parseVersion);
  // Work before a reset can only add to a grade, except in a resit, where it would replace one. An empty editor or an
  // open comment is no reset.
  const last = isResit(attempt) && versions.find(({ source }) => !addsNoCode(source, '', language));
  if (last && isStarter(last.source)) return { versions: [], lastRun: null };
  const isWork = ({ source }: Version): boolean => !isStarter(source);
  const runs = rows.filter(({ isRun }) => isRun).map(parseVersion);
  return { versions: versions.filter(isWork), lastRun: runs.find(isWork) ?? null };
}

function parseVersion({ source, id, atEnd, outcome, unfinished, messages }: Row): Version {
  const violations = messages?.map((message) => ({ message }));
  const result = outcome === null ? null : { kind: outcome, unfinished: unfinished || undefined, violations };
  return { source: decodeText(source), submission: id === null ? null : { id, atEnd, result } };
}
