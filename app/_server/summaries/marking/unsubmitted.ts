/** The code that a sitting saved in time, but that never went to the judge. Checks no policy. */
import { addsNothing, indentsOtherwise } from '#content/attempt/beyond-starter.ts';
import { closesAt } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { untouched } from '#domain/attempt/untouched.ts';
import { readAttemptTexts } from '#domain/kata/read-material.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface Unsubmitted {
  revision: number;
  language: Language;
  source: string;
}

/** Each language's last timely draft, newest first, unless it is the starter or was submitted. */
export async function listUnsubmitted({ id, kata, contract, mode, deadlineAt }: Attempt): Promise<Unsubmitted[]> {
  const rows = await database().$queryRaw<(Omit<Unsubmitted, 'source'> & { source: Uint8Array })[]>`
    select * from (
      select distinct on (language) revision, language, source from "Draft"
      where "attemptId" = ${id}::uuid and language is not null and "savedAt" <= ${closesAt(deadlineAt)}
      order by language, revision desc) as last
    where not exists (
      select from "Submission" where "attemptId" = ${id}::uuid and language = last.language and source = last.source)
    order by revision desc`;
  const texts = await readAttemptTexts(database(), { kata, contract });
  const starters = untouched(modeOf(mode), texts);
  return rows
    .map((row) => ({ ...row, source: decodeText(row.source) }))
    .filter(({ language, source }) => {
      const starter = starters[language] ?? '';
      return (
        !addsNothing(source, starter) ||
        (texts.hasOwnStarters && language === 'python' && indentsOtherwise(source, starter))
      );
    });
}
