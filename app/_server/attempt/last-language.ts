/** The language that a learner's next attempt opens in, unless they choose another. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Actor } from '../session/actor.ts';
import { database } from '../database.ts';

/** The editor's last one for this kata, or else for any kata. Null if the learner has used none of this kata's. */
export async function selectLastLanguage(actor: Actor, kata: Kata): Promise<Language | null> {
  const [newest] = await database().$queryRaw<{ language: Language }[]>`
    select work.language from "Attempt" attempt, lateral (
      (select language, "savedAt" as at from "Draft" where "attemptId" = attempt.id order by revision desc limit 1)
      union all
      (select language, "createdAt" from "Submission" where "attemptId" = attempt.id and "requestKey" is null
        order by "createdAt" desc limit 1)
    ) as work
    where attempt."accountId" = ${actor.id}::uuid and work.language = any(${[...kata.languages]}::text[])
    order by attempt.kata = ${kata.slug} desc, work.at desc limit 1`;
  return newest?.language ?? null;
}
