/** What an instructor reads of one sitting to mark it. */
import { addsNothing } from '#content/attempt/beyond-starter.ts';
import { closesAt, graceMs } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { isReindented, untouched } from '#domain/attempt/untouched.ts';
import { readAttemptTexts } from '#domain/kata/read-material.ts';
import type { Attempt, Submission } from '#prisma/generated/client.ts';
import type { Hiding } from '../access/hiding.ts';
import type { CohortReader, Seen, Viewer } from '../access/reader.ts';
import { isSittingIn } from '../access/sharing.ts';
import { visibilityOfAttempt } from '../access/visibility.ts';
import { lastToShow } from '../submission/list.ts';
import { selectOptionalSubmission, type SubmissionDetail } from '../submission/submission.ts';

export interface SittingTally {
  id: string;
  sitting: number;
  submissions: number;
  hints: number;
  /** The last draft's revision, if it arrived after the deadline, as it does after a lost network. */
  lateDraft: number | null;
}

/** It shows no code, so an instructor gets it even while their own attempt hides the kata's work. */
export async function selectSittingTally(cohort: CohortReader, id: string): Promise<SittingTally | undefined> {
  const [tally] = await cohort.select<SittingTally[]>`
    select id, sitting, (select count(*)::int from "Submission" where "attemptId" = a.id) as submissions,
      (select count(*)::int from "HintUse" where "attemptId" = a.id) as hints,
      (select case when "savedAt" > a."deadlineAt" + ${graceMs}::int * interval '1 ms' then revision end
        from "Draft" where "attemptId" = a.id order by revision desc limit 1) as "lateDraft"
    from "Attempt" a where id = ${id}::uuid and ${isSittingIn(cohort)}`;
  return tally;
}

type LastCode =
  | { kind: 'submitted'; submission: SubmissionDetail }
  | { kind: 'none' }
  /** The instructor's own attempt hides the kata's work from them. */
  | { kind: 'hidden'; by: Hiding };

export interface SittingCode {
  code: LastCode;
  unsubmitted: Unsubmitted[];
}

export async function selectSittingCode(viewer: Viewer, id: string): Promise<SittingCode> {
  const seen = await visibilityOfAttempt(viewer, id);
  if (seen.kind !== 'shown') return { code: seen.kind === 'hidden' ? seen : { kind: 'none' }, unsubmitted: [] };
  const submissions = await viewer.select<Pick<Submission, 'id' | 'createdAt' | 'outcome'>[]>`
    select id, "createdAt", outcome from "Submission" where "attemptId" = ${id}::uuid order by "createdAt" desc, id desc`;
  const last = lastToShow(submissions);
  const submission = last && (await selectOptionalSubmission(viewer, last.id));
  const unsubmitted = await listUnsubmitted(viewer, seen.work);
  return { code: submission ? { kind: 'submitted', submission } : { kind: 'none' }, unsubmitted };
}

/** Code that a sitting saved in time, but that never went to the judge. */
interface Unsubmitted {
  revision: number;
  language: Language;
  source: string;
}

/** Each language's last timely draft, newest first, unless it is the starter or was submitted. */
async function listUnsubmitted({ database }: Viewer, attempt: Seen<Attempt>): Promise<Unsubmitted[]> {
  const { id, mode, deadlineAt } = attempt;
  const rows = await database.$queryRaw<(Omit<Unsubmitted, 'source'> & { source: Uint8Array })[]>`
    select * from (
      select distinct on (language) revision, language, source from "Draft"
      where "attemptId" = ${id}::uuid and language is not null and "savedAt" <= ${closesAt(deadlineAt)}
      order by language, revision desc) as last
    where not exists (
      select from "Submission" where "attemptId" = ${id}::uuid and language = last.language and source = last.source)
    order by revision desc`;
  const texts = await readAttemptTexts(database, attempt);
  const starters = untouched(modeOf(mode), texts);
  return rows
    .map((row) => ({ ...row, source: decodeText(row.source) }))
    .filter(({ language, source }) => {
      const starter = starters[language] ?? '';
      return !addsNothing(source, starter) || isReindented(texts, language, source, starter);
    });
}
