/** Just enough about an attempt or a submission for a page's title, under the same rules as the page. */
import type { Language } from '#contract/language/languages.ts';
import { shownOutcome, type ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import { shownHeadwayOf } from '#contract/verdict/steps.ts';
import { visibilityOfSubmission, visibilityOfAttempt, type Visibility } from '#domain/work/access/visibility.ts';
import { type Gist, stepsColumn } from '#domain/work/submission/gist.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export type AttemptSubject =
  /** `learner`: null for the actor's own attempt. */
  | { kind: 'shown'; kata: string; incident: string | null; number: number; learner: string | null }
  | Exclude<Visibility<unknown>, { kind: 'shown' }>;

/** Names an attempt for a page title, or says that it is hidden or unknown to this actor. */
export async function selectAttemptSubject(actor: Actor, id: string): Promise<AttemptSubject> {
  const visibility = await visibilityOfAttempt(asViewer(actor), id);
  if (visibility.kind !== 'shown') return visibility;
  const { kata, incident, number } = visibility.work;
  return { kind: 'shown', kata, incident, number, learner: visibility.learner?.name ?? null };
}

export interface SubmissionName {
  kata: string;
  kataTitle: string;
  /** The version of an own kata that gave the verdict. */
  version?: number | null;
  language: Language;
  /** The attempt's number, and the submission's within it, from 1. */
  attempt: number;
  number: number;
  outcome: ShownOutcome | null;
  /** See `shownHeadwayOf`. */
  headway?: string;
  /** Set if only this part of the kata was judged. */
  part: string | null;
  /** The learner's name; null for the reader's own work. */
  learner: string | null;
}

/** Null if this actor may not see the submission now. */
export async function selectOptionalSubmissionName(actor: Actor, id: string): Promise<SubmissionName | null> {
  const visibility = await visibilityOfSubmission(asViewer(actor), id);
  if (visibility.kind !== 'shown') return null;
  const [[row], kataTitle] = await Promise.all([
    database().$queryRaw<
      (Omit<SubmissionName, 'kataTitle' | 'learner'> & Pick<Gist, 'unfinished' | 'stages' | 'steps'>)[]
    >`
      select s.kata, s.language, a.number as attempt, s.outcome, v.part, v.version, v.unfinished, v.stages,
        ${stepsColumn(Prisma.sql`a.id`)},
        (select count(*)::int from "Submission" as other
         where other."attemptId" = a.id and (other."createdAt", other.id) <= (s."createdAt", s.id)) as number
      from "Submission" as s join "Attempt" as a on a.id = s."attemptId"
      left join lateral jsonb_to_record(s.verdict)
        as v(part text, version int, unfinished boolean, stages jsonb, steps jsonb) on true
      where s.id = ${id}::uuid`,
    selectKataTitle(actor, visibility.work.attempt.kata),
  ]);
  if (!row) return null;
  const { outcome: kind, unfinished, stages, steps, ...place } = row;
  const outcome = kind && shownOutcome({ kind, unfinished: unfinished ?? undefined, stages: stages ?? undefined });
  const headway = shownHeadwayOf({ kind, unfinished, stages, steps }) ?? undefined;
  return { ...place, kataTitle, outcome, headway, learner: visibility.learner?.name ?? null };
}
