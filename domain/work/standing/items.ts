/** The one mapping from rows to the items that standing and grades rest on. Moments are in ms since 1970. */
import { earnedStages } from '#content/course/shares.ts';
import type { RuleWords } from '#content/kata-files/material.ts';
import type { Marks } from '#content/prose/rubric.ts';
import { isStandingReturn } from '#content/standing/cohort-count.ts';
import type {
  AttemptItem,
  InstructorReview,
  ReviewState,
  SubmissionItem,
  VerdictDetails,
  WritingItem,
} from '#content/standing/work.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { dateOf, ms } from '#domain/bulk-sql.ts';
import { Prisma, type Miss } from '#prisma/generated/client.ts';
import { listSummary, type Gist } from '../submission/gist.ts';
import { keySeenAt } from '../writing/key-seen-at.ts';
import { selfAcceptance, withMiss, writingState, type ReviewSummary } from '../writing/state.ts';

const { sql } = Prisma;

export interface AttemptItemRow extends Pick<AttemptItem, 'kata' | 'incident' | 'mode' | 'number' | 'end'> {
  attemptId: string;
  startedMs: number;
  deadlineMs: number | null;
  standardMs: number | null;
  endedMs: number | null;
}

/** An `AttemptItemRow` for the attempt `a`, without the kata and the incident, which its work has too. */
export const attemptItemColumns = sql`a.id as "attemptId", a."end"::text, a.mode::text, a.number,
  ${ms('a."startedAt"')} as "startedMs", ${ms('a."deadlineAt"')} as "deadlineMs", ${ms('a."endedAt"')} as "endedMs",
  ${ms('a."standardDeadlineAt"')} as "standardMs"`;

export const attemptItem = (row: AttemptItemRow): AttemptItem => ({
  id: row.attemptId,
  kata: row.kata,
  incident: row.incident,
  mode: row.mode,
  number: row.number,
  startedAt: new Date(row.startedMs),
  deadlineAt: dateOf(row.deadlineMs),
  standardDeadlineAt: dateOf(row.standardMs) ?? undefined,
  endedAt: dateOf(row.endedMs),
  end: row.end,
});

export interface SubmissionItemRow extends Pick<
  SubmissionItem,
  'id' | 'language' | 'outcome' | 'part' | 'pastedPercent'
> {
  atMs: number;
  /** The ids of a failure's stages, and their outcomes in the same order. */
  stageIds?: string[] | null;
  outcomes?: string[] | null;
  /** How many of them earn their share, if the verdict says so itself. */
  earnedStages?: number | null;
}

/** A `SubmissionItemRow` for the submission `s`. A failure also needs the `stageColumns`. */
export const submissionItemColumns = sql`s.id, ${ms('s."createdAt"')} as "atMs", s.language,
  coalesce(s.outcome, s.state::text) as outcome, s."judgedPart" as part, s."pastedPercent"`;

export const stageColumns = sql`s.outline->'stages' as "stageIds", s.progress->'stages' as outcomes, s."earnedStages"`;

export function submissionItem(row: SubmissionItemRow, attempt: AttemptItem): SubmissionItem {
  const { id, language, outcome, part, pastedPercent } = row;
  const { kata } = attempt;
  const at = new Date(row.atMs);
  const item = {
    kind: 'submission',
    id,
    kata,
    attempt,
    at,
    usedMs: usedMs(attempt, at),
    language,
    outcome,
    part,
    pastedPercent,
  } as const;
  const held = outcome === 'passed' ? 0 : heldStages(kata, row);
  return held > 0 ? { ...item, held } : item;
}

/** How many of a failure's stages earn their share, from its `stageColumns`. */
export function heldStages(
  kata: string,
  row: Pick<SubmissionItemRow, 'stageIds' | 'outcomes' | 'earnedStages'>,
): number {
  if (!row.outcomes) return 0;
  // Only the count is stored. Points do not depend on which goals make it up, so the first stages stand in for them.
  const earned = row.earnedStages ?? null;
  const results = row.outcomes.map((one, index) => ({
    id: row.stageIds![index]!,
    outcome: one,
    earns: earned === null ? undefined : index < earned,
  }));
  return earnedStages(kata, results);
}

/** The few fields of an unpacked verdict that pages need. */
export interface VerdictRow extends Omit<Gist, 'outcome'>, Pick<VerdictDetails, 'suite' | 'traceHash'> {
  outcome: SubmissionItem['outcome'];
  error: string | null;
  bonus: string[] | null;
}

