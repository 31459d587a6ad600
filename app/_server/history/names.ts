/** The details that identify a submission in a page's title. */
import type { Language } from '#contract/language/languages.ts';
import { type ShownOutcome, shownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { Actor } from '../session/actor.ts';
import { sightOfSubmission } from '../visibility/sight.ts';
import { selectWorkOwner } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import type { Gist } from '../submission/summary.ts';

export interface SubmissionName {
  kata: string;
  language: Language;
  /** The attempt's number, and the submission's within it, from 1. */
  attempt: number;
  number: number;
  outcome: ShownOutcome | null;
  /** Set if only this part of the kata was judged. */
  part: string | null;
  /** The learner's name; null for the reader's own work. */
  learner: string | null;
}

/** Null if this actor may not see the submission now. */
export async function selectOptionalSubmissionName(actor: Actor, id: string): Promise<SubmissionName | null> {
  const sight = await sightOfSubmission(actor, id);
  if (sight.kind !== 'shown') return null;
  const [[row], learner] = await Promise.all([
    database().$queryRaw<(Omit<SubmissionName, 'learner'> & Pick<Gist, 'unfinished' | 'stages'>)[]>`
      select s.kata, s.language, a.number as attempt, s.outcome, v.part, v.unfinished, v.stages,
        (select count(*)::int from "Submission" as other
         where other."attemptId" = a.id and (other."createdAt", other.id) <= (s."createdAt", s.id)) as number
      from "Submission" as s join "Attempt" as a on a.id = s."attemptId"
      left join lateral jsonb_to_record(s.verdict) as v(part text, unfinished boolean, stages jsonb) on true
      where s.id = ${id}::uuid`,
    selectWorkOwner(actor, sight.owner),
  ]);
  if (!row) return null;
  const { outcome: kind, unfinished, stages, ...place } = row;
  const outcome = kind && shownOutcome({ kind, unfinished: unfinished ?? undefined, stages: stages ?? undefined });
  return { ...place, outcome, learner: learner?.name ?? null };
}
