/** The initial content and language of an editor that has no local copy. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { KataTexts } from '#content/kata-files/material.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { untouched } from '#domain/attempt/untouched.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Programs that read a draft's route may rely on a source in each of these. */
const alwaysSent: readonly Language[] = ['typescript', 'javascript'];

/** What `selectWork` finds if the learner has written nothing. */
export function untouchedWork(kata: Kata, texts: KataTexts, mode: Mode): Work {
  const sent = kata.languages.filter((language) => alwaysSent.includes(language));
  const starters = untouched(mode, texts);
  const sources = Object.fromEntries(sent.map((language) => [language, starters[language]]));
  return { language: kata.languages[0] ?? null, sources, prose: null };
}

/**
 * The newest draft or submission in each language, and the newest prose. Looks at this attempt and, in practice, at
 * earlier ones too. Only `alwaysSent` fall back on the starting text, so that a browser downloads no other starter.
 * A null `attempt` means practice that has not begun.
 */
export async function selectWork(
  accountId: string,
  kata: Kata,
  texts: KataTexts,
  attempt: (Pick<Attempt, 'id' | 'number'> & { mode: Mode }) | null,
): Promise<Work> {
  const mode = attempt?.mode ?? 'practice';
  // Practice continues from all earlier attempts, and never from a later one.
  const first = attempt && mode !== 'practice' ? attempt.number : 0;
  const last = attempt?.number ?? null;
  // One row per language, and one without a language for the prose. Of a draft and a submission from the same moment,
  // the draft wins. An analysis continues only from its own incident, so a private one never reaches other readers.
  // Code from the API was written elsewhere, and must not replace the editor's. Nor must an exam's, which began from
  // the starter: practice continues from it only if there is nothing else. An attempt's end may submit older drafts.
  const rows = await database().$select<{ language: Language | null; text: Uint8Array<ArrayBuffer> }[]>`
    with among as (
      select id, "examCohortId" is not null as exam from "Attempt"
      where "accountId" = ${accountId}::uuid and kata = ${kata.slug}
        and number between ${first}::int and coalesce(${last}::int, number)
        and (incident is null or incident = (select incident from "Attempt" where id = ${attempt?.id ?? null}::uuid)))
    select language, text from (
      (select distinct on (language) language, source as text, exam, at from (
          select language, source, exam, "savedAt" as at, revision from "Draft" join among on among.id = "attemptId"
          union all select language, source, exam, "createdAt", 0 from "Submission" join among on among.id = "attemptId"
            where "requestKey" is null and not "atEnd"
        ) as work
        where language = any(${[...kata.languages]}::text[]) order by language, exam, at desc, revision desc)
      union all
      (select null, prose, exam, "savedAt" from "Draft" join among on among.id = "attemptId"
        where prose is not null order by exam, "savedAt" desc, revision desc limit 1)
    ) as newest
    order by exam, at desc, array_position(${[...kata.languages]}::text[], language)`;
  const { sources } = untouchedWork(kata, texts, mode);
  for (const { language, text } of rows) if (language !== null) sources[language] = decodeText(text);
  return {
    language: rows.find(({ language }) => language !== null)?.language ?? kata.languages[0] ?? null,
    sources,
    prose: decodeProse(rows.find(({ language }) => language === null)?.text ?? null),
  };
}

/**
 * The language that the next attempt opens in: the editor's last one for this kata, or else for any kata. Null if the
 * learner has used none of this kata's.
 */
export async function selectLastLanguage(
  actor: Actor,
  kata: Pick<Kata, 'slug' | 'languages'>,
): Promise<Language | null> {
  const [newest] = await database().$select<{ language: Language }[]>`
    select work.language from "Attempt" attempt, lateral (
      (select language, "savedAt" as at from "Draft" where "attemptId" = attempt.id order by revision desc limit 1)
      union all
      (select language, "createdAt" from "Submission" where "attemptId" = attempt.id and "requestKey" is null and not "atEnd"
        order by "createdAt" desc limit 1)
    ) as work
    where attempt."accountId" = ${actor.id}::uuid and work.language = any(${[...kata.languages]}::text[])
    order by attempt.kata = ${kata.slug} desc, work.at desc limit 1`;
  return newest?.language ?? null;
}
