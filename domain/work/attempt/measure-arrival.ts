/** Measures how much of a source arrived at once, from its attempt's drafts. */
import { closesAt } from '#contract/attempt/attempt.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { decodeText } from '#contract/text/codec.ts';
import { pastedPercentOf, type ArrivedText } from '#domain/attempt/pasted-percent.ts';
import { readAttemptTexts } from '#domain/kata/read-material.ts';
import type { Attempt, Prisma, Submission } from '#prisma/generated/client.ts';

type Transaction = Prisma.TransactionClient;

/** Practice may go on for weeks, and its latest texts are enough. An hour leaves about 120 drafts. */
const textsMax = 300;

type Measured = Pick<Submission, 'id' | 'by' | 'createdAt' | 'source' | 'unsavedMs'> &
  Pick<Attempt, 'accountId' | 'kata' | 'contract' | 'number'> & { attemptId: string; isPractice: boolean };

/** Writes a submission's `pastedPercent`, unless it was measured already or is from before we recorded this. */
export async function recordArrival(transaction: Transaction, id: string): Promise<void> {
  const [submission] = await transaction.$queryRaw<Measured[]>`
    select own.id, "by"::text, "createdAt", source, "unsavedMs", own."accountId", own.kata, contract, "attemptId", number,
      mode = 'practice' as "isPractice"
    from "Submission" as own join "Attempt" on "Attempt".id = "attemptId"
    where own.id = ${id}::uuid and "unsavedMs" is not null`;
  if (submission === undefined) return;
  const pastedPercent = await measureArrival(transaction, submission);
  await transaction.$executeRaw`
    update "Submission" set "pastedPercent" = ${pastedPercent}::int, "unsavedMs" = null
    where id = ${id}::uuid and "unsavedMs" is not null`;
}

async function measureArrival(transaction: Transaction, submission: Measured): Promise<number> {
  const { prompt, contracts, hints, starters, signatures } = await readAttemptTexts(transaction, submission);
  const given = [prompt, ...hints, ...[contracts, starters, signatures].flatMap((texts) => Object.values(texts))];
  const last = parseArrivedText(submission);
  const earlier = submission.isPractice ? await readEarlierWork(transaction, submission) : [];
  return pastedPercentOf(last.text, given, [...earlier, ...(await readTexts(transaction, submission)), last]);
}

interface Row {
  source: Uint8Array;
  unsavedMs: number | null;
}

const parseArrivedText = ({ source, unsavedMs }: Row): ArrivedText => ({ text: decodeText(source), unsavedMs });

/**
 * Drafts first, then submissions. A page saves a draft of everything it submits, so a submission with new text either
 * came from no editor or lost its draft. Later work is left out, because the learner types on while the job waits.
 */
async function readTexts(transaction: Transaction, { id, by, createdAt, attemptId }: Measured): Promise<ArrivedText[]> {
  // The deadline's submission is dated at the deadline, but its draft may have arrived in the grace period.
  const upTo = by === 'deadline' ? closesAt(createdAt) : createdAt;
  const rows = await transaction.$queryRaw<Row[]>`
    select source, "unsavedMs" from (
      select 1 as rank, "savedAt" as at, revision, substring(source for ${sourceLimitBytes}::int) as source, "unsavedMs"
      from "Draft" where "attemptId" = ${attemptId}::uuid and "savedAt" <= ${upTo}
      union all
      select 2, "createdAt", 0, substring(source for ${sourceLimitBytes}::int),
        case when "pastedPercent" is not null or "unsavedMs" is not null then 0 end
      from "Submission" where "attemptId" = ${attemptId}::uuid and "createdAt" <= ${upTo} and id <> ${id}::uuid
      order by at desc limit ${textsMax}
    ) as texts order by rank, at, revision`;
  return rows.map(parseArrivedText);
}

/** Practice continues from the newest work in each language, either outside exams or in one. */
async function readEarlierWork(
  transaction: Transaction,
  { accountId, kata, number }: Measured,
): Promise<ArrivedText[]> {
  const rows = await transaction.$queryRaw<Row[]>`
    with earlier as (
      select id, "examCohortId" is not null as exam from "Attempt"
      where "accountId" = ${accountId}::uuid and kata = ${kata} and number < ${number})
    select substring(source for ${sourceLimitBytes}::int) as source, null::int as "unsavedMs" from (
      (select distinct on (language, exam) source from "Draft"
        join earlier on earlier.id = "attemptId" order by language, exam, "savedAt" desc)
      union all
      (select distinct on (language, exam) source from "Submission"
        join earlier on earlier.id = "attemptId" order by language, exam, "createdAt" desc)
    ) as work`;
  return rows.map(parseArrivedText);
}
