/** Reads the versions of an attempt's code in one language, each with what the judge has said about it. */
import { addsNoCode } from '#content/attempt/beyond-starter.ts';
import type { SavedCode, Version } from '#content/attempt/code-left.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { lastRunSlot } from './spare-drafts.ts';
import { isResit, starterTest } from './untouched.ts';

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

/** Reads the last `count` drafts that were saved by `upTo`, and can be submitted. Spare drafts are always timely. */
export async function readSavedCode(
  reading: Prisma.TransactionClient,
  attempt: Attempt,
  { language, upTo, count = versionsMax }: { language: Language; upTo: Date; count?: number },
): Promise<SavedCode> {
  const { id } = attempt;
  const rows = await reading.$queryRaw<Row[]>`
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
  const isStarter = await starterTest(reading, attempt, language);
  const versions = rows.filter(({ isRun }) => !isRun).map(versionOf);
  // Work before a reset can only add to a grade, except in a resit, where it would replace one. An empty editor or an
  // open comment is no reset.
  const last = isResit(attempt) && versions.find(({ source }) => !addsNoCode(source, '', language));
  if (last && isStarter(last.source)) return { versions: [], lastRun: null };
  const isWork = ({ source }: Version): boolean => !isStarter(source);
  const runs = rows.filter(({ isRun }) => isRun).map(versionOf);
  return { versions: versions.filter(isWork), lastRun: runs.find(isWork) ?? null };
}

function versionOf({ source, id, atEnd, outcome, unfinished, messages }: Row): Version {
  const violations = messages?.map((message) => ({ message }));
  const result = outcome === null ? null : { kind: outcome, unfinished: unfinished || undefined, violations };
  return { source: decodeText(source), submission: id === null ? null : { id, atEnd, result } };
}