/** `rules` are the kata's today, for a verdict that stores no headlines. */
export function verdictDetails(
  { gainedStep, ...row }: VerdictRow,
  rules: readonly RuleWords[] | undefined,
): VerdictDetails {
  // Only a verdict that did not pass has a headline.
  const outcome = row.outcome === 'failed' || row.outcome === 'crashed' ? row.outcome : null;
  const { shown, headway, steps, summary } = listSummary({ ...row, outcome }, rules);
  return {
    ...((shown === 'right-so-far' || shown === 'not-started') && { unfinished: shown }),
    ...(headway && { headway }),
    ...(steps && { steps }),
    ...(gainedStep && { gainedStep }),
    headline: summary ?? row.error,
    suite: row.suite,
    traceHash: row.traceHash,
    bonus: row.bonus ?? [],
  };
}

interface ReviewRow extends Pick<ReviewSummary, 'id' | 'outcome' | 'selfAssessed' | 'cohortIds'> {
  marks: Marks | null;
  atMs: number;
  /** The reviewer's name, if it was read. */
  name: string | null;
}

export interface WritingItemRow extends Pick<WritingItem, 'id' | 'kind' | 'kata' | 'incident' | 'words'> {
  atMs: number;
  complete: boolean;
  sameAs: string | null;
  afterKey: boolean | null;
  /** Oldest first. */
  reviews: ReviewRow[];
  miss?: Miss | null;
  /** The open cohorts that it belongs to. A read for a cohort leaves them out, because an instructor then reviews it. */
  reviewedIn?: string[];
}

/**
 * A `WritingItemRow` for the writing `w`. A sentence's marks earn no points. `sameAs` changes only along with a new attempt,
 * so `readVersions` covers it. It does not cover the reviewers' names.
 */
export const writingItemColumns = (reviewerName = sql`null::text`): Prisma.Sql => sql`
  w.id, w.kind::text, w.kata, w.incident, ${ms('w."createdAt"')} as "atMs", w.words, w.complete,
  ${keySeenAt} < w."createdAt" as "afterKey",
  case when w.incident like 'personal-%' then (select "sameAs" from "OwnIncident" own
    where own."accountId" = w."accountId" and 'personal-' || own.id = w.incident) end as "sameAs",
  array(select json_build_object('id', id, 'outcome', outcome, 'selfAssessed', "selfAssessed", 'cohortIds', "cohortIds",
      'marks', case when w.kind <> 'explanation' then marks end, 'atMs', ${ms('r."createdAt"')}, 'name', ${reviewerName})
    from "Review" r where "writingId" = w.id order by r."createdAt", r.id) as reviews`;

export function writingItem(row: WritingItemRow, attempt: AttemptItem | null): WritingItem {
  const { kind, id, kata, incident, sameAs, words } = row;
  const at = new Date(row.atMs);
  return {
    kind,
    id,
    kata,
    incident,
    ...(sameAs !== null && { sameAs }),
    attempt,
    at,
    usedMs: attempt && usedMs(attempt, at),
    words,
    ...(row.afterKey && { afterKey: true }),
    review: reviewState(row),
    reviews: row.reviews
      .filter(({ selfAssessed }) => !selfAssessed)
      .map((one) => ({
        ...assessed(one),
        outcome: one.outcome,
        cohortIds: one.cohortIds,
        marks: one.marks ?? undefined,
      })),
  };
}

/** As its writer's own standing counts it. Each cohort picks among the instructors' reviews for itself. */
function reviewState({ complete, miss = null, reviewedIn, ...row }: WritingItemRow): ReviewState {
  const reviews = row.reviews.map((review) => ({ ...review, at: new Date(review.atMs) }));
  const hasReviewer = reviewedIn?.length !== 0;
  const state = withMiss(writingState(complete, reviews), miss, hasReviewer);
  switch (state.kind) {
    case 'incomplete':
    case 'missed':
      return { kind: state.kind };
    case 'waiting':
      return { kind: 'waiting', for: hasReviewer ? 'instructor' : 'writer' };
    case 'accepted': {
      const alsoReturned = reviews.some((review) => isStandingReturn(review, reviews, reviewedIn ?? []));
      return { kind: 'accepted', ...assessed(state.review), ...(alsoReturned && { alsoReturned }) };
    }
    case 'returned': {
      const own = selfAcceptance(reviews);
      return own
        ? { kind: 'accepted', ...assessed(own), alsoReturned: true }
        : { kind: 'returned', ...assessed(state.review) };
    }
  }
}

const assessed = ({ atMs, selfAssessed, name }: ReviewRow): Pick<InstructorReview, 'at' | 'by'> => ({
  at: new Date(atMs),
  by: selfAssessed ? { kind: 'writer' } : { kind: 'instructor', name: name ?? undefined },
});
